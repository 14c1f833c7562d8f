/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "sys/log/event_report.h"

#include <arpa/inet.h>
#include <errno.h>
#include <netinet/in.h>
#include <poll.h>
#include <signal.h>
#include <stdatomic.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/random.h>
#include <sys/socket.h>
#include <unistd.h>

#include "base/text.h"
#include "sys/os/child.h"
#include "sys/os/clock.h"
#include "base/fd.h"

/* ---- what is sent when ---- */

#define URGENT_PAUSE 1.0
#define RETRY_PAUSE 0.5

/* Seconds after the link came up. ARP gives up after 3; spanning tree blocks a port for 30. */
static const double resend_after[] = {2, 10, 35};
#define RESENDS (sizeof resend_after / sizeof *resend_after)

static void drop_one(struct event_queue *queue)
{
	size_t victim = 0;
	for (size_t i = 0; i < queue->count; i++) {
		if (queue->entry[i].progress) {
			victim = i;
			break;
		}
	}
	free(queue->entry[victim].line);
	queue->count--;
	memmove(&queue->entry[victim], &queue->entry[victim + 1], (queue->count - victim) * sizeof *queue->entry);
}

void event_queue_add(struct event_queue *queue, const char *line, bool progress, bool urgent, double now)
{
	if (queue->count == EVENT_QUEUE_MAX)
		drop_one(queue);
	queue->entry[queue->count++] = (struct event_queue_entry){
		.line = xstrdup(line),
		.progress = progress,
		.left = urgent ? EVENT_URGENT_TIMES : 1,
		.due = now,
	};
}

/* Sends everything at least once more. */
static void again(struct event_queue *queue, double now)
{
	for (size_t i = 0; i < queue->count; i++) {
		struct event_queue_entry *entry = &queue->entry[i];
		entry->left = entry->left ? entry->left : 1;
		entry->due = now;
	}
}

void event_queue_up(struct event_queue *queue, double now)
{
	queue->up = now;
	queue->resends = 0;
	again(queue, now);
}

const char *event_queue_take(struct event_queue *queue, double now)
{
	if (now < queue->hold)
		return NULL;
	if (queue->up > 0 && queue->resends < RESENDS && now >= queue->up + resend_after[queue->resends]) {
		queue->resends++;
		again(queue, now);
	}
	for (size_t i = 0; i < queue->count; i++) {
		struct event_queue_entry *entry = &queue->entry[i];
		if (entry->left == 0 || entry->due > now)
			continue;
		entry->left--;
		entry->times++;
		entry->due = now + URGENT_PAUSE;
		queue->last = i;
		return entry->line;
	}
	return NULL;
}

void event_queue_put_back(struct event_queue *queue, double now)
{
	struct event_queue_entry *entry = &queue->entry[queue->last];
	entry->left++;
	entry->times--;
	entry->due = now;
	queue->hold = now + RETRY_PAUSE; /* all of them, so that they are sent in order */
}

bool event_queue_waits(const struct event_queue *queue)
{
	for (size_t i = 0; i < queue->count; i++)
		if (queue->entry[i].times == 0)
			return true;
	return false;
}

bool event_queue_rests(const struct event_queue *queue)
{
	for (size_t i = 0; i < queue->count; i++)
		if (queue->entry[i].left)
			return false;
	return queue->count == 0 || queue->resends == RESENDS;
}

/* ---- the sender ---- */

#define TICK_MS 250

/* Goes from the reporting process to the sender. */
struct handover {
	unsigned n; /* 0: the end, and a good one */
	bool progress, urgent;
	int percent;
	double t;
	char stage[16];
	char line[EVENT_LINE_MAX + 1]; /* only the used part is sent */
};
#define HANDOVER_HEAD offsetof(struct handover, line)

static struct {
	int fd;		/* to the sender; -1: none */
	atomic_uint *n; /* of the last event; shared with the sender, which has some of its own */
	char run[9];
	struct event_report report;
} teller = {.fd = -1};

/* --- the sending process ------------------------------------------------------------------ */

struct sender {
	struct event_report report;
	const char *run;
	struct event_queue queue;
	struct handover last; /* its line is not used */
	int from, udp;
	bool up, ended;
	double end;
};

/* An event of the last stage, for a reporting process that cannot speak. Logs show progress only in tens. */
static void add_own(struct sender *sender, enum event_state state, double t, const char *text)
{
	struct event_origin origin = {.cluster = sender->report.cluster, .run = sender->run, .n = ++*teller.n};
	struct event_words words = {
		.t = t,
		.node = sender->report.node,
		.stage = *sender->last.stage ? sender->last.stage : "start",
		.state = state,
		.percent = sender->last.percent / 10 * 10,
		.text = text,
	};
	char *line = event_line(&words, &origin);
	event_queue_add(&sender->queue, line, state == EVENT_PROGRESS, true, clock_now());
	free(line);
}

