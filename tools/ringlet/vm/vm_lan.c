/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "vm_lan.h"

#include <arpa/inet.h>
#include <errno.h>
#include <limits.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/fd.h"
#include "base/read_file.h"
#include "base/text.h"
#include "sys/os/await.h"
#include "sys/os/publish.h"
#include "sys/os/run.h"
#include "vm_process.h"
#include "vm_store.h"
#include "vm_wires.h"

/* --- how to log in ----------------------------------------------------------------------------- */

#define KEY_LIMIT 4096
#define CONFIG_LIMIT 65536
#define PAGE "\t# its page: https://127.0.0.1:"

char *vm_login_key(struct report *report)
{
	const char *const *keygen =
		RUN_ARGV("ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", "ringlet-demo", "-f", VM_LOGIN_KEY);
	if (access(VM_LOGIN_KEY, R_OK) < 0 && run_checked(keygen, 0, VM_LOGIN_KEY, report) < 0)
		return NULL;
	char *line = read_file(VM_LOGIN_KEY ".pub", NULL, KEY_LIMIT);
	if (!line) {
		report_error(report, VM_LOGIN_KEY ".pub", "%s", strerror(errno));
		return NULL;
	}
	line[strcspn(line, "\n")] = '\0';
	return line;
}

int vm_login_hosts(const struct cluster *cluster, const struct secrets *secrets, struct report *report)
{
	struct text text = TEXT_NULL;
	for (int i = 0; i < cluster->n; i++) {
		const char *name = cluster->node[i].name;
		const struct secrets_node *keys = secrets_of(secrets, name);
		if (keys)
			text_add(&text, "%s %s\n", name, keys->ssh_host_public);
	}
	int result = publish(VM_LOGIN_HOSTS, text.s, text.length, 0644, report);
	text_free(&text);
	return result;
}

int vm_login_config(const struct cluster *cluster, const struct vm_lan_plan *plan, struct report *report)
{
	char folder[PATH_MAX];
	struct text text = TEXT_NULL;
	if (!getcwd(folder, sizeof folder))
		return report_error(report, NULL, "the current folder: %s", strerror(errno));
	text_add(&text, "# ssh -F %s/" VM_LOGIN_CONFIG " %s\n", folder, cluster->node[0].name);
	for (int i = 0; i < cluster->n; i++)
		text_add(&text, "Host %s\n\tPort %u\n\tHostKeyAlias %s\n" PAGE "%u/\n", cluster->node[i].name,
			 (unsigned)plan->port[i], cluster->node[i].name, (unsigned)plan->page[i]);
	text_add(&text,
		 "Host *\n\tHostName 127.0.0.1\n\tUser root\n\tIdentityFile \"%s/" VM_LOGIN_KEY "\"\n"
		 "\tIdentitiesOnly yes\n\tUserKnownHostsFile \"%s/" VM_LOGIN_HOSTS "\"\n"
		 "\tGlobalKnownHostsFile /dev/null\n\tStrictHostKeyChecking yes\n\tCheckHostIP no\n"
		 "\tConnectTimeout 60\n\tServerAliveInterval 10\n\tServerAliveCountMax 12\n\tLogLevel ERROR\n",
		 folder, folder);
	int result = publish(VM_LOGIN_CONFIG, text.s, text.length, 0644, report);
	text_free(&text);
	return result;
}

char *vm_login_page(int node)
{
	char *config = read_file(VM_LOGIN_CONFIG, NULL, CONFIG_LIMIT);
	const char *line = config ? strstr(config, PAGE) : NULL;
	while (line && --node > 0)
		line = strstr(line + 1, PAGE);
	const char *address = line ? strstr(line, "https:") : NULL;
	char *page = address ? xstrndup(address, strcspn(address, "\n")) : NULL;
	free(config);
	return page;
}

/* --- addresses and ports ----------------------------------------------------------------------- */

