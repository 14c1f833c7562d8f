/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "luks.h"

#include <archive.h>
#include <archive_entry.h>
#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "array.h"
#include "base/read_file.h"
#include "base/text.h"
#include "disk/wipe.h"
#include "installer/runtime/command.h"
#include "installer/runtime/modules.h"
#include "plan/disk/node_ids.h"
#include "plan/node/files.h"
#include "sys/host/tpm.h"
#include "base/fd.h"

static const char key_file[] = PLAN_ROOT FILES_DISK_KEY;

int luks_prepare(struct installation *it)
{
	modules_load(MEDIUM_MODULES, (const char *[]){"aesni_intel", NULL}, NULL);
	const int loaded = modules_load(MEDIUM_MODULES, (const char *[]){"dm_crypt", "xts", NULL}, &it->report);
	setenv("DM_DISABLE_UDEV", "1", 1);
	const uint32_t index = tpm_index(&it->area.cluster, it->area.node);
	return loaded < 0 || tpm_store_key(TPM_DEVICE, index, key_file, &it->report) < 0 ? -1 : 0;
}

/* What was never written reads as noise, which may look like anything to blkid. */
int luks_create(struct installation *it, const struct array_plan *array)
{
	const char *device = array->device, *content = array->content;
	struct argv format = ARGV_NULL;
	luks_format_command(&format, &it->area.profile, array->luks_uuid, key_file, device);
	int result = command(&it->report, device, (const char *const *)format.word);
	argv_free(&format);
	if (result == 0)
		result = command(&it->report, device,
				 RUN_ARGV("cryptsetup", "open", "--key-file", key_file, device, basename(content)));
	return result == 0 ? wipe_signatures(content, &it->report) : result;
}

int luks_check_existing(struct installation *it, const struct array_plan *array)
{
	const char *device = array->device;
	const bool is = run_checked(RUN_ARGV("cryptsetup", "isLuks", device), 0, NULL, NULL) == 0;
	if (is != (*array->luks_uuid != '\0'))
		return report_error(&it->report, device,
				    "is %sencrypted, and a reinstallation cannot change that; use a medium with "
				    "'encrypt = %s' in [disks]",
				    is ? "" : "not ", is ? "tpm" : "no");
	if (is && command(&it->report, device,
			  RUN_ARGV("cryptsetup", "open", "--test-passphrase", "--key-file", key_file, device)) < 0)
		return report_error(&it->report, device,
				    "does not open with this medium's key; make one from the secrets file with the "
				    "cluster's disk-key");
	return 0;
}

int luks_close(struct installation *it, const struct array_plan *array)
{
	if (!*array->luks_uuid || access(array->content, F_OK) < 0)
		return 0;
	return command(&it->report, array->content, RUN_ARGV("cryptsetup", "close", basename(array->content)));
}

/* The kernel unpacks one archive after the other. Each begins at a multiple of four bytes. */
static bool append_key(int fd, const char *key)
{
	struct archive *cpio = archive_write_new();
	struct archive_entry *entry = archive_entry_new();
	archive_write_set_format_cpio_newc(cpio);
	archive_entry_set_pathname(entry, "disk.key");
	archive_entry_set_mode(entry, S_IFREG | 0600);
	archive_entry_set_size(entry, (int64_t)strlen(key));
	const bool written = lseek(fd, (lseek(fd, 0, SEEK_END) + 3) / 4 * 4, SEEK_SET) > 0 &&
			     archive_write_open_fd(cpio, fd) == ARCHIVE_OK &&
			     archive_write_header(cpio, entry) == ARCHIVE_OK &&
			     archive_write_data(cpio, key, strlen(key)) > 0 && archive_write_close(cpio) == ARCHIVE_OK;
	archive_entry_free(entry);
	archive_write_free(cpio);
	return written;
}

int luks_prepare_kexec(struct installation *it, const char *boot, const char *folder)
{
	char *kernel = xasprintf("%s/vmlinuz", boot), *initrd = xasprintf("%s/initrd.img", boot),
	     *copy = xasprintf("%s/initrd.img", folder), *key = read_file(key_file, NULL, 4096);
	mkdir(folder, 0700);
	int result = command(&it->report, boot, RUN_ARGV("cp", "-L", kernel, initrd, folder));
	const int fd = open(copy, O_WRONLY | O_CLOEXEC);
	if (result == 0 && (fd < 0 || !key || !append_key(fd, key)))
		result = report_error(&it->report, copy, "does not take the disk key: %s", strerror(errno));
	fd_close(fd);
	secret_forget(key);
	free(copy);
	free(initrd);
	free(kernel);
	return result;
}
