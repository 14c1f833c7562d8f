// SPDX-License-Identifier: GPL-3.0-or-later
// The dialog of `ringctl repair`: what has happened to a volume, its replicas and guests, and the ways out.
import { formatSize, formatTime, sentence, timeAgo } from '../model/format.js';
import { run } from '../model/ringctl.js';
import { startTask } from '../model/tasks.js';
import { dialog } from '../ui/dialog.js';
import { button, field, h, onValue } from '../ui/dom.js';
import { table } from '../ui/layout.js';

/**
 * @typedef {object} Replica
 * @property {string} node
 * @property {string} text its state
 * @property {boolean} listed its guests are known
 * @property {number | null} last_write
 * @property {number | null} written_alone bytes
 * @property {string | null} copies_to the volume that would get a copy of a guest
 *
 * @typedef {{name: string, differs: boolean, backup: number | null, last_write: Record<string, number | null>}} Guest
 * @typedef {{name: string, title: string, effect: string, confirm: string | null, obstacle: string | null,
 *     steps: string[]}} Way
 * @typedef {{trouble: string, text: string, advice: string | null, revision: string | null, replicas: Replica[],
 *     guests: Guest[], ways: Way[]}} Findings
 */

/** @param {Replica[]} replicas */
const replicaTable = replicas =>
	table(
		['Replica', 'State', 'Last write', 'Written alone'],
		replicas.map(r =>
			h(
				'tr',
				{},
				[r.node, r.text, r.last_write ? formatTime(r.last_write) : 'unknown', formatSize(r.written_alone)].map(
					text => h('td', {}, text),
				),
			),
		),
	);

/** @param {Findings} found @param {(guest: Guest, replica: Replica) => HTMLElement | false} copyButton */
function guestTable({ replicas, guests }, copyButton) {
	const written = (/** @type {Guest} */ guest, /** @type {Replica} */ replica) => {
		const time = guest.last_write[replica.node];
		if (!time) return h('td', { class: 'quiet' }, replica.listed ? 'not there' : 'unknown');
		return h('td', {}, h(guest.differs ? 'b' : 'span', {}, formatTime(time)), ' ', copyButton(guest, replica));
	};
	return table(
		['Guest', ...replicas.map(r => `Last write on ${r.node}`), 'Backup'],
		guests.map(guest =>
			h(
				'tr',
				{},
				h('td', {}, guest.name),
				replicas.map(replica => written(guest, replica)),
				h('td', {}, guest.backup ? timeAgo(guest.backup) : h('b', {}, 'none')),
			),
		),
	);
}

/**
 * Opens the dialog. It acts only on the facts that it shows.
 * @param {string} volume
 * @param {boolean} [damaged] its file system, although that is mounted
 */
export function repairVolume(volume, damaged = false) {
	/** @type {Findings | null} */
	let found = null;
	/** @type {string | null} */
	let error = null;
	let chosen = 0;
	let typed = '';
	let busy = false;
	const copies = new Set();

	const command = () => ['repair', volume, ...(damaged ? ['--damaged'] : [])];
	async function look() {
		const { out, err } = await run(null, ['ringctl', ...command(), '--plan', '--json']);
		found = out.startsWith('{') ? JSON.parse(out) : null;
		error = found ? null : err || 'The node does not answer.';
		self.draw();
	}
	function suspect() {
		damaged = true;
		found = null;
		chosen = 0;
		typed = '';
		self.draw();
		look();
	}
	const way = () => found?.ways[chosen];
	const ready = () => !busy && way()?.obstacle === null && typed === (way()?.confirm ?? '');

	/** @param {Guest} guest @param {Replica} replica */
	function copyButton({ name, differs }, { node, copies_to: target }) {
		if (!differs || !target || way()?.confirm !== node) return false;
		if (copies.has(`${name}-${node}`)) return h('span', { class: 'quiet' }, `is copied as ${name}-${node}`);
		async function copy() {
			error = await startTask(null, ['repair', volume, '--copy', name, '--from', node]);
			if (!error) copies.add(`${name}-${node}`);
			self.draw();
		}
		return button(`Copy ${name} to ${target}`, copy, { class: 'small', type: 'button' });
	}
	/** @param {Way} option @param {number} i */
	function choice(option, i) {
		const onchange = () => {
			chosen = i;
			typed = '';
			self.draw();
		};
		const radio = h('input', { type: 'radio', name: 'way', checked: chosen === i, onchange });
		return h('label', {}, radio, sentence(option.title).replace(/\.$/, ''));
	}
	/** @param {Way} shown */
	function details({ name, effect, obstacle, steps, confirm }) {
		const oninput = onValue(value => {
			typed = value.replaceAll(' ', '');
			self.draw();
		});
		if (obstacle) return h('p', { class: 'error' }, sentence(obstacle));
		return h(
			'div',
			{ 'data-key': name },
			h('p', {}, h('b', {}, sentence(effect))),
			h(
				'details',
				{},
				h('summary', {}, 'Steps'),
				h(
					'ol',
					{ class: 'steps' },
					steps.map(text => h('li', {}, text)),
				),
			),
			confirm &&
				field(
					`To confirm, type whose data go: ${confirm}`,
					h('input', { type: 'text', name: 'confirm', autocomplete: 'off', spellcheck: 'false', oninput }),
				),
		);
	}
	async function submit(/** @type {Event} */ event) {
		event.preventDefault();
		if (!ready()) return;
		busy = true;
		self.draw();
		const confirmation = typed ? ['--confirm', typed] : [];
		const args = ['--way', `${way()?.name}`, ...confirmation, '--revision', `${found?.revision}`];
		error = await startTask(null, [...command(), ...args]);
		busy = false;
		if (error) self.draw();
		else self.close();
	}
	/** @param {Findings} known */
	function content(known) {
		const shown = way();
		const hasFacts = !['none', 'unknown'].includes(known.trouble);
		return [
			h('p', { role: 'status' }, h('b', {}, sentence(known.text))),
			hasFacts && replicaTable(known.replicas),
			hasFacts && known.guests.length > 0 && guestTable(known, copyButton),
			known.advice && h('p', {}, sentence(known.advice)),
			shown && h('fieldset', {}, known.ways.map(choice)),
			shown && details(shown),
			!damaged &&
				['none', 'blocks', 'trial'].includes(known.trouble) &&
				button('The file system is damaged', suspect, { class: 'small', type: 'button' }),
		];
	}
	const self = dialog(
		`Repair ${volume}`,
		frame => [
			h(
				'form',
				{ onsubmit: submit },
				found ? content(found) : !error && h('p', { class: 'quiet', role: 'status' }, 'Asking both nodes …'),
				error && h('p', { class: 'error', role: 'alert' }, error),
				h(
					'footer',
					{},
					button(way() ? 'Cancel' : 'Close', frame.close),
					way() &&
						h('button', { class: way()?.confirm ? 'main danger' : 'main', disabled: !ready() }, 'Repair'),
				),
			),
		],
		{ wide: true, tall: true },
	);
	look();
}
