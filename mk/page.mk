# SPDX-License-Identifier: GPL-3.0-or-later
# make picture: the manual's pictures of the web interface, over pretended clusters. Needs nodejs, chromium
# and fonts-inter.

.PHONY: picture
picture: $(B)/ringctl
	RINGCTL=$< node tests/page/picture.mjs $$(command -v chromium || command -v google-chrome) docs/pictures

# make bench-page: the page's speed with 100 guests, and the commands that it runs while it stays open.
.PHONY: bench-page
bench-page: $(B)/ringctl
	RINGCTL=$< node tests/page/bench.mjs $$(command -v chromium || command -v google-chrome)
