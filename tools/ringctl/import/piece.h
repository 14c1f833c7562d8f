/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_IMPORT_PIECE_H
#define RINGCTL_IMPORT_PIECE_H

/*
 * The files of an import: named by a person, downloaded, unpacked, or lying within a tar. A stranger's file can lead
 * to another one only by piece_beside(), which never leaves its folder or archive.
 * Functions that return a piece return NULL if they fail, and the intake's report says why.
 */

#include "base/report.h"
#include "kind.h"

#define PIECE_LAYERS 3	     /* archives and packings within each other, as a zip of an OVA with gzipped disks */
#define PIECE_MEMBERS 4096   /* files in an archive */
#define PIECE_TEXT (1 << 20) /* bytes of a description */

struct piece {
	char *label;	       /* for people: "shop.ova: shop-disk1.vmdk" */
	char *name;	       /* in its archive, with folders; else the last part of its path */
	char *path;	       /* of the file that holds it */
	uint64_t offset, size; /* where it is in that file */
	uint64_t used;	       /* the room that it takes */
	bool slice;	       /* it is only a part of that file */
	bool own;	       /* that file is in the scratch folder */
	bool device;
	bool sealed; /* not downloaded or unpacked, for lack of a scratch folder; so nothing is known of it */
	const struct piece *archive; /* NULL: it is in none */
	const struct piece *named;   /* the piece that a person named, and that led to this one */
	unsigned layers;
	uint64_t packed; /* the size of the outermost packing or zip that it came out of; 0: none */
	enum kind kind;
	const char *flaw; /* see kind_of() */
	struct piece *next;
};

struct intake {
	const char *scratch; /* a folder on the volume, made when needed; NULL: only look, and write nothing */
	uint64_t room;	     /* how many bytes may still be downloaded and unpacked */
	bool raw;	     /* --format raw */
	bool thin;	     /* --thin */
	struct report *report;
	struct piece *pieces; /* all of them, the newest first */
	unsigned folders;
};

void intake_free(struct intake *intake);

bool piece_is_url(const char *word);

/* A file, block device or URL that a person has named. sha256: NULL, or the digest that it must have. */
struct piece *piece_named(struct intake *intake, const char *word, const char *sha256);

/* Writes what the URL has to the piece's path, within the intake's room. 0 or -1. */
int piece_download(struct intake *intake, const struct piece *piece, const char *url);

/* The file of this name in the same folder or archive. */
struct piece *piece_beside(struct intake *intake, const struct piece *piece, const char *name);
/* There is one. Nothing is reported. */
bool piece_has_beside(const struct intake *intake, const struct piece *piece, const char *name);

/* What a packed piece holds, after all packings; any other piece itself. (piece_unpack.c) */
struct piece *piece_unpack(struct intake *intake, struct piece *piece);

/* Adds the files of a tar or zip to the intake, or marks the archive as sealed. 0 or -1. (piece_unpack.c) */
int piece_list(struct intake *intake, struct piece *archive);

/* Its content, with a NUL behind it. Free it. NULL: too large or not readable, see the report. */
char *piece_bytes(const struct intake *intake, const struct piece *piece);

/* Its content tells nothing or is encrypted, but it has whole sectors, and is a device or is named like a raw disk. */
bool piece_seems_raw(const struct piece *piece);

/* It holds nothing but zeros. */
bool piece_is_blank(const struct piece *piece);

/* 0: it has this digest, which is SHA-1, SHA-256 or SHA-512 by its length; 1: another; -1: errno. */
int piece_verify(const struct piece *piece, const char *digest, bool progress);

/* ---- for those who bring files: piece_unpack.c, and the import from ESXi ---- */

/* from: NULL, or the piece that it comes out of or lies beside. Takes label and path. */
struct piece *piece_add(struct intake *intake, const struct piece *from, char *label, const char *name, char *path);
/* Finds its kind, and its size unless it is a slice. Returns it. */
struct piece *piece_look(struct intake *intake, struct piece *piece);
/* A new, empty folder in the scratch folder. Free it. NULL: see the report. */
char *piece_folder(struct intake *intake);
/* A copy that does nothing to a terminal. Free it. */
char *piece_printable(const char *text);

#endif
