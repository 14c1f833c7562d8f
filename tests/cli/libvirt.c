/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * Stands in for libvirt's library: each call runs the test's own `virsh`, with the words that the real one would take.
 * Its standard error is the message of a failure, and exit status 44 means that there is no such guest. A test asks
 * for it by LD_LIBRARY_PATH=build/san/libvirt.
 */
#include <libvirt/libvirt-qemu.h>
#include <libvirt/virterror.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#define NAME(domain) ((const char *)(domain))
#define VIRSH(...) virsh((const char *const[]){"virsh", __VA_ARGS__, NULL})

static char said[1 << 20], complaint[1024];
static int status;

static void take(FILE *file, char *to, size_t room)
{
	rewind(file);
	size_t length = fread(to, 1, room - 1, file);
	to[length - (length && to[length - 1] == '\n')] = '\0';
	fclose(file);
}

static int virsh(const char *const *words)
{
	FILE *out = tmpfile(), *errors = tmpfile();
	if (!out || !errors)
		abort();
	pid_t pid = fork();
	if (pid == 0) {
		dup2(fileno(out), STDOUT_FILENO);
		dup2(fileno(errors), STDERR_FILENO);
		closefrom(3);
		execvp(words[0], (char *const *)words);
		_exit(127);
	}
	waitpid(pid, &status, 0);
	take(out, said, sizeof said);
	take(errors, complaint, sizeof complaint);
	return status ? -1 : 0;
}

void virSetErrorFunc(void *user, virErrorFunc handler)
{
}

int virGetLastErrorCode(void)
{
	return WEXITSTATUS(status) == 44 ? VIR_ERR_NO_DOMAIN : VIR_ERR_OPERATION_FAILED;
}

const char *virGetLastErrorMessage(void)
{
	return *complaint ? complaint : "failed";
}

virConnectPtr virConnectOpen(const char *uri)
{
	return (virConnectPtr)uri;
}

int virConnectClose(virConnectPtr connection)
{
	return 0;
}

virDomainPtr virDomainLookupByName(virConnectPtr connection, const char *name)
{
	return (virDomainPtr)name;
}

int virDomainFree(virDomainPtr domain)
{
	return 0;
}

int virDomainGetState(virDomainPtr domain, int *state, int *reason, unsigned flags)
{
	static const struct {
		const char *words;
		int state, reason;
	} states[] = {
		{"running", VIR_DOMAIN_RUNNING, VIR_DOMAIN_RUNNING_BOOTED},
		{"paused (migrating)", VIR_DOMAIN_PAUSED, VIR_DOMAIN_PAUSED_MIGRATION},
		{"paused (I/O error)", VIR_DOMAIN_PAUSED, VIR_DOMAIN_PAUSED_IOERROR},
		{"paused (user)", VIR_DOMAIN_PAUSED, VIR_DOMAIN_PAUSED_USER},
		{"paused", VIR_DOMAIN_PAUSED, VIR_DOMAIN_PAUSED_UNKNOWN},
		{"crashed", VIR_DOMAIN_CRASHED, VIR_DOMAIN_CRASHED_PANICKED},
		{"shut off (shutdown)", VIR_DOMAIN_SHUTOFF, VIR_DOMAIN_SHUTOFF_SHUTDOWN},
		{"shut off (crashed)", VIR_DOMAIN_SHUTOFF, VIR_DOMAIN_SHUTOFF_CRASHED},
		{"", VIR_DOMAIN_SHUTOFF, VIR_DOMAIN_SHUTOFF_UNKNOWN},
	};
	size_t i = 0;
	if (VIRSH("domstate", NAME(domain), "--reason") < 0)
		return -1;
	while (strncmp(said, states[i].words, strlen(states[i].words)) != 0)
		i++;
	*state = states[i].state;
	*reason = states[i].reason;
	return 0;
}

char *virDomainGetXMLDesc(virDomainPtr domain, unsigned flags)
{
	return VIRSH("dumpxml", NAME(domain), flags & VIR_DOMAIN_XML_MIGRATABLE ? "--migratable" : NULL) ? NULL : said;
}

int virDomainResume(virDomainPtr domain)
{
	return VIRSH("resume", NAME(domain));
}

int virDomainAbortJob(virDomainPtr domain)
{
	return VIRSH("domjobabort", NAME(domain));
}
