/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * libFuzzer: a stranger's archive or packed file is unpacked within the limits, and only into the scratch folder. Run
 * by tests/fuzz/run.sh.
 */
#include <ftw.h>
#include <stdio.h>
#include <sys/mman.h>
#include <unistd.h>

#include "base/fd.h"
#include "fuzz.h"
#include "ringctl/import/piece.h"

#define ROOM (1 << 18)

static int remove_one(const char *path, const struct stat *st, int flag, struct FTW *at)
{
	(void)at;
	must(flag == FTW_DP || (flag == FTW_F && st->st_size <= ROOM));
	return remove(path);
}

int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t length)
{
	struct report report = REPORT_NULL;
	int fd = memfd_create("input", 0);
	char *path = xasprintf("/proc/self/fd/%d", fd), *scratch = xasprintf("build/fuzz/scratch-%d", (int)getpid());
	struct intake intake = {.scratch = scratch, .room = ROOM, .report = &report};
	must(fd_write_all(fd, bytes, length, 0) == 0);
	struct piece *piece = piece_unpack(&intake, piece_named(&intake, path, NULL));
	if (piece && kind_is_archive(piece->kind))
		piece_list(&intake, piece);
	must(intake.room <= ROOM);
	for (piece = intake.pieces; piece; piece = piece->next) {
		must(piece->layers <= PIECE_LAYERS && !strstr(piece->path, "/../"));
		must(strcmp(piece->path, path) == 0 || starts_with(piece->path, scratch));
	}
	nftw(scratch, remove_one, 16, FTW_DEPTH | FTW_PHYS);
	intake_free(&intake);
	report_free(&report);
	close(fd);
	free(scratch);
	free(path);
	return 0;
}
