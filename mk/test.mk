# SPDX-License-Identifier: GPL-3.0-or-later
# make test: make check, and a cluster from empty disks and its rehearsal.
# make ci: that with the crash of a node, the linters, the tests of network and media, and as many scenarios of the drill as fit.
# make drill [PART=N | ONLY='NAME...']: the scenarios of tests/vm/scenarios, which it keeps up to date.

# What measures times does little but wait: four at a time, with nothing beside them that keeps a processor busy.
WAITING := $(addprefix tests/,net/20-stalls.sh net/30-names.sh net/10-ways.sh iso/ipmi.sh iso/quorum-device.sh)
WAITING += $(filter-out $(WAITING),$(sort $(wildcard tests/net/[0-9]*.sh)))
WORKING := tests/iso/repro.sh $(filter-out tests/iso/repro.sh $(WAITING),$(wildcard tests/iso/*.sh tests/lint/*.sh))

# The minutes that CI gives to scenarios of whole clusters, and to those of single machines. On a slow host a minute
# of the table takes 120 s; if the other tests have left less, the scenarios are skipped.
CI_MINUTES ?= 18 5
# After so many seconds, the build included, all that is left has failed. It ends a hang on a slow host.
TEST_TIME ?= 5200
END := $(shell echo $$(($$(date +%s) + $(TEST_TIME))))

.PHONY: test-deps ci drill try bench-cluster machines
test-deps: deps
	@iso/deps tests/deps.list

# All that tests with machines need.
machines: test-deps
	@$(MAKE) --no-print-directory -j$$(nproc) iso tool guest emulator $(if $(filter-out test,$(MAKECMDGOALS)),debian)
	@$(MAKE) --no-print-directory $(B)/observer

REHEARSAL = tests/vm/11-rehearses.sh:no_crash
ci: REHEARSAL = tests/vm/11-rehearses.sh
ci: MORE = --jobs 2 $(WORKING) tests/fuzz/fence-model.sh tests/fuzz/run.sh --jobs 4 $(WAITING) \
	--if-left=$$((($(subst $() ,+,$(CI_MINUTES))) * 120)) $$(tests/vm/table fit $(CI_MINUTES))
ci: test
test: machines
	@$(MAKE) --no-print-directory sanitized
	@more="$(MORE)" && \
		END=$(END) tests/run build/test.log --jobs $$(($$(nproc) * 3)) $(CHECKS) --jobs 1 $(REHEARSAL) $$more

drill: machines
	@chosen=$$(tests/vm/table $(if $(ONLY),only $(ONLY),$(if $(PART),part $(PART),all))) && \
		LIMIT=14400 PASSED='tests/vm/table passed' tests/run build/drill.log $$chosen

# The last section of docs/rehearsal.md, from the scenario that plays every step.
.PHONY: rehearsal-report
$(B)/rehearsal/whole.txt:
	@$(MAKE) --no-print-directory drill ONLY=rehearsed-crash
rehearsal-report: $(B)/rehearsal/whole.txt
	tail -n 1 $< | grep '^passed'
	printf '%s\n\n' "$$(sed '/^## The report of the demo/,$$d' docs/rehearsal.md)" '## The report of the demo' \
		'Its nodes are emulated, so these figures say nothing about real servers.' >$(B)/rehearsal.md
	sed 's/^./    &/' $< >>$(B)/rehearsal.md
	mv $(B)/rehearsal.md docs/rehearsal.md

# The package alone is built, not the media.
try: test-deps
	@$(MAKE) --no-print-directory -j$$(nproc) tool $(NODE_DEB)
	@tests/vm/try

bench-cluster: machines
	@tests/vm/bench-cluster.sh
