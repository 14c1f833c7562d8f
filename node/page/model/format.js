// SPDX-License-Identifier: GPL-3.0-or-later
// Formats numbers, times and sentences for display.

/** A size, such as "1.5 GiB"; '' for zero or unknown. @param {number | null | undefined} bytes */
export function formatSize(bytes) {
	if (!bytes) return '';
	const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];
	let unit = 0;
	for (; bytes >= 1024 && unit < 4; unit++) bytes /= 1024;
	return `${bytes >= 100 ? Math.round(bytes) : Number(bytes.toFixed(1))} ${units[unit]}`;
}

/** A data rate, such as "3 MiB/s". @param {number | null} bytes per second; less than 1 KiB is shown as 0 */
export const formatRate = bytes => (bytes === null ? '–' : bytes < 1024 ? '0' : `${formatSize(bytes)}/s`);

/** A rounded percentage, such as "42 %". @param {number | null} value */
export const formatPercent = value => (value === null ? '–' : `${Math.round(value)} %`);

/** A link speed, such as "10 Gbit/s". @param {number | null | undefined} mbit */
export const formatSpeed = mbit => (!mbit ? '' : mbit >= 1000 ? `${mbit / 1000} Gbit/s` : `${mbit} Mbit/s`);

/** A remaining time as ringctl prints it, such as "4 min left". @param {number | null} seconds */
export function timeLeft(seconds) {
	if (seconds === null) return '';
	return seconds < 90
		? `${seconds} s left`
		: seconds < 5400
			? `${Math.round(seconds / 60)} min left`
			: `${Math.round(seconds / 3600)} h left`;
}

/** The seconds by which the cluster's clock is ahead of the browser's. */
let ahead = 0;

/** The present by the cluster's clock, in seconds since 1970. */
export const clusterNow = () => Date.now() / 1000 + ahead;

/** @param {number} time what the clock of the node that serves the page has just said */
export function setClusterNow(time) {
	ahead = time - Date.now() / 1000;
}

/** The time that has passed, such as "5 h". @param {number} time seconds since 1970 */
export function timeSince(time) {
	const minutes = Math.max(0, Math.floor((clusterNow() - time) / 60));
	return minutes < 90
		? `${minutes} min`
		: minutes < 2880
			? `${Math.floor(minutes / 60)} h`
			: `${Math.floor(minutes / 1440)} days`;
}

/**
 * A past time, such as "5 h ago". It tolerates a clock that is up to an hour ahead.
 * @param {number} time seconds since 1970
 */
export const timeAgo = time =>
	time - clusterNow() < 3600 ? `${timeSince(time)} ago` : 'in the future: check the clocks';

/** The age of a guest's last backup. @param {number | null | undefined} time null: it has none */
export const backupAge = time => (time ? timeAgo(time) : time === null ? 'none' : 'unknown');

/** A number with its noun, such as "2 guests". @param {number} n @param {string} noun */
export const plural = (n, noun) => `${n} ${noun}${n === 1 ? '' : 's'}`;

/** A locale knows the names of its own zones, such as EST, and else says GMT-5. @param {string} timeZone */
function clockIn(timeZone) {
	const digits = '2-digit';
	const clocks = ['en-GB', 'en-CA', 'en-AU', 'en-IN'].map(
		locale =>
			new Intl.DateTimeFormat(locale, {
				year: 'numeric',
				month: digits,
				day: digits,
				hour: digits,
				minute: digits,
				hourCycle: 'h23',
				timeZoneName: 'short',
				timeZone,
			}),
	);
	return clocks.find(one => !/GMT[+-]/.test(one.format())) ?? clocks[0];
}

/** The zone of all times on the page. It is the cluster's, as in ringctl's texts, in logs and in alarms. */
export let timeZone = 'UTC';
let clock = clockIn(timeZone);

/** Sets the zone. If the browser does not know it, times are in UTC, and say so. @param {string} zone */
export function setTimeZone(zone = timeZone) {
	try {
		if (zone !== timeZone) clock = clockIn(zone);
	} catch {
		clock = clockIn('UTC');
	}
	timeZone = zone;
}

/** What the cluster's clock shows at a time. @param {number} time seconds since 1970 */
export function wallClock(time) {
	const part = Object.fromEntries(clock.formatToParts(time * 1000).map(({ type, value }) => [type, value]));
	return {
		date: `${part.year}-${part.month}-${part.day}`,
		hour: `${part.hour}:${part.minute}`,
		zone: part.timeZoneName,
	};
}

/** A time, such as "2027-01-09 03:12 CET"; '' if there is none. @param {number | null} [time] seconds since 1970 */
export const formatTime = time =>
	time && new Date(time * 1000).getTime() ? Object.values(wallClock(time)).join(' ') : '';

/**
 * Makes a sentence of a clause, as ringctl does. Names keep their case. A command or a colon gets no full stop.
 * @param {string} clause
 */
export const sentence = clause =>
	clause.replace(/^[a-z](?!\S*\d)/, c => c.toUpperCase()) + (/:( |$)/.test(clause) ? '' : '.');

/** Makes sentences of those clauses that are there. @param {(string | null | undefined | false)[]} clauses */
export const sentences = clauses =>
	clauses
		.flatMap(clause => (clause ? sentence(clause) : []))
		.reduce((text, next) => (text ? `${text.replace(/\.?$/, '.')} ${next}` : next), '');

/** "without disk 2", for the disks that a backup leaves out; '' if there are none. @param {number[]} [disks] */
export const without = disks => (disks?.length ? `without disk${disks.length > 1 ? 's' : ''} ${disks.join(', ')}` : '');

/** A guest's priorities, by what they mean when memory is short. @type {Record<Priority, string>} */
export const PRIORITIES = {
	high: 'high: it boots first',
	normal: 'normal',
	low: 'low: it shuts down for others',
};

/** The names of a guest's firmwares. @type {Record<string, string>} */
export const FIRMWARES = { bios: 'BIOS', uefi: 'UEFI', secure: 'UEFI with Secure Boot' };

/**
 * What a running guest gets only with its next start, such as "4 GiB of memory, 2 CPUs"; '' if nothing.
 * @param {AtReboot | null | undefined} pending
 */
export const rebootChanges = pending =>
	[
		pending?.memory && `${formatSize(pending.memory.next)} of memory`,
		pending?.cpus && plural(pending.cpus.next, 'CPU'),
		pending?.boot && 'another boot order',
	]
		.filter(Boolean)
		.join(', ');
