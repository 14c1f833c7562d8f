// SPDX-License-Identifier: GPL-3.0-or-later
// Tasks with their steps: all of them on a page, and the current ones in a drawer, beside uploads and background work.
import { cureFor } from '../model/cures.js';
import { clusterNow, timeLeft, formatTime, sentence } from '../model/format.js';
import { user } from '../model/ringctl.js';
import { answering, cancelTask, isRecent, tasks } from '../model/tasks.js';
import { inPlainWords } from '../model/wording.js';
import { dialog } from '../ui/dialog.js';
import { button, h } from '../ui/dom.js';
import { card, empty, link, pageHeader } from '../ui/layout.js';
import { currentCluster, path, redraw } from '../ui/router.js';
import { perform } from './confirm.js';

/** @import { Cluster } from '../model/cluster.js' */
/** @import { Task } from '../model/tasks.js' */
/** @import { Page } from '../ui/router.js' */

const SHOWN = 3; /* ended tasks, besides the failed ones */
/** The ids of the failed tasks that were dismissed in this browser. */
const DISMISSED = 'ringlet-dismissed';
const RESULT_SHOWN = 600000; /* ms for which a guest's page shows the end of a task */
const OUTPUT_LINES = 5; /* of a task, among which a guest's page looks for notes and warnings */
/** By a task's state: its class, and its word. @type {Record<string, string[]>} */
const STATES = {
	running: ['lasts', 'Running'],
	done: ['done', ''],
	failed: ['failed', 'Failed'],
	'cut-off': ['failed', 'Cut off'],
	cancelled: ['cancelled', 'Cancelled'],
	unknown: ['unknown', 'Unknown'],
};

/** @param {string} text @param {number | null} percent null: unknown @param {string} more */
function progressRow(text, percent, more) {
	const bar = h('progress', { max: 100, value: percent, 'aria-label': text });
	return h('li', { class: 'work', 'data-key': text }, h('span', {}, text), bar, h('span', { class: 'quiet' }, more));
}

/** @param {Cluster} cluster */
function backgroundWork({ volumes, nodes, guests, findings }) {
	const list = [];
	for (const { name, sync } of volumes)
		if (sync)
			list.push(
				progressRow(`${name} is syncing from ${sync.from} to ${sync.to}`, sync.percent, timeLeft(sync.seconds)),
			);
	for (const node of nodes)
		for (const { number, state, percent } of node.status?.disks ?? [])
			if (state === 'rebuilding')
				list.push(
					progressRow(
						`disk ${number} of ${node.name} is rebuilding`,
						percent,
						`${Math.floor(percent ?? 0)} %`,
					),
				);
	for (const f of findings)
		if (f.code === 'guest-restoring') list.push(progressRow(f.summary, f.percent ?? null, ''));
	for (const { name, pending } of guests)
		if (pending) list.push(progressRow(`${name}: ${pending.toLowerCase()}`, null, ''));
	return list;
}

/** @param {TaskStep} step */
function stepView({ state, text, why, for: waits, seconds }) {
	const more = why ?? waits;
	const took = seconds === undefined ? '' : ` ${seconds} s`;
	return h('li', { class: state }, text, h('span', { class: 'quiet' }, more ? `: ${more}` : took));
}

/** @param {Task} task */
const hasFailed = ({ state }) => state === 'failed' || state === 'cut-off';

/** @param {Task} task */
const taskBar = ({ state, percent, args }) =>
	state === 'running' &&
	percent !== null &&
	h('progress', { max: 100, value: percent, 'aria-label': inPlainWords(args) });

/** What a task does now, or how it has ended. @param {Task} task */
function resultOf({ state, status, node, steps, output, cancelledBy }) {
	if (state === 'unknown')
		return status === null ? `${node} does not answer; the task may still run` : 'Events may have its outcome';
	if (state === 'cut-off') return 'its process has ended without an outcome';
	if (state === 'done' && cancelledBy) return `it finished before it could be cancelled: ${output.at(-1) ?? 'done'}`;
	return (state === 'running' && steps.at(-1)?.text) || output.at(-1);
}

/** "begun by anna on node1", and who has cancelled it. @param {Task} task */
function originOf({ from, by, node, cancelledBy }) {
	const address = from === 'local' ? '' : ` from ${from}`;
	const who = from === 'cluster' ? 'the cluster' : (by ?? 'somebody');
	const begun = ['web', 'cluster'].includes(from)
		? `begun by ${who} on ${node}`
		: `typed on ${node} by ${by}${address}`;
	return cancelledBy ? `${begun}; ${cancelledBy} asked to cancel it` : begun;
}

