/* SPDX-License-Identifier: GPL-3.0-or-later */
/* How the node finds its kernel, its arrays and its file systems: by their ids, never by device names. */
#include "plan/node/files_parts.h"

#include <stdlib.h>

#include "plan/disk/node_ids.h"
#include "plan/node/console.h"

static void add_fs(struct text *text, const struct files_job *job, enum partition part, const char *rest)
{
	char id[ID_TEXT];
	system_fs_id(id, job->cluster, job->node->number, part);
	text_add(text, "UUID=%s %s\n", id, rest);
}

static void fstab(const struct files_job *job)
{
	struct text text = TEXT_NULL;
	add_fs(&text, job, PART_ROOT, "/     ext4 defaults,errors=remount-ro 0 1");
	/* A node without /boot still runs and can be repaired. If it waited for /boot, it could not. */
	add_fs(&text, job, PART_BOOT, "/boot ext4 defaults,noatime,nofail 0 2");
	text_add(&text, "# Pacemaker mounts each volume at /srv/rK on the node that uses it.\n");
	file_add(job, "/etc/fstab", 0644, SHOWN, &text);
}

static void mdadm_conf(const struct files_job *job)
{
	struct text text = TEXT_NULL;
	/*
	 * <ignore>: arrays keep their names, whatever host name their superblocks have. Otherwise there would be a
	 * /dev/md/127.
	 */
	text_add(&text, "HOMEHOST <ignore>\nMAILADDR root\n");
	/*
	 * A new disk may carry arrays of another machine. Starting them would write to them, so only our own are
	 * started.
	 */
	text_add(&text, "AUTO -all\n");
	for (int a = 0; a < ARRAYS; a++) {
		char id[ID_TEXT], md[ID_TEXT];
		array_id(id, job->cluster, job->node->number, a);
		id_as_md(md, id);
		text_add(&text, "ARRAY " ARRAY_DEVICE " metadata=%s UUID=%s\n", array_name(a), a == 0 ? "1.0" : "1.2",
			 md);
	}
	file_add(job, "/etc/mdadm/mdadm.conf", 0644, SHOWN, &text);
}

/* The end of the kernel's command line. To be freed. */
static char *boot_words(const struct files_job *job)
{
	const struct profile *profile = job->cluster->profile;
	char id[ID_TEXT], *words = kernel_words(profile->serial, profile->kernel_options);
	if (!profile->encrypt)
		return words;
	luks_id(id, job->cluster, job->node->number, PART_ROOT);
	char *all = xasprintf("ringlet.luks=%s %s", id, words);
	free(words);
	return all;
}

/*
 * The paths are relative to the /boot file system. If somebody needs the previous kernel at the console, any key within
 * the first second brings a prompt, where "old" starts it.
 */
static void extlinux_conf(const struct files_job *job)
{
	char root[ID_TEXT], *serial, *console;
	struct text text = TEXT_NULL;
	system_fs_id(root, job->cluster, job->node->number, PART_ROOT);
	serial = serial_line(job->cluster->profile->serial);
	console = boot_words(job);
	text_add(&text, "%sDEFAULT ringlet\nPROMPT 0\nTIMEOUT 10\n", serial);
	for (int old = 0; old < 2; old++)
		text_add(&text,
			 "\nLABEL %s\n"
			 "\tKERNEL /vmlinuz%s\n"
			 "\tINITRD /initrd.img%s\n"
			 "\tAPPEND root=UUID=%s rw quiet %s\n",
			 old ? "old" : "ringlet", old ? ".old" : "", old ? ".old" : "", root, console);
	free(serial);
	free(console);
	file_add(job, "/boot/extlinux/extlinux.conf", 0644, SHOWN, &text);
}

/* GRUB uses the screen, and the serial line if the profile has one and GRUB finds it. To be freed. */
static char *grub_terminal(const char *profile)
{
	char *serial = serial_grub(profile);
	char *lines = *serial ? xasprintf("if serial %s; then\n\tterminal_input console serial\n\tterminal_output "
					  "console serial\nfi\n",
					  serial)
			      : xstrdup("");
	free(serial);
	return lines;
}

/*
 * The menu that is copied to the ESP of each disk (disk/esp.h). Each disk has all of /boot, so if one cannot be read,
 * GRUB tries the next, beginning with the disk that GRUB itself came from. Everything used here is built into Debian's
 * signed GRUB, as Secure Boot lets it load no modules.
 */
static void grub_cfg(const struct files_job *job)
{
	char boot[ID_TEXT], root[ID_TEXT];
	char *serial = grub_terminal(job->cluster->profile->serial), *console = boot_words(job);
	struct text text = TEXT_NULL;
	system_fs_id(boot, job->cluster, job->node->number, PART_BOOT);
	system_fs_id(root, job->cluster, job->node->number, PART_ROOT);
	text_add(&text, "# GRUB's menu. The ESP of each disk has a copy of /etc/ringlet/grub.cfg; after a change "
			"there, run: ringctl boot sync\n");
	text_add(&text, "%sset default=ringlet\nset timeout=1\n\n", serial);
	text_add(&text,
		 "# Starts the node from the first disk that gives both files, beginning with the disk that GRUB came "
		 "from.\n"
		 "function start {\n"
		 "\tregexp --set=1:own '^.(hd[0-9]+)' \"$prefix\"\n"
		 "\tfor part in ($own,gpt%d) (hd*,gpt%d); do\n"
		 "\t\tset id=\n"
		 "\t\tprobe --set=id --fs-uuid $part\n"
		 "\t\tif [ \"$id\" = %s ]; then\n"
		 "\t\t\tif linux $part/vmlinuz$1 root=UUID=%s rw quiet %s; then\n"
		 "\t\t\t\tif initrd $part/initrd.img$1; then\n"
		 "\t\t\t\t\tboot\n"
		 "\t\t\t\t\t# GRUB reads initrd.img only now, and GRUB 2.12 drops the kernel when a start fails: load "
		 "it again.\n"
		 "\t\t\t\t\tlinux $part/vmlinuz$1\n"
		 "\t\t\t\tfi\n"
		 "\t\t\tfi\n"
		 "\t\tfi\n"
		 "\tdone\n"
		 "\techo \"Ringlet: no disk has a readable kernel for %s; returning to the firmware.\"\n"
		 "\tsleep 5\n"
		 "\texit\n"
		 "}\n\n",
		 PART_BOOT, PART_BOOT, boot, root, console, job->node->name);
	for (int old = 0; old < 2; old++)
		text_add(&text, "menuentry \"%s %s%s\" --id %s { start %s }\n", job->cluster->profile->name,
			 job->node->name, old ? ", previous kernel" : "", old ? "old" : "ringlet", old ? ".old" : "''");
	free(serial);
	free(console);
	file_add(job, "/etc/ringlet/grub.cfg", 0644, SHOWN, &text);
}

void files_boot(const struct files_job *job)
{
	fstab(job);
	mdadm_conf(job);
	extlinux_conf(job);
	grub_cfg(job);
	if (job->cluster->profile->encrypt)
		file_add_text(job, FILES_DISK_KEY, 0600, SECRET, "%s",
			      or_placeholder(job->secrets ? job->secrets->disk_key : NULL));
}
