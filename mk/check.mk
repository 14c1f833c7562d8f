# SPDX-License-Identifier: GPL-3.0-or-later
# make check: three minutes on two slow processors, no root, no network. Everything runs under ASan and UBSan.

# Objects and programs of the checks: the same rules, another folder and other flags.
SAN := build/san

UNITS := $(patsubst tests/unit/%.c,$(SAN)/unit/%,$(wildcard tests/unit/*.c))
# First what takes longest, for at the end nobody works alone.
LONG := $(SAN)/unit/test_renewal $(patsubst %,tests/cli/%.sh,demo page backup ringctl-guest ringctl-import guest-visit-faults apply-secrets apply apply-lan pacemaker run watch ringctl-fence demo-kvm) \
	$(patsubst %,$(SAN)/unit/test_%,countdown cabling_worlds steps fat switchover afford esp)
CHECKS = $(LONG) $(filter-out $(LONG),$(UNITS) $(wildcard tests/cli/*.sh tests/plans/*.test))

.PHONY: check check-needs check-programs sanitized

# A program with the sanitizers starts sooner if they are linked into it, and if it need not be moved in memory. gcc's
# words for that are not clang's.
$(addprefix $(SAN)/,ringlet ringlet-hasty ringctl ringctl-hasty): override LDFLAGS += \
	$(if $(findstring clang,$(CC)),,-static-libasan -static-libubsan)

# Run by sanitized in a make of its own, with B=$(SAN) and the sanitizers' flags.
check-programs: $(SAN)/ringlet $(SAN)/ringlet-hasty $(SAN)/ringctl $(SAN)/ringctl-hasty $(SAN)/probe_files $(SAN)/cib $(SAN)/stall $(UNITS)
check-programs: $(SAN)/libvirt/libvirt-qemu.so.0

# Not optimized: that takes half of the time, and what they test is. gcc then guesses wrong how long a number can get.
$(UNITS:%=%.o): $(SAN)/unit/%.o: tests/unit/%.c VERSION
	@mkdir -p $(@D)
	$(CC) $(CPPFLAGS) -Itests/unit $(CFLAGS) -O0 -Wno-format-truncation -MMD -MP -c -o $@ $<

$(UNITS): %: %.o $(B)/libringlet.a
	$(CC) $(CFLAGS) $(LDFLAGS) -o $@ $(filter %.o,$^) $(filter %/libinstaller.a %/libdisk.a,$^) $(B)/libringlet.a \
		$(LIBS_ringlet) $(LIBS_$(@F)) -lcmocka

$(SAN)/probe_files: tests/cli/probe_files.c $(B)/libdisk.a $(B)/libringlet.a
	@mkdir -p $(@D)
	$(CC) $(CPPFLAGS) $(CFLAGS) $(LDFLAGS) -MMD -MP -o $@ $< $(filter %.a,$^) $(LIBS_BASE) $(LIBS_DISK)

$(SAN)/cib: tests/cli/cib.c $(B)/libringlet.a
	@mkdir -p $(@D)
	$(CC) $(CPPFLAGS) $(CFLAGS) $(LDFLAGS) -MMD -MP -o $@ $< $(filter %.a,$^) $(LIBS_BASE)

# With a clock that skips their pauses.
$(SAN)/ringlet-hasty: $(SRC_ringlet:%.c=$(B)/%.o) tests/cli/hasty_clock.c $(B)/libringlet.a
	$(CC) $(CPPFLAGS) $(CFLAGS) $(LDFLAGS) -o $@ $^ $(LIBS_ringlet)

$(SAN)/ringctl-hasty: $(SRC_ringctl:%.c=$(B)/%.o) tests/cli/hasty_clock.c $(B)/libdisk.a $(B)/libringlet.a
	$(CC) $(CPPFLAGS) $(CFLAGS) $(LDFLAGS) -o $@ $^ $(LIBS_ringctl)

# Stands in for libvirt, in tests that set LD_LIBRARY_PATH.
$(SAN)/libvirt/libvirt-qemu.so.0: tests/cli/libvirt.c
	@mkdir -p $(@D)
	$(CC) $(CPPFLAGS) -std=gnu11 -Wall -Werror -shared -fPIC -o $@ $<

$(SAN)/stall: tests/net/stall.c
	@mkdir -p $(@D)
	$(CC) $(CPPFLAGS) $(CFLAGS) $(LDFLAGS) -MMD -MP -o $@ $<

# What of the installer can be tried on plain files.
TRIED := array buffers cabling_gate cmdline command console copy_tree countdown medium medium_verify modules plan_area ports \
	restore restore_writer stage target
INSTALLER_UNITS := test_cabling_gate test_cabling_wait test_countdown test_medium_note test_medium_verify test_plan_area \
	test_ports test_restore test_target
DISK_UNITS := test_esp test_fat test_partition test_probe_disk

$(B)/libinstaller.a: $(TRIED:%=$(B)/installer/%.o)
	@rm -f $@
	$(AR) rcs $@ $^

$(INSTALLER_UNITS:%=$(SAN)/unit/%): $(B)/libinstaller.a
$(foreach unit,$(INSTALLER_UNITS),$(eval LIBS_$(unit) := -lnettle -lpthread -lkmod -lblkid))
$(SAN)/unit/test_target: $(B)/libdisk.a
LIBS_test_target += $(LIBS_DISK)
$(DISK_UNITS:%=$(SAN)/unit/%): $(B)/libdisk.a
$(foreach unit,$(DISK_UNITS),$(eval LIBS_$(unit) := $(LIBS_DISK)))

$(foreach unit,pacemaker health health_ha,$(eval LIBS_test_$(unit) := $(LIBS_XML)))

$(SAN)/unit/test_guest_read: $(patsubst %,$(B)/tools/ringctl/guest/guest_%.o,read rewrite)
LIBS_test_guest_read := $(LIBS_XML)
$(SAN)/unit/test_import: $(patsubst %.c,$(B)/%.o,$(wildcard $(addprefix tools/ringctl/import/,kind.c origin*.c progress.c)))
LIBS_test_import := $(LIBS_XML)
$(SAN)/unit/test_reconcile: $(patsubst %,$(B)/tools/ringctl/reconcile/reconcile_%.o,attributes daemon fencer store)
LIBS_test_reconcile := $(LIBS_XML)
$(SAN)/unit/test_visit: $(B)/tools/ringctl/agent/visitor.o
LIBS_test_visit := $(LIBS_XML)
$(SAN)/unit/test_caller: $(patsubst %,$(B)/tools/ringctl/%.o,caller node_run)
$(SAN)/unit/test_passage: $(patsubst %,$(B)/tools/ringctl/%.o,switchover/switchover_passage switchover/switchover_look node_run)
LIBS_test_passage := $(LIBS_XML)
$(SAN)/unit/test_nics: $(patsubst %,$(B)/tools/ringctl/ring/nics_%.o,mtu names networkd words)

# Before the compiler says it in its own words. It installs nothing, as that may take root's password.
check-needs:
	@iso/deps --compile "make test-deps" iso/deps.list tests/deps.list

sanitized:
	+$(call submake,compiling the tests,-j$$(nproc) check-programs B=$(SAN) CFLAGS="-O1 -g1 $(SANITIZE)" LDFLAGS="$(SANITIZE) -no-pie")

# More at a time than there are processors, for many wait most of the time.
check: check-needs
	@$(MAKE) --no-print-directory sanitized
	@tests/run build/check.log --jobs $$(($$(nproc) * 3)) $(CHECKS)
