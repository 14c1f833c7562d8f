// SPDX-License-Identifier: GPL-3.0-or-later
// A guest's settings, changed in place. Each line is a form of its own; what ringctl would refuse now is only shown.
import { lastTask } from './activity.js';
import { perform } from './confirm.js';
import { networkName, progress } from './create.js';
import * as deeds from './deeds.js';
import { drawDialogs } from './dialog.js';
import { button, h, typed } from './dom.js';
import { images, upload } from './images.js';
import { size } from './words.js';

/** @typedef {import('./cluster.js').Cluster} Cluster @typedef {import('./dom.js').Child} Child @typedef {string[][]} Options each a value and its words */
/**
 * @typedef {object} Control
 * @property {string} label
 * @property {string} value as it is now
 * @property {(value: string) => string[]} words for `ringctl guest`, without the guest's name
 * @property {Options} [options] without them it is a number
 * @property {{min: number, max?: number, step?: string}} [range]
 * @property {string} [unit]
 * @property {string} [go] the button; default: Save
 * @property {boolean} [fixed] it cannot be changed now
 * @property {(value: string) => string | false} [warns] asks first, with these words
 */
const GIB = 2 ** 30,
	MOST = 8; /* disks, and cards */
const plain = (/** @type {string[]} */ words) => words.map(word => [word, word]);
const BUSES = plain(['virtio', 'scsi', 'sata']),
	MODELS = plain(['virtio', 'e1000e', 'e1000', 'vmxnet3', 'rtl8139']);
