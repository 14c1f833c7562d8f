# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# For agents whose monitor sets an attribute of the node. Pacemaker's attribute manager ignores a value that it has already,
# but only after all nodes have passed it round. It loses the values when it restarts, and the others drop them when the node
# leaves. So a value is sent again after either, and every two minutes for whatever else may happen to it.

# Is it sure that Pacemaker still has what attribute_send has noted? It starts no program.
attribute_stands() { # NAME VALUE
	attribute_note=${RINGLET_RUN-/run}/ringlet/sent-$1 attribute_value=$2 attribute_manager='' attribute_now=''
	{
		read -r attribute_now _ <"${RINGLET_PROC-/proc}/uptime"
		while read -r pid; do
			read -r program <"${RINGLET_PROC-/proc}/$pid/comm" || continue
			[ "$program" != pacemaker-attrd ] || attribute_manager=$pid
		done <"${RINGLET_SYS-/sys}/fs/cgroup/system.slice/pacemaker.service/cgroup.procs"
		read -r sent_at sent_to sent_value <"$attribute_note"
	} 2>/dev/null || return 1
	[ "$sent_to $sent_value" = "$attribute_manager $2" ] && [ $((${attribute_now%.*} - sent_at)) -lt 115 ] || return 1
	for ring in "${RINGLET_VAR-/var}"/lib/corosync/ringid_*; do # Corosync writes it whenever its members change
		# shellcheck disable=SC3013 # dash has it
		[ -e "$ring" ] && [ "$attribute_note" -nt "$ring" ] || return 1
	done
}

# Runs the command that sends what attribute_stands was last asked about. One that fails may have arrived all the same.
attribute_send() { # COMMAND...
	[ ! -s "$attribute_note" ] || true >"$attribute_note"
	"$@" || return
	[ -z "$attribute_manager" ] || [ -z "$attribute_now" ] ||
		echo "${attribute_now%.*} $attribute_manager $attribute_value" 2>/dev/null >"$attribute_note" || true
}
