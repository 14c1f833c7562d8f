# SPDX-License-Identifier: GPL-3.0-or-later
# Ringlet: see README.md. Build products go to build/ and iso/out/; downloads to $(CACHE).

VERSION := $(shell cat VERSION)
CACHE   ?= $(or $(XDG_CACHE_HOME),$(HOME)/.cache)/ringlet
B       ?= build

# What --version says: the release and the commit, by its time and name. Only the commit decides it, so a clone without
# history says the same, and so does a source archive (mk/commit). iso/sdk, which copies the source without .git, is told.
# The table that the drill writes is no change: everything would be built anew after each scenario.
COMMIT := $(shell TZ=UTC0 git --git-dir=.git log -1 --date=format-local:%Y%m%d.%H%M%S --abbrev=10 --format=%cd.%h 2>/dev/null)
DIRTY  := $(if $(COMMIT),$(shell git --git-dir=.git --work-tree=. diff --quiet HEAD -- :!tests/vm/scenarios 2>/dev/null || echo .changed))
ARCHIVED := $(shell grep -Ex '[0-9]+ [0-9a-f]+' mk/commit)
ifneq ($(ARCHIVED),)
COMMIT := $(or $(COMMIT),$(shell date -u -d @$(firstword $(ARCHIVED)) +%Y%m%d.%H%M%S.$$(printf %.10s $(lastword $(ARCHIVED)))))
endif
RINGLET_BUILD := $(VERSION)$(if $(COMMIT),+$(COMMIT)$(DIRTY))

# Where users send a support report; empty unless PUBLISHER names it.
CONTACT := $(shell mk/publisher contact)
ifneq ($(.SHELLSTATUS),0)
$(error correct the file PUBLISHER)
endif

CC      ?= gcc
# The programs mostly wait for others, and -O2 takes almost twice as long to compile. HOT, below, is where it pays.
OPTIMIZE := -O1
CFLAGS  ?= $(OPTIMIZE) -pipe
override CPPFLAGS += -D_GNU_SOURCE -D_FILE_OFFSET_BITS=64 -DRINGLET_VERSION='"$(VERSION)"' -I. -Ilib -Itools -I/usr/include/libxml2
override CPPFLAGS += -DRINGLET_CONTACT='"$(CONTACT)"'
override CFLAGS   += -std=gnu11 -Wall -Wextra -Werror -Wshadow -Wstrict-prototypes -Wvla
override LDFLAGS  += -Wl,--as-needed -Wl,--build-id=none

SANITIZE := -fsanitize=address,undefined -fno-sanitize-recover=all -fno-omit-frame-pointer

