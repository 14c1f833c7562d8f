/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef GUEST_LAYOUT_H
#define GUEST_LAYOUT_H

/* Places on the disk, in sectors of 512 bytes, and in memory. The assembler reads this file, too. */

#define SETTINGS_AT 1
#define PROGRAM_AT 8
#define PROGRAM_SECTORS 64
#define RECORDS_AT 256
#define RECORDS 1024

#define PROGRAM 0x10000
#define STACK 0x90000
#define HIGH_MEMORY 0x100000 /* nothing of ours lies above */
#define PAGE 4096

#endif
