// SPDX-License-Identifier: GPL-3.0-or-later
// A machine from elsewhere, from a file or a URL. ringctl says beforehand what guest it would become, or why none.
import { networkOptions, places, progress } from './create.js';
import { dialog } from './dialog.js';
import { button, field, h, typed } from './dom.js';
import { images, upload } from './images.js';
import { run } from './ringctl.js';
import { begin } from './tasks.js';

/**
 * @typedef {{name: string, volume: string, image: string, url: string, sha256: string, cards: string[]}} Wish
 *     image '': from the URL; cards: the bridge of each, or '' to leave the choice to ringctl
 */
const CALM = 400; /* ms without typing until ringctl is asked */
const SAID = /^(?:ringctl guest(?: import)?: |(.*?): (error|warning|note): )(.*)/;

/** @param {Wish} wish */
function wordsOf({ name, volume, image, url, sha256, cards }) {
	const from = image ? [image] : [url, ...(sha256 ? ['--sha256', sha256] : [])];
	const networks = cards.flatMap((bridge, k) => (bridge ? ['--network', `${k + 1}=${bridge}`] : []));
	return ['guest', 'import', name, ...from, ...networks, '--volume', volume];
}

/** @param {import('./ringctl.js').Answer} plan */
function planView({ out, err, status }) {
	const lines = `${out}\n${status === null ? err : ''}`.split('\n').filter(line => line && !line.startsWith('For help'));
	const table = lines.filter(line => status !== null && !SAID.test(line));
	const said = lines
		.filter(line => !table.includes(line))
		.map(line => {
			const [, subject, kind = 'error', text = line] = SAID.exec(line) ?? [];
			const file = subject?.replace(/.*(\/|: )/, '');
			return h('li', { class: kind }, file ? `${file}: ${text}` : text);
		});
	return h('div', { role: 'status' }, table.length > 1 && h('pre', {}, table.slice(1).join('\n')), h('ul', { class: 'said' }, said));
}

/** @param {string[]} known @param {Wish} wish @param {() => void} changed */
function source(known, wish, changed) {
	const set = (/** @type {'image' | 'url' | 'sha256'} */ key) =>
		typed(value => {
			wish[key] = value.trim();
			if (key !== 'sha256') wish.cards = [];
			changed();
		});
	const text = (/** @type {'url' | 'sha256'} */ key, /** @type {string} */ label, /** @type {string} */ placeholder) =>
		field(label, h('input', { type: 'text', name: key, value: wish[key], placeholder, spellcheck: 'false', oninput: set(key) }));
	const options = [...new Set(['', ...known, wish.image])].map(path =>
		h('option', { value: path, selected: path === wish.image }, path.replace(/.*\//, '') || 'a URL'),
	);
	return [
		field('Comes from', h('select', { onchange: set('image') }, options)),
		!wish.image && text('url', 'URL', 'https://example.org/appliance.ova'),
		!wish.image && text('sha256', 'Its SHA-256, if you have it', ''),
	];
}

/** Only if there is a choice. @param {StatusNetwork[]} networks @param {Wish} wish @param {() => void} changed */
function cardChoices(networks, wish, changed) {
	const choices = wish.cards.map((bridge, k) => {
		const onchange = typed(value => {
			wish.cards[k] = value;
			changed();
		});
		const automatic = h('option', { value: '', selected: !bridge }, 'Automatic');
		return field(`Card ${k + 1}`, h('select', { name: `card${k + 1}`, onchange }, automatic, networkOptions(networks, bridge)));
	});
	return networks.length > 1 && choices.length > 0 && h('div', { class: 'three' }, choices);
}

/** @param {(files: File[]) => void} send */
function sender(send) {
	const onchange = (/** @type {Event} */ event) => send([...(/** @type {HTMLInputElement} */ (event.target).files ?? [])]);
	const input = h('input', { type: 'file', multiple: true, onchange });
	return h('label', { class: 'file' }, input, 'Send an OVA, a disk image, or an OVF with its disks');
}

/** @param {() => import('./cluster.js').Cluster | null} now */
export function importGuest(now) {
	/** @type {Wish} */
	const wish = { name: '', volume: now()?.volumes.find(v => v.on)?.name ?? '', image: '', url: '', sha256: '', cards: [] };
	/** @type {string[]} */
	let known = [];
	/** @type {import('./create.js').Sending | null} */
	let sending = null;
	/** @type {import('./ringctl.js').Answer | null} */
	let plan = null;
	/** @type {string | null} */
	let why = null;
	let timer = 0;

	const node = () => now()?.volumes.find(v => v.name === wish.volume)?.on ?? null;
	const complete = () => Boolean(/^\w/.test(wish.name) && (wish.image || /^\w+:\/\/./.test(wish.url)) && !sending);

	function changed() {
		plan = null;
		clearTimeout(timer);
		const mine = (timer = window.setTimeout(async () => {
			const answer = complete() ? await run(node(), ['ringctl', ...wordsOf(wish), '--plan'], true) : null;
			if (mine === timer) plan = answer;
			/* The cards of a download are not known yet; most machines have one. */
			const cards = plan?.status === 0 ? (plan.out.match(/^card \d/gm)?.length ?? 1) : 0;
			while (wish.cards.length < cards) wish.cards.push('');
			self.draw();
		}, CALM));
		self.draw();
	}
	async function list() {
		known = (await images(node(), wish.volume)).filter(path => !/\.iso$/i.test(path));
		changed();
	}
	/** Of several files, the description is the one to import. */
	async function send(/** @type {File[]} */ files) {
		const paths = [];
		why = null;
		try {
			for (const file of files) {
				const { path, cancel } = upload(node(), wish.volume, file, part => {
					if (sending) sending.part = part;
					self.draw();
				});
				sending = { part: 0, cancel, name: file.name };
				changed();
				paths.push(await path);
			}
			wish.image = paths.find(path => /\.(ovf|vmx|conf)$/i.test(path)) ?? paths[0] ?? wish.image;
			wish.cards = [];
		} catch (error) {
			why = `${sending?.name}: ${error instanceof Error ? error.message : error}`;
		}
		sending = null;
		await list();
	}
	async function go(/** @type {Event} */ event) {
		event.preventDefault();
		if (plan?.status !== 0) return;
		why = await begin(node(), wordsOf(wish));
		if (why) self.draw();
		else self.close();
	}
	const naming = typed(value => {
		wish.name = value.trim();
		changed();
	});
	const name = { type: 'text', autofocus: true, autocomplete: 'off', spellcheck: 'false', maxlength: 32, oninput: naming };
	const form = (/** @type {import('./dialog.js').Dialog} */ frame) =>
		h(
			'form',
			{ onsubmit: go },
			field('Name', h('input', name)),
			places(now(), wish, list),
			source(known, wish, changed),
			sending ? progress(sending) : sender(send),
			cardChoices(now()?.networks ?? [], wish, changed),
			plan ? planView(plan) : complete() && h('p', { class: 'quiet', role: 'status' }, 'Looking into it …'),
			wish.image && h('p', { class: 'quiet' }, `The file stays on the volume, as ${wish.image}.`),
			why && h('p', { class: 'error', role: 'alert' }, why),
			h('footer', {}, button('Cancel', frame.close), h('button', { class: 'main', disabled: plan?.status !== 0 }, 'Import')),
		);
	const self = dialog('Import a guest', frame => [form(frame)], { wide: true, closed: () => sending?.cancel() });
	list();
}
