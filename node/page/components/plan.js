// SPDX-License-Identifier: GPL-3.0-or-later
// Fetches and shows ringctl's plan for an action: its steps and outcome, or the reasons for a refusal.
import { cureFor } from '../model/cures.js';
import { sentence } from '../model/format.js';
import { messageLines, parseOutput, run } from '../model/ringctl.js';
import { MOVES, startTask } from '../model/tasks.js';
import { dialog } from '../ui/dialog.js';
import { button, h } from '../ui/dom.js';
import { link } from '../ui/layout.js';
import { currentCluster } from '../ui/router.js';

/** @import { Choice } from '../model/actions.js' */
/** @import { Children } from '../ui/dom.js' */

/**
 * @typedef {{severity: string, text: string, subject?: string | null, lead?: string | null, remedy?: string[] | null,
 *     offer?: string | null}} Message offer: an option for the same command
 *
 * @typedef {object} Plan
 * @property {string[]} steps
 * @property {Message[]} messages
 * @property {boolean} refused
 * @property {boolean} [forcible] --force would allow it
 * @property {boolean} [hasEvents] with --json, the command itself prints its steps as events
 * @property {{text: string}[]} [losses] all that the command destroys
 * @property {string} [needs] an option without which it would refuse that
 * @property {any} [whole] the command's JSON, also after a refusal
 * @property {string} [text] what changes about a guest, in lines
 * @property {{text: string, failover: boolean | null}} [afterwards] room, memory and failover after that change
 */

const DELAY = 300; /* ms without typing until ringctl is asked */
const AGAIN = 15000; /* ms until a refused plan is asked for again */

/**
 * Runs a command with --plan, which changes nothing. Its output has a line of JSON for each step and message, and for
 * a guest one JSON document. Other lines come from ssh, or are about the command line.
 * @param {string | null} node
 * @param {string[]} args
 * @param {AbortSignal} signal
 * @returns {Promise<Plan>}
 */
export async function fetchPlan(node, args, signal) {
	const command = ['env', 'RINGLET_FIELDS=1', 'ringctl', ...args, '--plan', '--json'];
	const { status, out, err } = await run(node, command, true, undefined, signal);
	const [json = ''] = /^\{$[^]*?^\}$/m.exec(out) ?? [];
	const whole = parseOutput({ out: json });
	const { text, afterwards, losses, needs } = whole ?? {};
	const severity = status === 0 ? 'note' : 'error';
	const events = messageLines(`${out.replace(json, '')}\n${status === null ? err : ''}`).map(
		line => parseOutput({ out: line }) ?? { severity, text: line.replace(/^ringctl[\w ]*: /, '') },
	);
	/* The dialog asks for a reason instead of showing this hint. */
	const hint = events.find(e => e.event === 'forcible');
	const messages = events.filter(e => e.event !== 'plan' && e.text !== hint?.text);
	if (status !== 0 && !messages.length) messages.push({ severity, text: 'The node does not answer.' });
	if (json && !whole) messages.push({ severity: 'error', text: 'The plan cannot be read.' });
	return {
		...(status === 0 && { text, afterwards, losses, needs }),
		steps: events.filter(e => e.event === 'plan').map(e => e.text),
		messages,
		whole,
		refused: status !== 0 || Boolean(json && !whole),
		forcible: Boolean(hint),
		hasEvents: MOVES.includes(args[0]),
	};
}

/**
 * Makes the function that gives a form the plan of its present command; null until that has arrived.
 * @param {() => void} arrived
 * @returns {(node: string | null, args: string[], signal: AbortSignal) => Plan | null}
 */
export function planner(arrived) {
	/** @type {{key: string, plan: Plan | null, until: number}} */
	let wanted = { key: '', plan: null, until: 0 };
	return (node, args, signal) => {
		const key = JSON.stringify([node, args]);
		if (key === wanted.key && Date.now() < wanted.until) return wanted.plan;
		const own = { key, plan: key === wanted.key ? wanted.plan : null, until: Infinity };
		wanted = own;
		setTimeout(async () => {
			if (own !== wanted || signal.aborted) return;
			own.plan = await fetchPlan(node, args, signal);
			own.until = own.plan.refused ? Date.now() + AGAIN : Infinity;
			arrived();
		}, DELAY);
		return own.plan;
	};
}

