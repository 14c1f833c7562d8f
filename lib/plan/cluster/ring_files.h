/* SPDX-License-Identifier: GPL-3.0-or-later */
#ifndef RINGLET_RING_FILES_H
#define RINGLET_RING_FILES_H

/* Files of a node that protect the ring, and that several programs name. */

#define COROSYNC_KEY "/etc/corosync/authkey"	   /* the keys of hellos and of the tunnel derive from it too */
#define RING_FILTER "/etc/ringlet/filter.ring.nft" /* the rules that keep the ring's traffic off the LAN */

#endif
