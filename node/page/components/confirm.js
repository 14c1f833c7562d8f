// SPDX-License-Identifier: GPL-3.0-or-later
// The dialog that confirms an action. It shows ringctl's plan, and disables the button if ringctl would refuse.
import { run } from '../model/ringctl.js';
import { MOVES, moveObstacle, startTask, tasks } from '../model/tasks.js';
import { dialog } from '../ui/dialog.js';
import { button, field, h, onValue } from '../ui/dom.js';
import { query } from '../ui/router.js';
import { cloudField, cloudArgs } from './cloud.js';
import { fetchPlan, planView, previewView } from './plan.js';

/** @import { Action } from '../model/actions.js' */
/** @import { Dialog } from '../ui/dialog.js' */
/** @import { Plan } from './plan.js' */

/**
 * Starts an action as a task. It asks for confirmation first, unless the action is immediate.
 * @param {Action} action
 */
export async function perform(action) {
	if (!action.immediate) {
		confirm(action);
		return;
	}
	const why = await startTask(action.node ?? null, action.args, action.program);
	if (why) dialog(action.title, () => [h('p', { class: 'error' }, why)]);
}

/** @param {Action} action @param {number[]} chosen of each group, which @param {() => void} changed */
function choices(action, chosen, changed) {
	return (action.choices ?? []).map((group, g) => {
		const options = group.map(({ label }, c) => {
			const onchange = () => {
				chosen[g] = c;
				changed();
			};
			return h(
				'label',
				{},
				h('input', { type: 'radio', name: `group${g}`, checked: chosen[g] === c, onchange }),
				label,
			);
		});
		return h('fieldset', {}, options);
	});
}

/** @param {Action} action @param {boolean} checked @param {() => void} onchange */
const checkbox = ({ ticked }, checked, onchange) =>
	ticked &&
	h(
		'fieldset',
		{},
		h('label', {}, h('input', { type: 'checkbox', checked, onchange }), ticked.label),
		h('p', { class: 'quiet' }, ticked.text),
	);

/** Whether a typed text confirms, or with `partly` may still come to. @param {string} typed @param {string} word */
const confirms = (typed, word, partly = false) =>
	typed.trim().toLowerCase() === word.toLowerCase().slice(0, partly ? typed.trim().length : undefined);

const endedTasks = () => [...tasks.values()].filter(task => task.ended).length;

/** @param {Action} action */
function confirm(action) {
	const chosen = (action.choices ?? []).map(() => 0);
	const node = action.node ?? null;
	const cloud = {};
	/** @type {AbortSignal} */
	let signal;
	const preview = query(() => run(node, action.preview ?? [], true, undefined, signal));
	let word = action.nameField?.preset ?? '';
	let reason = '';
	let line = '';
	let busy = false;
	let ticked = true;
	let asked = 0;
	let ended = endedTasks();
	/** @type {Plan | null} */
	let known = null;
	/** @type {string | null} */
	let why = null;

	const args = () => [
		...action.args,
		...(action.nameField && word ? [action.nameField.option ?? [], word].flat() : []),
		...(action.trailingArgs ?? []),
		...(action.textField && line ? [`${action.textField.option}=${line}`] : []),
		...((ticked && action.ticked?.args) || []),
		...cloudArgs(cloud),
		...chosen.flatMap((c, group) => action.choices?.[group][c].args ?? []),
	];
	const mistyped = (expected = action.confirmation?.word) =>
		expected !== undefined && !confirms(word, expected, true) && `That is not ${expected}.`;
	const nameError = () => !busy && (action.nameField?.validate(word) || mistyped());
	const obstacle = () => !busy && !action.reason && MOVES.includes(action.args[0]) && moveObstacle();
	const forced = () => Boolean(action.reason || (known?.refused && known.forcible));
	const allowed = () => !action.hasPlan || (known !== null && (!known.refused || forced()));
	const ready = () =>
		!busy &&
		!nameError() &&
		!obstacle() &&
		allowed() &&
		(!action.dangerous || !action.preview || preview()?.status === 0) &&
		(!action.confirmation || confirms(word, action.confirmation.word)) &&
		(!forced() || reason.trim() !== '');

	async function updatePlan() {
		const mine = ++asked;
		known = null;
		self.draw();
		const answer = await fetchPlan(node, [...args(), ...(action.reason ? ['--force', 'asking'] : [])], signal);
		if (mine !== asked) return;
		known = answer;
		self.draw();
	}
	/** After another task, the command may do or destroy more than the plan on the screen says. */
	function followTasks() {
		if (!action.hasPlan || busy || ended === endedTasks()) return;
		ended = endedTasks();
		queueMicrotask(updatePlan);
	}
	async function submit(/** @type {Event} */ event) {
		event.preventDefault();
		if (!ready()) return;
		busy = true;
		self.draw();
		const more = [...(forced() ? ['--force', reason.trim()] : []), ...(known?.hasEvents ? ['--json'] : [])];
		if (known?.needs) more.push(known.needs);
		why = await startTask(node, [...args(), ...more], action.program, action.input);
		busy = false;
		if (why) self.draw();
		else self.close();
	}
	const typing = onValue(value => {
		word = value;
		self.draw();
	});
	const reasoning = onValue(value => {
		reason = value;
		self.draw();
	});
	const describing = onValue(value => {
		line = value.replaceAll('\t', ' ').trim();
	});
	const asking = action.reason ? 'Reason, for the journal' : 'To do it anyway, give a reason';
	const form = (/** @type {Dialog} */ frame) =>
		h(
			'form',
			{ onsubmit: submit },
			action.text && h('p', {}, action.text),
			choices(action, chosen, action.hasPlan ? updatePlan : frame.draw),
			checkbox(action, ticked, () => {
				ticked = !ticked;
				frame.draw();
			}),
			action.hasPlan && planView(known, action.choices?.flat()),
			action.preview && previewView(preview()),
			forced() && field(asking, h('input', { type: 'text', maxlength: 200, value: reason, oninput: reasoning })),
			action.confirmation &&
				field(
					action.confirmation.label,
					h('input', { type: 'text', autocomplete: 'off', spellcheck: 'false', oninput: typing }),
				),
			action.nameField &&
				field(
					action.nameField.label,
					h('input', {
						type: 'text',
						value: word,
						autofocus: true,
						autocomplete: 'off',
						spellcheck: 'false',
						oninput: typing,
					}),
				),
			action.textField &&
				field(
					action.textField.label,
					h('input', { type: 'text', name: 'line', autocomplete: 'off', oninput: describing }),
				),
			action.address && cloudField(cloud, 'ip', frame.draw),
			word !== '' && nameError() && h('p', { class: 'error', role: 'alert' }, nameError()),
			(why || obstacle()) && h('p', { class: 'error', role: 'alert' }, why || obstacle()),
			h(
				'footer',
				{},
				button('Cancel', frame.close),
				h(
					'button',
					{ class: action.dangerous || forced() ? 'main danger' : 'main', disabled: !ready() },
					busy ? 'Beginning …' : action.submitLabel,
				),
			),
		);
	const self = dialog(action.title, frame => {
		signal = frame.signal;
		followTasks();
		return [form(frame)];
	});
	if (action.hasPlan) updatePlan();
}
