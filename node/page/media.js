// SPDX-License-Identifier: GPL-3.0-or-later
// What this node makes of a base ISO: the medium for a server, and a new release for the cluster.
import { dialog } from './dialog.js';
import { button, field, h, typed } from './dom.js';
import { fileButton, profileField, withProfile } from './forms.js';
import { uploadAs } from './uploads.js';
import { hereData, propose, said, save } from './job.js';
import { valuesOf, withValues } from './profile.js';
import { run, there } from './ringctl.js';

/* As in tools/ringlet/here/desk.h. */
const CACHE = '/var/cache/ringlet',
	BASE = `${CACHE}/base.iso`,
	MEDIA = '/root/.ringlet/media';

/** The values of `existing` in [disks]. The profile's own is not preset: an old "erase" easily stays there. */
const EXISTING = {
	refuse: 'Install on blank disks; ask at the console if they are used',
	own: "Reinstall the system, and keep this node's data",
	erase: 'Erase used disks without asking',
};

/** @param {string} profile */
const existingIn = profile => valuesOf(profile, 'disks', 'existing')[0]?.toLowerCase() ?? 'refuse';

/** Lines keep their numbers, since errors name them. @param {string} profile @param {string} value */
function withExisting(profile, value) {
	if (existingIn(profile) === value) return profile;
	return valuesOf(profile, 'disks', 'existing').length ? withValues(profile, 'disks', 'existing', [value]) : `${profile}\n[disks]\nexisting = ${value}\n`;
}

/** @param {string} file @param {string} warnings @returns {Promise<boolean>} */
const confirmErasing = (file, warnings) =>
	new Promise(end => {
		const view = (/** @type {import('./dialog.js').Dialog} */ { close }) => [
			h('p', { class: 'error', role: 'alert' }, `${file} erases the server that starts from it, without a question. It does so even if that node is installed and healthy.`),
			h('pre', { class: 'words' }, warnings),
			h('footer', {}, button('Cancel', close), button('Download it', () => [end(true), close()], { class: 'main grave' })),
		];
		dialog('This medium erases disks', view, { closed: () => end(false) });
	});

/** Cockpit streams it to the browser. It stays until the next one is made, since a browser may ask twice. @param {string} name */
function download(name) {
	const spawn = there(null, ['cat', `${MEDIA}/${name}`]);
	const external = { 'content-type': 'application/octet-stream', 'content-disposition': `attachment; filename="${name}"` };
	save(name, `/cockpit/channel/${cockpit.transport.csrf_token}?${btoa(JSON.stringify({ payload: 'stream', binary: 'raw', spawn, external }))}`);
}

/** '': this node has no base ISO. */
export const baseSum = async () => (await run(null, ['sha256sum', BASE])).out.slice(0, 64);

/** @param {File} file @param {(part: number) => void} progress */
export const uploadBase = (file, progress) => uploadAs(null, { folder: CACHE, name: 'base.iso', mount: '/', room: 2 * file.size }, file, progress).path;

/**
 * Makes and downloads it. There is no answer if the person cancels.
 * @param {import('./cluster.js').Cluster} cluster @param {string} node @param {{was: string, profile: string}} change @param {string} existing
 */
export async function makeMedium(cluster, node, { was, profile }, existing) {
	const file = `${cluster.name}-${node}.iso`,
		made = await hereData(['iso', node, '--json'], { was, profile: withExisting(profile, existing) });
	if (made.status !== 0) return made;
	if (JSON.parse(await made.data.text()).erases && !(await confirmErasing(file, made.out))) return undefined;
	download(file);
	return { ...made, out: `${made.out}\n\nThe browser downloads ${file}. Lock it away: it has the cluster's secrets.`.trim() };
}

/** @param {import('./cluster.js').Cluster} cluster */
export function media(cluster) {
	let node = (cluster.nodes.find(n => n.state === 'gone') ?? cluster.nodes[0]).name;
	/** @type {string | undefined} */
	let sum;
	/** @type {string | undefined} the profile for this medium */
	let edited;
	let busy = '',
		existing = 'refuse';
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
			frame.element.scrollTo(0, frame.element.scrollHeight);
		}
		async function look() {
			sum = await baseSum();
		}
		function progress(/** @type {number} */ part) {
			const before = busy;
			busy = `Uploading: ${Math.floor(100 * part)} %`;
			if (busy !== before) frame.draw();
		}
		async function make() {
			answer = await makeMedium(cluster, node, { was, profile: edited ?? was }, existing);
		}
		/* Whoever types another value for that key has chosen it. */
		function edit(/** @type {string} */ text) {
			if (existingIn(text) !== existingIn(edited ?? was) && existingIn(text) in EXISTING) existing = existingIn(text);
			edited = text;
			frame.draw();
		}
		const choose = typed(value => {
			existing = value;
			frame.draw();
		});
		const upload = (/** @type {File} */ file) =>
			work('Uploading', () => uploadBase(file, progress).then(look));
		if (sum === undefined && !busy) work('Looking for a base ISO …', look);
		const disabled = !sum || Boolean(busy);
		const options = cluster.nodes.map(({ name }) => h('option', { value: name, selected: name === node }, name));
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
			field('Medium for', h('select', { name: 'node', onchange: typed(name => (node = name)) }, options)),
			field('What it does', h('select', { name: 'existing', onchange: choose }, Object.entries(EXISTING).map(([value, label]) => h('option', { value, selected: value === existing }, label)))),
			h(
				'details',
				{},
				h('summary', {}, 'Edit the profile for this medium, if the server differs'),
				profileField(was, edited ?? was, edit),
				h('p', { class: 'quiet' }, "The cluster's profile stays as it is. Make the same edit there once the server has joined."),
			),
			h('div', {}, answer && said(answer)),
			h('footer', {}, button('Make the medium', () => work('Making the medium …', make), { class: 'main', disabled })),
		];
	});
}