const FIRMWARES = Object.entries({ bios: 'BIOS', uefi: 'UEFI', secure: 'UEFI with Secure Boot' });
const fileName = (/** @type {string} */ path) => path.replace(/.*\//, '');
const mebibytes = (/** @type {string} */ gib) => `${Math.round(Number(gib) * 1024)}M`;
/** Rounded up, so that a disk that is saved as it is shown does not shrink. @param {number | null} bytes */
const gibibytes = bytes => String(Math.ceil(((bytes ?? 0) / GIB) * 10000) / 10000);

/** Its node's release can rename it, remove its disks, and so on. @param {ShownGuest | null} g */
export const isCurrent = g => g?.freeze !== undefined;

/** @param {string} label @param {...(Child | Child[])} parts */
const line = (label, ...parts) => h('div', { class: 'setting', 'data-key': label }, h('span', {}, label), h('div', {}, ...parts));

/** @param {Options} options @param {string} value @param {Record<string, any>} props */
const select = (options, value, props) =>
	h(
		'select',
		props,
		options.map(([one, words]) => h('option', { value: one, selected: one === value }, words)),
	);

/** What is typed stays until it is saved, or the setting itself changes. @param {string} name */
function forms(name) {
	/** @type {Map<string, {of: string, text: string}>} */
	const drafts = new Map();
	/** @param {Control} c @param {(text: string, change: (text: string) => void) => Child[]} [fields] in place of a single one */
	return (c, fields) => {
		const { label, value, options } = c;
		if (drafts.get(label)?.of !== value) drafts.delete(label);
		const text = drafts.get(label)?.text ?? value,
			known = options?.find(([one]) => one === value);
		const change = (/** @type {string} */ to) => {
			drafts.set(label, { of: value, text: to });
			drawDialogs();
		};
		const onsubmit = (/** @type {Event} */ event) => {
			const [verb, ...rest] = c.words(text);
			event.preventDefault();
			if (text === value) return;
			const warning = c.warns?.(text);
			if (options && (c.go || warning)) drafts.delete(label);
			const how = warning ? { text: warning, grave: true } : { at_once: true };
			perform({ title: `${label} of ${name}`, go: c.go ?? 'Save', words: ['guest', verb, name, ...rest], ...how });
		};
		if (c.fixed) return h('span', {}, known?.[1] ?? [value, c.unit].join(' '));
		const single = options
			? select(known ? options : [[value, value], ...options], text, { 'aria-label': label, onchange: typed(change) })
			: h('input', { type: 'number', 'aria-label': label, value: text, required: true, ...c.range, oninput: typed(change) });
		const busy = lastTask(name)?.status === null;
		return h(
			'form',
			{ onsubmit, 'data-key': `${label} ${value}` },
			fields ? fields(text, change) : single,
			c.unit,
			text !== value && h('button', { class: 'small main', disabled: busy, 'aria-label': `${c.go ?? 'Save'}: ${label}` }, c.go ?? 'Save'),
		);
	};
}
/** @typedef {ReturnType<typeof forms>} Form */

/** @param {string} option @param {string} [before] @returns {Control['words']} */
const set =
	(option, before = '') =>
	value => ['set', option, before + value];

/** @param {ShownGuest} g @param {Form} form @param {boolean} fixed */
function machine(g, form, fixed) {
	const own = (/** @type {Control} */ c) => line(c.label, form(c));
	const warns = () => 'A system that was installed with the old firmware may not boot with the new one.';
	return [
		own({
			label: 'Memory',
			value: gibibytes(g.memory),
			unit: 'GiB',
			range: { min: 0.03125, step: 'any' },
			words: value => ['set', '--memory', mebibytes(value)],
		}),
		own({ label: 'CPUs', value: String(g.cpus), range: { min: 1, max: 255 }, words: set('--cpus') }),
		line(
			'Firmware',
			form({ label: 'Firmware', value: g.firmware, options: FIRMWARES, fixed, warns, words: set('--firmware') }),
			g.tpm && h('span', { class: 'quiet' }, 'with a TPM'),
			!g.tpm && !fixed && isCurrent(g) && button('Add a TPM …', () => perform(deeds.addTpm(g.name)), { class: 'small' }),
		),
	];
}

/** @param {ShownGuest} g @param {Form} form @param {boolean} fixed */
function disks(g, form, fixed) {
	const grows = !fixed || (g.state === 'running' && isCurrent(g)),
		removes = !fixed && isCurrent(g) && g.disks.length > 1;
	const one = (/** @type {ShownDisk} */ d) => {
		const label = `Disk ${d.number}`,
			file = /\/disk(\d)\.raw$/.exec(d.file ?? '')?.[1],
			value = gibibytes(d.size);
		const grow = (/** @type {string} */ to) => ['set', '--disk', `${file}=${mebibytes(to)}`];
		const remove = () => perform(deeds.removeDisk(g.name, file ?? '', `disk ${d.number} (${size(d.size) || 'missing'})`));
		return line(
			label,
			!grows || !file || !d.size
				? h('span', {}, size(d.size) || 'missing')
				: form({ label: `Size of disk ${d.number}`, value, unit: 'GiB', range: { min: Number(value), step: 'any' }, words: grow }),
			form({ label: `Bus of disk ${d.number}`, value: d.bus ?? '', options: BUSES, fixed, words: set('--bus', `${d.number}=`) }),
			removes && file && button('Remove …', remove, { class: 'small', 'aria-label': `Remove disk ${d.number}` }),
		);
	};
	let next = 1; /* a removed disk leaves a gap */
	const taken = g.disks.map(d => d.number);
	while (taken.includes(next)) next++;
	const add = (/** @type {string} */ to) => ['set', '--disk', `${next}=${mebibytes(to)}`];
	const range = { min: 0.01, step: 'any' };
	return [
		...g.disks.map(one),
		!fixed && taken.length > 0 && next <= MOST && line('New disk', form({ label: `Disk ${next}`, value: '', unit: 'GiB', range, go: 'Add', words: add })),
	];
}

/** @param {ShownGuest} g @param {Form} form @param {boolean} fixed @param {StatusNetwork[]} networks */
function cards(g, form, fixed, networks) {
	const options = networks.map(n => [n.bridge, networkName(n)]);
	const one = (/** @type {ShownCard} */ c) => {
		const k = `${c.number}=`,
			value = c.plugged ? (c.bridge ?? 'other') : 'unplugged';
		const all = [...options, ['none', 'remove this card']],
			warns = (/** @type {string} */ to) => to === 'none' && `Removes card ${c.number}, which has the address ${c.mac}.`;
		return line(
			`Card ${c.number}`,
			form({ label: `Network of card ${c.number}`, value, options: all, fixed, warns, words: set('--network', k) }),
			form({ label: `Model of card ${c.number}`, value: c.model ?? '', options: MODELS, fixed, words: set('--nic', k) }),
			h('span', { class: 'quiet' }, c.mac),
		);
	};
	const next = g.cards.length + 1,
		add = { label: `Card ${next}`, value: '', options: [['', 'choose a network'], ...options], go: 'Add' };
	return [...g.cards.map(one), !fixed && next <= MOST && line('New card', form({ ...add, words: set('--network', `${next}=`) }))];
}

/** A device that is chosen for one place changes places with the one that was there. @param {ShownGuest} g @param {Form} form */
function boot(g, form) {
	const of = (/** @type {{number: number}[]} */ list, /** @type {string} */ kind, /** @type {string} */ words) =>
		list.map(({ number }) => [`${kind}${number}`, `${words} ${number}`]);
	const devices = [...of(g.disks, 'disk', 'disk'), ...of(g.drives, 'cd', 'CD'), ...of(g.cards, 'card', 'card')];
	/** @param {string} text @param {(text: string) => void} change */
	const places = (text, change) => {
		const order = text.split(',').filter(Boolean);
		return [...order, ''].slice(0, devices.length).map((device, i) => {
			const onchange = typed(value => {
				const next = order.map(other => (other === value ? device : other));
				next[i] = value;
				change(next.filter(Boolean).join());
			});
			const options = i > 0 || !device ? [...devices, ['', i > 0 ? 'nothing more' : 'as the firmware likes']] : devices;
			return select(options, device, { 'aria-label': `Boot device ${i + 1}`, onchange });
		});
	};
	const control = { label: 'Boot order', value: g.boot.join(), words: set('--boot') };
	return !g.kernel && devices.length > 1 && line(control.label, form(control, places));
}

/** @param {ShownGuest} g @param {Form} form @param {Cluster} cluster */
function startOrder(g, form, cluster) {
	const options = [['none', 'no other guest'], ...plain(cluster.guests.map(other => other.name).filter(name => name !== g.name))];
	const delay = { label: 'Start delay', value: String(g.start_delay), unit: "s after that guest's start", range: { min: 0, max: 600 } };
	return line(
		'Starts after',
		form({ label: 'Starts after', value: g.after ?? 'none', options, words: set('--after') }),
		g.after && form({ ...delay, words: set('--start-delay') }),
	);
}

/** @param {ShownGuest} g @param {Form} form @param {Cluster} cluster */
function behaviour(g, form, cluster) {
	const own = (/** @type {Control} */ c) => line(c.label, form(c));
	const starts = Object.entries({ on: 'wherever its volume is in use', off: 'only by hand' }),
		ends = Object.entries({ 'stay-off': 'it stays off', restart: 'it is started again' }),
		freezes = Object.entries({ on: 'freeze its file systems', off: 'do not freeze its file systems' });
	return [
		own({ label: 'Starts', value: g.autostart ? 'on' : 'off', options: starts, fixed: !g.protected, words: to => ['autostart', to] }),
		isCurrent(g) && startOrder(g, form, cluster),
		own({ label: 'If it shuts itself down', value: g.on_shutdown, options: ends, words: set('--on-shutdown') }),
		own({
			label: 'Time to shut down',
			value: String(g.shutdown_timeout),
			unit: 's',
			range: { min: 10, max: 3000 },
			words: set('--shutdown-timeout'),
		}),
		isCurrent(g) && own({ label: 'Backups, snapshots', value: g.freeze ? 'on' : 'off', options: freezes, words: set('--freeze') }),
	];
}

/** Its CD drives. The images of its volume are looked for once. @returns {(g: ShownGuest, form: Form) => Child} */
function drives() {
	/** @type {string[] | null} */
	let known = null;
	/** @type {import('./create.js').Sending | null} */
	let sending = null;
	let asked = false,
		why = '';
	async function list(/** @type {ShownGuest} */ g) {
		asked = true;
		known = (await images(g.node, g.volume)).filter(path => /\.iso$/i.test(path));
		drawDialogs();
	}
	async function send(/** @type {ShownGuest} */ g, /** @type {File | undefined} */ file) {
		if (!file) return;
		const { path, cancel } = upload(g.node, g.volume, file, part => {
			if (sending) sending.part = part;
			drawDialogs();
		});
		sending = { part: 0, cancel, name: file.name };
		why = '';
		await path.catch(error => (why = `${file.name}: ${error.message}`));
		sending = null;
		await list(g);
	}
	/** @param {ShownGuest} g @param {Form} form */
	function offer(g, form) {
		if (!asked) list(g);
		const options = [['', known ? 'choose an image' : 'Looking …'], ...(known ?? []).map(path => [path, fileName(path)])];
		const onchange = (/** @type {Event} */ event) => send(g, /** @type {HTMLInputElement} */ (event.target).files?.[0]);
		return [
			form({ label: 'CD', value: '', options, go: 'Insert', words: set('--iso') }),
			sending ? progress(sending) : h('label', { class: 'file' }, h('input', { type: 'file', accept: '.iso', onchange }), 'Send an ISO'),
			why && h('span', { class: 'error', role: 'alert' }, why),
		];
	}
	return (g, form) => {
		const media = g.drives.flatMap(d => d.file ?? []),
			room = g.state === 'stopped' ? media.length < 2 : g.state !== 'saved' && media.length < g.drives.length;
		return line(
			'CD',
			media.length > 0 && [
				h('span', {}, media.map(fileName).join(', ')),
				button('Eject …', () => perform(deeds.eject(g.name)), { class: 'small' }),
			],
			room ? offer(g, form) : media.length === 0 && h('span', { class: 'quiet' }, 'To get a drive, it has to be off.'),
		);
	};
}

/** @param {string} name @returns {(g: ShownGuest, cluster: Cluster) => HTMLElement} */
export function settings(name) {
	const form = forms(name),
		cd = drives();
	return (g, cluster) => {
		const fixed = g.state !== 'stopped';
		return h(
			'section',
			{ class: 'settings', 'aria-label': 'Settings' },
			fixed && h('p', { class: 'quiet' }, 'Memory, CPUs and boot order count from its next start. To change firmware or cards, or to add or remove a disk, shut it down.'),
			machine(g, form, fixed),
			disks(g, form, fixed),
			cd(g, form),
			cards(g, form, fixed, cluster.networks),
			boot(g, form),
			behaviour(g, form, cluster),
		);
	};
}
