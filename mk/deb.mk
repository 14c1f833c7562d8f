# SPDX-License-Identifier: GPL-3.0-or-later
# make deb: the Debian packages, in build/deb. ringlet-node is made for make iso, too, because the node image has it.

MEDIA_DEB := $(DEB)/ringlet-media_$(RINGLET_BUILD)_all.deb
HOST_DEB  := $(DEB)/ringlet_$(RINGLET_BUILD)_$(shell dpkg --print-architecture 2>/dev/null).deb

# noVNC and xterm.js, kept for all working copies by the script that fetches them.
SCREENS := $(CACHE)/screens-$(shell sha256sum node/screens | cut -c 1-12)
$(SCREENS)/ready: | deps
	@mkdir -p $(CACHE)
	$(call step,fetching noVNC and xterm.js) $(SUDO) flock --close $(SCREENS).lock sh -ec '[ -e $@ ] || node/screens $(SCREENS)'

.PHONY: deb
deb: deps
	@iso/deps deb/deps.list
	@$(MAKE) --no-print-directory $(HOST_DEB) $(MEDIA_DEB) $(NODE_DEB)
	@ls $(DEB)/*.deb

$(NODE_DEB): $(B)/target/ringctl $(B)/target/ringlet $(B)/target/guest.raw docs/man/ringlet.1 docs/man/ringctl.8 node/packages node/services node/off $(SCREENS)/ready \
		$(shell find node/tree node/before node/units node/page docs -type f) README.md CHANGELOG.md $(wildcard deb/* deb/ringlet-node/*)
$(MEDIA_DEB): $(ISO) $(NODE_DEB) $(wildcard deb/* deb/ringlet-media/*)
$(HOST_DEB): $(B)/ringlet-portable $(B)/slow-clock.so $(GUEST) $(B)/ringlet.1 $(wildcard profiles/*.conf deb/* deb/ringlet/*)
$(NODE_DEB) $(MEDIA_DEB) $(HOST_DEB): PUBLISHER

# Debian 12 and 13 have no libiso9660 in common. With that linked in, a package from the older one suits both.
$(B)/ringlet-portable: $(SRC_ringlet:%.c=$(B)/%.o) $(B)/libringlet.a
	$(CC) $(CFLAGS) $(LDFLAGS) -o $@ $^ -l:libiso9660.a -l:libcdio.a $(filter-out -liso9660 -lcdio,$(LIBS_ringlet))

# The packages of earlier commits go.
$(NODE_DEB) $(MEDIA_DEB) $(HOST_DEB):
	@rm -f $(@D)/$(firstword $(subst _, ,$(@F)))_*.deb
	$(call step,packing $(firstword $(subst _, ,$(@F)))) deb/build $< $@
