// SPDX-License-Identifier: GPL-3.0-or-later
// Screens that change the profile: forms for backups and alarms, and an editor for everything.
import { perform } from './confirm.js';
import { dialog } from './dialog.js';
import { button, field, h, typed } from './dom.js';
import { here, hereData, said, showAnswer } from './job.js';
import { proposeChange, readProfile, valuesOf, withValues } from './profile.js';
import { run } from './ringctl.js';

/** @typedef {import('./dialog.js').Dialog} Dialog */
/** @typedef {{key: string, label: string, hint?: string, list?: boolean, secret?: boolean, to?: RegExp}} Row to: only for such destinations */

const FILE_KIB = 64;

/** @type {Row[]} */
const BACKUP = [
	{ key: 'to', label: 'Destination', hint: '\\\\nas\\backup, sftp:user@nas:/folder, usb:backup' },
	{ key: 'SMB_USER', label: 'User', secret: true, to: /^(smb:|\\\\|\/\/)/i },
	{ key: 'SMB_PASSWORD', label: 'Password', secret: true, to: /^(smb:|\\\\|\/\/)/i },
	{ key: 'RESTIC_REST_USERNAME', label: 'User', secret: true, to: /^rest:/ },
	{ key: 'RESTIC_REST_PASSWORD', label: 'Password', secret: true, to: /^rest:/ },
	{ key: 'AWS_ACCESS_KEY_ID', label: 'Access key', secret: true, to: /^s3:/ },
	{ key: 'AWS_SECRET_ACCESS_KEY', label: 'Secret key', secret: true, to: /^s3:/ },
	{ key: 'at', label: 'Time of day', hint: '01:00' },
	{ key: 'keep-daily', label: 'Daily backups to keep', hint: '7' },
	{ key: 'keep-weekly', label: 'Weekly backups to keep', hint: '5' },
	{ key: 'keep-monthly', label: 'Monthly backups to keep', hint: '12' },
];
/** @type {Row[]} */
const ALARM = [
	{ key: 'mail', label: 'Mail to', hint: 'anna@example.com ben@example.com', list: true },
	{ key: 'server', label: 'Mail server', hint: 'smtp.example.com' },
	{ key: 'user', label: 'Its user' },
	{ key: 'password', label: 'Its password', secret: true },
	{ key: 'hook', label: 'Web hook', hint: 'https://…', list: true },
];

/** A dialog that needs the profile. @param {string} title @param {boolean} wide @param {(was: string, frame: Dialog) => import('./dom.js').Child[]} view */
export async function withProfile(title, wide, view) {
	/** @type {(frame: Dialog) => import('./dom.js').Child[]} */
	let content = () => [said(null)];
	const self = dialog(title, frame => content(frame), { wide, tall: true });
	content = await readProfile().then(
		was => (/** @type {Dialog} */ frame) => view(was, frame),
		error => () => [h('p', { class: 'error', role: 'alert' }, error.message)],
	);
	self.draw();
}

/**
 * Only what was typed changes.
 * @param {string} title @param {string} section @param {Row[]} rows
 * @param {(to: string, test: {disabled: boolean}) => import('./dom.js').Child[]} tests buttons
 */
function form(title, section, rows, tests) {
	/** @type {Record<string, string>} */
	const edits = {};
	withProfile(title, false, (was, frame) => {
		const value = (/** @type {string} */ key) => edits[key] ?? valuesOf(was, section, key).join(' ');
		const shown = rows.filter(row => row.to?.test(value('to').trim()) ?? true),
			edited = shown.filter(row => row.key in edits);
		async function onsubmit(/** @type {Event} */ event) {
			event.preventDefault();
			const secrets = Object.fromEntries(edited.filter(row => row.secret && edits[row.key]).map(row => [row.key, edits[row.key]]));
			let profile = was;
			for (const { key, list } of edited.filter(row => !row.secret))
				profile = withValues(profile, section, key, (list ? edits[key].split(/[,;]?\s+/) : [edits[key].trim()]).filter(Boolean));
			if (await proposeChange(title, { was, profile, secrets: { [section]: secrets } })) frame.close();
		}
		const input = (/** @type {Row} */ { key, label, hint, secret }) => {
			const oninput = typed(text => {
				edits[key] = text;
				frame.draw();
			});
			const type = /password|secret/i.test(key) ? 'password' : 'text';
			const how = secret ? { placeholder: 'unchanged', autocomplete: 'new-password' } : { placeholder: hint, autocomplete: 'off' };
			return h('div', { 'data-key': key }, field(label, h('input', { type, name: key, value: value(key), spellcheck: 'false', oninput, ...how })));
		};
		return [
			h(
				'form',
				{ onsubmit },
				shown.map(input),
				h('p', { class: 'quiet' }, 'Apply first, then test. The profile has more settings.'),
				h('footer', {}, tests(value('to'), { disabled: edited.length > 0 || !rows.some(row => value(row.key)) }), h('button', { class: 'main', disabled: !edited.length }, 'Show the plan')),
			),
		];
	});
}

