/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * ledger DATABASE: the work of the Debian guest. It commits numbered rows to SQLite, and answers each datagram on
 * port 7 with the line of the small guest (tools/lab/guest/main.c), so that one observer judges both. sqlite3 is a
 * process of its own, because the answers must go on while a commit waits for the disk. The answers end after any
 * error of the database, and never begin if it is damaged.
 */
#include <err.h>
#include <netinet/in.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <sys/random.h>
#include <time.h>
#include <unistd.h>

#define PORT 7
#define PAUSE 0.2 /* seconds between two commits, because an emulated node has other work, too */

/* With a rollback journal and FULL, a power cut may take back the last commit on any machine. */
#define OPENING                                                                                                        \
	"PRAGMA journal_mode = WAL; PRAGMA synchronous = FULL;\n"                                                      \
	"CREATE TABLE IF NOT EXISTS ledger (number INTEGER PRIMARY KEY, entry BLOB);\n"                                \
	"PRAGMA integrity_check;\n"                                                                                    \
	"SELECT ifnull(max(number), 0), ifnull(max(number), 0) - count(*) FROM ledger;\n"

struct ledger {
	int to;	    /* sqlite3 */
	FILE *from; /* it says one line for each commit */
	char name[64];
	unsigned boot, found, missing, acknowledged;
	double asked; /* when the open commit began; 0: none is open */
	double next, longest;
};

static double now(void)
{
	struct timespec t;
	clock_gettime(CLOCK_MONOTONIC, &t);
	return (double)t.tv_sec + (double)t.tv_nsec / 1e9;
}

static const char *read_line(struct ledger *ledger)
{
	static char line[256];
	if (!fgets(line, sizeof line, ledger->from))
		errx(1, "sqlite3 has ended");
	return line;
}

static void expect(struct ledger *ledger, const char *wanted)
{
	const char *line = read_line(ledger);
	if (strcmp(line, wanted) != 0)
		errx(1, "sqlite3 says: %s", line);
}

static void open_database(struct ledger *ledger, const char *path)
{
	int in[2], out[2];
	pid_t child = pipe(in) < 0 || pipe(out) < 0 ? -1 : fork();
	if (child == 0) {
		dup2(in[0], 0), dup2(out[1], 1), close(in[1]);
		execlp("sqlite3", "sqlite3", "-batch", "-bail", "-cmd", ".timeout 600000", path, NULL);
	}
	if (child <= 0 || !(ledger->from = fdopen(out[0], "r")))
		err(1, "sqlite3");
	close(in[0]), close(out[1]);
	ledger->to = in[1];
	dprintf(ledger->to, OPENING);
	expect(ledger, "wal\n");
	expect(ledger, "ok\n");
	if (sscanf(read_line(ledger), "%u|%u", &ledger->found, &ledger->missing) != 2)
		errx(1, "sqlite3 does not count its rows");
	ledger->acknowledged = ledger->found;
}

static void begin_commit(struct ledger *ledger)
{
	ledger->asked = now();
	dprintf(ledger->to, "INSERT INTO ledger VALUES (%u, randomblob(100)); SELECT 'done';\n",
		ledger->acknowledged + 1);
}

static void end_commit(struct ledger *ledger)
{
	expect(ledger, "done\n");
	ledger->acknowledged++;
	if (now() - ledger->asked > ledger->longest)
		ledger->longest = now() - ledger->asked;
	ledger->asked = 0;
	ledger->next = now() + PAUSE;
}

static void answer(const struct ledger *ledger, int fd)
{
	struct sockaddr_in asker;
	socklen_t size = sizeof asker;
	char line[256];
	if (recvfrom(fd, line, sizeof line, 0, (struct sockaddr *)&asker, &size) < 0)
		return;
	int length = snprintf(line, sizeof line,
			      "name=%s boot=%08x up=%.2f found=%u missing=%u acknowledged=%u waits=%.2f longest=%.2f\n",
			      ledger->name, ledger->boot, now(), ledger->found, ledger->missing, ledger->acknowledged,
			      ledger->asked > 0 ? now() - ledger->asked : 0, ledger->longest);
	sendto(fd, line, (size_t)length, 0, (struct sockaddr *)&asker, size);
}

int main(int argc, char **argv)
{
	struct ledger ledger = {0};
	struct sockaddr_in port = {.sin_family = AF_INET, .sin_port = htons(PORT)};
	if (argc != 2)
		errx(2, "usage: ledger DATABASE");
	if (gethostname(ledger.name, sizeof ledger.name - 1) < 0 || getrandom(&ledger.boot, sizeof ledger.boot, 0) < 0)
		err(1, "name and number of this start");
	open_database(&ledger, argv[1]);
	int fd = socket(AF_INET, SOCK_DGRAM, 0);
	if (fd < 0 || bind(fd, (struct sockaddr *)&port, sizeof port) < 0)
		err(1, "port %d", PORT);
	for (;;) {
		struct pollfd wait[] = {{.fd = fd, .events = POLLIN}, {.fd = fileno(ledger.from), .events = POLLIN}};
		double rest = ledger.next - now();
		if (ledger.asked <= 0 && rest <= 0)
			begin_commit(&ledger);
		poll(wait, 2, ledger.asked > 0 ? -1 : (int)(rest * 1000) + 1);
		if (wait[1].revents)
			end_commit(&ledger);
		if (wait[0].revents)
			answer(&ledger, fd);
	}
}
