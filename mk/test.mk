# SPDX-License-Identifier: GPL-3.0-or-later
# make test: everything that fits an hour, with real boots in QEMU. Tests of whole clusters (10 to 29) have the
# machine for themselves, and their order matters: the first installs the cluster with which the next ones of a drill
# go on, and whose disks the later ones start from. The others have one virtual machine each, which keeps one processor busy.
# On a slow host a failure of a cluster takes half an hour: it comes last, where time runs short.
# make drill: the machine tests with all that takes hours instead of minutes: DRILL=1 tells them.

# What measures times does little but wait: four at a time, with nothing beside them that keeps a processor busy.
WAITING := $(addprefix tests/,net/20-stalls.sh net/30-names.sh net/10-ways.sh iso/ipmi.sh iso/quorum-device.sh)
WAITING += $(filter-out $(WAITING),$(sort $(wildcard tests/net/[0-9]*.sh)))
WORKING := tests/iso/repro.sh $(filter-out tests/iso/repro.sh $(WAITING),$(wildcard tests/iso/*.sh tests/lint/*.sh))
# What make test may take, in seconds: on a slow host it skips what is left, the last of it (tests/run).
TEST_TIME ?= 5000
END := $(shell echo $$(($$(date +%s) + $(TEST_TIME))))
# What only a drill has.
DRILLS := $(addprefix tests/vm/,12-ring.sh 14-renewed-in-the-ring.sh 15-alarms-and-mains.sh 17-two-ipmi.sh 18-two-quorum-device.sh \
	19-two-alone.sh 20-apply.sh 21-released.sh 22-backup.sh 23-page.sh \
	24-levels.sh 25-failures-of-a-node.sh 26-failures-around-it.sh 27-burnt.sh 28-twenty-six.sh 29-secure-cluster.sh \
	35-two-disks.sh 36-sectors-of-4096.sh 37-count-range.sh 38-each-disk-pulled.sh 42-own-keeps-data.sh 43-own-new-disk.sh)
# First what takes longest, for at the end nobody works alone; last what may be missed where time runs short.
FIRST := $(addprefix tests/vm/,82-uefi.sh 70-power-cut.sh 80-firmware.sh)
LAST := $(addprefix tests/vm/,34-shuffled.sh 32-mixed-kinds.sh)
INSTALLATION := tests/vm/10-cluster.sh
CLUSTERS := $(filter-out $(DRILLS),$(sort $(wildcard tests/vm/[12]?-*.sh)))
MACHINES := $(FIRST) $(filter-out $(FIRST) $(LAST) $(DRILLS),$(sort $(wildcard tests/vm/[3-9]?-*.sh))) $(LAST)
TOGETHER := $(shell n=$$(($$(nproc) / 2)); [ $$n -gt 1 ] && echo $$n || echo 2)

.PHONY: test-deps drill
test-deps: deps
	@iso/deps tests/deps.list

test: test-deps
	@$(MAKE) --no-print-directory sanitized
	@$(MAKE) --no-print-directory -j$$(nproc) tool iso guest
	@AGAIN=1 END=$(END) tests/run build/test.log --jobs $(TOGETHER) $(WORKING) --jobs 4 $(WAITING) --jobs 1 $(INSTALLATION) \
		--jobs $(TOGETHER) $(CHECKS) tests/fuzz/fence-model.sh tests/fuzz/run.sh $(MACHINES) --jobs 1 $(filter-out $(INSTALLATION),$(CLUSTERS))

drill: test-deps
	@$(MAKE) --no-print-directory -j$$(nproc) tool iso guest
	@DRILL=1 LIMIT=14400 tests/run build/drill.log $(CLUSTERS) $(filter tests/vm/1% tests/vm/2%,$(DRILLS)) \
		--jobs $(TOGETHER) $(MACHINES) $(filter-out tests/vm/1% tests/vm/2%,$(DRILLS))

.PHONY: bench-cluster
bench-cluster: test-deps
	@$(MAKE) --no-print-directory -j$$(nproc) tool iso guest
	@tests/vm/bench-cluster.sh
