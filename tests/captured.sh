# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# Sourced by tests that show ringctl a captured tree: the plan of a node of three, as it lies on that node.

. tests/lib.sh
# They make a file and its folder. A tree has hundreds of files, so no program is started without need.
folder_for() { [ -d "${1%/*}" ] || case $1 in */*) mkdir -p "${1%/*}" ;; esac; }
put() { folder_for "$1" && cat >"$1"; } # FILE; what it holds comes on standard input
line() { folder_for "$1" && echo "$2" >"$1"; } # FILE TEXT

qemu_runs() { # TREE GUEST [PID]; by default a number that no process has
	line "$1/run/libvirt/qemu/$2.pid" "${3-4194305}"
	folder_for "$1/proc/${3-4194305}/cmdline" && printf 'qemu\0guest=%s,debug-threads=on\0' "$2" >>"$1/proc/${3-4194305}/cmdline"
}

captured_id() { # CLUSTER-ID/NODE/NAME: docs/reference/formats.md, Ids
	h=$(printf %s "$1" | sha256sum)
	variant=$(printf '%x' $((0x8 | 0x$(echo "$h" | cut -c 17) & 3)))
	echo "$(echo "$h" | cut -c 1-8)-$(echo "$h" | cut -c 9-12)-8$(echo "$h" | cut -c 14-16)-$variant$(echo "$h" | cut -c 18-20)-$(echo "$h" | cut -c 21-32)"
}

captured_proofs() { # TREE: all three nodes have just proven themselves. Node K has line K + 1, for sed
	folder_for "$1/run/ringlet/proofs"
	{
		echo '{"proofs": ['
		printf '{"node": %s, "age": 0, "release": "0.6.0", "profile_id": "same", "profile_time": 0, "probes": {"root": "passed", "own": "passed", "copy": "passed", "libvirt": "passed"}, "waiting": {}, "cables": [{"cable": %s, "state": "good"}, {"cable": %s, "state": "good"}]}%s\n' \
			1 1 3 , 2 2 1 , 3 3 2 ''
		echo ']}'
	} >"$1/run/ringlet/proofs"
}

captured_plan() { # TREE NODE'S-NUMBER CLUSTER-ID [LINES-OF-THE-PROFILE]
	put "$1/etc/ringlet/profile.conf" <<-END
		[cluster]
		name = demo
		network = 192.0.2.0/24
		ssh-key = ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIK0wmN/Cr3JXqmLW7u+g9pTh+wyqDHpSQEIQczXkVx9q admin
		${4-}
		[node node1]
		address = 192.0.2.1
		[node node2]
		address = 192.0.2.2
		[node node3]
		address = 192.0.2.3
	END
	put "$1/etc/ringlet/node.ini" <<-END
		[node]
		index = $2
		name = node$2
		cluster-id = $3
		version = 0.1.0
	END
	captured_proofs "$1"
}