static bool is_taken(const struct cluster *cluster, const struct vm_lan_plan *plan, uint32_t address)
{
	for (int i = 0; i < cluster->n; i++)
		if (cluster->node[i].address == address)
			return true;
	for (int i = 0; i < cluster->n; i++)
		if (plan->guest[i] == address)
			return true;
	return address == cluster->profile->gateway || address == plan->observer || address == plan->gateway ||
	       address == plan->dns || address == plan->dhcp || address == plan->store || address == plan->debian;
}

/* The highest free address; 0: there is none. */
static uint32_t free_address(const struct cluster *cluster, const struct vm_lan_plan *plan)
{
	struct ipv4_net net = cluster->profile->network;
	uint32_t mask = ipv4_net_mask(net.prefix), first = net.address & mask, last = first | ~mask;
	for (uint32_t address = last - 1; address > first && address < last; address--)
		if (!is_taken(cluster, plan, address))
			return address;
	return 0;
}

/* The first free address after those of the nodes, so that a person sees what belongs together. */
static uint32_t address_behind_nodes(const struct cluster *cluster, const struct vm_lan_plan *plan)
{
	struct ipv4_net net = cluster->profile->network;
	uint32_t last = net.address | ~ipv4_net_mask(net.prefix), address = 0;
	for (int i = 0; i < cluster->n; i++)
		address = cluster->node[i].address > address ? cluster->node[i].address : address;
	while (++address < last)
		if (!is_taken(cluster, plan, address))
			return address;
	return free_address(cluster, plan);
}

int vm_lan_addresses(struct vm_lan_plan *plan, const struct cluster *cluster, struct report *report)
{
	*plan = (struct vm_lan_plan){.gateway = cluster->profile->gateway};
	if (!plan->gateway)
		plan->gateway = free_address(cluster, plan);
	plan->dns = free_address(cluster, plan);
	plan->dhcp = free_address(cluster, plan);
	if (plan->gateway && plan->dns && plan->dhcp) {
		plan->observer = free_address(cluster, plan);
		for (int i = 0; i < cluster->n; i++)
			plan->guest[i] = address_behind_nodes(cluster, plan);
		plan->store = free_address(cluster, plan);
		plan->debian = address_behind_nodes(cluster, plan);
		return 0;
	}
	return report_error(report, cluster->profile->path,
			    "the network has too few addresses: virtual machines need three more than there are nodes");
}

/*
 * Lets the kernel choose a free port. The socket stays open until all ports are chosen, so that none is chosen twice.
 */
static int reserve_port(uint16_t *port)
{
	struct sockaddr_in address = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
	socklen_t length = sizeof address;
	int fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
	if (fd < 0)
		return -1;
	if (bind(fd, (struct sockaddr *)&address, length) < 0 ||
	    getsockname(fd, (struct sockaddr *)&address, &length) < 0) {
		close(fd);
		return -1;
	}
	*port = ntohs(address.sin_port);
	return fd;
}

int vm_lan_ports(struct vm_lan_plan *plan, const struct cluster *cluster, struct report *report)
{
	int fd[2 * NODES_MAX], result = 0, count = 0;
	for (; count < 2 * cluster->n && result == 0; count++) {
		fd[count] = reserve_port(count % 2 ? &plan->page[count / 2] : &plan->port[count / 2]);
		if (fd[count] < 0)
			result = report_error(report, "127.0.0.1", "no free port: %s", strerror(errno));
	}
	for (int i = 0; i < count; i++)
		fd_close(fd[i]);
	return result;
}

