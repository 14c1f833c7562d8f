// SPDX-License-Identifier: GPL-3.0-or-later
// The backups of a guest, and of those that are gone. The repository is asked only when somebody looks: it may be far away.
import { lastTask, taskLine } from './activity.js';
import { perform } from './confirm.js';
import { backUp } from './deeds.js';
import { dialog, drawDialogs } from './dialog.js';
import { button, h } from './dom.js';
import { run } from './ringctl.js';
import { tasks } from './tasks.js';
import { count, size } from './words.js';

/** @typedef {import('./cluster.js').Cluster} Cluster @typedef {import('./deeds.js').Deed} Deed */
/** @typedef {{guest: string, volume: string, at: string, size: number, state: string | null}} Backup at: by the cluster's clock */

const SHOWN = 4; /* the older ones are folded away */
const NAME_MAX = 32;
/** @type {Record<string, string>} */
export const STATES = { frozen: 'consistent', running: 'crash-consistent', stopped: 'switched off' };

/** @type {{list: Backup[] | null, why: string, asking: boolean, again: boolean}} list: the newest first */
const known = { list: null, why: '', asking: false, again: false };

/** One question at a time, or they would pile up at a server that hangs. */
export async function askBackups() {
	known.again = known.asking;
	if (known.asking) return;
	known.asking = true;
	const { out, err } = await run(null, ['ringctl', 'backup', 'list', '--json']);
	try {
		known.list = JSON.parse(out).backups.reverse();
	} catch {
		known.list = null;
		known.why = err.replace(/^(backup|repository): error: /gm, '') || 'ringctl does not answer';
	}
	known.asking = false;
	drawDialogs();
	if (known.again) askBackups();
}

/** By guest: the time of the backup whose disks it has. @type {Map<string, string | null>} */
const attached = new Map();

/** @param {string} name */
export async function askAttached(name) {
	const { out } = await run(null, ['ringctl', 'backup', 'attached', name, '--json']);
	try {
		attached.set(name, JSON.parse(out).attached);
	} catch {
		attached.delete(name);
	}
	drawDialogs();
}

/** @param {Backup} b @returns {Deed} */
const attach = b => ({
	title: `Get files of ${b.guest} back`,
	go: 'Attach',
	words: ['backup', 'attach', b.guest, '--at', b.at],
	text:
		`${b.guest} runs on, and also gets its disks of ${b.at}, read-only. Open them in the guest, and copy what you ` +
		'need. Detach them before you reboot it; a shutdown or a move does that by itself.',
	choices: [
		[
			{ label: 'As USB disks, or as SCSI disks if the guest has those', words: [] },
			{ label: 'As SCSI disks, for a cloud image without USB drivers', words: ['--bus', 'scsi'] },
		],
	],
});

/** @param {string} name @returns {Deed} */
const detach = name => ({
	title: `Detach the backup from ${name}`,
	go: 'Detach',
	words: ['backup', 'detach', name],
	text: 'Unmount its disks in the guest first. The backup itself stays.',
});

/** @param {Backup} b @returns {Deed} */
const bringBack = b => ({
	title: `Restore ${b.guest}`,
	go: 'Restore',
	words: ['restore', b.guest, '--at', b.at],
	text: `Brings ${b.guest} back to ${b.volume} as it was on ${b.at}. If it had autostart, it then starts.`,
});

/** @param {Backup} b @returns {Deed} */
const replace = b => ({
	title: `Restore ${b.guest}`,
	go: `Replace ${b.guest}`,
	words: ['restore', b.guest, '--at', b.at, '--replace'],
	grave: true,
	text:
		`All that ${b.guest} has written since ${b.at} will be lost. Nothing changes until the whole backup has been ` +
		'read. Then the guest is shut down and replaced, and starts again if it was running.',
});

