// SPDX-License-Identifier: GPL-3.0-or-later
// The dialog "Import a guest", from files or a URL. It shows ringctl's plan while the user types.
import { fetchPlan } from '../components/plan.js';
import { upload, uploadRow, uploads } from '../components/uploads.js';
import { proposeVolume, volumeChoice } from '../model/capacity.js';
import { FIRMWARES, plural, formatSize } from '../model/format.js';
import { startTask } from '../model/tasks.js';
import { dialog } from '../ui/dialog.js';
import { button, field, h, onValue } from '../ui/dom.js';
import { properties } from '../ui/layout.js';
import { redraw } from '../ui/router.js';
import { baseName, completePaths, filesOn, kindOf, refreshFiles, uploadButton } from './files.js';
import { networkName, networkOptions } from './networks.js';

/** @import { Plan } from '../components/plan.js' */
/** @import { Upload } from '../components/uploads.js' */
/** @import { Cluster } from '../model/cluster.js' */
/** @import { Dialog } from '../ui/dialog.js' */
/** @import { Props } from '../ui/dom.js' */

/**
 * @typedef {object} Form An empty value leaves the choice to ringctl.
 * @property {Record<string, string>} text by the fields' names: name, url, sha256, memory, cpus, and cardK and macK for
 *     adapter K
 * @property {string} volume
 * @property {string[]} files in the order of the disks; none: it comes from the URL
 * @property {Upload[]} uploads
 * @property {number} adapters
 * @property {{wasOn?: string | null, found?: string | null}[]} cards by the plans so far: the network that each was
 *     on, and the bridge that it gets without a choice
 * @property {Set<string>} flags options that are ticked *
 * @typedef {{memory: number, cpus: number, firmware: string, tpm: boolean, disks: {size: number | null, bus: string,
 *     from: string | null}[], files?: string[],
 *     cards: {model: string, bridge: string | null, mac: string | null, was_on?: string | null}[]}} Machine
 */
const DELAY = 400; /* ms without typing until ringctl is asked */
/** Logs and saved memory in a machine's folder. They are not uploaded. */
const UNUSED = /\.(log|vswp|vm(em|sd|sn|xf|cx|rs|gs))$/i;

/** A form that was closed during its uploads opens again as it was. @type {Form | null} */
let draft = null;

/** @param {Form} form */
const adapterNumbers = form => Array.from({ length: form.adapters }, (_, i) => i + 1);
/** @param {Form} form */
const pending = form => form.uploads.filter(u => uploads.has(u));

/** @param {Form} form */
function argsOf(form) {
	const { text, files } = form;
	const option = (/** @type {string} */ name, /** @type {string} */ value) => (value ? [`--${name}=${value}`] : []);
	/* Hyper-V writes a MAC address with hyphens, or with nothing between its bytes. */
	const mac = (value = '') => (/^(\w\w-?){6}$/.test(value) ? value.replace(/(\w\w)-?(?=.)/g, '$1:') : value);
	return [
		...['guest', 'import', text.name],
		...(files.length ? files : [text.url, ...option('sha256', text.sha256)]),
		...option('volume', form.volume),
		...option('memory', text.memory && `${Math.round(Number(text.memory) * 1024)}M`),
		...option('cpus', text.cpus),
		...adapterNumbers(form).flatMap(k => [
			...option('network', text[`card${k}`] && `${k}=${text[`card${k}`]}`),
			...option('mac', mac(text[`mac${k}`])),
		]),
		...form.flags,
	];
}

/** Why ringctl cannot be asked yet. @param {Form} form */
function obstacleOf(form) {
	const { text } = form;
	const gap = adapterNumbers(form).find(k => !text[`mac${k}`] && k < form.adapters && text[`mac${k + 1}`]);
	if (pending(form).some(u => u.state === 'failed')) return 'A file has not arrived.';
	if (pending(form).length) return 'The upload goes on if you close this form. Open Import again to finish.';
	if (!form.files.length && !/^\w+:\/\/./.test(text.url ?? ''))
		return 'Choose an OVA, all files of an export, or disk images.';
	if (!/^\w/.test(text.name ?? '')) return 'Enter a name for the guest.';
	return gap && `Enter the MAC address of card ${gap}, too.`;
}

/** @param {Plan | null} plan @returns {Machine | null} */
const machineOf = plan => (plan?.whole?.known ? plan.whole : null);

