// SPDX-License-Identifier: GPL-3.0-or-later
// Other memory, CPUs and disks for a guest that is there. Memory and CPUs count from its next start on.
import { dialog } from './dialog.js';
import { button, field, h, typed } from './dom.js';
import { begin } from './tasks.js';

/** @typedef {import('./cluster.js').Guest} Guest @typedef {{memory: string, cpus: string, disk: string, size: string}} Wish */
const GIB = 1 << 30;

/** The disks in the words of `ringctl guest show`, with their sizes. @param {string} shown */
const disks = shown => [...shown.matchAll(/^disk .*\/disk(\d)\.raw, ([\d.]+ \w+)/gm)].map(([, number, size]) => ({ number, size }));

/** Only what differs. @param {Guest} g @param {Wish} wish */
export function wordsOf(g, wish) {
	const memory = Math.round(Number(wish.memory) * 1024),
		words = [];
	if (memory !== Math.round((g.memory ?? 0) / 1024 / 1024)) words.push('--memory', `${memory}M`);
	if (Number(wish.cpus) !== g.cpus) words.push('--cpus', wish.cpus);
	if (wish.disk) words.push('--disk', `${wish.disk}=${wish.size}G`);
	return words.length ? ['guest', 'set', g.name, ...words] : null;
}

/** @param {Guest} g @param {string} shown what `ringctl guest show` says */
export function change(g, shown) {
	/** @type {Wish} */
	const wish = { memory: String((g.memory ?? GIB) / GIB), cpus: String(g.cpus ?? 1), disk: '', size: '' };
	const known = disks(shown),
		runs = ['running', 'paused'].includes(g.state);
	/** @type {string | null} */
	let why = null;
	const ready = () => wordsOf(g, wish) !== null && (!wish.disk || Number(wish.size) > 0);
	const number = (/** @type {keyof Wish} */ key, /** @type {string} */ label, props = {}) => {
		const oninput = typed(value => {
			wish[key] = value;
			self.draw();
		});
		return field(label, h('input', { type: 'number', min: 1, value: wish[key], required: true, oninput, ...props }));
	};
	const choose = typed(value => {
		wish.disk = value;
		wish.size = '';
		self.draw();
	});
	const choices = [
		['', 'stay as they are'],
		...known.map(d => [d.number, `disk ${d.number} becomes larger than ${d.size}`]),
		[String(known.length + 1), 'one more disk'],
	];
	const options = () => choices.map(([value, label]) => h('option', { value, selected: wish.disk === value }, label));
	async function go(/** @type {Event} */ event) {
		event.preventDefault();
		const words = wordsOf(g, wish);
		if (!words || !ready()) return;
		why = await begin(null, words);
		if (why) self.draw();
		else self.close();
	}
	const form = (/** @type {import('./dialog.js').Dialog} */ frame) =>
		h(
			'form',
			{ onsubmit: go },
			h(
				'div',
				{ class: 'two' },
				number('memory', 'Memory, GiB', { min: 0.03125, step: 'any' }),
				number('cpus', 'CPUs', { max: 255 }),
			),
			runs && h('p', { class: 'quiet' }, 'This counts from its next start on. To change its disks, shut it down first.'),
			!runs && field('Disks', h('select', { onchange: choose }, options())),
			wish.disk && number('size', 'Its size, GiB'),
			why && h('p', { class: 'error', role: 'alert' }, why),
			h(
				'footer',
				{},
				button('Cancel', frame.close),
				h('button', { class: 'main', disabled: !ready() }, 'Change'),
			),
		);
	const self = dialog(`Change ${g.name}`, frame => [form(frame)]);
}
