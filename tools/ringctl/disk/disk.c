/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "disk.h"

#include "base/option.h"
#include "ringctl/commands.h"

static const char help[] =
	"usage: ringctl disk [list] [--json]\n"
	"       ringctl disk replace NEW [--number K] [--erase] [--yes] [--no-wait]\n"
	"       ringctl disk fail K|NAME\n"
	"       ringctl disk finish\n\n"
	"Lists the disks of this node, replaces one by a new one (NEW, such as sde), or takes one out\n"
	"of its arrays so that you can pull it.\n\n"
	"  --number K  the disk that NEW replaces, if more than one is missing, or none. A disk that still\n"
	"              works stays in service until its data are known to be readable without it\n"
	"  --erase     use NEW even if it is not blank; everything on it is lost. Asks for its serial number\n"
	"  --yes       ask nothing\n"
	"  --no-wait   do not wait until the arrays are rebuilt; the node goes on by itself\n"
	"  --root      look at a captured tree instead of this machine, and write nothing\n\n"
	"finish continues a replacement that was interrupted; this also happens at boot.\n\n"
	"Exit status: 0 done, 1 refused or not all done, 2 usage, 3 trouble.\n";

int cmd_disk(int argc, char **argv)
{
	static const struct option_subcommand subcommands[] = {
		{"list", disk_cmd_list},
		{"replace", disk_cmd_replace},
		{"fail", disk_cmd_fail},
		{"finish", disk_cmd_finish},
		{0},
	};
	return option_subcommand(help, subcommands, argc, argv);
}
