# SPDX-License-Identifier: GPL-3.0-or-later
# make demo: from this folder to a running cluster in virtual machines. ARGS go to 'ringlet demo' (--exit, --accel ...).

PROFILE ?= profiles/demo.conf
DEMO    ?= build/demo

# The Debian guest costs minutes under emulation, so it comes by itself only where the PC has KVM.
HAS_KVM = $(shell [ -w /dev/kvm ] && grep -qwE 'vmx|svm' /proc/cpuinfo && echo yes)
DEBIAN  ?= $(if $(HAS_KVM),yes,no)
WITH_DEBIAN = $(filter yes,$(DEBIAN))

# deps first, by itself: what it installs is what the rest is built with.
demo:
	@BUILT=$(if $(and $(wildcard $(ISO)),$(wildcard $(NODE_DEB))),all,$(if $(wildcard $(BASE)),packages,nothing)) \
		DEBIAN=$(DEBIAN) KVM=$(HAS_KVM) mk/expect $(PROFILE)
	@$(MAKE) --no-print-directory deps
	@$(MAKE) --no-print-directory -j$$(nproc) iso tool guest emulator $(if $(WITH_DEBIAN),debian)
	@$(B)/ringlet demo $(PROFILE) --base $(ISO) --guest $(GUEST) $(if $(WITH_DEBIAN),--debian $(DEBIAN_GUEST)) \
		--emulator $(EMULATOR) --dir $(DEMO) --clock auto --with-backups $(ARGS)

demo-stop:
	@$(B)/ringlet demo --stop --dir $(DEMO)

# Unit tests of the host program's own files, beside the library.
PARTS := $(B)/tools/ringlet
$(B)/unit/test_demo_state: $(PARTS)/progress/demo_state.o
$(B)/unit/test_demo_view: $(patsubst %,$(PARTS)/%.o,progress/demo_view progress/demo_state demo/demo_result)
$(B)/unit/test_demo_answer: $(patsubst %,$(PARTS)/%.o,demo/demo_answer progress/demo_state)
$(B)/unit/test_live_state: $(patsubst %,$(PARTS)/demo/%.o,live_state demo_answer demo_board) \
	$(patsubst %,$(PARTS)/progress/%.o,demo_view demo_state) $(PARTS)/vm/vm_qmp.o
$(B)/unit/test_demo_command: $(PARTS)/demo/demo_command.o
$(B)/unit/test_menu: $(PARTS)/media/menu.o
$(B)/unit/test_vm_switch: $(patsubst %,$(PARTS)/vm/%.o,vm_wires vm_frame)
$(B)/unit/test_vm_cables: $(patsubst %,$(PARTS)/vm/%.o,vm_wires vm_frame)
$(B)/unit/test_vm_clock: $(patsubst %,$(PARTS)/vm/%.o,vm_clock vm_usage)
$(B)/unit/test_vm_lan: $(patsubst %,$(PARTS)/vm/%.o,vm_lan vm_process vm_wires vm_frame)
$(B)/unit/test_vm_station: $(patsubst %,$(PARTS)/vm/%.o,vm_station vm_frame vm_wires)
$(B)/unit/test_watch: $(PARTS)/progress/watch_state.o $(PARTS)/progress/demo_state.o