# Alone knows of which commit it is, so a new one compiles no more than this, and links no more than the two programs.
PROGRAM := lib/base/program.c
# What generator, installer and node tools share.
LIB := $(filter-out $(PROGRAM),$(wildcard lib/base/*.c lib/cli/*.c lib/plan/*/*.c lib/sys/*/*.c))
# What the two that run on a node's own hardware share: disks are read and written here.
LIB_DISK := $(wildcard lib/disk/*.c)

# Every byte of an image or a disk passes through these.
HOT := $(LIB_DISK) lib/sys/host/medium_check.c $(wildcard installer/image/*.c)
$(HOT:%.c=$(B)/%.o): OPTIMIZE := -O2

LIBS_BASE      := -ljson-c -lmnl -lhogweed -lnettle -lm
LIBS_DISK      := -lfdisk -lblkid
LIBS_XML       := -lxml2
LIBS_ringlet   := $(LIBS_BASE) $(LIBS_XML) -larchive -liso9660 -lcdio -lcrypt -lpthread
LIBS_installer := $(LIBS_BASE) $(LIBS_DISK) -larchive -lkmod -lpthread
LIBS_ringctl   := $(LIBS_BASE) $(LIBS_DISK) $(LIBS_XML) -larchive -lz -lpthread

SRC_ringlet    := $(wildcard tools/ringlet/*.c tools/ringlet/*/*.c) $(PROGRAM)
SRC_ringctl    := $(wildcard tools/ringctl/*.c tools/ringctl/*/*.c) $(PROGRAM)
SRC_installer  := $(wildcard installer/*.c installer/*/*.c)

.PHONY: all tool target check test demo demo-stop iso deps clean distclean
.DELETE_ON_ERROR:

# The build prints a line for each step, and keeps the rest in build/log (mk/step). V=1 shows everything.
#   $(call step,TITLE) COMMAND         a command as a step
#   +$(call submake,TITLE,ARGUMENTS)   a make as a step, if it has anything to do
# Only a make inherits the descriptors of job servers. mmdebstrap needs a free one below 10, or its shell fails.
step    = mk/step "$1" 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- 9>&-
submake = $(MAKE) --no-print-directory -q $2 || mk/step "$1" $(MAKE) --no-print-directory $2
ifneq ($(V),1)
.SILENT:
endif

all: tool iso

# --- programs -----------------------------------------------------------------------------

tool:
	+$(call submake,compiling ringlet,$(B)/ringlet)

# The programs of medium and node; iso/ runs this inside the node image's own release.
target: $(B)/ringlet-installer $(B)/ringctl $(B)/ringctl.8 $(B)/ringlet $(B)/ringlet.1 $(B)/guest.raw

$(B)/ringctl.8: docs/man/ringctl.8 $(B)/ringctl
$(B)/ringlet.1: docs/man/ringlet.1 $(B)/ringlet
$(B)/ringctl.8 $(B)/ringlet.1:
	$(basename $@) manual >$@.commands
	sed '/^\.SH COMMANDS/r $@.commands' docs/man/$(@F) >$@

# The version and the contact are on the command line, and so in some of them.
$(B)/%.o: %.c VERSION PUBLISHER
	@mkdir -p $(@D)
	$(CC) $(CPPFLAGS) $(CFLAGS) -MMD -MP -c -o $@ $<

ifneq ($(RINGLET_BUILD),$(shell cat $(B)/version 2>/dev/null))
$(shell mkdir -p $(B) && echo '$(RINGLET_BUILD)' >$(B)/version)
endif
$(PROGRAM:%.c=$(B)/%.o): $(B)/version
$(PROGRAM:%.c=$(B)/%.o): override CPPFLAGS += -DRINGLET_BUILD='"$(RINGLET_BUILD)"'

# It has the scripts built in.
$(B)/tools/ringlet/apply/node_script.o: $(wildcard tools/ringlet/apply/*.sh)

$(B)/libringlet.a: $(LIB:%.c=$(B)/%.o)
	@rm -f $@
	$(AR) rcs $@ $^

$(B)/libdisk.a: $(LIB_DISK:%.c=$(B)/%.o)
	@rm -f $@
	$(AR) rcs $@ $^

$(B)/ringlet: $(SRC_ringlet:%.c=$(B)/%.o) $(B)/libringlet.a
	$(CC) $(CFLAGS) $(LDFLAGS) -o $@ $^ $(LIBS_ringlet)

$(B)/ringctl: $(SRC_ringctl:%.c=$(B)/%.o) $(B)/libdisk.a $(B)/libringlet.a
	$(CC) $(CFLAGS) $(LDFLAGS) -o $@ $^ $(LIBS_ringctl)

$(B)/ringlet-installer: $(SRC_installer:%.c=$(B)/%.o) $(B)/libdisk.a $(B)/libringlet.a
	$(CC) $(CFLAGS) $(LDFLAGS) -o $@ $^ $(LIBS_installer)

include mk/iso.mk mk/lab.mk mk/deb.mk mk/stamp.mk mk/check.mk mk/fuzz.mk mk/test.mk mk/coverage.mk mk/demo.mk mk/page.mk mk/release.mk

clean:
	rm -rf build iso/out

# What is kept of Debian belongs to root.
distclean: clean
	$(SUDO) rm -rf $(CACHE)

-include $(shell find /dev/null $(wildcard $(foreach d,lib tools installer unit target,$(B)/$d)) -name '*.d' -type f 2>/dev/null)
