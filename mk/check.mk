# SPDX-License-Identifier: GPL-3.0-or-later
# The programs that tests without machines run. They are built twice, each time by a make of its own with another B:
# plain in build/quick, and under ASan and UBSan in build/san. Tests find them by the variable BIN.

UNIT_NAMES := $(patsubst tests/%.c,%,$(wildcard tests/unit/*.c))
UNITS := $(UNIT_NAMES:%=$(B)/%)

.PHONY: check-needs check-programs quick sanitized

# A program with the sanitizers starts sooner if they are linked into it, and if it need not be moved in memory. gcc's
# words for that are not clang's.
$(addprefix build/san/,ringlet ringlet-hasty ringctl ringctl-hasty): override LDFLAGS += \
	$(if $(findstring clang,$(CC)),,-static-libasan -static-libubsan)

check-programs: $(B)/ringlet $(B)/ringlet-hasty $(B)/ringctl $(B)/ringctl-hasty $(B)/probe_files $(B)/cib $(B)/stall $(UNITS)
check-programs: $(B)/ringctl.8 $(B)/ringlet.1 $(B)/libvirt/libvirt-qemu.so.0

# Not optimized: that takes half of the time, and what they test is. gcc then guesses wrong how long a number can get.
$(UNITS:%=%.o): $(B)/unit/%.o: tests/unit/%.c VERSION PUBLISHER
	@mkdir -p $(@D)
	$(CC) $(CPPFLAGS) -Itests/unit $(CFLAGS) -O0 -Wno-format-truncation -MMD -MP -c -o $@ $<

$(UNITS): %: %.o $(B)/libringlet.a
	$(CC) $(CFLAGS) $(LDFLAGS) -o $@ $(filter %.o,$^) $(filter %/libinstaller.a %/libdisk.a,$^) $(B)/libringlet.a \
		$(LIBS_ringlet) $(LIBS_$(@F)) -lcmocka

$(B)/probe_files: tests/cli/probe_files.c $(B)/libdisk.a $(B)/libringlet.a
	@mkdir -p $(@D)
	$(CC) $(CPPFLAGS) $(CFLAGS) $(LDFLAGS) -MMD -MP -o $@ $< $(filter %.a,$^) $(LIBS_BASE) $(LIBS_DISK)

$(B)/cib: tests/cli/cib.c $(B)/libringlet.a
	@mkdir -p $(@D)
	$(CC) $(CPPFLAGS) $(CFLAGS) $(LDFLAGS) -MMD -MP -o $@ $< $(filter %.a,$^) $(LIBS_BASE)

# With a clock that skips their pauses.
$(B)/ringlet-hasty: $(SRC_ringlet:%.c=$(B)/%.o) tests/cli/hasty_clock.c $(B)/libringlet.a
	$(CC) $(CPPFLAGS) $(CFLAGS) $(LDFLAGS) -o $@ $^ $(LIBS_ringlet)

$(B)/ringctl-hasty: $(SRC_ringctl:%.c=$(B)/%.o) tests/cli/hasty_clock.c $(B)/libdisk.a $(B)/libringlet.a
	$(CC) $(CPPFLAGS) $(CFLAGS) $(LDFLAGS) -o $@ $^ $(LIBS_ringctl)

# Stands in for libvirt, in tests that set LD_LIBRARY_PATH.
$(B)/libvirt/libvirt-qemu.so.0: tests/cli/libvirt.c
	@mkdir -p $(@D)
	$(CC) $(CPPFLAGS) -std=gnu11 -Wall -Werror -shared -fPIC -o $@ $<

$(B)/stall: tests/net/stall.c
	@mkdir -p $(@D)
	$(CC) $(CPPFLAGS) $(CFLAGS) $(LDFLAGS) -MMD -MP -o $@ $<

# What of the installer can be tried on plain files.
TRIED := array cabling_gate countdown hung_disks keys notes ports recovery_date relay target $(addprefix image/,buffers copy_tree restore restore_writer) \
	$(addprefix medium/,medium medium_verify plan_area ventoy) $(addprefix runtime/,cmdline command console modules stage)
INSTALLER_UNITS := test_cabling_gate test_cabling_wait test_console test_countdown test_medium_note test_medium_verify \
	test_notes test_plan_area test_ports test_recovery_date test_relay test_restore test_target test_hung_disks test_ventoy
DISK_UNITS := test_discard test_esp test_fat test_partition test_probe_disk

$(B)/libinstaller.a: $(TRIED:%=$(B)/installer/%.o)
	@rm -f $@
	$(AR) rcs $@ $^

$(INSTALLER_UNITS:%=$(B)/unit/%): $(B)/libinstaller.a
$(foreach unit,$(INSTALLER_UNITS),$(eval LIBS_$(unit) := -lnettle -lpthread -lkmod -lblkid))
$(B)/unit/test_target $(B)/unit/test_hung_disks: $(B)/libdisk.a
LIBS_test_target += $(LIBS_DISK)
LIBS_test_hung_disks += $(LIBS_DISK)
$(DISK_UNITS:%=$(B)/unit/%): $(B)/libdisk.a
$(foreach unit,$(DISK_UNITS),$(eval LIBS_$(unit) := $(LIBS_DISK)))

$(foreach unit,pacemaker health health_ha,$(eval LIBS_test_$(unit) := $(LIBS_XML)))

$(B)/unit/test_guest_dns: $(B)/tools/lab/guest/dns.o
LIBS_test_guest_dns := -lresolv
$(B)/unit/test_guest_read: $(patsubst %,$(B)/tools/ringctl/guest/guest_%.o,read rewrite)
LIBS_test_guest_read := $(LIBS_XML)
$(B)/unit/test_import: $(patsubst %.c,$(B)/%.o,$(wildcard $(addprefix tools/ringctl/import/,kind.c origin*.c)))
LIBS_test_import := $(LIBS_XML)
$(B)/unit/test_reconcile: $(patsubst %,$(B)/tools/ringctl/reconcile/reconcile_%.o,attributes daemon fencer store) $(B)/tools/ringctl/self.o
LIBS_test_reconcile := $(LIBS_XML)
$(B)/unit/test_filler: $(patsubst %,$(B)/tools/ringctl/fill/%.o,filler fill_disk nbd_server)
LIBS_test_filler := $(LIBS_ringctl)
$(B)/unit/test_scan: $(B)/tools/ringctl/capture/scan.o
$(B)/unit/test_nvram: $(B)/tools/ringctl/monitor/proof_nvram.o $(B)/tools/ringctl/self.o
$(B)/unit/test_vss: $(B)/tools/ringctl/capture/vss.o $(B)/tests/cli/hasty_clock.o
$(B)/unit/test_migration: $(B)/tools/ringctl/agent/domain.o $(B)/tools/ringctl/guest/guest_iothread.o
LIBS_test_migration := $(LIBS_XML)
$(B)/unit/test_commands $(B)/unit/test_join $(B)/unit/test_sandbox: $(filter-out %/main.o,$(SRC_ringctl:%.c=$(B)/%.o)) $(B)/libdisk.a
$(foreach unit,commands join sandbox,$(eval LIBS_test_$(unit) := $(LIBS_ringctl)))
$(B)/unit/test_passage: $(patsubst %,$(B)/tools/ringctl/%.o,switchover/switchover_passage switchover/switchover_look node_run say self)
LIBS_test_passage := $(LIBS_XML)
$(B)/unit/test_replica: $(patsubst %,$(B)/tools/ringctl/monitor/%.o,replica lost) $(B)/tools/ringctl/self.o \
	$(B)/tools/ringctl/probe/scrub_files.o $(B)/tests/cli/hasty_clock.o
LIBS_test_replica := $(LIBS_XML)
$(B)/unit/test_nics: $(patsubst %,$(B)/tools/ringctl/ring/nics_%.o,memory mtu names networkd words)

# Before the compiler says it in its own words. It installs nothing, as that may take root's password.
check-needs:
	@iso/deps --compile "make test-deps" iso/deps.list tests/deps.list

quick:
	+$(call submake,compiling the tests,-j$$(nproc) check-programs B=build/quick CFLAGS="-O0 -pipe -Wno-format-truncation")

sanitized:
	+$(call submake,compiling with sanitizers,-j$$(nproc) check-programs B=build/san CFLAGS="-O1 -g1 $(SANITIZE)" LDFLAGS="$(SANITIZE) -no-pie")