export const backupForm = () =>
	form('Backups', 'backup', BACKUP, (to, test) => [
		to.startsWith('sftp:') && button('Key', () => showAnswer('The server has to accept this ssh key', run(null, ['cat', '/root/.ssh/id_ed25519.pub']))),
		!/^(usb:|\/[^/])/.test(to) && button('Test', () => showAnswer('Test of the destination', here(['check', '--test-backup'])), test),
		button('Back up now', () => perform({ title: 'Back up all guests', go: 'Back up', words: ['backup', 'now'] }), test),
	]);

/** Any node may be the sender. @param {string[]} nodes */
async function testAlarms(nodes) {
	const answers = await Promise.all(nodes.map(node => run(node, ['ringctl', 'alarm', 'test'], true)));
	return { status: Number(answers.some(a => a.status !== 0)), out: answers.map((a, i) => `${nodes[i]}:\n${a.out || a.err}`).join('\n'), err: '' };
}

/** @param {import('./cluster.js').Cluster} cluster */
export const alarmForm = cluster =>
	form('Alarms', 'alarm', ALARM, (_, test) => [button('Test', () => showAnswer('Test of the alarms', testAlarms(cluster.nodes.map(n => n.name))), test)]);

/** @param {string} label @param {(file: File) => void} take */
export const fileButton = (label, take) =>
	h(
		'label',
		{ class: 'file' },
		h('input', {
			type: 'file',
			onchange(/** @type {{target: HTMLInputElement}} */ { target }) {
				if (target.files?.[0]) take(target.files[0]);
				target.value = '';
			},
		}),
		h('span', {}, label),
	);

/** @typedef {{severity: string, line: number | null, text: string}} Message of `ringlet check --json` */

/** @param {import('./profile.js').Change} change @returns {Promise<import('./ringctl.js').Answer & {messages: Message[]}>} */
async function checkChange(change) {
	const answer = await hereData(['check', '--json'], change);
	/** @type {Message[]} */
	const messages = answer.data.size ? JSON.parse(await answer.data.text()).messages : [];
	const lines = messages.map(m => `${m.line ? `line ${m.line}: ` : ''}${m.severity}: ${m.text}`);
	return { ...answer, messages, out: [...lines, answer.out].join('\n').trim() || (answer.status === 0 ? 'The profile is fine.' : '') };
}

/** A profile's text, with numbered lines. @param {string} was at first @param {string} text now @param {(text: string) => void} take @param {Message[]} [messages] */
export function profileField(was, text, take, messages = []) {
	const numbers = text.split('\n').map((_, i) => {
		const title = messages.find(m => m.severity === 'error' && m.line === i + 1)?.text;
		return h('div', { class: title && 'flawed', title }, i + 1);
	});
	const props = { 'aria-label': 'Profile', rows: numbers.length + 1, wrap: 'off', spellcheck: 'false', oninput: typed(take) };
	return h('div', { class: 'editor' }, h('div', { 'aria-hidden': 'true' }, numbers), h('textarea', props, was));
}

export function editor() {
	/** @type {string | undefined} */
	let text;
	/** @type {Awaited<ReturnType<checkChange>> | null | undefined} */
	let answer;
	/** @type {Record<string, string>} */
	const files = {};
	const secret = { section: '', key: '', value: '' };
	withProfile('Profile', true, (was, frame) => {
		async function check() {
			const section = secret.section.replace(/[[\]]/g, '').trim();
			const change = { was, profile: text ?? was, files, secrets: secret.key ? { [section]: { [secret.key.trim()]: secret.value || null } } : {} };
			answer = null;
			frame.draw();
			answer = await checkChange(change);
			frame.draw();
			frame.element.querySelector('.editor .flawed')?.scrollIntoView({ block: 'nearest' });
			if (answer.status === 0 && (await proposeChange('Change the profile', change))) frame.close();
		}
		async function add(/** @type {File} */ file) {
			if (file.size > FILE_KIB << 10) answer = { status: 1, out: '', err: `${file.name} is too large; the limit is ${FILE_KIB} KiB`, messages: [] };
			else files[file.name] = (await file.text()).replaceAll('\0', ''); // PowerShell writes UTF-16
			frame.draw();
		}
		function edit(/** @type {string} */ value) {
			text = value;
			frame.draw();
		}
		const drop = (/** @type {string} */ name) => button(`${name} ✕`, () => delete files[name] && frame.draw(), { class: 'small', 'aria-label': `Leave out ${name}` });
		const part = (/** @type {string} */ label, /** @type {keyof secret} */ name, type = 'text') =>
			field(label, h('input', { type, autocomplete: 'new-password', oninput: typed(value => Object.assign(secret, { [name]: value })) }));
		return [
			profileField(was, text ?? was, edit, answer?.messages),
			h('div', {}, answer !== undefined && said(answer)),
			h(
				'details',
				{},
				h('summary', {}, 'Add a password to the secrets, or a certificate'),
				h('div', { class: 'three' }, part('Section', 'section'), part('Key', 'key'), part('Value', 'value', 'password')),
				h('p', { class: 'lead' }, fileButton('Add a file that the profile names', add), Object.keys(files).map(drop)),
			),
			h('footer', {}, button('Cancel', frame.close), button('Show the plan', check, { class: 'main', disabled: answer === null })),
		];
	});
}
