/* SPDX-License-Identifier: GPL-3.0-or-later */
/* The program, as it lies in memory from PROGRAM (layout.h) on; its variables end well below the stack. */
OUTPUT_FORMAT(elf32-i386)
ENTRY(enter)
SECTIONS
{
	. = 0x10000;
	.text : { *(.text.enter) *(.text .text.*) }
	.rodata : { *(.rodata .rodata.*) }
	. = ALIGN(4096);
	.data : { *(.data .data.*) }
	loaded = .;
	.bss : { bss = .; *(.bss .bss.* COMMON) ; bss_end = .; }
	/DISCARD/ : { *(.note*) *(.comment) *(.eh_frame*) }
	ASSERT(loaded - 0x10000 <= 64 * 512, "the program is larger than the boot sector reads")
	ASSERT(bss_end < 0x88000, "no room for the stack")
}
