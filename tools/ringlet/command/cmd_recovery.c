/* SPDX-License-Identifier: GPL-3.0-or-later */
/* ringlet recovery-medium, unlock and recover: makes that medium, opens it on a PC, and uses it on a server. */
#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/date.h"
#include "base/option.h"
#include "ringlet/recovery/console.h"
#include "ringlet/recovery/recover.h"
#include "ringlet/recovery/recovery_medium.h"
#include "ringlet/recovery/seal.h"
#include "rows.h"

int cmd_recovery_medium(struct call *call)
{
	const struct recovery_options options = {call_option(call, "base"), call_option(call, "output"),
						 call_option(call, "passphrase-file"), call_option(call, "json")};
	struct connection conn;
	if (!options.folder || strcmp(options.folder, "-") == 0)
		return option_wrong("-o DIR is missing: where should the ISO go?");
	int status = connection_open(&conn, call->word[0], call_option(call, "ssh-config"), false);
	if (status == EXIT_FINE)
		status = say_and_end(&conn.report, recovery_medium_make(&conn, &options));
	connection_close(&conn);
	return status;
}

static int unlock(struct json_object *envelope, const char *folder, struct report *report)
{
	const char *name = json_string(envelope, "cluster");
	struct json_object *content = seal_open(envelope, console_ask_hidden("Passphrase: "), report);
	int result = content ? 0 : 1;
	if (result == 0 && folder && mkdir(folder, 0700) < 0)
		result = -report_error(report, folder, "cannot be created: %s", strerror(errno));
	if (result == 0 && folder)
		result = recovery_unpack(content, json_string(content, "profile"), name, folder, report);
	if (result == 0)
		printf("The passphrase opens this medium of cluster %s, made on %s.\n", name,
		       date_format(DATE_MINUTE, json_int(envelope, "made")).s);
	if (result == 0 && folder)
		printf("Profile and secrets are in %s.\n", folder);
	json_object_put(content);
	return result;
}

int cmd_unlock(struct call *call)
{
	struct report report = REPORT_NULL;
	struct json_object *envelope = recovery_medium_read(call->word[0], &report);
	const int result = envelope ? unlock(envelope, call_option(call, "output"), &report) : 1;
	json_object_put(envelope);
	return say_and_end(&report, result);
}

int cmd_recover(struct call *call)
{
	const struct recover_options options = {call->word[0], call->word[1], call->word[2],
						call_option(call, "boot-words")};
	struct report report = REPORT_NULL;
	if (call_option(call, "relay"))
		console_relay();
	return say_and_end(&report, recover(&options, &report));
}
