// SPDX-License-Identifier: GPL-3.0-or-later
// What the boot tests of backups have found: for one guest, and as a report to print.
import { perform } from '../components/confirm.js';
import { jsonQuery, unanswered } from '../components/known.js';
import { testBackup } from '../model/actions.js';
import { clusterNow, formatTime as date, plural, sentence, timeAgo, without } from '../model/format.js';
import { run } from '../model/ringctl.js';
import { tasks } from '../model/tasks.js';
import { button, embed, h } from '../ui/dom.js';
import { card, empty, pageHeader, properties, table } from '../ui/layout.js';
import { currentCluster, redraw } from '../ui/router.js';

/** @import { Cluster } from '../model/cluster.js' */
/** @import { Known } from '../model/ringctl.js' */
/** @import { Page } from '../ui/router.js' */

const FRESH = 300000; /* ms; the schedule's tests are no tasks */
const MONTH = 31 * 24 * 3600; /* seconds */
/** @type {Record<string, string>} */
const STYLES = { booted: 'good', unclear: 'warn', failed: 'bad' };

/** Whether the cluster says that it makes no backups. @param {Cluster} cluster */
export const hasNoBackups = cluster => cluster.findings.some(f => f.code === 'backup-none');

const askStatus = jsonQuery();
/** The result of `ringctl backup status`, which is asked again after each backup. @returns {Known<BackupStatus>} */
export function backupStatus() {
	const ended = [...tasks.values()].filter(t => t.ended && t.args[0] === 'backup');
	const stored = currentCluster()?.guests.filter(g => g.stored);
	return askStatus(['backup', 'status'], `${Math.floor(Date.now() / FRESH)} ${ended.length} ${stored?.length}`);
}
/** @param {string} name */
const testOf = name => backupStatus().value?.guests.find(g => g.name === name)?.test;

/** @param {BootTest} test */
const badge = test => h('span', { class: `badge ${STYLES[test.verdict] ?? ''}` }, test.verdict);

/** When a guest's backup has last booted, and the verdict if it is a worse one. @param {string} name */
export function lastBooted(name) {
	const test = testOf(name);
	if (!test) return null;
	return [test.booted ? timeAgo(test.booted) : 'never', test.judged !== test.booted && [' ', badge(test)]].flat();
}

/** By guest: the screen at its last verdict. @type {Map<string, {judged?: number | null, image?: Element}>} */
const screens = new Map();
const LINE_FOR_EACH = 'for name; do base64 -w0 "/var/lib/ringlet/screens/$name.png"; echo; done';

/**
 * Fetches the screens of new verdicts. Each answer draws the whole page, so a node gets one command for all its tests.
 * @param {{name: string, test?: BootTest | null}[]} guests
 */
function askScreens(guests) {
	const wanted = guests.filter(({ name, test }) => test?.judged && test.judged !== screens.get(name)?.judged);
	for (const { name, test } of wanted) screens.set(name, { judged: test?.judged });
	new Set(wanted.map(g => g.test?.node ?? null)).forEach(async node => {
		const names = wanted.filter(g => (g.test?.node ?? null) === node).map(g => g.name);
		const places = names.map(name => screens.get(name));
		const lines = (await run(node, ['sh', '-c', LINE_FOR_EACH, 'sh', ...names])).out.split('\n').slice(0, -1);
		for (const [i, place] of places.entries()) {
			const props = { class: 'boot-screen', alt: `Screen of ${names[i]}` };
			if (place && lines[i]) place.image = h('img', { ...props, src: `data:image/png;base64,${lines[i]}` });
		}
		redraw();
	});
}

/** The image is made once: a new one for each drawing would be decoded anew. @param {string} name */
function picture(name) {
	const image = screens.get(name)?.image;
	return image && embed(image);
}

/** @param {BootTest} test */
const seen = test =>
	[
		test.text && sentence(test.text),
		test.verdict === 'booted' && `That took ${test.seconds}\u00a0s.`,
		test.judged && test.reduced_mib && `It had only ${test.reduced_mib} MiB of memory.`,
		test.judged && test.hindrance && `A later try gave no verdict: ${test.hindrance}.`,
	]
		.filter(Boolean)
		.join(' ');

/** The card for a guest's Backups tab. @param {string} name */
export function testCard(name) {
	const test = testOf(name);
	const failure = unanswered('The boot tests', backupStatus());
	if (!test) return failure;
	askScreens([{ name, test }]);
	const facts = properties({
		Verdict: badge(test),
		Seen: seen(test),
		Tested: date(test.judged),
		'Backup of': test.judged ? date(test.backup) : '',
		'Last booted': test.booted ? timeAgo(test.booted) : 'never',
		Schedule: backupStatus().value?.boot_test ? 'at least once a month' : 'off',
	});
	return card(
		['Boot test', button('Test now …', () => perform(testBackup(name)))],
		failure,
		h('div', { class: 'columns boot-test' }, facts, test.judged ? picture(name) : null),
	);
}

/** @param {BackupStatus['guests'][number]} guest */
const reportRow = ({ name, excepted, stored, left_out: leftOut, test }) =>
	h(
		'tr',
		{ 'data-key': name },
		h('th', {}, name),
		h(
			'td',
			{},
			excepted ? 'excluded from backups' : [date(stored) || 'none', without(leftOut)].filter(Boolean).join(', '),
		),
		h('td', {}, test && badge(test)),
		h(
			'td',
			{},
			test && seen(test),
			test?.judged ? ` Tested ${date(test.judged)}, with the backup of ${date(test.backup)}.` : '',
		),
		h('td', {}, date(test?.booted) || 'never'),
		h('td', {}, test?.judged ? picture(name) : null),
	);

/** The report for an auditor or an insurer. @type {Page} */
export const reportPage = () => cluster => {
	/** @type {Known<BackupStatus>} */
	const known = hasNoBackups(cluster) ? { time: clusterNow() } : backupStatus();
	const all = known.value;
	const header = [
		pageHeader(
			`Backups of the cluster ${cluster.name}`,
			date(known.time),
			button('Print', () => window.print(), { class: 'main', disabled: !known.time || Boolean(known.why) }),
		),
		unanswered('The state of the backups', known),
	];
	if (!all) return [header, !known.why && empty(known.time ? 'This cluster makes no backups.' : 'Loading …')];
	askScreens(all.guests);
	const proven = all.guests.filter(
		({ test }) => test?.verdict === 'booted' && clusterNow() - (test.booted ?? 0) < MONTH,
	).length;
	const titles = ['Guest', 'Last backup', 'Verdict', 'What was seen', 'Last booted', 'Screen'];
	return [
		header,
		h(
			'section',
			{ class: 'card report' },
			h(
				'h2',
				{},
				`${proven} of ${plural(all.guests.length, 'guest')} booted from a backup within the last month`,
			),
			properties({
				Destination: all.to,
				'Second destination': all.copy?.to,
				'Data last verified': `${date(all.verified) || 'never'}${all.errors ? ', with errors' : ''}`,
			}),
			table(titles, all.guests.toSorted((a, b) => a.name.localeCompare(b.name)).map(reportRow), [
				'Last backup',
				'What was seen',
				'Screen',
			]),
			h(
				'p',
				{ class: 'quiet' },
				'Each test boots the newest backup straight from the first destination, without a network. ' +
					'It shows that the operating system starts. Applications and data disks are not tested.',
			),
			h('p', { class: 'signature quiet' }, 'Checked by: name, date and signature'),
		),
	];
};