/** @param {Backup} b @param {Cluster} cluster @returns {Deed} */
function beside(b, cluster) {
	const called = (/** @type {string} */ end) => b.guest.slice(0, NAME_MAX - end.length) + end;
	const taken = new Set([...cluster.guests.map(g => g.name), ...lasting().map(t => t.words.at(-1))]);
	let name = called('-old');
	for (let n = 2; taken.has(name); n++) name = called(`-old${n}`);
	return {
		title: `Restore ${b.guest} as ${name}`,
		go: 'Restore',
		words: ['restore', b.guest, '--at', b.at, '--as', name],
		text: `Makes the guest ${name} from the backup of ${b.at}, and leaves ${b.guest} as it is. The copy gets its own MAC addresses, and stays off until you start it.`,
	};
}

const lasting = () => [...tasks.values()].filter(t => t.status === null);

/** @param {Backup} b @param {Cluster} cluster */
function row(b, cluster) {
	const exists = cluster.guests.some(g => g.name === b.guest);
	const runs = cluster.guests.some(g => g.name === b.guest && g.state === 'running');
	const act = (/** @type {string} */ label, /** @type {() => Deed} */ deed) =>
		button(`${label} …`, () => perform(deed()), {
			class: 'small',
			'aria-label': `${label}: ${b.guest} of ${b.at}`,
			disabled: cluster.quorate === false,
		});
	return h(
		'li',
		{ 'data-key': b.at },
		h('span', {}, b.at, h('small', { class: 'quiet' }, [size(b.size), STATES[b.state ?? '']].filter(Boolean).join(', '))),
		runs && !attached.get(b.guest) && act('Get files', () => attach(b)),
		exists && act('Restore a copy', () => beside(b, cluster)),
		act('Restore', () => (exists ? replace(b) : bringBack(b))),
	);
}

/** Of several in one minute, --at can name only the last. @param {string} name @param {Cluster} cluster */
function rows(name, cluster) {
	const own = (known.list ?? []).filter(b => b.guest === name);
	const all = own.filter((b, i) => b.at !== own[i - 1]?.at).map(b => row(b, cluster));
	const older = all.splice(SHOWN);
	if (all.length === 0) return [h('p', { class: 'quiet' }, `${name} has no backup yet.`)];
	return [
		h('ul', {}, all),
		older.length > 0 && h('details', {}, h('summary', {}, count(older.length, 'older backup')), h('ul', {}, older)),
	];
}

const unknown = () => h('p', { class: 'quiet', role: 'status' }, known.asking ? 'Asking the repository …' : known.why);

/** The tasks that the list has been asked again for. @type {Set<string>} */
const counted = new Set();

/** @param {string} name */
function askAfterTask(name) {
	const task = lastTask(name, true);
	if (!task || counted.has(task.id)) return;
	counted.add(task.id);
	askAttached(name);
	if (task.words[0] !== 'guest') askBackups();
}

/** @param {string} name @param {Cluster} cluster */
export function backups(name, cluster) {
	askAfterTask(name);
	if (!known.list && known.why.startsWith('this cluster has none'))
		return h('p', { class: 'quiet' }, 'This cluster makes none; add [backup] to its profile.');
	return h(
		'section',
		{ class: 'kept', 'aria-label': 'Backups' },
		h('p', {}, button('Back up now …', () => perform(backUp(name)))),
		attached.get(name) &&
			h('p', {}, `The disks of ${attached.get(name)} are attached. `, button('Detach …', () => perform(detach(name)), { class: 'small' })),
		known.list ? rows(name, cluster) : unknown(),
	);
}

/** Guests that have backups, but are not in the cluster. @param {() => Cluster | null} now */
export function gone(now) {
	askBackups();
	dialog('Restore a guest that is gone', () => {
		const cluster = now();
		if (!cluster || !known.list) return [unknown()];
		const names = [...new Set(known.list.map(b => b.guest))].filter(name => !cluster.guests.some(g => g.name === name)).sort();
		if (names.length === 0) return [h('p', {}, "No guest that has a backup is missing. To see a guest's backups, click its name.")];
		return names.map(name => {
			const task = lastTask(name);
			return h('section', { class: 'kept', 'data-key': name }, h('h3', {}, name), task && taskLine(task), rows(name, cluster));
		});
	});
}