/** @param {Task} task */
function askToCancel(task) {
	/** @type {string | null} */
	let why = null;
	let busy = false;
	async function cancel() {
		busy = true;
		self.draw();
		why = await cancelTask(task);
		busy = false;
		if (why) self.draw();
		else self.close();
	}
	const self = dialog('Cancel this task?', ({ close }) => [
		h('p', {}, h('b', {}, inPlainWords(task.args))),
		h('p', {}, 'It stops and cleans up, which may take a while. If it is nearly done, it may still finish.'),
		why && h('p', { class: 'error', role: 'alert' }, why),
		h(
			'footer',
			{},
			button('Let it run', close),
			button('Cancel the task', cancel, { class: 'main danger', disabled: busy }),
		),
	]);
}

/** Repeats a drain or a move home whose guests could not migrate. @param {Task} task */
function offerShutdown({ node, args }) {
	const rest = args.filter(arg => arg !== '--json' && arg !== '--live');
	perform({
		title: inPlainWords(rest),
		submitLabel: 'Shut guests down and move',
		node,
		args: [...rest, '--shut-down'],
		hasPlan: true,
		dangerous: true,
		text: 'The guests could not migrate live. This shuts them down, and boots them on the other node.',
	});
}

/** What a task proposes next: a button if the page has one, or else a command. @param {Task} task */
const nextSteps = ({ remedies, node }) =>
	remedies.map(({ lead, remedy }) => {
		const cluster = currentCluster();
		const { label = '', action, to } = (cluster && cureFor(remedy, node, cluster)) ?? {};
		return h(
			'span',
			{ class: 'next' },
			lead && `${sentence(`${lead}:`)} `,
			action && button(`${label} …`, () => perform(action), { class: 'small' }),
			to && link(label, to),
			!label && h('code', {}, remedy.join(' ')),
		);
	});

/** A task's row, which opens to show its command, steps and output. @param {Task} task */
function taskView(task) {
	const { id, state, args, output, begun, ended, steps, cancelledBy, omitted, node } = task;
	const [style, word] = STATES[state] ?? STATES.unknown;
	const time = formatTime((ended ?? begun) / 1000);
	const runs = state === 'running';
	const canCancel = runs && task.cancellable && !cancelledBy;
	const what = inPlainWords(args);
	const command = args.filter(arg => arg !== '--json' && arg !== '--yes').join(' ');
	const label = runs && cancelledBy ? 'Cancelling …' : [word, !runs && time].filter(Boolean).join(', ');
	return h(
		'li',
		{ class: `task ${style}`, 'data-key': id },
		h(
			'details',
			{},
			h(
				'summary',
				{},
				h('span', { class: 'mark', 'aria-hidden': 'true' }),
				h('span', { class: 'what', title: command }, what),
				h('span', { class: 'result' }, resultOf(task)),
				taskBar(task),
				!canCancel && h('span', { class: 'quiet' }, label),
			),
			h('p', { class: 'quiet' }, h('code', {}, command)),
			h('p', { class: 'quiet' }, `${formatTime(begun / 1000)}, ${originOf(task)}`),
			omitted > 0 && h('p', { class: 'quiet' }, `${omitted} earlier lines are only in the log of ${node}`),
			steps.length > 0 && h('ol', { class: 'steps' }, steps.map(stepView)),
			output.map(text => h('p', {}, text)),
			resultOf(task) !== output.at(-1) && !runs && h('p', {}, resultOf(task)),
			h('p', {}, nextSteps(task)),
		),
		canCancel && button('Cancel …', () => askToCancel(task), { class: 'small', 'aria-label': `Cancel: ${what}` }),
		task.offer === '--shut-down' &&
			!args.includes('--force') &&
			task === newestFirst().find(t => ['drain', 'home'].includes(t.args[0])) &&
			button('Shut guests down instead …', () => offerShutdown(task), { class: 'small' }),
	);
}

const newestFirst = () => [...tasks.values()].reverse().sort((a, b) => b.begun - a.begun);

/**
 * The newest task that concerns a guest. One on a silent node does not count, or it would block the guest's buttons.
 * @param {string} name of a guest
 * @param {boolean} [ended] only one that has ended
 * @returns {Task | undefined}
 */
export function lastTask(name, ended = false) {
	const about = (/** @type {string[]} */ [one, two, ...rest]) => {
		if (one === 'guest' && ['start', 'stop', 'reboot', 'reset'].includes(two)) return rest.includes(name);
		if (one === 'backup' && two === 'try') return false; /* it leaves the guest alone, for hours */
		return one === 'restore'
			? two === name
			: ['guest', 'backup'].includes(one) && (rest[0] ?? (two === 'now' && name)) === name;
	};
	return newestFirst().find(t => about(t.args) && t.state !== 'unknown' && (!ended || t.status !== null));
}

