// SPDX-License-Identifier: GPL-3.0-or-later
// The backups of both destinations, and the ways back from them. Each destination is asked by itself, because one may
// hang or be gone.
import { perform } from './confirm.js';
import { unanswered } from './known.js';
import { guestNameError } from '../model/actions.js';
import { clusterNow, formatTime, timeZone, without } from '../model/format.js';
import { parseOutput, ringctlJson, run, whyFailed } from '../model/ringctl.js';
import { tasks } from '../model/tasks.js';
import { dialog } from '../ui/dialog.js';
import { button, h } from '../ui/dom.js';
import { link } from '../ui/layout.js';
import { redraw } from '../ui/router.js';

/** @import { Action, Choice } from '../model/actions.js' */
/** @import { Cluster } from '../model/cluster.js' */
/** @import { Finding } from '../model/findings.js' */

/**
 * @typedef {object} Backup
 * @property {string} guest
 * @property {string} volume
 * @property {number} time
 * @property {string} at by the cluster's clock
 * @property {number} size
 * @property {string | null} state
 * @property {number[]} [left_out] disks
 * @property {Source[]} sources the destinations that have it, those that answer first
 *
 * @typedef {object} Source a destination
 * @property {string} name
 * @property {string[]} args choose it
 * @property {Backup[] | null} list
 * @property {number} [time] of that list
 * @property {string} why the last try has failed
 * @property {Promise<void> | null} asking
 * @property {boolean} again
 */

const NAME_MAX = 32;

/** @param {string} name @param {string[]} args @returns {Source} */
const source = (name, args) => ({ name, args, list: null, why: '', asking: null, again: false });
export const first = source('first destination', []);
export const second = source('second destination', ['--copy']);
let hasSecond = false;
/** @type {Map<string, Backup[]> | null} */
let merged = null;

/** By guest: its backups at all destinations that have answered, the newest first; null if none has. */
export const allBackups = () => merged;

/** The destinations of this cluster. */
export const sources = () => (hasSecond ? [first, second] : [first]);

/** If one minute has several backups of a guest, only the last is kept, because --at cannot name the others. */
function merge() {
	/** @type {Map<string, Backup>} */
	const all = new Map();
	for (const from of sources().toSorted((x, y) => Number(!y.why) - Number(!x.why)))
		for (const b of from.list ?? []) {
			const key = `${b.guest} ${b.at}`;
			all.set(key, { ...b, sources: [...new Set([...(all.get(key)?.sources ?? []), from])] });
		}
	merged = sources().some(from => from.list) ? new Map() : null;
	for (const b of [...all.values()].sort((x, y) => y.time - x.time))
		if (!merged?.get(b.guest)?.push(b)) merged?.set(b.guest, [b]);
}

/** @param {Source} from */
async function fetchList(from) {
	do {
		from.again = false;
		const answer = await run(null, ['ringctl', 'backup', 'list', ...from.args, '--json']);
		const list = parseOutput(answer)?.backups;
		Object.assign(from, list ? { list, time: clusterNow(), why: '' } : { why: whyFailed(answer) });
		merge();
		redraw();
	} while (from.again);
	from.asking = null;
}

/** Only one request runs at a time, because the server may hang. @param {Source} from */
function ask(from) {
	from.again = true;
	from.asking ??= fetchList(from);
	return from.asking;
}

/** Fetches the lists of backups, and redraws as each arrives. It resolves when all have. */
export async function askBackups() {
	const one = ask(first);
	const status = await ringctlJson(null, ['backup', 'status']);
	hasSecond = status ? Boolean(status.copy) : hasSecond;
	await Promise.all([one, hasSecond && ask(second)]);
}

/** A line for each destination whose backups are not listed, or only as they were. */
export const unlisted = () =>
	sources().map(({ name, list, time, why }) => {
		const which = hasSecond ? name : 'destination';
		if (list) return unanswered(`The ${which}`, { time, why: why || undefined });
		return why
			? h('p', { class: 'error', role: 'status' }, `The ${which} cannot be read: ${why}`)
			: h('p', { class: 'quiet', role: 'status' }, `Asking the ${which} …`);
	});

/** @param {Backup} b */
export const empties = b =>
	b.left_out?.length ? ` This backup was made ${without(b.left_out)}; what it lacks is empty.` : '';

/** The choice of a destination, if the cluster has two. @param {Backup} b @returns {Choice[][]} */
export const sourceChoice = b =>
	hasSecond ? [b.sources.map(({ name, args }) => ({ label: `From the ${name}`, args }))] : [];

/** The volumes that are in use, with the guest's own first. @param {Backup} b @param {Cluster} cluster */
const volumeChoice = (b, { volumes }) =>
	volumes
		.filter(v => v.on)
		.sort((one, two) => Number(two.name === b.volume) - Number(one.name === b.volume))
		.map(({ name }) =>
			name === b.volume
				? { label: `To ${name}, where it was`, args: [] }
				: { label: `To ${name}`, args: ['--volume', name] },
		);

/** @param {Backup} b @param {Cluster} cluster @returns {Choice[][]} */
const fromAndTo = (b, cluster) => [...sourceChoice(b), volumeChoice(b, cluster)].filter(group => group.length);

const LIVE = {
	label: 'Start at once',
	args: ['--live'],
	text: 'The guest boots while its disks are fetched, and is slower until they are whole.',
};

