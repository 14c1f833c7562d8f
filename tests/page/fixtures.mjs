// SPDX-License-Identifier: GPL-3.0-or-later
// The clusters that the page is tried with.
/** @typedef {import('./trees.mjs').Fixture} Fixture */

const few = [
	{ name: 'files', volume: 1, memory: 8192, cpus: 4 },
	{ name: 'mail', volume: 2, memory: 4096, cpus: 2 },
	{ name: 'accounting', volume: 3, memory: 16384, cpus: 8, priority: 'high' },
	{ name: 'web', volume: 1, memory: 2048, cpus: 2 },
	{ name: 'print-server', volume: 2, memory: 1024, cpus: 1, headless: true },
	{ name: 'trial', volume: 3, memory: 2048, cpus: 2, off: true },
];
const kinds = ['web', 'db', 'desk', 'build', 'cache', 'mail', 'files'];
const hundred = Array.from({ length: 100 }, (_, i) => ({
	name: `${kinds[i % 7]}-${String(i + 1).padStart(2, '0')}`,
	volume: (i % 3) + 1,
	memory: 1024 << i % 4,
	cpus: 1 << i % 3,
	off: i % 9 === 4,
}));

const sized = (name, volume, gib, more = {}) => ({ name, volume, memory: gib * 1024, cpus: 4, ...more });
const filled = [
	sized('erp', 1, 46),
	sized('lab', 2, 16, { priority: 'low' }),
	sized('sql', 3, 40, { priority: 'high' }),
];

const syncing = { r1: { percent: 43.7, left: '0:04:12' } };
const full = ['volume-full', 'r1', '', 'r1 is full; delete a snapshot or an ISO'];
/* A captured tree has no clock, so ringctl cannot find this by itself. */
const overdue = name => [
	'backup-overdue',
	name,
	'ringctl backup now',
	`the last backup of guest ${name} is more than 30 hours old; to see what is wrong, run: ringctl backup now`,
];
const lost = file => ['data-lost', 'web', '', `guest web has lost data in ${file} that no disk could read; restore it`];

/** @type {Record<string, Fixture>} */
export const fixtures = {
	healthy: { nodes: 3, guests: few, rehearsed: 'passed' },
	recovered: { nodes: 3, guests: few, stored: true, notes: ['foreign'] },
	unsaved: { nodes: 3, guests: few, stored: true, unsaved: true },
	stored: { nodes: 3, guests: few, stored: true, rehearsed: 'passed' },
	dead: { nodes: 3, dead: [3], guests: few },
	syncing: { nodes: 3, syncing, guests: few },
	full: {
		nodes: 3,
		syncing,
		faults: { 1: [full] },
		guests: few,
	},
	hung: { nodes: 3, hung: [2], guests: few },
	remote: { nodes: 3, missing: [3], guests: few },
	muted: {
		nodes: 3,
		dead: [3],
		muted: ['node-down/node3'],
		faults: { 1: [lost('disk1.raw'), lost('disk2.raw')] },
		guests: few,
	},
	lost: { nodes: 3, guests: few, stored: true, faults: { 1: [lost('disk1.raw')] } },
	filled: { nodes: 3, guests: few, faults: { 1: [full] } },
	overdue: {
		nodes: 3,
		guests: few.slice(0, 2),
		stored: true,
		notes: ['copied'],
		hoursAgo: 33,
		faults: { 1: [overdue('files'), overdue('mail')] },
	},
	copied: { nodes: 3, guests: few.slice(0, 2), stored: true, notes: ['copied'] },
	faulty: { nodes: 3, faulty: [1], guests: few },
	split: { nodes: 3, split: true, guests: few },
	importing: { nodes: 3, guests: [...few, { name: 'shop', volume: 1, memory: 2048, cpus: 2, starting: true }] },
	first: { nodes: 3, dead: [3], first: true },
	hundred: { nodes: 3, memory: [256, 256, 256], guests: hundred },
	tight: { nodes: 3, memory: [61, 20, 24], guests: few },
	spare: { nodes: 3, spare: 3, away: { r3: 2 }, guests: filled },
	spareUsed: { nodes: 3, spare: 3, guests: filled },
	shifting: {
		nodes: 4,
		spare: 4,
		away: { r4: 3 },
		guests: [sized('a', 1, 50), sized('b', 2, 50), sized('c', 4, 50)],
	},
	crowded: { nodes: 3, dead: [3], guests: [sized('mail', 2, 48), sized('erp', 3, 16, { lacks: 4 * 2 ** 30 })] },
	disk: { nodes: 3, missing: [1], guests: few },
	cable: { nodes: 3, unplugged: [3], guests: few },
	drained: { nodes: 3, drained: [1], away: { r1: 3 }, guests: few },
	empty: { nodes: 3, free: 1.9, vlans: ['20 dmz', '21'] },
	two: { nodes: 2, guests: few.filter(g => g.volume < 3) },
	seven: { nodes: 7, guests: [...few, { name: 'lab', volume: 6, memory: 4096, cpus: 4 }] },
};