static void take_handovers(struct sender *sender, double now)
{
	struct handover *given = &sender->last;
	ssize_t got;
	while ((got = recv(sender->from, given, sizeof *given, MSG_DONTWAIT)) > (ssize_t)HANDOVER_HEAD && given->n) {
		given->line[got - (ssize_t)HANDOVER_HEAD < EVENT_LINE_MAX ? got - (ssize_t)HANDOVER_HEAD
									  : EVENT_LINE_MAX] = '\0';
		event_queue_add(&sender->queue, given->line, given->progress, given->urgent, now);
	}
	if (got < 0 && (errno == EAGAIN || errno == EINTR))
		return;
	if (got <= 0 && sender->report.crash)
		add_own(sender, EVENT_FAILED, sender->last.t, sender->report.crash); /* it has not said that it ends */
	sender->ended = true;
	sender->end = now;
}

static bool send_line(const struct sender *sender, const char *line)
{
	struct sockaddr_in to = {
		.sin_family = AF_INET,
		.sin_port = htons(sender->report.port),
		.sin_addr.s_addr = htonl(sender->report.address),
	};
	return sendto(sender->udp, line, strlen(line), MSG_DONTWAIT | MSG_NOSIGNAL, (struct sockaddr *)&to,
		      sizeof to) >= 0;
}

static void send_due(struct sender *sender, double now)
{
	const char *line;
	while ((line = event_queue_take(&sender->queue, now)))
		if (!send_line(sender, line))
			event_queue_put_back(&sender->queue, now);
}

static void step(struct sender *sender)
{
	struct pollfd wait = {.fd = sender->ended ? -1 : sender->from, .events = POLLIN};
	poll(&wait, 1, TICK_MS);
	if (!sender->ended)
		take_handovers(sender, clock_now());
	char *delay = sender->report.delay && !sender->ended ? sender->report.delay() : NULL;
	if (delay)
		add_own(sender, EVENT_PROGRESS, clock_since_start(), delay);
	free(delay);
	bool up = sender->report.ready(sender->report.context);
	if (up && !sender->up)
		event_queue_up(&sender->queue, clock_now());
	sender->up = up;
	if (up)
		send_due(sender, clock_now());
}

_Noreturn static void send_all(struct sender *sender)
{
	prctl(PR_SET_NAME, "ringlet-events");
	signal(SIGPIPE, SIG_IGN);
	for (;;) {
		step(sender);
		if (!sender->ended)
			continue;
		/* The process that waits may go on when everything has been sent once; the repetitions follow. */
		if (!event_queue_waits(&sender->queue)) {
			fd_close(sender->from);
			sender->from = -1;
		}
		if ((sender->up && event_queue_rests(&sender->queue)) ||
		    clock_now() > sender->end + sender->report.linger)
			_exit(0);
	}
}

/* --- the telling process ------------------------------------------------------------------ */

static void name_run(char run[9])
{
	uint32_t number = 0;
	if (getrandom(&number, sizeof number, GRND_NONBLOCK) != sizeof number)
		number = (uint32_t)getpid() ^ (uint32_t)(clock_now() * 1e6);
	snprintf(run, 9, "%08x", (unsigned)number);
}

bool event_report_start(const struct event_report *report)
{
	int ends[2];
	/* Not datagrams: only ten of those may wait, while SOCK_SEQPACKET allows as many as fit into its buffer. */
	if (teller.fd >= 0 || socketpair(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0, ends) < 0)
		return false;
	int udp = socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
	name_run(teller.run);
	teller.n = mmap(NULL, sizeof *teller.n, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
	pid_t pid = udp < 0 || teller.n == MAP_FAILED ? -1 : child_start(CHILD_OUTLIVES);
	if (pid == 0) {
		struct sender sender = {.report = *report, .run = teller.run, .from = ends[1], .udp = udp};
		close(ends[0]);
		send_all(&sender);
	}
	fd_close(ends[1]);
	fd_close(udp);
	if (pid < 0) {
		fd_close(ends[0]);
		return false;
	}
	teller.fd = ends[0];
	teller.report = *report;
	return true;
}

/* Events that matter afterwards, and that nobody should miss. */
static bool is_urgent(const struct event_words *words)
{
	return words->state >= EVENT_FAILED || (words->state == EVENT_DONE && strcmp(words->stage, "healthy") == 0);
}

void event_report_tell(const struct event_words *words)
{
	struct handover given = {.progress = words->state == EVENT_PROGRESS, .urgent = is_urgent(words), .t = words->t};
	struct event_origin origin = {.cluster = teller.report.cluster, .run = teller.run};
	struct event_words named = *words;
	if (teller.fd < 0)
		return;
	given.n = origin.n = ++*teller.n;
	given.percent = words->percent;
	named.node = teller.report.node;
	text_fit(given.stage, sizeof given.stage, "%s", words->stage);
	char *line = event_line(&named, &origin);
	text_fit(given.line, sizeof given.line, "%s", line);
	/* If the sender is too slow, an event is lost; the numbers show that. */
	(void)!send(teller.fd, &given, HANDOVER_HEAD + strlen(given.line), MSG_DONTWAIT | MSG_NOSIGNAL);
	free(line);
}

void event_report_end(int milliseconds)
{
	struct handover end = {0};
	if (teller.fd < 0)
		return;
	struct pollfd wait = {.fd = teller.fd, .events = POLLIN};
	(void)!send(teller.fd, &end, HANDOVER_HEAD + 1, MSG_DONTWAIT | MSG_NOSIGNAL);
	poll(&wait, 1, milliseconds);
	close(teller.fd);
	teller.fd = -1;
}
