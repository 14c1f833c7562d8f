// SPDX-License-Identifier: GPL-3.0-or-later
// A new guest. What fits a system is chosen here, as docs/guests.md recommends it; what is wrong ringctl says.
import { cloudFields, cloudWords } from './cloud.js';
import { wrongName } from './deeds.js';
import { dialog } from './dialog.js';
import { button, field, h, typed } from './dom.js';
import { images, upload } from './images.js';
import { begin } from './tasks.js';

/**
 * @typedef {import('./cluster.js').Cluster} Cluster
 * @typedef {{name: string, volume: string, image: string, drivers: string, windows: boolean, memory: number, cpus: number, disk: number,
 *     network: string, cloud: import('./cloud.js').Cloud}} Wish network: its bridge; '': the LAN
 * @typedef {{part: number, cancel: () => void, name: string}} Sending
 */
const CD = /\.iso$/i,
	DRIVERS = /virtio[^/]*\.iso$/i;
const DISK = 20; /* GiB */
const WINDOWS = ['--windows', '--firmware', 'secure', '--tpm'],
	WITHOUT_DRIVERS = ['--bus', 'sata', '--nic', 'e1000e'];

const isCloud = (/** @type {string} */ image) => image !== '' && !CD.test(image);

/** Windows gets at least what the setup of Windows 11 accepts. @param {Wish} wish @param {boolean} windows */
function setSystem(wish, windows) {
	wish.windows = windows;
	if (!windows) return;
	wish.memory = Math.max(wish.memory, 4);
	wish.cpus = Math.max(wish.cpus, 2);
	wish.disk = Math.max(wish.disk, 64);
}

/** @param {Wish} wish @param {string} image */
function setImage(wish, image) {
	wish.image = image;
	setSystem(wish, /win/i.test(image));
}

/** @param {Wish} wish */
export function wordsOf(wish) {
	const { name, volume, image, memory, cpus, disk } = wish;
	const room = ['--memory', `${Math.round(memory * 1024)}M`, '--cpus', String(cpus), '--disk', `${disk}G`];
	const medium = isCloud(image) ? ['--cloud', image, ...cloudWords(wish.cloud)] : image ? ['--iso', image] : [];
	const windows = wish.windows ? [...WINDOWS, ...(wish.drivers ? ['--drivers', wish.drivers] : WITHOUT_DRIVERS)] : [];
	const network = wish.network ? ['--network', wish.network] : [];
	return ['guest', 'create', name, '--volume', volume, ...room, ...medium, ...network, ...windows];
}

/**
 * Where it runs, and where if that node fails.
 * @param {Cluster | null} cluster @param {{volume: string, image: string, drivers?: string}} wish @param {() => void} changed
 */
export function places(cluster, wish, changed) {
	const volumes = cluster?.volumes.filter(v => v.on) ?? [];
	const choose = typed(value => {
		wish.volume = value;
		wish.image = wish.drivers = '';
		changed();
	});
	const options = volumes.map(v => {
		const other = v.on === v.home ? v.standby : v.home;
		return h(
			'option',
			{ value: v.name, selected: v.name === wish.volume },
			`${v.on}, or ${other} if that fails (${v.name})`,
		);
	});
	return field('Runs on', h('select', { onchange: choose }, options));
}

/** @param {StatusNetwork} network */
export const networkName = ({ name, vlan }) => (name === 'lan' ? 'LAN' : name === `vlan${vlan}` ? `VLAN ${vlan}` : `${name} (VLAN ${vlan})`);

/** The value of each is its bridge, which --network takes, too. @param {StatusNetwork[]} networks @param {string} chosen */
export const networkOptions = (networks, chosen) =>
	networks.map(n => h('option', { value: n.bridge, selected: n.bridge === chosen }, networkName(n)));

/** Only if there is a choice. @param {StatusNetwork[]} networks @param {Wish} wish */
function card(networks, wish) {
	const onchange = typed(value => {
		wish.network = value;
	});
	const options = networkOptions(networks, wish.network || 'br0');
	return networks.length > 1 && field('Network', h('select', { name: 'network', onchange }, options));
}

