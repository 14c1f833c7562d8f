// SPDX-License-Identifier: GPL-3.0-or-later
// Computes the content of the overview's tiles. It does no I/O.
import { aboutBackups, aboutGuest, aboutVolume, isProblem, styleOf, worstOf } from '../model/findings.js';
import { timeAgo, plural, timeLeft } from '../model/format.js';

/** @import { Cluster } from '../model/cluster.js' */
/** @import { Finding } from '../model/findings.js' */

/**
 * @typedef {{style: '' | 'good' | 'warn' | 'bad', value: string, more: string, to: string[]}} Tile to: its address
 */

/** @param {Cluster} cluster @param {RegExp} codes */
const find = ({ findings }, codes) => findings.filter(f => codes.test(f.code));

/**
 * The absence of a finding proves something only if all nodes that are up have answered.
 * @param {Cluster} cluster
 * @param {Tile} tile
 * @returns {Tile}
 */
const ifProven = (cluster, tile) =>
	find(cluster, /^status-missing$/).length
		? { ...tile, style: '', value: 'Unknown', more: 'A node has not answered' }
		: tile;

/** @param {string[]} to @returns {Tile} */
const withoutPacemaker = to => ({ style: '', value: 'Unknown', more: 'Pacemaker does not answer', to });

/** @param {Cluster} cluster @returns {Tile} */
function guestsTile({ guests, health, findings, pacemaker }) {
	const number = (/** @type {string[]} */ ...states) => guests.filter(g => states.includes(g.state)).length;
	const running = number('running');
	const off = number('stopped', 'saved');
	const failed = number('failed', 'paused');
	const other = guests.length - running - off - failed;
	const starved = guests.filter(g => g.state === 'waiting' && g.lacksMemory).length;
	const to = ['guests'];
	if (!pacemaker) return withoutPacemaker(to);
	if (!guests.length) return { style: '', value: 'None yet', more: 'Create or import one', to };
	const worst = worstOf(findings, f => guests.some(g => aboutGuest(g.name)(f)));
	const ailing = guests.filter(g => g.state === 'running' && worstOf(findings, aboutGuest(g.name))).length;
	const more = [
		failed && `${failed} failed or paused`,
		ailing && `${ailing} with a problem`,
		starved && `${starved} waiting for memory`,
		other > starved && `${other - starved} pending`,
		off && `${off} off`,
	]
		.filter(Boolean)
		.join(', ');
	const pendingStyle = health === 'starting' ? '' : 'warn';
	const stateStyle = other ? pendingStyle : 'good';
	return {
		style: failed ? 'bad' : worst ? styleOf(worst) : stateStyle,
		value: `${running} of ${guests.length} running`,
		more,
		to,
	};
}

/** @param {Cluster} cluster @returns {Tile} */
function storageTile(cluster) {
	const { volumes, findings } = cluster;
	const to = ['storage'];
	const concerns = (/** @type {Finding} */ f) => volumes.some(v => aboutVolume(v.name)(f));
	const worst = worstOf(findings, concerns);
	if (worst) return { style: styleOf(worst), value: 'Needs attention', more: worst.summary, to };
	const mirrored = volumes.filter(v => v.on && v.replicas.every(replica => replica.good)).length;
	const passing = findings.find(f => concerns(f) && isProblem(f));
	return ifProven(cluster, {
		style: mirrored === volumes.length && !passing ? 'good' : 'warn',
		value: `${mirrored} of ${volumes.length} mirrored`,
		more: passing?.summary ?? '',
		to,
	});
}

/** @param {Cluster} cluster @returns {Tile} */
function backupsTile(cluster) {
	if (find(cluster, /^backup-none$/).length)
		return { style: 'warn', value: 'None', more: 'Set up backups', to: ['settings', 'backups'] };
	const times = cluster.guests.flatMap(g => g.stored ?? []);
	const problems = cluster.findings.filter(f => aboutBackups(f) && isProblem(f) && !f.self_healing);
	const all = cluster.guests.length;
	const to = ['backups'];
	if (!cluster.pacemaker) return withoutPacemaker(to);
	const more = times.length ? `Oldest: ${timeAgo(Math.min(...times))}` : 'No guest has a backup';
	if (problems.length) return { style: 'bad', value: plural(problems.length, 'problem'), more, to };
	if (!times.length) return { style: '', value: 'None yet', more, to };
	return { style: times.length === all ? 'good' : '', value: `${times.length} of ${plural(all, 'guest')}`, more, to };
}

/** @param {Cluster} cluster @returns {Tile} */
function alarmsTile(cluster) {
	const to = ['settings', 'alarms'];
	if (find(cluster, /^alarms-none$/).length)
		return { style: 'warn', value: 'Reach nobody', more: 'Set up alarms', to };
	if (find(cluster, /^alarms-fail$/).length)
		return { style: 'bad', value: 'Failing', more: 'Check and test them', to };
	return ifProven(cluster, { style: 'good', value: 'Configured', more: 'Send a test', to });
}

/** @param {Cluster} cluster @returns {Tile} */
function updatesTile(cluster) {
	const tile = { more: 'Check for updates', to: ['settings', 'general'] };
	if (find(cluster, /^(updates-due|release-older|kernel-failed)$/).length)
		return { ...tile, style: 'warn', value: 'Need attention' };
	if (find(cluster, /^kernel-waiting$/).length) return { ...tile, style: 'warn', value: 'Restart due' };
	return ifProven(cluster, { ...tile, style: 'good', value: 'None reported' });
}

/** @param {StatusUps} ups @returns {Tile} */
function upsTile(ups) {
	const more = [ups.charge !== null && `${ups.charge} % charged`, ups.on_battery && timeLeft(ups.seconds_left)]
		.filter(Boolean)
		.join(', ');
	const value = !ups.answers ? 'No answer' : ups.on_battery ? 'On battery' : 'On mains';
	return { style: ups.answers && !ups.on_battery ? 'good' : 'bad', value, more, to: ['settings', 'ups'] };
}

/** @param {StatusRehearsal} rehearsal @returns {Tile} */
function rehearsalTile({ outcome, time }) {
	const value = outcome.replace(/^./, first => first.toUpperCase());
	return { style: outcome === 'passed' ? 'good' : 'warn', value, more: timeAgo(time), to: ['settings', 'general'] };
}

/**
 * All tiles; null for one that does not apply.
 * @param {Cluster} cluster
 * @returns {Record<string, Tile | null>} by title
 */
export const tilesOf = cluster => ({
	Guests: guestsTile(cluster),
	Storage: storageTile(cluster),
	Backups: backupsTile(cluster),
	Alarms: alarmsTile(cluster),
	Updates: updatesTile(cluster),
	UPS: cluster.ups && upsTile(cluster.ups),
	Rehearsal: cluster.rehearsal && rehearsalTile(cluster.rehearsal),
});