void vm_lan_argv(struct argv *argv, const struct vm_lan_plan *plan, const struct cluster *cluster, bool open, int lan)
{
	struct ipv4_net net = cluster->profile->network;
	char node[IPV4_TEXT];
	struct text user = TEXT_NULL;

	text_add(&user, "user,id=user,restrict=%s,ipv6=off,net=%s/%u,host=%s,dns=%s,dhcpstart=%s", open ? "off" : "on",
		 ipv4_text(net.address & ipv4_net_mask(net.prefix)).s, net.prefix, ipv4_text(plan->gateway).s,
		 ipv4_text(plan->dns).s, ipv4_text(plan->dhcp).s);
	for (int i = 0; i < cluster->n; i++)
		text_add(&user, ",hostfwd=tcp:127.0.0.1:%u-%s:22,hostfwd=tcp:127.0.0.1:%u-%s:443",
			 (unsigned)plan->port[i], ipv4_format(cluster->node[i].address, node), (unsigned)plan->page[i],
			 node);
	if (plan->store)
		text_add(&user, ",guestfwd=tcp:%s:%d-cmd:/proc/%d/exe vm --store", ipv4_format(plan->store, node),
			 VM_STORE_PORT, lan);

	argv_add(argv, "qemu-system-x86_64");
	argv_pair(argv, "-name", "gateway");
	argv_add(argv, "-no-user-config");
	argv_add(argv, "-nodefaults");
	argv_pair(argv, "-M", "none");
	argv_pair(argv, "-display", "none");
	argv_pair(argv, "-netdev", "%s", user.s);
	argv_pair(argv, "-netdev",
		  "dgram,id=wires,local.type=unix,local.path=lan0.plug"
		  ",remote.type=unix,remote.path=lan0.switch");
	argv_pair(argv, "-netdev", "hubport,id=port1,hubid=0,netdev=user");
	argv_pair(argv, "-netdev", "hubport,id=port2,hubid=0,netdev=wires");
	text_free(&user);
}

static int serve(struct vm_switch *vswitch, struct vm_process *gateway, int signals, struct report *report)
{
	struct pollfd wait[VM_SWITCH_PORTS + 1];
	for (;;) {
		for (int i = 0; i < vswitch->ports; i++)
			wait[i] = (struct pollfd){.fd = vswitch->fd[i], .events = POLLIN};
		wait[vswitch->ports] = (struct pollfd){.fd = signals, .events = POLLIN};
		if (poll(wait, (nfds_t)vswitch->ports + 1, 1000) < 0 && errno != EINTR)
			return report_error(report, "switch", "%s", strerror(errno));
		if (wait[vswitch->ports].revents)
			return 0;
		for (int i = 0; i < vswitch->ports; i++)
			if (wait[i].revents)
				vm_switch_serve(vswitch, i);
		if (vm_process_ended(gateway))
			return report_error(report, "gateway", "%s", gateway->end);
	}
}

static int run_with(struct vm_switch *vswitch, const struct cluster *cluster, bool open, struct report *report)
{
	struct vm_lan_plan plan;
	struct argv argv = ARGV_NULL;
	struct vm_process gateway = VM_PROCESS_NULL;
	struct vm_cables cables = {0};

	if (vm_lan_addresses(&plan, cluster, report) < 0 || vm_lan_ports(&plan, cluster, report) < 0)
		return -1;
	int signals = await_signal_fd((const int[]){SIGINT, SIGTERM, 0});
	vm_lan_argv(&argv, &plan, cluster, open, getpid());
	int result = vm_cables_open(&cables, cluster, report);
	if (result == 0)
		result = vm_process_start(&gateway, "gateway", argv.word, "gateway.log", report);
	if (result == 0)
		result = vm_login_config(cluster, &plan, report);
	if (result == 0)
		result = serve(vswitch, &gateway, signals, report);
	unlink(VM_LOGIN_CONFIG);
	vm_process_stop(&gateway, 3);
	vm_process_free(&gateway);
	vm_cables_close(&cables);
	argv_free(&argv);
	close(signals);
	return result;
}

int vm_lan_run(const struct cluster *cluster, bool open, struct report *report)
{
	struct vm_switch vswitch;
	int ports = vm_switch_observer(cluster->n, VM_SWITCH_OBSERVERS);
	if (vm_switch_open(&vswitch, ports, VM_SWITCH_OBSERVERS, report) < 0)
		return -1;
	vswitch.vlan = cluster->profile->vlan;
	vswitch.report = vm_report_open(cluster->profile->report_to, cluster->profile->report_port);
	int result = run_with(&vswitch, cluster, open, report);
	vm_switch_close(&vswitch);
	return result;
}
