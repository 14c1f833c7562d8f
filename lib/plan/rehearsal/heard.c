/* SPDX-License-Identifier: GPL-3.0-or-later */
#include "heard.h"

#include <math.h>
#include <stdio.h>

bool heard_take(struct heard *heard, const char *line, double now)
{
	unsigned boot, found, missing, acknowledged;
	double waits, slowest;
	if (sscanf(line, "name=%*s boot=%x up=%*f found=%u missing=%u acknowledged=%u waits=%lf longest=%lf", &boot,
		   &found, &missing, &acknowledged, &waits, &slowest) != 6)
		return false;
	if (heard->last == 0) {
		*heard = (struct heard){.last = now, .boot = boot, .slowest = slowest};
	} else if (heard->boots && boot == heard->former) {
		heard->twice++;
		return true;
	} else if (boot != heard->boot) {
		heard->lost += missing + (found < heard->acknowledged ? heard->acknowledged - found : 0);
		heard->boots++;
		heard->former = heard->boot;
		heard->boot = boot;
		heard->slowest = 0;
	}
	heard->away = fmax(heard->away, now - heard->last);
	heard->waited = fmax(heard->waited, fmax(waits, slowest > heard->slowest ? slowest : 0));
	heard->last = now;
	heard->slowest = slowest;
	heard->acknowledged = acknowledged;
	return true;
}
