// SPDX-License-Identifier: GPL-3.0-or-later
// What this node makes of a base ISO: the medium for a server, and a new release for the cluster.
import { button, field, h, typed } from './dom.js';
import { fileButton, withProfile } from './forms.js';
import { uploadAs } from './images.js';
import { here, propose, said, save } from './job.js';
import { withValues } from './profile.js';
import { run, there } from './ringctl.js';

/* As in tools/ringlet/here/desk.h. */
const CACHE = '/var/cache/ringlet',
	BASE = `${CACHE}/base.iso`,
	MEDIA = '/root/.ringlet/media';

/** Cockpit streams it to the browser. It stays until the next one is made, since a browser may ask twice. @param {string} name */
function download(name) {
	const spawn = there(null, ['cat', `${MEDIA}/${name}`]);
	const external = { 'content-type': 'application/octet-stream', 'content-disposition': `attachment; filename="${name}"` };
	save(name, `/cockpit/channel/${cockpit.transport.csrf_token}?${btoa(JSON.stringify({ payload: 'stream', binary: 'raw', spawn, external }))}`);
}

/** @param {import('./cluster.js').Cluster} cluster */
export function media(cluster) {
	const wish = { node: cluster.nodes[0].name, name: '', address: '' };
	/** @type {string | undefined} */
	let sum;
	let busy = '';
	/** @type {import('./ringctl.js').Answer | undefined} */
	let answer;
	withProfile('Media and releases', true, (was, frame) => {
		/** @param {string} what @param {() => Promise<unknown>} deed */
		async function work(what, deed) {
			[busy, answer] = [what, undefined];
			queueMicrotask(frame.draw);
			await deed().catch(error => {
				answer = { status: 1, out: '', err: error.message };
			});
			busy = '';
			frame.draw();
		}
		async function look() {
			sum = (await run(null, ['sha256sum', BASE])).out.slice(0, 64);
		}
		function progress(/** @type {number} */ part) {
			const before = busy;
			busy = `Uploading: ${Math.floor(100 * part)} %`;
			if (busy !== before) frame.draw();
		}
		async function make() {
			const name = wish.node || wish.name;
			if (!wish.node && cluster.nodes.some(n => n.name === name)) throw new Error(`${name} is a node already; choose it in the list`);
			answer = await here(['iso', name], wish.node ? undefined : { was, profile: withValues(was, `node ${name}`, 'address', [wish.address]) });
			if (answer.status !== 0) return;
			download(`${cluster.name}-${name}.iso`);
			answer.out = `The browser downloads ${cluster.name}-${name}.iso. Lock it away: it has the cluster's secrets.`;
			if (!wish.node) answer.out += `\nOnce ${name} is installed, download profile and secrets, and add it from a PC.`;
		}
		const take = (/** @type {keyof wish} */ key) =>
			typed(value => {
				wish[key] = value.trim().toLowerCase();
				frame.draw();
			});
		const upload = (/** @type {File} */ file) =>
			work('Uploading', () => uploadAs(null, { folder: CACHE, name: 'base.iso', mount: '/', room: 2 * file.size }, file, progress).path.then(look));
		if (sum === undefined && !busy) work('Looking for a base ISO …', look);
		const disabled = !sum || Boolean(busy);
		const options = [...cluster.nodes.map(n => n.name), ''].map(value => h('option', { value, selected: value === wish.node }, value || 'an added server'));
		return [
			h('p', { role: 'status' }, busy || (sum ? 'This node has a base ISO. Compare its SHA-256 with the published one:' : 'Both need ringlet-base.iso.')),
			h('div', {}, sum && h('pre', { class: 'words' }, sum)),
			h(
				'p',
				{ class: 'lead' },
				!busy && fileButton('Upload a base ISO', upload),
				button('Install its release …', () => propose('Install a new release', 'Install', ['apply', '--release']), { disabled }),
				button('Delete it', () => work('Deleting …', () => run(null, ['rm', '-rf', BASE, MEDIA]).then(look)), { disabled }),
			),
			h(
				'div',
				{ class: 'three' },
				field('Medium for', h('select', { onchange: take('node') }, options)),
				!wish.node && field('Name', h('input', { type: 'text', name: 'name', value: wish.name, oninput: take('name') })),
				!wish.node && field('Address', h('input', { type: 'text', name: 'address', value: wish.address, oninput: take('address') })),
			),
			h('div', {}, answer && said(answer)),
			h('footer', {}, button('Make the medium', () => work('Making the medium …', make), { class: 'main', disabled })),
		];
	});
}
