// SPDX-License-Identifier: GPL-3.0-or-later
/*
 * Preloaded into the QEMU that emulates nodes, this finds the translated code for a return or an indirect jump sooner.
 * QEMU's own cache for that has 4096 entries, and is emptied whenever another process runs. A third of a node's time
 * then goes to searching. This cache is larger, and goes by where the guest's code lies in the host's memory. So its
 * entries stay true when page tables change, and processes share them.
 *
 * It knows the structures of QEMU 10.0, and mk/lab.mk builds it for no other. An entry is only made if what it reads
 * there agrees with QEMU's own answers. RINGLET_JUMP_CACHE=off rules it out as the cause of a fault.
 */
#include <dlfcn.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#define PAGE_BITS 12
#define PAGE_MASK (~UINT64_C(0) << PAGE_BITS)
#define CACHE_BITS 16

/* --- what is needed of QEMU's structures, with its names --------------------------------------- */

struct tlb_entry {
	uint64_t addr_read, addr_write, addr_code, addend;
};

/* The end of CPUState, and the beginning of CPUX86State. QEMU's "env" points to regs. */
struct cpu {
	struct {
		uint64_t mask;
		const char *table;
	} tlb[16];
	char before[28];
	bool can_do_io;
	uint64_t regs[16], eip, eflags, cc[4];
	uint32_t hflags;
};

/* TranslationBlock. Its code follows it. */
struct block {
	uint64_t pc, cs_base;
	uint32_t flags;
	_Atomic uint32_t cflags;
	uint64_t sizes;
	const void *code;
	uint64_t code_size, page_next[2];
	int64_t page_addr[2];
	char rest[112];
};

struct tb_context {
	char htable[72];
	_Atomic uint32_t flush_count;
};

enum { HF_CPL = 3, HF_CS64 = 1 << 15, HF_SMAP = 1 << 23, EFLAGS_AC = 1 << 18, EFLAGS_OF_BLOCK = 0x73100 };
enum { CF_INVALID = 1 << 14, CF_PCREL = 1 << 17 };
enum { MMU_KSMAP64 = 0, MMU_USER64 = 2, MMU_KNOSMAP64 = 4 };

static const void *(*qemu_lookup)(void *env);
static int64_t (*get_page_addr_code_hostp)(void *env, uint64_t address, uintptr_t *host);
static const struct tb_context *tb_ctx;
static const void *const *epilogue;

/* --- the cache --------------------------------------------------------------------------------- */

struct entry {
	uintptr_t host;
	uint32_t flags, flush_count;
	const struct block *block;
};

static __thread struct entry *cache __attribute__((tls_model("initial-exec"))); /* each processor has a thread */

/* Where the next instruction lies in the host's memory. 0: the TLB does not say, or it is no plain 64-bit code. */
static uintptr_t host_address(const struct cpu *cpu)
{
	const bool guarded = (cpu->hflags & HF_SMAP) && !(cpu->eflags & EFLAGS_AC);
	const int mmu = (cpu->hflags & HF_CPL) == 3 ? MMU_USER64 : guarded ? MMU_KSMAP64 : MMU_KNOSMAP64;
	const uint64_t offset = (cpu->eip >> PAGE_BITS) * sizeof(struct tlb_entry) & cpu->tlb[mmu].mask;
	const struct tlb_entry *page = (const void *)(cpu->tlb[mmu].table + offset);
	return (cpu->hflags & HF_CS64) && page->addr_code == (cpu->eip & PAGE_MASK) ? cpu->eip + page->addend : 0;
}

/* Asks QEMU. A block that reaches into a second page depends on that one's mapping too, and is not kept. */
__attribute__((noinline)) static const void *miss(struct cpu *cpu, struct entry *entry, uintptr_t host, uint32_t flags)
{
	const void *code = qemu_lookup(cpu->regs);
	const struct block *block = (const struct block *)code - 1;
	uintptr_t confirmed = 0;
	if (code != *epilogue && block->code == code && block->flags == flags && block->page_addr[1] == -1 &&
	    (block->cflags & CF_PCREL) &&
	    get_page_addr_code_hostp(cpu->regs, cpu->eip, &confirmed) == block->page_addr[0] && confirmed == host)
		*entry = (struct entry){host, flags, tb_ctx->flush_count, block};
	return code;
}

static const void *lookup(char *env)
{
	struct cpu *cpu = (void *)(env - offsetof(struct cpu, regs));
	const uintptr_t host = host_address(cpu);
	if (!cache)
		cache = calloc(1 << CACHE_BITS, sizeof *cache);
	if (!host || !cache)
		return qemu_lookup(env);
	const uint32_t flags = cpu->hflags | (cpu->eflags & EFLAGS_OF_BLOCK);
	struct entry *entry = &cache[(host ^ flags) * UINT64_C(0x9e3779b97f4a7c15) >> (64 - CACHE_BITS)];
	if (entry->host != host || entry->flags != flags || entry->flush_count != tb_ctx->flush_count ||
	    (entry->block->cflags & CF_INVALID))
		return miss(cpu, entry, host, flags);
	cpu->can_do_io = true;
	return entry->block + 1;
}

__attribute__((constructor)) static void take_over(void)
{
	const char *choice = getenv("RINGLET_JUMP_CACHE");
	void **helper = dlsym(RTLD_DEFAULT, "helper_info_lookup_tb_ptr"); /* it begins with the function */
	get_page_addr_code_hostp = dlsym(RTLD_DEFAULT, "get_page_addr_code_hostp");
	tb_ctx = dlsym(RTLD_DEFAULT, "tb_ctx");
	epilogue = dlsym(RTLD_DEFAULT, "tcg_code_gen_epilogue");
	if ((choice && strcmp(choice, "off") == 0) || !helper || !get_page_addr_code_hostp || !tb_ctx || !epilogue)
		return;
	qemu_lookup = *helper;
	*helper = lookup;
}
