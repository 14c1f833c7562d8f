/* SPDX-License-Identifier: GPL-3.0-or-later */
/* ICMP echoes to the loopback interface of the test's own network namespace. */
#include <net/if.h>
#include <netinet/in.h>
#include <poll.h>
#include <sched.h>
#include <sys/ioctl.h>
#include <unistd.h>

#include "unit.h"
#include "sys/net/probe_net.h"
#include "sys/os/tunable.h"

#define DEAF "/proc/sys/net/ipv4/icmp_echo_ignore_all"

static bool wakes;

/* In the place of the C library's: the wait for the lost request is over at once, and then the host hears. */
/* NOLINTNEXTLINE(readability-inconsistent-declaration-parameter-name): the C library's names are reserved */
int poll(struct pollfd *fds, nfds_t count, int milliseconds)
{
	if (!wakes)
		return ppoll(fds, count, &(struct timespec){milliseconds / 1000, milliseconds % 1000 * 1000000L}, NULL);
	wakes = false;
	assert_int_equal(tunable_write("", DEAF, "0"), 0);
	return -1;
}

static void a_lost_request_is_repeated(void **state)
{
	(void)state;
	struct echo echo = {.address = INADDR_LOOPBACK};
	if (unshare(CLONE_NEWNET) < 0 || tunable_write("", DEAF, "1") < 0)
		skip();
	const int fd = socket(AF_INET, SOCK_DGRAM, 0);
	assert_int_equal(ioctl(fd, SIOCSIFFLAGS, &(struct ifreq){.ifr_name = "lo", .ifr_flags = IFF_UP}), 0);
	close(fd);
	probe_echo(&echo, 1, 100);
	assert_int_equal(echo.answer, FACT_NO);
	wakes = true;
	probe_echo(&echo, 1, 100000);
	assert_false(wakes);
	assert_int_equal(echo.answer, FACT_YES);
}

int main(void)
{
	const struct CMUnitTest tests[] = {cmocka_unit_test(a_lost_request_is_repeated)};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
