// SPDX-License-Identifier: GPL-3.0-or-later
// Shows the cluster's health, what may fail now, and the findings with their remedies. The texts come from `ringctl
// status`.
import { muteAction } from '../model/actions.js';
import { adviceOf, curesOf, remedyOf, volumeToRepair } from '../model/cures.js';
import { fold, groupsOf, isProblem, isMuted, styleOf, worstOf } from '../model/findings.js';
import { plural, formatTime, sentences } from '../model/format.js';
import { run } from '../model/ringctl.js';
import { button, h, svg } from '../ui/dom.js';
import { card, link } from '../ui/layout.js';
import { helpLink } from '../ui/manual.js';
import { href } from '../ui/router.js';
import { startAlone } from './alone.js';
import { perform } from './confirm.js';
import { downloadSecrets, proposeJob, showOutput } from './job.js';
import { repairVolume } from './repair.js';
import { restoreDamaged } from './restore.js';

/** @import { Action } from '../model/actions.js' */
/** @import { Cluster } from '../model/cluster.js' */
/** @import { Cure } from '../model/cures.js' */
/** @import { Finding, Group, Health } from '../model/findings.js' */

const SHOWN = 4; /* headlines at once, and notes */
const IN_TILES = ['backup-none', 'alarms-none'];

/** The label for each state of health. */
export const HEADLINE = {
	healthy: 'Healthy',
	unknown: 'Health unknown',
	starting: 'In progress',
	repairing: 'Not healthy',
	bad: 'Not healthy',
};

/** @type {Record<string, string>} */
const SIGNS = { healthy: 'M14.5 25l6.5 6.5L34 18', starting: 'M24 13.5V25l7 4.5' };

/** @param {Health} kind */
const sign = kind =>
	svg(
		'svg',
		{ viewBox: '0 0 48 48', class: `sign ${kind}`, 'aria-hidden': 'true' },
		svg('circle', { cx: 24, cy: 24, r: 22 }),
		svg('path', { d: SIGNS[kind] ?? 'M24 13.5v13.5M24 34v.2' }),
	);

/** @param {Action | null} action @param {string} kind */
const actionButton = (action, kind) =>
	action && button(action.title + (action.immediate ? '' : ' …'), () => perform(action), { class: kind });

/** @param {Cure} cure @param {Finding} f @param {Cluster} cluster @param {boolean} isFirst */
function cureButton({ label, action, to, look, opens, minor }, f, cluster, isFirst) {
	const isMain = isFirst && f.urgency === 'critical' && !look && !action?.dangerous;
	const kind = minor ? 'small plain' : isMain ? 'small main' : 'small';
	if (to) return href(...to) !== location.hash && link(label, to, { class: `button ${kind}` });
	if (look) {
		const title = `${look.args.join(' ')}${look.node ? `, on ${look.node}` : ''}`;
		return button(label, () => showOutput(title, run(look.node, look.args, true)), { class: kind });
	}
	function open() {
		if (action) perform(action);
		else if (opens === 'repair') repairVolume(volumeToRepair(f), f.remedy?.includes('--damaged'));
		else if (opens === 'restore') restoreDamaged(f.subject ?? '', cluster);
		else if (opens === 'start-alone') startAlone(cluster);
		else if (opens === 'secrets') downloadSecrets(cluster);
		else proposeJob(label, 'Apply', ['apply']);
	}
	return button(`${label} …`, open, { class: kind });
}

/**
 * A remedy is a button if the page has one, or else a command.
 * @param {Finding} f
 * @param {Cluster} cluster
 * @param {boolean} lead also show its times and the mute button
 */
function finding(f, cluster, lead) {
	const command = f.remedy?.join(' ');
	const { cures, manual } = curesOf(f, cluster);
	const advice = adviceOf(f, cluster);
	const typed =
		command &&
		!remedyOf(f, cluster) &&
		!advice?.includes(command) &&
		`run${f.run_on ? ` on ${f.run_on}` : ''}: ${command}`;
	const more = sentences([f.effect, advice, typed]);
	const times = [
		lead && f.since && `since ${formatTime(f.since)}`,
		lead && f.muted_until && `muted until ${formatTime(f.muted_until)}`,
		f.as_of && `as of ${formatTime(f.as_of)}`,
	];
	return h(
		'div',
		{ class: lead ? 'finding lead' : 'finding' },
		h(
			'p',
			{},
			h('b', {}, f.summary),
			h(
				'span',
				{ class: 'quiet' },
				times.filter(Boolean).map(time => ` · ${time}`),
			),
			!lead && more && '.',
		),
		more && h('p', {}, more),
		h(
			'span',
			{ class: 'cures' },
			cures.map((cure, i) => cureButton(cure, f, cluster, i === 0)),
			lead && !f.in_progress && actionButton(muteAction(f), 'small plain'),
			!f.in_progress && helpLink(manual),
		),
		f.in_progress && h('progress', { max: 100, value: f.percent ?? null, 'aria-label': f.summary }),
	);
}

