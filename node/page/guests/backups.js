// SPDX-License-Identifier: GPL-3.0-or-later
// The Backups page, and a guest's Backups tab. The repository may be slow, so it is read only while one of them is
// open.
import { lastTask } from '../components/activity.js';
import { perform } from '../components/confirm.js';
import { subjectCard, troubleLine } from '../components/health.js';
import { jsonQuery, unanswered } from '../components/known.js';
import {
	allBackups,
	askBackups,
	empties,
	first,
	isAfterLoss,
	replaceGuest,
	restoreAll,
	restoreCopy,
	restoreMissing,
	second,
	sourceChoice,
	sources,
	unlisted,
} from '../components/restore.js';
import { backUp, simpleAction } from '../model/actions.js';
import { aboutBackups, aboutGuest } from '../model/findings.js';
import { backupAge, timeAgo, plural, formatSize, formatTime, timeZone, without } from '../model/format.js';
import { tasks } from '../model/tasks.js';
import { button, h } from '../ui/dom.js';
import { card, empty, link, pageHeader, properties, table } from '../ui/layout.js';
import { query } from '../ui/router.js';
import { backupStatus, hasNoBackups, lastBooted, testCard } from './boot-tests.js';
import { trySandbox } from './sandbox.js';

/** @import { Action } from '../model/actions.js' */
/** @import { Cluster, Guest } from '../model/cluster.js' */
/** @import { Finding } from '../model/findings.js' */
/** @import { Page } from '../ui/router.js' */
/** @import { Backup, Source } from '../components/restore.js' */

const SHOWN = 4; /* the older ones are folded away */
/** How consistent a backup or snapshot is, by the guest's state at that time. @type {Record<string, string>} */
export const CONSISTENCY = { frozen: 'consistent', running: 'crash-consistent', stopped: 'switched off' };

/** @param {Backup} b @returns {Action} */
const attach = b => ({
	title: `Get files of ${b.guest} back`,
	submitLabel: 'Attach',
	args: ['backup', 'attach', b.guest, '--at', b.at],
	text:
		`${b.guest} runs on, and also gets its disks of ${formatTime(b.time)}, read-only. ` +
		'Open them in the guest, and copy what you need. ' +
		'A reboot, a shutdown or a move detaches them.' +
		empties(b),
	choices: [
		...sourceChoice(b),
		[
			{ label: 'As USB disks, or as SCSI disks if the guest has those', args: [] },
			{ label: 'As SCSI disks, for a cloud image without USB drivers', args: ['--bus', 'scsi'] },
		],
	],
});

/** @param {string} name @returns {Action} */
const detach = name => ({
	title: `Detach the backup from ${name}`,
	submitLabel: 'Detach',
	args: ['backup', 'detach', name],
	text: 'Unmount its disks in the guest first. The backup itself stays.',
});

/** @param {Backup} b @param {Cluster} cluster @param {boolean} isAttached some backup of its guest is */
function row(b, cluster, isAttached) {
	const exists = cluster.guests.some(g => g.name === b.guest);
	const runs = cluster.guests.some(g => g.name === b.guest && g.state === 'running');
	const place = !b.sources.includes(first) && `from the ${second.name}`;
	const act = (/** @type {string} */ label, /** @type {() => Action} */ action) =>
		button(`${label} …`, () => perform(action()), {
			class: 'small',
			'aria-label': `${label}: ${b.guest} of ${b.at}`,
			disabled: cluster.quorate === false,
		});
	return h(
		'li',
		{ 'data-key': b.at },
		h(
			'span',
			{},
			formatTime(b.time),
			h(
				'small',
				{ class: 'quiet' },
				[formatSize(b.size), CONSISTENCY[b.state ?? ''], without(b.left_out), place].filter(Boolean).join(', '),
			),
			isAfterLoss(b, cluster.findings) && h('small', { class: 'error' }, 'made after the loss of data'),
		),
		h(
			'div',
			{ class: 'buttons' },
			button('Try in a sandbox', () => trySandbox(b), {
				class: 'small',
				'aria-label': `Try in a sandbox: ${b.guest} of ${b.at}`,
			}),
			runs && !isAttached && act('Get files', () => attach(b)),
			exists && act('Restore a copy', () => restoreCopy(b, cluster)),
			act('Restore', () => (exists ? replaceGuest(b) : restoreMissing(b, cluster))),
		),
	);
}

/** @param {string} name */
const backupsOf = name => allBackups()?.get(name) ?? (allBackups() ? [] : undefined);

/** Whether a guest without a listed backup really has none. */
const isComplete = () => sources().every(from => from.list && !from.why);

/** @param {string} name @param {Cluster} cluster */
function rows(name, cluster, isAttached = false) {
	const all = (backupsOf(name) ?? []).map(b => row(b, cluster, isAttached));
	const older = all.splice(SHOWN);
	if (all.length === 0) return [isComplete() && h('p', { class: 'quiet' }, `${name} has no backup yet.`)];
	return [
		h('ul', {}, all),
		older.length > 0 &&
			h('details', {}, h('summary', {}, plural(older.length, 'older backup')), h('ul', {}, older)),
	];
}

/** Makes the function that lists the backups again when its key changes. It waits for no destination. */
const listing = () =>
	query(async () => {
		askBackups();
	});

const setUp = () =>
	card(null, empty('This cluster makes no backups. ', link('Set up backups', ['settings', 'backups'])));