/** The form has the fields for what a message proposes. @param {Plan} plan */
function planView(plan) {
	const m = machineOf(plan);
	const items = plan.messages.map(({ severity, subject, text }) =>
		h('li', { class: severity }, subject && `${subject.replace(/.*(\/|: )/, '')}: `, text),
	);
	const hardware = m && [
		[
			'Hardware',
			`${formatSize(m.memory)}, ${plural(m.cpus, 'CPU')}, ${FIRMWARES[m.firmware]}${m.tpm ? ', TPM' : ''}`,
		],
		...m.disks.map((d, k) => [
			`Disk ${k + 1}`,
			`${formatSize(d.size) || 'Unknown size'} on ${d.bus}, ${d.from ? `from ${baseName(d.from)}` : 'empty'}`,
		]),
		...m.cards.map((c, k) => [
			`Card ${k + 1}`,
			`${c.model}, ${c.mac ?? 'new MAC address'}${c.bridge ? '' : ', unplugged'}`,
		]),
		...(m.files?.length ? [['Reads', m.files.map(baseName).join(', ')]] : []),
	];
	return h(
		'div',
		{ class: 'card import-plan', role: 'status' },
		hardware
			? properties(Object.fromEntries(hardware))
			: !plan.refused && h('p', {}, 'Its hardware is known only once it is downloaded and unpacked.'),
		items.length > 0 && h('ul', { class: 'messages' }, items),
	);
}

/** @param {Form} form @param {string} name @param {string} label @param {Props} [props] */
function input({ text }, name, label, props) {
	const oninput = onValue(value => {
		text[name] = value.trim();
		redraw();
	});
	return field(
		label,
		h('input', {
			type: 'text',
			name,
			value: text[name] ?? '',
			autocomplete: 'off',
			spellcheck: 'false',
			oninput,
			...props,
		}),
	);
}

/** @param {Form} form @param {string} flag @param {string} label */
function checkbox({ flags }, flag, label) {
	const onchange = () => {
		if (flags.has(flag)) flags.delete(flag);
		else flags.add(flag);
		redraw();
	};
	return h(
		'label',
		{},
		h('input', { type: 'checkbox', name: flag.slice(2), checked: flags.has(flag), onchange }),
		label,
	);
}

/** @param {Form} form @param {string[]} files */
function setFiles(form, files) {
	form.files = [...new Set(files)];
	redraw();
}

/**
 * Uploads files, and selects the machine's description or else the disks. If an upload is cancelled, all are
 * deselected, so that no older file of that name is imported.
 * @param {Form} form
 * @param {File[]} files
 */
function send(form, files) {
	const begun = files.filter(file => !UNUSED.test(file.name)).map(file => upload(form.volume, file));
	const paths = begun.map(u => u.path);
	const machines = [...form.files, ...paths].filter(path => kindOf(path) === 'machine');
	form.uploads.push(...begun);
	setFiles(form, machines.length ? machines : [...form.files, ...paths.filter(path => kindOf(path) === 'disk')]);
	for (const u of begun) {
		u.done.then(arrived => {
			if (arrived || pending(form).some(again => again.path === u.path)) return;
			const others = form.files.filter(path => !paths.includes(path));
			setFiles(form, others);
		});
	}
}

/** @param {Form} form @param {string} path @param {number} k */
function fileRow(form, path, k) {
	const name = baseName(path);
	const others = form.files.filter(other => other !== path);
	const role = kindOf(path) === 'machine' ? 'Machine' : k ? 'Disk' : 'Boot disk';
	return h(
		'li',
		{ 'data-key': path },
		h('span', { class: 'quiet' }, role),
		h('b', {}, name),
		k > 0 &&
			button('↑', () => setFiles(form, others.toSpliced(k - 1, 0, path)), {
				class: 'small',
				title: 'Move up',
				'aria-label': `Move up: ${name}`,
			}),
		button('✕', () => setFiles(form, others), {
			class: 'small',
			title: 'Leave out',
			'aria-label': `Leave out: ${name}`,
		}),
	);
}

/** @param {Form} form */
function sources(form) {
	const { volume, files } = form;
	const offered = completePaths(volume, filesOn(volume)).filter(
		path => kindOf(path) !== 'iso' && !files.includes(path),
	);
	const onchange = onValue(path => {
		if (path) setFiles(form, [...files, path]);
	});
	const options = [
		h('option', { value: '', selected: true }, `Add a file from ${volume} …`),
		...offered.map(path => h('option', { value: path }, baseName(path))),
	];
	return h(
		'div',
		{ class: 'chooser' },
		field('Files', h('select', { name: 'file', onchange }, options)),
		uploadButton('Upload …', chosen => send(form, chosen), { multiple: true }),
		files.length > 0 &&
			h(
				'ol',
				{ class: 'sources' },
				files.map((path, k) => fileRow(form, path, k)),
			),
		pending(form).length > 0 && h('ul', {}, pending(form).map(uploadRow)),
	);
}

