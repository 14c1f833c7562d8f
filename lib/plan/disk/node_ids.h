/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_NODE_IDS_H
#define RINGLET_NODE_IDS_H

/*
 * The ids of a node's disks, partitions, arrays and file systems, and the paths of its arrays and volumes. They derive
 * from the cluster's id and are on the disks of every installed node: installer, boot loader, fstab, mdadm and ringctl
 * find them by these. So what is here never changes, and no other file spells it.
 */

#include "base/argv.h"
#include "plan/disk/disk.h"

/* Formats: of the name of an array ("own"), of a volume ("r1"), and of DRBD's minor number. */
#define ARRAY_DEVICE "/dev/md/%s"
#define VOLUME_DEVICE "/dev/drbd%d"
#define VOLUME_FOLDER "/srv/%s"

/* An encrypted array has a LUKS2 header, and its content is reached by a mapping. Boot is never encrypted. */
#define CRYPT_NAME "ringlet-%s"
#define CRYPT_DEVICE "/dev/mapper/" CRYPT_NAME
#define CRYPT_HEADER (UINT64_C(16) << 20) /* fixed, because DRBD refuses a replica that is smaller than the last one */

/* The device that has the file system or replica of an array ("own"). To be freed. */
char *content_device(bool encrypted, const char *array);

/* Adds the command line that writes a LUKS2 header with this luks_id() to an array. */
void luks_format_command(struct argv *argv, const struct profile *profile, const char *id, const char *key_file,
			 const char *device);

const char *array_name(int array); /* 0..ARRAYS-1: "boot", "root", "own", "copy" */

/* node and number count from 1. */
void disk_id(char id[ID_TEXT], const struct cluster *cluster, int node, int number); /* the GUID of its table */
void partition_id(char id[ID_TEXT], const struct cluster *cluster, int node, int number, enum partition part);
void esp_id(char id[ESP_ID], const struct cluster *cluster, int node, int number); /* of the file system in its ESP */
void array_id(char id[ID_TEXT], const struct cluster *cluster, int node, int array);
void luks_id(char id[ID_TEXT], const struct cluster *cluster, int node, enum partition part);

/* The NV index with the disk key. It follows from root's luks_id(), so visiting disks replace no other key. */
uint32_t tpm_index(const struct cluster *cluster, int node);

/* Of file systems: on the array of PART_BOOT or PART_ROOT, and on a volume ("r1"), which moves between nodes. */
void system_fs_id(char id[ID_TEXT], const struct cluster *cluster, int node, enum partition part);
void volume_fs_id(char id[ID_TEXT], const struct cluster *cluster, const char *volume);

#endif