/** @param {string} [text] */
const linesOf = (text = '') => text.split('\n').filter(Boolean);

/** Its last line is about the failover. @param {NonNullable<Plan['afterwards']>} afterwards */
function outlook({ text, failover }) {
	const lines = linesOf(text).map(sentence);
	const verdict = lines.pop();
	return h('p', { class: 'outlook' }, lines.join(' '), h('b', { class: failover ? 'good' : 'warn' }, verdict));
}

/** A message's end: what to click or choose, or else to type. @param {Message} message @param {Choice[]} choices */
function nextStep({ lead, remedy, offer }, choices) {
	const cluster = currentCluster();
	const cure = remedy && cluster && cureFor(remedy, cluster.self, cluster);
	const label = cure?.label ?? choices.find(({ args }) => args[0] === offer)?.label;
	const before = lead ? `; ${lead}, ` : '; ';
	if (cure?.to) return [before.replace(/, $/, ': '), link(cure.label, cure.to)];
	if (label) return [`${before}choose "${label}"`];
	if (offer?.startsWith('--force')) return []; /* the dialog asks for a reason */
	return remedy || offer ? [before, remedy ? 'run ' : 'add ', h('code', {}, remedy?.join(' ') ?? offer)] : [];
}

/**
 * A plan's steps, losses and messages; a placeholder while the plan is null.
 * @param {Plan | null} known
 * @param {Choice[]} [choices] those of its dialog
 */
export function planView(known, choices = []) {
	if (!known) return h('p', { class: 'quiet', role: 'status' }, 'Asking what this would do …');
	const steps = known.steps.map(text => h('li', {}, text));
	const losses = (known.losses ?? []).map(({ text }) => h('li', {}, text));
	const messages = known.messages.map(m =>
		h('li', { class: m.severity }, m.subject && `${m.subject}: `, m.text, nextStep(m, choices)),
	);
	return h(
		'div',
		{ role: 'status' },
		steps.length > 0 && h('ol', { class: 'steps' }, steps),
		losses.length > 0 && h('ul', { class: 'losses' }, losses),
		known.text && h('p', {}, `Planned: ${linesOf(known.text).join('; ')}.`),
		known.afterwards && outlook(known.afterwards),
		h('ul', { class: 'messages' }, messages),
	);
}

/** A plan that a command prints as text. @param {{out: string, err: string} | undefined} answer */
export const previewView = answer =>
	answer ? h('pre', { class: 'words', role: 'status' }, answer.out || answer.err) : planView(null);

/**
 * Opens a form that starts a task once its plan has passed. It stays open, with its input, if that fails.
 * @param {string} title
 * @param {string} submitLabel
 * @param {(signal: AbortSignal, busy: boolean) => {fields: Children, plan?: Plan | null, node?: string | null,
 *     args: string[], begun?: () => void}} content plan: that of args
 */
export function plannedForm(title, submitLabel, content) {
	let error = '';
	let busy = false;
	return dialog(
		title,
		({ close, draw, signal }) => {
			const { fields, plan, node = null, args, begun } = content(signal, busy);
			const ready = plan && !plan.refused && !busy;
			async function onsubmit(/** @type {Event} */ event) {
				event.preventDefault();
				if (!ready) return;
				busy = true;
				draw();
				error = (await startTask(node, args)) ?? '';
				busy = false;
				if (error) return draw();
				close();
				begun?.();
			}
			const submit = h('button', { class: 'main', disabled: !ready }, submitLabel);
			return [
				h(
					'form',
					{ onsubmit },
					...fields,
					error && h('p', { class: 'error', role: 'alert' }, error),
					h('footer', {}, button('Cancel', close), submit),
				),
			];
		},
		{ tall: true },
	);
}