/** @param {Form} form @param {Cluster | null} cluster @param {number} [memory] by the plan */
function fields(form, cluster, memory) {
	const automatic = { placeholder: 'Automatic' };
	const two = (/** @type {Element[]} */ ...both) => h('div', { class: 'two' }, both);
	const volumes = cluster?.volumes.map(v =>
		h(
			'option',
			{ value: v.name, selected: v.name === form.volume, disabled: !v.on },
			volumeChoice(cluster, v, { memory }),
		),
	);
	const move = onValue(volume => {
		form.volume = volume;
		form.uploads = [];
		setFiles(form, []);
	});
	function adapter(/** @type {number} */ k) {
		const name = `card${k}`;
		const onchange = onValue(bridge => {
			form.text[name] = bridge;
			redraw();
		});
		const { wasOn, found } = form.cards[k - 1] ?? {};
		const same = cluster?.networks.find(n => n.bridge === found);
		const unchosen = same ? `As before: ${networkName(same)}` : 'Unplugged; choose its network …';
		const select = h(
			'select',
			{ name, onchange },
			h('option', { value: '' }, unchosen),
			networkOptions(cluster?.networks ?? [], form.text[name] ?? ''),
		);
		return two(
			field(`Network card ${k}${wasOn ? `, was on ${wasOn}` : ''}`, select),
			input(form, `mac${k}`, 'MAC address', automatic),
		);
	}
	return [
		two(
			input(form, 'name', 'Name', { autofocus: true, maxlength: 32 }),
			field('Volume', h('select', { name: 'volume', onchange: move }, volumes)),
		),
		sources(form),
		!form.files.length &&
			two(
				input(form, 'url', 'Or a URL', { placeholder: 'https://example.org/appliance.ova' }),
				input(form, 'sha256', 'SHA-256 or SHA-512', { placeholder: 'Optional' }),
			),
		two(
			input(form, 'memory', 'Memory (GiB)', { type: 'number', min: 0, step: 'any', ...automatic }),
			input(form, 'cpus', 'CPUs', { type: 'number', min: 1, ...automatic }),
		),
		adapterNumbers(form).map(adapter),
		h(
			'fieldset',
			{},
			checkbox(form, '--no-autostart', 'Leave it off, without autostart'),
			form.files.length > 0 &&
				checkbox(form, '--delete-export', `Delete the export from ${form.volume} once the guest exists`),
		),
	];
}

/**
 * Opens the dialog "Import a guest".
 * @param {() => Cluster | null} now
 * @param {{volume: string, path: string}} [from] a file to begin with
 */
export function importGuest(now, from) {
	const volume = from?.volume ?? proposeVolume(now());
	/** @type {Form} */
	const form =
		draft && (!from || draft.files.includes(from.path))
			? draft
			: {
					text: {},
					volume,
					files: from ? [from.path] : [],
					uploads: [],
					adapters: 1,
					cards: [],
					flags: new Set(),
				};
	/** @type {Plan | null} */
	let plan = null;
	/** @type {string | null} */
	let error = null;
	let asked = '';
	let timer = 0;
	let busy = false;
	const node = () => now()?.volumes.find(v => v.name === form.volume)?.on ?? null;

	/** Fetches a new plan whenever the command line has changed. */
	function updatePlan() {
		const key = obstacleOf(form) ? '' : JSON.stringify([node(), argsOf(form)]);
		if (key === asked) return;
		asked = key;
		plan = null;
		clearTimeout(timer);
		if (!key) return;
		timer = window.setTimeout(async () => {
			const answer = await fetchPlan(node(), argsOf(form), self.signal);
			if (key !== asked) return;
			plan = answer;
			form.adapters = machineOf(plan)?.cards.length || form.adapters;
			form.cards = (machineOf(plan)?.cards ?? []).map((card, i) => ({
				wasOn: card.was_on,
				found: form.text[`card${i + 1}`] ? form.cards[i]?.found : card.bridge,
			}));
			redraw();
		}, DELAY);
	}
	async function onsubmit(/** @type {Event} */ event) {
		event.preventDefault();
		if (!plan || plan.refused || busy) return;
		busy = true;
		error = await startTask(node(), argsOf(form));
		busy = false;
		if (error) self.draw();
		else self.close();
	}
	function view(/** @type {Dialog} */ { close }) {
		updatePlan();
		return h(
			'form',
			{ onsubmit },
			...fields(form, now(), machineOf(plan)?.memory),
			plan ? planView(plan) : h('p', { class: 'quiet', role: 'status' }, obstacleOf(form) || 'Checking …'),
			error && h('p', { class: 'error', role: 'alert' }, error),
			h(
				'footer',
				{},
				button(pending(form).length ? 'Finish later' : 'Cancel', close),
				h('button', { class: 'main', disabled: !plan || plan.refused }, 'Import'),
			),
		);
	}
	function closed() {
		clearTimeout(timer);
		if (pending(form).length) draft = form;
		else if (draft === form) draft = null;
	}
	refreshFiles();
	const self = dialog('Import a guest', frame => [view(frame)], { wide: true, tall: true, closed });
}