/** @param {string[] | null} known @param {Wish} wish @param {() => void} draw */
function media(known, wish, draw) {
	const choose = typed(value => {
		setImage(wish, value);
		draw();
	});
	const options = (known ?? []).map(path => {
		const name = path.replace(/.*\//, '');
		return h('option', { value: path, selected: path === wish.image }, CD.test(path) ? name : `${name} (cloud image)`);
	});
	const none = h('option', { value: '', selected: !wish.image }, known ? 'its empty disk' : 'Looking …');
	return field('Starts from', h('select', { disabled: !known, onchange: choose }, none, options));
}

/** Only if the volume has such a CD. @param {string[] | null} known @param {Wish} wish */
function drivers(known, wish) {
	const choose = typed(value => {
		wish.drivers = value;
	});
	const options = (known ?? [])
		.filter(path => DRIVERS.test(path))
		.map(path => h('option', { value: path, selected: path === wish.drivers }, `virtio, with ${path.replace(/.*\//, '')}`));
	const none = h('option', { value: '', selected: !wish.drivers }, 'SATA and e1000e, which need no drivers');
	return wish.windows && options.length > 0 && field('Disk and network', h('select', { onchange: choose }, none, options));
}

/** @param {Sending} sending */
export const progress = ({ part, name, cancel }) =>
	h(
		'div',
		{ class: 'sending' },
		h('progress', { max: 1, value: part, 'aria-label': `Sending ${name}` }),
		h('span', {}, `${name}: ${Math.floor(part * 100)} %`),
		button('Cancel', cancel, { class: 'small' }),
	);

/** @param {(file: File) => void} send */
function sender(send) {
	const onchange = (/** @type {Event} */ event) => {
		const file = /** @type {HTMLInputElement} */ (event.target).files?.[0];
		if (file) send(file);
	};
	const input = h('input', { type: 'file', accept: '.iso,.qcow2,.img,.raw', onchange });
	return h('label', { class: 'file' }, input, 'Send an ISO or cloud image from this computer');
}

/** @param {Wish} wish @param {() => void} draw */
function system(wish, draw) {
	const choice = (/** @type {boolean} */ windows, /** @type {string} */ label) => {
		const onchange = () => {
			setSystem(wish, windows);
			draw();
		};
		return h(
			'label',
			{},
			h('input', { type: 'radio', name: 'system', checked: wish.windows === windows, onchange }),
			label,
		);
	};
	return h('fieldset', {}, choice(false, 'Linux or another system'), choice(true, 'Windows'));
}

/** @param {Wish} wish */
function sizes(wish) {
	const number = (/** @type {'memory' | 'cpus' | 'disk'} */ key, /** @type {string} */ label, /** @type {number} */ max) => {
		const oninput = typed(value => {
			wish[key] = Number(value);
		});
		const least = key === 'memory' ? { min: 0.03125, step: 'any' } : { min: 1 };
		return field(label, h('input', { type: 'number', ...least, max, value: wish[key], required: true, oninput }));
	};
	return h(
		'div',
		{ class: 'three' },
		number('memory', 'Memory, GiB', 4096),
		number('cpus', 'CPUs', 255),
		number('disk', 'Disk, GiB', 65536),
	);
}

/** @param {() => Cluster | null} now */
export function create(now) {
	const first = now()?.volumes.find(v => v.on)?.name ?? '';
	/** @type {Wish} */
	const wish = { name: '', volume: first, image: '', drivers: '', windows: false, memory: 2, cpus: 2, disk: 20, network: '', cloud: {} };
	/** @type {string[] | null} */
	let known = null;
	/** @type {Sending | null} */
	let sending = null;
	/** @type {string | null} */
	let why = null;

	/** Files are looked for where the volume is in use. */
	const node = () => now()?.volumes.find(v => v.name === wish.volume)?.on ?? null;
	const fault = () => wish.name !== '' && wrongName(wish.name, now()?.guests ?? []);
	const ready = () => Boolean(wish.name && !fault() && !sending && wish.volume);

	/** At most half of the volume's free room is proposed. What a person has typed stays. */
	let proposed = wish.disk;
	function propose() {
		const free = now()?.nodes.flatMap(n => n.load?.volumes ?? []).find(v => v.name === wish.volume)?.free ?? Infinity;
		if (wish.disk === proposed) wish.disk = proposed = Math.max(1, Math.min(DISK, Math.floor(free / 2 ** 31)));
	}
	async function list() {
		known = null;
		propose();
		self.draw();
		known = await images(node(), wish.volume);
		self.draw();
	}
	async function send(/** @type {File} */ file) {
		const { path, cancel } = upload(node(), wish.volume, file, part => {
			if (sending) sending.part = part;
			self.draw();
		});
		sending = { part: 0, cancel, name: file.name };
		why = null;
		self.draw();
		try {
			const image = await path;
			await list();
			if (DRIVERS.test(image)) wish.drivers = image;
			else setImage(wish, image);
		} catch (error) {
			why = `${file.name}: ${error instanceof Error ? error.message : error}`;
		}
		sending = null;
		self.draw();
	}
	async function go(/** @type {Event} */ event) {
		event.preventDefault();
		if (!ready()) return;
		why = await begin(node(), wordsOf(wish));
		if (why) self.draw();
		else self.close();
	}
	const naming = typed(value => {
		wish.name = value.trim();
		self.draw();
	});
	const name = { type: 'text', autofocus: true, autocomplete: 'off', spellcheck: 'false', maxlength: 63, required: true };
	const form = (/** @type {import('./dialog.js').Dialog} */ frame) =>
		h(
			'form',
			{ onsubmit: go },
			field('Name', h('input', { ...name, oninput: naming })),
			fault() && h('p', { class: 'error', role: 'alert' }, fault()),
			places(now(), wish, list),
			media(known, wish, frame.draw),
			sending ? progress(sending) : sender(send),
			system(wish, frame.draw),
			drivers(known, wish),
			sizes(wish),
			card(now()?.networks ?? [], wish),
			isCloud(wish.image) && cloudFields(wish.cloud, frame.draw),
			why && h('p', { class: 'error', role: 'alert' }, why),
			h(
				'footer',
				{},
				button('Cancel', frame.close),
				h('button', { class: 'main', disabled: !ready() }, 'Create'),
			),
		);
	const self = dialog('New guest', frame => [form(frame)], { closed: () => sending?.cancel() });
	list();
}
