# SPDX-License-Identifier: GPL-3.0-or-later
# make release [KEY=SSH-KEY]: build/release, with all that a stranger needs.
# make release-sources: build/release-sources, with the source of what it contains of Debian.

# Debian's archive moves on, so a commit keeps the Debian of its first release. Later runs take it as it is.
RELEASE_BASE := $(CACHE)/release-$(RINGLET_BUILD)$(if $(filter no,$(FIRMWARE)),-free).tar

.PHONY: release release-parts release-sources
release: deps
	@iso/deps deb/deps.list
	@mk/release/build $(B)/release $(RINGLET_BUILD) "$(KEY)" CACHE=$(abspath $(CACHE)) FIRMWARE=$(FIRMWARE) \
		BASE=$(abspath $(RELEASE_BASE)) $(addprefix -o ,$(abspath $(wildcard $(RELEASE_BASE))))

# Not by make deb, whose inner make would not know of -o.
release-parts: $(HOST_DEB) $(MEDIA_DEB) $(B)/debian-packages.txt

$(B)/debian-packages.txt: mk/release/packages $(BASE) $(SDK)/ready $(SCREENS)/ready
	$< $(BASE) $(SDK) $(SCREENS)/doc/* >$@

release-sources:
	@mk/release/sources $(B)/release/debian-packages.txt $(B)/release-sources