/** A guest's Backups tab. @param {string} name @returns {Page} */
export const guestBackups = name => () => {
	const refresh = listing();
	const askAttached = jsonQuery();
	return cluster => {
		if (hasNoBackups(cluster)) return [setUp()];
		const key = lastTask(name, true)?.id;
		const known = askAttached(['backup', 'attached', name], key);
		/** @type {string | undefined} */
		const attached = known.value?.attached;
		refresh(key);
		return [
			card(
				['Backups', button('Back up now …', () => perform(backUp(name)))],
				unanswered('Whether a backup is attached', known),
				attached &&
					h(
						'p',
						{},
						`The disks of ${attached} (${timeZone}) are attached. `,
						button('Detach …', () => perform(detach(name)), { class: 'small' }),
					),
				h('div', { class: 'entries' }, unlisted(), rows(name, cluster, Boolean(attached))),
			),
			testCard(name),
		];
	};
};

/**
 * @param {string} title
 * @param {BackupDestination} d
 * @param {Source} from
 * @param {Record<string, string>} more
 */
function destination(title, d, from, more) {
	const verify = ['ringctl backup verify', ...from.args].join(' ');
	return card(
		[
			title,
			from.why
				? link('Test or change it', ['settings', 'backups'], { class: 'button small' })
				: button('Verify …', () => perform(simpleAction(verify)), { class: 'small' }),
		],
		properties({
			Address: d.to,
			State: from.why && h('span', { class: 'error' }, `cannot be read: ${from.why}`),
			...more,
			'Last verified': d.errors
				? h('span', { class: 'error' }, 'errors found')
				: d.verified
					? timeAgo(d.verified)
					: 'never',
		}),
	);
}

/** @param {BackupStatus} status */
const destinations = ({ copy, ...main }) =>
	h(
		'div',
		{ class: 'columns' },
		destination('Destination', main, first, { Schedule: `daily at ${main.at} (${timeZone})` }),
		copy &&
			destination('Second destination', copy, second, {
				'Last copy': copy.copied ? timeAgo(copy.copied) : 'never',
			}),
	);

/** @param {Guest} guest @param {Cluster} cluster @param {BackupStatus | undefined} status */
function coverage({ name, stored, leftOut }, cluster, status) {
	const own = backupsOf(name);
	const time = own?.length === 0 && isComplete() ? null : (stored ?? own?.[0]?.time ?? stored);
	const excepted = status?.guests.some(g => g.name === name && g.excepted);
	const overdue = cluster.findings.some(f => f.code === 'backup-overdue' && f.subject === name);
	const concerns = (/** @type {Finding} */ f) =>
		aboutBackups(f) && aboutGuest(name)(f) && f.code !== 'backup-overdue';
	const to = ['guests', name, 'backups'];
	return h(
		'tr',
		{ 'data-key': name },
		h('th', {}, link(name, to), troubleLine(cluster, concerns)),
		h(
			'td',
			{ class: (overdue || (time === null && !excepted)) && 'bad' },
			backupAge(time),
			excepted && ', excluded',
			h('div', { class: 'quiet' }, without(leftOut)),
		),
		h('td', {}, lastBooted(name)),
		h('td', {}, CONSISTENCY[own?.[0]?.state ?? '']),
		h('td', {}, formatSize(own?.[0]?.size)),
		h('td', {}, own?.length),
		h(
			'td',
			{ class: 'actions' },
			own?.[0] && link('Restore …', to, { class: 'button small', 'aria-label': `Backups of ${name}` }),
		),
	);
}

/** Guests that have backups, but are not in the cluster. @param {Cluster} cluster */
function removed(cluster) {
	const names = [...(allBackups()?.keys() ?? [])].filter(name => !cluster.guests.some(g => g.name === name)).sort();
	const props = { class: 'small', disabled: cluster.quorate === false };
	return (
		names.length > 0 &&
		card(
			['Missing or removed guests', button('Restore all …', () => perform(restoreAll(names)), props)],
			names.map(name =>
				h('section', { class: 'entries', 'data-key': name }, h('h3', {}, name), rows(name, cluster)),
			),
		)
	);
}

/** The Backups page: destinations, each guest's last backup, and removed guests. @type {Page} */
export function backupsPage() {
	const refresh = listing();
	return cluster => {
		if (hasNoBackups(cluster)) return [pageHeader('Backups'), setUp()];
		const ended = [...tasks.values()].filter(t => t.ended && t.args[0] === 'backup');
		const key = `${ended.length} ${cluster.guests.filter(g => g.stored).length}`;
		const status = backupStatus().value;
		const minor = ['State', 'Size', 'Kept', ''];
		refresh(key);
		return [
			pageHeader(
				'Backups',
				null,
				link('Report', ['backup-report'], { class: 'button' }),
				link('Configure', ['settings', 'backups'], { class: 'button' }),
				button('Back up all …', () => perform(backUp()), { class: 'main' }),
			),
			subjectCard(cluster, aboutBackups),
			unanswered('The state of the backups', backupStatus()),
			status && destinations(status),
			!(status && sources().every(from => (from.why ? !from.list : from.list))) && unlisted(),
			cluster.guests.length > 0 &&
				card(
					'Guests',
					table(
						['Guest', 'Last backup', 'Last booted', ...minor],
						cluster.guests.map(g => coverage(g, cluster, status)),
						minor,
					),
				),
			removed(cluster),
		];
	};
}
