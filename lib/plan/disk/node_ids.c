/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "plan/disk/node_ids.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/text.h"

static const char *name_of(const struct cluster *cluster, int node)
{
	return cluster->node[node - 1].name;
}

const char *array_name(int array)
{
	return partition_name((enum partition)(PART_BOOT + array));
}

void disk_id(char id[ID_TEXT], const struct cluster *cluster, int node, int number)
{
	id_derive(id, cluster->id, "%s/disk/%d", name_of(cluster, node), number);
}

void partition_id(char id[ID_TEXT], const struct cluster *cluster, int node, int number, enum partition part)
{
	id_derive(id, cluster->id, "%s/disk/%d/part/%d", name_of(cluster, node), number, (int)part);
}

/* A FAT has room for eight digits. */
void esp_id(char id[ESP_ID], const struct cluster *cluster, int node, int number)
{
	char all[ID_TEXT];
	id_derive(all, cluster->id, "%s/disk/%d/esp", name_of(cluster, node), number);
	snprintf(id, ESP_ID, "%.4s-%.4s", all, all + 4);
	for (char *s = id; *s; s++)
		*s = (char)toupper((unsigned char)*s);
}

void array_id(char id[ID_TEXT], const struct cluster *cluster, int node, int array)
{
	id_derive(id, cluster->id, "%s/array/%s", name_of(cluster, node), array_name(array));
}

void luks_id(char id[ID_TEXT], const struct cluster *cluster, int node, enum partition part)
{
	id_derive(id, cluster->id, "%s/luks/%s", name_of(cluster, node), partition_name(part));
}

/* In the range that the TCG leaves to a machine's owner. ringlet-unlock in the initramfs derives it, too. */
uint32_t tpm_index(const struct cluster *cluster, int node)
{
	char id[ID_TEXT];
	luks_id(id, cluster, node, PART_ROOT);
	return 0x01810000 | (uint32_t)strtoul(id, NULL, 16) >> 16;
}

char *content_device(bool encrypted, const char *array)
{
	return xasprintf(encrypted ? CRYPT_DEVICE : ARRAY_DEVICE, array);
}

void system_fs_id(char id[ID_TEXT], const struct cluster *cluster, int node, enum partition part)
{
	id_derive(id, cluster->id, "%s/fs/%s", name_of(cluster, node), partition_name(part));
}

void volume_fs_id(char id[ID_TEXT], const struct cluster *cluster, const char *volume)
{
	id_derive(id, cluster->id, "fs/%s", volume);
}

void medium_id(char id[MEDIUM_ID], const struct cluster *cluster, int node)
{
	const char *const parts[] = {cluster->id, name_of(cluster, node), cluster->profile->text, RINGLET_VERSION};
	struct text text = TEXT_NULL;
	char digest[DIGEST_TEXT];
	/* Each with its null byte: "ab" and "c" are not "a" and "bc". */
	for (size_t i = 0; i < sizeof parts / sizeof *parts; i++)
		text_add_bytes(&text, parts[i], strlen(parts[i]) + 1);
	digest_of(digest, text.s, text.length);
	memcpy(id, digest, MEDIUM_ID - 1);
	id[MEDIUM_ID - 1] = '\0';
	text_free(&text);
}

/*
 * The key is random, so a slow derivation would add nothing. Left alone, cryptsetup takes sectors of 4096 bytes on 512e
 * disks, and a guest's first smaller write would fail.
 */
void luks_format_command(struct argv *argv, const struct profile *profile, const char *id, const char *key_file,
			 const char *device)
{
	argv_extend(argv, (const char *const[]){"cryptsetup", "luksFormat", "--batch-mode", "--type=luks2",
						"--cipher=aes-xts-plain64", "--key-size=512", "--pbkdf=pbkdf2",
						"--pbkdf-force-iterations=1000", NULL});
	argv_add(argv, "--sector-size=%u", profile_sector(profile));
	argv_add(argv, "--offset=%u", (unsigned)(CRYPT_HEADER / 512));
	argv_extend(argv, (const char *const[]){"--uuid", id, "--key-file", key_file, device, NULL});
}
