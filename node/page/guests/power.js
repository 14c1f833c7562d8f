// SPDX-License-Identifier: GPL-3.0-or-later
// Starting and stopping guests, one or several at once, and their states in words.
import { perform } from '../components/confirm.js';
import { powerOffGuest, startAnyway } from '../model/actions.js';
import { button, h } from '../ui/dom.js';

/** @import { Cluster, Guest } from '../model/cluster.js' */
/** @import { Props } from '../ui/dom.js' */

/** A guest's state, or its pending operation, for display. @param {Guest} g */
export function guestStateText({ pending, state, lacksMemory }) {
	if (pending) return pending.toLowerCase();
	return state === 'waiting' ? `waits for ${lacksMemory ? 'memory' : 'another guest'}` : state;
}

/** The progress of a guest's live restore, if one runs. @param {Guest} g @param {Cluster} cluster */
export function restoreProgress(g, { findings }) {
	const going = findings.find(f => f.code === 'guest-restoring' && f.subject === g.name);
	return (
		going &&
		h(
			'p',
			{ class: 'restoring' },
			going.summary,
			h('progress', { max: 100, value: going.percent, 'aria-label': 'Restored' }),
		)
	);
}

/**
 * @type {Record<string, {states: string[], args: string[], text?: string, dangerous?: boolean}>} states: in which it is
 *     offered
 */
const POWER = {
	Start: { states: ['stopped', 'saved', 'failed', 'waiting'], args: ['start'] },
	'Shut down': {
		states: ['running', 'paused', 'waiting'],
		args: ['stop'],
		text:
			'A guest gets its time while it writes. If it does not shut down, it runs on until you power it off. ' +
			'Even with autostart, it stays off until you start it.',
	},
	Reboot: {
		states: ['running'],
		args: ['reboot'],
		text: 'A clean shutdown, and then a start. Changes of memory, CPUs and boot order take effect.',
	},
	Reset: {
		states: ['running'],
		args: ['reset'],
		dangerous: true,
		text: 'This is like the reset button of a PC. Unsaved data is lost.',
	},
	'Power off': {
		states: ['running', 'paused', 'changing', 'failed'],
		args: ['stop', '--force'],
		dangerous: true,
		text: powerOffGuest('').text,
	},
};
/** The labels that powerButton() accepts. */
export const POWER_ACTIONS = Object.keys(POWER);

/**
 * A button that starts or stops those guests whose state allows it; false if there are none.
 * @param {string} label
 * @param {Guest[]} guests
 * @param {Cluster} cluster
 * @param {Props} [props]
 */
export function powerButton(label, guests, cluster, props = {}) {
	const {
		states,
		args: [verb, ...options],
		text,
		dangerous,
	} = POWER[label];
	const able = guests.filter(g => states.includes(g.state));
	const names = able.map(g => g.name);
	if (label === 'Start' && names.length > 0 && able.every(g => g.lacksMemory)) {
		const action = startAnyway(names);
		const kind = props.class === 'main' ? '' : props.class;
		return button('Start anyway …', () => perform(action), { 'aria-label': action.title, class: kind });
	}
	const title = `${label} ${names.length === 1 ? names[0] : `${names.length} guests`}`;
	const ask = () =>
		perform({
			title,
			submitLabel: label,
			args: ['guest', verb, ...names, ...options],
			text: names.length > 1 ? `${names.join(', ')}. ${text}` : text,
			immediate: !text,
			dangerous,
		});
	return (
		names.length > 0 &&
		button(text ? `${label} …` : label, ask, {
			'aria-label': title,
			disabled: !text && cluster.quorate === false,
			...props,
		})
	);
}
