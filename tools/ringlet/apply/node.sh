#!/bin/sh
# SPDX-License-Identifier: GPL-3.0-or-later
# node.sh COMMAND ARGUMENT...: runs a program or one of these functions in the root folder of a node.

# PATH: these print nothing if the file is missing.
exists() { [ ! -e "$1" ] || echo yes; }
get() { [ ! -e "$1" ] || cat "$1"; }
get_dated() { [ ! -e "$1" ] || { stat -c %Y "$1" && cat "$1"; }; }
get_password() { grep -s ^RESTIC_PASSWORD= "$1" | cut -d \' -f 2; }

# PATH LENGTH <CONTENT: like publish(). The length shows whether the connection broke. The folder itself may be new.
put() {
	umask 077 && mkdir -p "${1%/*}" && cat >"$1.new" && [ "$(wc -c <"$1.new")" = "$2" ] && sync "$1.new" &&
		mv "$1.new" "$1" && sync "${1%/*}" "${1%/*}/.."
}

# PATH LENGTH HEARTBEAT-FILE FINDING STATE <CONTENT: stores a job's state, and renews, expires or removes its heartbeat.
put_job() {
	put "$1" "$2" && printf '%s\n' "$4" >"$3" || return
	case $5 in running) ;; stopped) touch -d @0 "$3" ;; *) rm "$3" ;; esac
}

has_controller() { ipmitool lan print | tr -d ' ' | grep -xF "IPAddress:$1"; } # ADDRESS
power_status() { IPMI_PASSWORD=$(cat) ipmitool -E "$@" chassis power status; } # OPTION... <PASSWORD

cd / && "$@"
