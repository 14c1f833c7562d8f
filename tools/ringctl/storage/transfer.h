/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGCTL_STORAGE_TRANSFER_H
#define RINGCTL_STORAGE_TRANSFER_H

/*
 * Brings a file onto a volume that is in use here. It gets its name only when it is complete and on the disks, and
 * never replaces another. A web page or a part of an ISO is refused. Its folder is made if necessary. Both leave a
 * reserve of up to 1 GiB free. They return 0; with a report, -1: refused or failed; EXIT_TROUBLE: the upload was
 * interrupted, or this name is arriving already; EXIT_USAGE: an option is wrong.
 */

#include "ringctl/commands.h"

/*
 * Receives a file, of --size bytes, from standard input. Then it waits for the end of input, and refuses more bytes.
 * Without --resume it discards an earlier part, and prints nothing. With --resume, the sender first confirms what is
 * here already. For each block this prints "has LENGTH SHA256" and reads one byte, 'y' if the sender's block is the
 * same. After the last block or another answer it prints "from OFFSET", and reads the file from there. Lines "got
 * OFFSET" then tell the sender how far it is. An existing file that the sender confirms in full is a success. In both
 * modes, two minutes of silence count as the end of input. An interrupted upload keeps what has arrived. With --resume,
 * a packed ISO is unpacked, and the line "path PATH" says where it is.
 */
int transfer_upload(struct call *call, const char *volume, const char *name);

/* Downloads the call's URL, and checks its digest if one is given. An interrupted upload stays, and is an error. */
int transfer_download(struct call *call, const char *volume, const char *name);

#endif