/** One line with a task's progress or result; null if the task ended long ago. @param {Task} task */
export function taskLine(task) {
	const { state, status, ended, args, output, from } = task;
	if (status !== null && 1000 * clusterNow() - (ended ?? 0) > RESULT_SHOWN) return null;
	const what = inPlainWords(args);
	const last = resultOf(task) ?? '';
	const notes = output.slice(-OUTPUT_LINES, -1).filter(line => /(^|: )(error|warning|note): /.test(line));
	let text = [...notes, last].join('\n');
	if (status === null) text = `${what} … ${last}`;
	else if (state === 'cancelled' || !last || (from !== 'web' && state === 'done'))
		text = `${what}: ${state} (${originOf(task)})`;
	return h(
		'p',
		{ class: hasFailed(task) ? 'outcome error' : 'outcome', role: 'status', 'data-key': 'task' },
		text,
		nextSteps(task),
		taskBar(task),
	);
}

let folded = false;

function toggleDrawer() {
	folded = !folded;
	redraw();
}

/**
 * Functions that supply more rows for the drawer. uploads.js registers one.
 * @type {(() => {row: HTMLLIElement, failed: boolean}[])[]}
 */
export const drawerRows = [];

/** The tasks that have ended, the last one first. @param {Task[]} all */
const endedOf = all => all.filter(t => t.ended !== null).sort((a, b) => (b.ended ?? 0) - (a.ended ?? 0));

/** Whether a task has ended badly, or without a known outcome. @param {Task} task */
const needsLook = task => task.status !== null && (hasFailed(task) || task.state === 'unknown');

function dismissAll() {
	window.localStorage.setItem(
		DISMISSED,
		[...tasks.values()]
			.filter(needsLook)
			.map(t => t.id)
			.join(),
	);
	redraw();
}

/**
 * The ended tasks of the drawer. A failure stays until it is dismissed; the user's own also from an earlier login.
 * @param {Task[]} all
 */
function outcomes(all) {
	const dismissed = window.localStorage.getItem(DISMISSED)?.split(',') ?? [];
	const isOwn = (/** @type {Task} */ t) => t.from === 'web' && t.by === user;
	const ended = endedOf(all);
	return {
		bad: ended.filter(t => needsLook(t) && (isRecent(t) || isOwn(t)) && !dismissed.includes(t.id)),
		others: ended.filter(t => !needsLook(t) && isRecent(t)).slice(0, SHOWN),
	};
}

/** The drawer at the bottom of every page; false if it would be empty. @param {Cluster} cluster */
export function taskDrawer(cluster) {
	/* What comes from another node may be a job's step, or typed in the tab Shell. It is shown while it runs. */
	const isPart = (/** @type {Task} */ t) => cluster.ring.includes(t.from) && t.status !== null && !t.cancelledBy;
	const all = newestFirst().filter(task => !isPart(task));
	const active = all.filter(t => t.status === null);
	const { bad, others } = outcomes(all);
	const more = drawerRows.flatMap(rows => rows());
	const work = backgroundWork(cluster);
	/* The page of all tasks has these rows itself. */
	const rows = (/** @type {Task[]} */ some) => (path()[0] === 'tasks' ? [] : some.map(taskView));
	const list = [...more.map(({ row }) => row), ...rows(active), ...rows(bad), ...work, ...rows(others)];
	const unknown = [...active, ...bad].filter(t => t.state === 'unknown').length;
	const running = active.filter(t => t.state === 'running').length + work.length + more.filter(m => !m.failed).length;
	const failed = bad.filter(hasFailed).length + more.filter(m => m.failed).length;
	const toggle = button(folded ? 'Show' : 'Hide', toggleDrawer, {
		class: 'plain',
		'aria-label': 'List of tasks',
		'aria-expanded': String(!folded),
	});
	return (
		list.length + bad.length > 0 &&
		h(
			'section',
			{ class: 'activity', 'aria-label': 'Tasks' },
			h(
				'header',
				{},
				h('b', {}, link('Tasks', ['tasks'])),
				running > 0 && h('span', {}, `${running} running`),
				unknown > 0 && h('span', {}, `${unknown} unknown`),
				failed > 0 && h('span', { class: 'error' }, `${failed} failed`),
				bad.length > 0 && button('Dismiss', dismissAll, { class: 'plain' }),
				list.length > 0 && toggle,
			),
			h('ul', { 'aria-live': 'polite', hidden: folded }, list),
		)
	);
}

/** The Tasks page: all tasks that the nodes remember. @type {Page} */
export const tasksPage = () => cluster => {
	const all = newestFirst();
	const list = [...all.filter(t => t.status === null), ...endedOf(all)];
	const silent = cluster.nodes.filter(n => !n.awaited && !answering.has(n.name)).map(n => n.name);
	return [
		pageHeader(
			'Tasks',
			'Each node keeps its last 100 until it restarts.',
			link('Events', ['events'], { class: 'button' }),
		),
		silent.length > 0 &&
			h('p', { class: 'unanswered' }, `No answer from ${silent.join(', ')}, so tasks may be missing.`),
		list.length > 0 && card(null, h('ul', { class: 'tasks' }, list.map(taskView))),
		list.length + silent.length === 0 && card(null, empty('No tasks.')),
	];
};
