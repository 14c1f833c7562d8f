# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash disable=SC2034 # tests use the variables
# An ESXi host, played by the simulator of Debian's govmomi package. Source this at the top of the project.
esxi_source=$PWD/tests/fake/esxi.go esxi_library=/usr/share/gocode/src/github.com/vmware/govmomi
esxi_password='s3cret <&> "\ ü'

esxi_build() { # returns 77 without Go or the library
	{ command -v go >/dev/null && [ -d $esxi_library ]; } || { echo "Go or govmomi is not installed"; return 77; }
	local cache=${XDG_CACHE_HOME:-$HOME/.cache}/ringlet
	esxi_program=$cache/esxi-$(cat "$esxi_source" $esxi_library/simulator/*.go | sha256sum | cut -c -16)
	[ ! -x "$esxi_program" ] || return 0
	mkdir -p "$cache"
	GO111MODULE=off GOPATH=/usr/share/gocode GOFLAGS='' GOCACHE=$cache/go \
		go build -gcflags='github.com/...=-N -l -dwarf=false' -ldflags='-s -w' -o "$esxi_program.$$" "$esxi_source" &&
		mv "$esxi_program.$$" "$esxi_program"
}

esxi_disk() { # PATH RAW-DISK: PATH.vmdk and PATH-flat.vmdk
	cp --sparse=always "$2" "$1-flat.vmdk"
	printf '%s\n' '# Disk DescriptorFile' version=1 'encoding="UTF-8"' CID=0a0b0c0d parentCID=ffffffff 'createType="vmfs"' \
		"RW $(($(stat -Lc %s "$2") / 512)) VMFS \"${1##*/}-flat.vmdk\"" >"$1.vmdk"
}

esxi_guest() { # FOLDER NAME RAW-DISK [VMX-LINE...]: its files, as a datastore has them
	mkdir -p "$1"
	esxi_disk "$1/$2" "$3"
	printf '%s\n' 'virtualHW.version = "15"' 'memSize = "64"' 'guestOS = "debian10-64"' 'scsi0:0.present = "TRUE"' \
		"scsi0:0.fileName = \"$2.vmdk\"" 'ethernet0.present = "TRUE"' 'ethernet0.virtualDev = "e1000"' \
		'ethernet0.networkName = "VM Network"' 'ethernet0.generatedAddress = "00:50:56:00:00:01"' "${@:4}" >"$1/$2.vmx"
}

esxi_start() { # FOLDER ADDRESS NAME RAW-DISK [VMX-LINE...]: sets esxi_host, esxi_fingerprint and esxi_pid
	local folder
	folder=$(realpath -m "$1")
	esxi_build || return
	esxi_guest "$folder/guest" "${@:3}"
	: >"$folder/address"
	TMPDIR=$folder "$esxi_program" "$2" "$esxi_password" "$3" "$folder/guest" >"$folder/address" 2>"$folder/log" &
	esxi_pid=$!
	until read -r esxi_host esxi_fingerprint <"$folder/address"; do
		kill -0 $esxi_pid || { cat "$folder/log"; return 1; }
		sleep 0.1
	done
}

esxi_stop() { kill "$esxi_pid"; }

# In place of the simulator: esxi-mock, in the current folder. It sets the same variables.
esxi_mock() {
	local port
	printf '%s\n' "$esxi_password" >password
	esxi_mock_key
	: >mock.port
	PYTHONUTF8=1 "${esxi_source%.go}-mock" >mock.port 2>mock.log &
	esxi_pid=$!
	until read -r port <mock.port; do
		kill -0 $esxi_pid || { cat mock.log; return 1; }
		sleep 0.05
	done
	esxi_host=127.0.0.1:$port
}

esxi_mock_key() { # gives it a new one
	openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout host.key -out host.crt -subj /CN=esx 2>/dev/null
	esxi_fingerprint=$(openssl x509 -in host.crt -outform der | sha256sum | cut -c -64)
}
