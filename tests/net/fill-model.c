/* SPDX-License-Identifier: GPL-3.0-or-later */
/*
 * fill-model SOCKET EXPORT MODEL SEED STEPS: plays a guest whose disk is being restored, by libnbd. The file MODEL has
 * the disk as it was backed up, and gets each change, too. Each read is compared with it. The program `fault` causes
 * the trouble. Like QEMU, this one repeats a request that has failed.
 */
#include <err.h>
#include <fcntl.h>
#include <libnbd.h>
#include <spawn.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/param.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#define PIECE (4U << 20)
#define LENGTH_MAX (2U << 20)
#define PENDING_MAX 64

enum kind { READ, WRITE, ZERO, DISCARD, FLUSH };
struct request {
	enum kind kind;
	size_t at, length;
	uint8_t salt;
};

static const char *socket_path, *export_name;
static struct nbd_handle *nbd;
static uint8_t *model, *flushed, buffer[LENGTH_MAX];
static size_t size, pendings;
static struct request pending[PENDING_MAX]; /* the changes since the last flush */

static size_t pick(size_t count)
{
	return (size_t)lrand48() % count;
}

static uint8_t byte_of(const struct request *r, size_t at)
{
	return r->kind == WRITE ? (uint8_t)(r->salt + at % 251) : 0;
}

static int attempt(const struct request *r)
{
	if (!nbd || !nbd_aio_is_ready(nbd)) {
		nbd_close(nbd);
		nbd = nbd_create();
		if (nbd_set_export_name(nbd, export_name) < 0 || nbd_connect_unix(nbd, socket_path) < 0)
			return -1;
	}
	switch (r->kind) {
	case READ:
		return nbd_pread(nbd, buffer, r->length, r->at, 0);
	case WRITE:
		return nbd_pwrite(nbd, model + r->at, r->length, r->at, 0);
	case ZERO:
		return nbd_zero(nbd, r->length, r->at, r->salt % 2 ? LIBNBD_CMD_FLAG_NO_HOLE : 0);
	case DISCARD:
		return nbd_trim(nbd, r->length, r->at, 0);
	default:
		return nbd_flush(nbd, 0);
	}
}

static void request(const struct request *r)
{
	for (const time_t end = time(NULL) + 180; attempt(r) < 0; usleep(20000))
		if (time(NULL) > end)
			errx(1, "a request at byte %zu keeps failing: %s", r->at, nbd_get_error());
}

static void flush(void)
{
	request(&(struct request){.kind = FLUSH});
	for (; pendings; pendings--)
		memcpy(flushed + pending[pendings - 1].at, model + pending[pendings - 1].at,
		       pending[pendings - 1].length);
}

/* Each byte is as it was before, or as one of these changes has left it. The model learns which. */
static void compare(const struct request *range, const uint8_t *before, const struct request *changes, size_t count)
{
	request(&(struct request){.kind = READ, .at = range->at, .length = range->length});
	for (size_t i = 0, at = range->at; i < range->length; i++, at++) {
		bool possible = buffer[i] == before[at];
		for (size_t k = 0; k < count; k++)
			possible |= at - changes[k].at < changes[k].length && buffer[i] == byte_of(&changes[k], at);
		if (!possible)
			errx(1, "byte %zu is %u, not %u", at, buffer[i], before[at]);
		model[at] = buffer[i];
	}
}

static void fault(char *kind)
{
	char delay[] = {'0', '.', (char)('0' + pick(4)), (char)('0' + pick(10)), '\0'};
	pid_t child;
	int status;
	if (posix_spawnp(&child, "fault", NULL, NULL, (char *[]){"fault", kind, delay, NULL}, environ) != 0 ||
	    waitpid(child, &status, 0) < 0 || status != 0)
		errx(1, "the fault %s has failed", kind);
}

static void cut_power(void)
{
	fault("power");
	for (size_t i = 0; i < pendings; i++)
		compare(&pending[i], flushed, pending, pendings);
	flush();
}

/* Often where the last one was, or across the border of two pieces. */
static struct request choose(enum kind kind)
{
	static size_t at;
	const size_t length = 1 + pick(pick(3) ? 16384 : LENGTH_MAX), where = pick(3);
	if (where)
		at = where == 1 ? pick(size) : MIN(size, (1 + pick(size / PIECE + 1)) * PIECE) - 1 - pick(length);
	return (struct request){kind, at, MIN(length, size - at), (uint8_t)pick(256)};
}

static void step(enum kind kind)
{
	const struct request r = choose(kind);
	if (kind == READ) {
		compare(&r, model, NULL, 0);
		return;
	}
	for (size_t at = r.at; kind != DISCARD && at < r.at + r.length; at++)
		model[at] = byte_of(&r, at);
	request(&r);
	if (kind == DISCARD)
		compare(&r, model, &r, 1);
	pending[pendings++] = r;
	if (pendings == PENDING_MAX || pick(2))
		flush();
}

int main(int argc, char **argv)
{
	static const enum kind kinds[] = {READ, READ, WRITE, WRITE, WRITE, ZERO, DISCARD};
	static char *const faults[] = {"kill", "kill", "outage", "damage"};
	const int fd = argc == 6 ? open(argv[3], O_RDWR | O_CLOEXEC) : -1;
	if (fd < 0)
		errx(2, "usage: fill-model SOCKET EXPORT MODEL SEED STEPS");
	socket_path = argv[1];
	export_name = argv[2];
	size = (size_t)lseek(fd, 0, SEEK_END);
	model = mmap(NULL, size, PROT_READ | PROT_WRITE, MAP_SHARED, fd, 0);
	flushed = malloc(size);
	if (model == MAP_FAILED || !flushed)
		err(2, "%s", argv[3]);
	memcpy(flushed, model, size);
	srand48(strtol(argv[4], NULL, 10));
	for (long left = strtol(argv[5], NULL, 10); left > 0; left--) {
		step(kinds[pick(sizeof kinds / sizeof *kinds)]);
		if (left % 8 == 0)
			cut_power();
		else if (left % 4 == 0)
			fault(faults[pick(sizeof faults / sizeof *faults)]);
	}
	flush();
	cut_power();
	return 0;
}
