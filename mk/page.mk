# SPDX-License-Identifier: GPL-3.0-or-later
# make picture: the README's picture of the page, over a pretended cluster. Needs nodejs and chromium.

.PHONY: picture
picture: $(B)/ringctl
	RINGCTL=$< node tests/page/picture.mjs $$(command -v chromium || command -v google-chrome) docs/pictures/overview.png