/** Brings back a guest that the cluster does not have. @param {Backup} b @param {Cluster} cluster @returns {Action} */
export const restoreMissing = (b, cluster) => ({
	title: `Restore ${b.guest}`,
	submitLabel: 'Restore',
	args: ['restore', b.guest, '--at', b.at],
	text: `Brings ${b.guest} back as it was on ${formatTime(b.time)}.${empties(b)}`,
	choices: fromAndTo(b, cluster),
	ticked: LIVE,
});

/** Brings back all guests that the cluster does not have. @param {string[]} names @returns {Action} */
export const restoreAll = names => ({
	title: 'Restore all missing guests',
	submitLabel: 'Restore all',
	args: ['restore', '--all'],
	text:
		`These have backups, but are not in the cluster: ${names.join(', ')}. Each comes back to its own volume, ` +
		'unless it was removed on purpose before the last backup. Guests that the cluster has are not touched.',
	choices: hasSecond
		? [
				[
					{ label: 'From whichever destination has the newest backup', args: [] },
					{ label: `Only from the ${second.name}`, args: second.args },
				],
			]
		: [],
	ticked: { ...LIVE, text: `${LIVE.text} One that was off stays off.` },
	nameField: {
		label: `As of a date or time (${timeZone}); without one, the newest backups`,
		option: '--at',
		preset: '',
		validate: word =>
			!/^(\d{4}-\d\d-\d\d( \d\d:\d\d)?)?$/.test(word) && 'Write a date like 2026-12-23, or 2026-12-23 01:00.',
	},
});

/** Puts a backup in the place of its guest. @param {Backup} b @returns {Action} */
export const replaceGuest = b => ({
	title: `Restore ${b.guest}`,
	submitLabel: `Replace ${b.guest}`,
	args: ['restore', b.guest, '--at', b.at, '--replace'],
	dangerous: true,
	hasPlan: true,
	text: `${b.guest} is replaced by its backup of ${formatTime(b.time)}. It keeps the disks that backups leave out.`,
	choices: sourceChoice(b),
	ticked: {
		...LIVE,
		text: `${LIVE.text} One that is off stays off. Without this, nothing changes until the whole backup is read.`,
	},
});

/** Whether the cards of a copy have a link. @param {string[]} args for none @returns {Choice[]} */
export const cardChoice = (args = []) => [
	{ label: 'Unplug its network cards, because it may have the IP addresses of the original', args },
	{ label: 'Plug them in like those of the original', args: ['--plugged'] },
];

/** Makes another guest from a backup. @param {Backup} b @param {Cluster} cluster @returns {Action} */
export function restoreCopy(b, cluster) {
	const called = (/** @type {string} */ end) => b.guest.slice(0, NAME_MAX - end.length) + end;
	const running = [...tasks.values()].filter(t => t.status === null);
	const taken = new Set([...cluster.guests.map(g => g.name), ...running.flatMap(t => t.args)]);
	let name = called('-old');
	for (let n = 2; taken.has(name); n++) name = called(`-old${n}`);
	return {
		title: `Restore a copy of ${b.guest}`,
		submitLabel: 'Restore',
		args: ['restore', b.guest, '--at', b.at],
		nameField: {
			label: 'Name of the copy',
			option: '--as',
			preset: name,
			validate: word => guestNameError(word, cluster.guests),
		},
		text:
			`Makes another guest from the backup of ${formatTime(b.time)}, and leaves ${b.guest} as it is. ` +
			'The copy gets its own MAC addresses, and stays off until you start it.' +
			empties(b),
		choices: [...fromAndTo(b, cluster), cardChoice(['--unplugged'])],
	};
}

/** @param {string} name of a guest @param {Finding[]} findings */
const lossesOf = (name, findings) =>
	findings.filter(f => ['data-lost', 'data-unverified'].includes(f.code) && f.subject === name);

/** Whether a backup may have the same damage as its guest. @param {Backup} b @param {Finding[]} findings */
export const isAfterLoss = (b, findings) => lossesOf(b.guest, findings).some(f => f.since && b.time >= f.since);

/**
 * Proposes the last backup from before a guest lost data. A destination that hangs does not have to be waited for.
 * @param {string} name
 * @param {Cluster} cluster
 */
export async function restoreDamaged(name, { findings }) {
	const best = () => merged?.get(name)?.find(b => !b.sources[0].why && !isAfterLoss(b, findings));
	let asking = true;
	function propose(/** @type {Backup} */ b) {
		const action = replaceGuest(b);
		const dated = lossesOf(name, findings).some(f => f.since);
		const which = dated ? 'the last one from before the loss' : 'the newest; when the data was lost is not known';
		const kept = b.left_out?.length ? ' The loss may be on such a disk, so the finding stays.' : '';
		self.close();
		perform({ ...action, text: `The backup of ${formatTime(b.time)} is ${which}. ${action.text}${kept}` });
	}
	const self = dialog(`Restore ${name}`, ({ close }) => {
		const b = best();
		return [
			h(
				'p',
				{},
				asking
					? 'Looking for the last backup from before the loss …'
					: `No backup of ${name} from before the loss was found. Later ones may have the same damage.`,
			),
			unlisted(),
			h(
				'footer',
				{},
				button('Cancel', close),
				link('Show its backups', ['guests', name, 'backups'], { class: 'button', onclick: close }),
				b && button(`Take that of ${formatTime(b.time)} …`, () => propose(b), { class: 'main' }),
			),
		];
	});
	await askBackups();
	asking = false;
	const found = best();
	if (found && self.element.open) propose(found);
	else self.draw();
}