/**
 * @template {{urgency: Urgency}} T
 * @param {T[]} list
 * @param {number} room
 * @param {string} noun
 * @param {(item: T) => Element} view
 */
function folded(list, room, noun, view) {
	const { shown, hidden } = fold(list, room);
	return [
		...shown.map(view),
		hidden.length > 0 && h('details', {}, h('summary', {}, plural(hidden.length, noun)), hidden.map(view)),
	];
}

/** @param {Group} g @param {Cluster} cluster @param {(f: Finding) => unknown} unfolds selects symptoms */
function group(g, cluster, unfolds) {
	const { id, state, in_progress } = g.cause;
	const urgency = state === 'unknown' && g.urgency === 'warning' ? 'unknown' : g.urgency;
	const kind = in_progress ? 'starting' : isMuted(g) ? 'muted' : urgency;
	const open = g.symptoms.filter(unfolds);
	const nth = cluster.findings.filter(f => f.id === id).indexOf(g.cause);
	return h(
		'div',
		{ class: `group ${kind}`, 'data-key': nth ? `${id} ${nth}` : id },
		finding(g.cause, cluster, isProblem(g)),
		!in_progress &&
			folded([...open, ...g.symptoms.filter(f => !unfolds(f))], open.length, 'symptom', f =>
				finding(f, cluster, f.urgency === 'critical'),
			),
	);
}

/**
 * A card with the findings that `concerns` selects, grouped by cause; false if there are none.
 * @param {Cluster} cluster
 * @param {(f: Finding) => unknown} concerns
 * @param {(f: Finding) => unknown} [unfolds] selects the symptoms that are seen without a click
 */
export function findingsCard(cluster, concerns, unfolds = () => false) {
	const all = groupsOf(cluster.findings).filter(g => [g.cause, ...g.symptoms].some(concerns));
	const groups = (/** @type {Group[]} */ list, /** @type {string} */ kind) =>
		list.length > 0 &&
		h(
			'div',
			{ 'data-key': kind, class: `groups ${kind}s` },
			folded(list, SHOWN, `more ${kind}`, g => group(g, cluster, unfolds)),
		);
	const notes = all.filter(g => !isProblem(g));
	return all.length > 0 && card(null, groups(all.filter(isProblem), 'problem'), groups(notes, 'note'));
}

/** The same for a subject's page, where no cause hides its own findings. @type {typeof findingsCard} */
export const subjectCard = (cluster, concerns) => findingsCard(cluster, concerns, concerns);

/**
 * One line for a subject's row or tile, with its most urgent finding.
 * @param {Cluster} cluster
 * @param {(f: Finding) => unknown} concerns
 */
export function troubleLine({ findings }, concerns) {
	const f = worstOf(findings, concerns);
	return f && h('p', { class: `trouble ${styleOf(f)}` }, f.summary, f.as_of && `, as of ${formatTime(f.as_of)}`);
}

/**
 * The top of the overview: health, fault tolerance and findings.
 * @param {Cluster} cluster
 */
export function healthSummary(cluster) {
	const { health, canLose } = cluster;
	return [
		h(
			'section',
			{ class: 'verdict', 'aria-label': 'Health' },
			h('div', { class: 'headline', role: 'status' }, sign(health), h('h1', {}, HEADLINE[health])),
			h(
				'div',
				{},
				h('h3', {}, 'You can lose now'),
				h(
					'ul',
					{ class: 'spare' },
					canLose.map(({ kind, text }) => h('li', { class: kind }, text)),
				),
			),
		),
		findingsCard(cluster, f => isProblem(f) || !IN_TILES.includes(f.code)),
		health === 'repairing' &&
			cluster.findings.every(f => f.from) &&
			h('p', { class: 'quiet' }, 'The cluster is repairing this. There is nothing for you to do.'),
	];
}
