// SPDX-License-Identifier: GPL-3.0-or-later
/*
 * Preloaded into the QEMU that emulates nodes, so that their KVM guests can boot by UEFI. That firmware writes CR8 in
 * each interrupt. If KVM has queued another meanwhile, QEMU 10.0 raises it once more, without its big lock, and an
 * assertion in tcg_handle_interrupt() ends the node. The interrupt was raised at VMRUN already, so this returns from
 * that function instead. It can go when the scenario "imported" passes without it.
 */
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unwind.h>

/* Frames 0 and 1 are those of the assertion and of the function that has it. */
static _Unwind_Reason_Code go_on_in_caller(struct _Unwind_Context *frame, void *depth)
{
	if ((*(int *)depth)++ < 2)
		return _URC_NO_REASON;
	/* What a function keeps for its caller, by DWARF's numbers */
	const _Unwind_Word kept[] = {_Unwind_GetGR(frame, 3),  _Unwind_GetGR(frame, 6),	 _Unwind_GetGR(frame, 12),
				     _Unwind_GetGR(frame, 13), _Unwind_GetGR(frame, 14), _Unwind_GetGR(frame, 15)};
	__asm__ volatile("mov (%0), %%rbx; mov 8(%0), %%rbp; mov 16(%0), %%r12; mov 24(%0), %%r13\n"
			 "mov 32(%0), %%r14; mov 40(%0), %%r15; mov %1, %%rsp; jmp *%2"
			 :
			 : "a"(kept), "c"(_Unwind_GetCFA(frame)), "d"(_Unwind_GetIP(frame))
			 : "memory");
	__builtin_unreachable();
}

/* Takes the place of GLib's. */
void g_assertion_message_expr(const char *domain, const char *file, int line, const char *function,
			      const char *expression)
{
	int depth = 0;
	(void)domain;
	if (!strcmp(function, "tcg_handle_interrupt"))
		_Unwind_Backtrace(go_on_in_caller, &depth);
	fprintf(stderr, "%s:%d: %s: assertion failed: %s\n", file, line, function,
		expression ? expression : "unreachable");
	abort();
}
