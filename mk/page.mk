# SPDX-License-Identifier: GPL-3.0-or-later
# make picture: the manual's pictures of the web interface, over pretended clusters. Needs nodejs, chromium
# and fonts-inter.

.PHONY: picture
picture: $(B)/ringctl
	RINGCTL=$< node tests/page/picture.mjs $$(command -v chromium || command -v google-chrome) docs/pictures

# make bench-capacity: the share of the nodes' memory that guests can use, by simulation.
.PHONY: bench-capacity
bench-capacity: $(B)/bench-capacity
	$<
$(B)/bench-capacity: tests/scale/capacity.c $(B)/libringlet.a
	$(CC) $(CPPFLAGS) $(CFLAGS) $(LDFLAGS) -o $@ $^ $(LIBS_BASE)

# make bench-scale [ONLY=PATTERN]: the commands and the page with 40 and 400 guests, and with a dead node.
.PHONY: bench-scale
bench-scale: $(B)/ringctl $(B)/ringlet $(B)/cib $(ROOT)/ready
	BIN=$(B) tests/scale/run '$(ONLY)'
