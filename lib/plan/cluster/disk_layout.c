/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/cluster/disk_layout.h"

#include "plan/cluster/disk_mirror.h"

/* The first MiB is for the MBR and the GPT, the last one for the copy of the GPT (33 sectors). */
#define EDGE DISK_ALIGN

static uint64_t align_down(uint64_t bytes)
{
	return bytes / DISK_ALIGN * DISK_ALIGN;
}

static uint64_t align_up(uint64_t bytes)
{
	return align_down(bytes + DISK_ALIGN - 1);
}

/* Usable bytes per byte of one member, as a fraction: 3/2 for raid10 with three disks. */
static unsigned share(enum level level, unsigned members, unsigned *of)
{
	*of = 1;
	switch (level) {
	case LEVEL_RAID10:
		*of = 2;
		return members;
	case LEVEL_RAID0:
		return members;
	case LEVEL_RAID5:
		return members - 1;
	case LEVEL_RAID6:
		return members - 2;
	case LEVEL_RAID1:
	case LEVEL_SINGLE:
		break;
	}
	return 1;
}

uint64_t level_usable(enum level level, unsigned members, uint64_t member_size)
{
	unsigned of, n = share(level, members, &of);
	return member_size / of * n;
}

/* The smallest aligned member with which the array has this many usable bytes. */
static uint64_t member_for(enum level level, unsigned members, uint64_t usable)
{
	unsigned of, n = share(level, members, &of);
	return align_up((usable + n - 1) / n * of);
}

unsigned level_members_min(enum level level)
{
	switch (level) {
	case LEVEL_SINGLE:
		return 1;
	case LEVEL_RAID5:
		return 3;
	case LEVEL_RAID6:
		return 4;
	default:
		return 2;
	}
}

unsigned level_missing_max(enum level level, unsigned members)
{
	switch (level) {
	case LEVEL_RAID1:
		return members - 1;
	case LEVEL_RAID10:
		return members / 2; /* at best: one of each pair */
	case LEVEL_RAID5:
		return 1;
	case LEVEL_RAID6:
		return 2;
	default:
		return 0;
	}
}

bool level_has_parity(enum level level)
{
	return level == LEVEL_RAID5 || level == LEVEL_RAID6;
}

unsigned root_copies(enum level level, unsigned members, uint64_t member_size)
{
	const unsigned copies = level_missing_max(level, members) + 1;
	return level_has_parity(level) && member_size * members / copies >= ROOT_MIN ? copies : 0;
}

bool level_survives(enum level level, enum layout layout, const bool there[], unsigned members)
{
	struct mirror_pair pairs[DISKS_MAX];
	unsigned missing = 0, n = mirror_pairs(pairs, level, layout, members);
	for (unsigned i = 0; i < members; i++)
		missing += !there[i];
	if (missing > level_missing_max(level, members))
		return false;
	for (unsigned i = 0; i < n; i++)
		if (!there[pairs[i].a] && !there[pairs[i].b])
			return false;
	return true;
}

static uint64_t root_member(enum level level, unsigned count, uint64_t room, uint64_t root_size)
{
	if (root_size)
		return member_for(level, count, root_size);
	uint64_t most = align_down(room / 100 * ROOT_SHARE);
	uint64_t target = member_for(level, count, ROOT_TARGET);
	uint64_t least = member_for(level, count, ROOT_MIN);
	uint64_t size = target < most ? target : most;
	return size > least ? size : least;
}

bool esp_size_ours(uint64_t bytes)
{
	return bytes == ESP_SIZE || bytes == ESP_SIZE_4KN;
}

int disk_layout(struct disk_layout *layout, enum level level, unsigned count, unsigned sector, uint64_t smallest,
		uint64_t root_size, uint64_t *needed)
{
	const uint64_t fixed = EDGE + ESP_SIZE + BOOT_SIZE + EDGE;
	const uint64_t more = sector == 4096 ? ESP_SIZE_4KN - ESP_SIZE : 0; /* this the ESP takes from root */
	const uint64_t root_min = member_for(level, count, ROOT_MIN) + more;
	uint64_t end = align_down(smallest);
	uint64_t room = end > fixed ? end - fixed : 0;
	uint64_t root = root_member(level, count, room, root_size);
	uint64_t data_min = member_for(level, count, DATA_MIN);
	if (root < root_min)
		root = root_min;

	*needed = fixed + (root_size ? root : root_min) + 2 * data_min;
	if (smallest < *needed)
		return 1;

	uint64_t data = align_down((room - root) / 2);
	const uint64_t length[PART_COUNT + 1] = {
		[PART_ESP] = ESP_SIZE + more, [PART_BOOT] = BOOT_SIZE, [PART_ROOT] = root - more, [PART_OWN] = data,
		[PART_COPY] = data,
	};
	uint64_t at = EDGE;
	for (int p = PART_ESP; p <= PART_COUNT; p++) {
		layout->start[p] = at;
		layout->length[p] = length[p];
		at += length[p];
	}
	return 0;
}
