# SPDX-License-Identifier: GPL-3.0-or-later
# make coverage: runs the tests of make check, and lists the functions of the product that none of them has entered.
# make coverage ONLY='TEST...' adds what these tests enter to the last result.

COVERAGE := build/coverage
PRODUCT_OBJECTS := $(patsubst %.c,$(COVERAGE)/%.o,$(sort $(LIB) $(LIB_DISK) $(SRC_ringlet) $(SRC_ringctl) $(SRC_installer)))

ifeq ($(B),$(COVERAGE))
override CFLAGS += -O0 -g1 -pipe -Wno-format-truncation -finstrument-functions -fdebug-prefix-map=$(CURDIR)=.
override LDFLAGS += -pie -DRECORD='"$(abspath $@).record"' tests/coverage/record.c
endif

.PHONY: coverage
coverage: check-needs
	+$(call submake,compiling for coverage,-j$$(nproc) check-programs $(PRODUCT_OBJECTS) B=$(COVERAGE) CFLAGS=)
	$(if $(ONLY),,rm -f $(COVERAGE)/entered)
	export BIN=$(COVERAGE); \
		tests/coverage/run build/coverage.log $(TOGETHER) $(or $(ONLY),$(CHECKS:build/san/%=$(COVERAGE)/%)); status=$$?; \
		tests/coverage/report $(PRODUCT_OBJECTS) && exit $$status
