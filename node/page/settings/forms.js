// SPDX-License-Identifier: GPL-3.0-or-later
// Forms that change the profile, and an editor for its text. Unsaved input survives a change of page.
import { runHereForData, jobKey, resultView } from '../components/job.js';
import { decodePem } from '../model/decode.js';
import { button, field, h, onValue } from '../ui/dom.js';
import { card, empty, select } from '../ui/layout.js';
import { helpLink } from '../ui/manual.js';
import { query, redraw } from '../ui/router.js';
import { proposeChange, readProfile, valuesOf, withValues } from './profile.js';

/** @import { Cluster } from '../model/cluster.js' */
/** @import { CommandResult } from '../model/ringctl.js' */
/** @import { Child } from '../ui/dom.js' */
/** @import { Page } from '../ui/router.js' */
/** @import { Change } from './profile.js' */

/**
 * @typedef {(key: string, saved?: boolean) => string} Values what the form shows; saved: what the profile has
 * @typedef {object} Row
 * @property {string} key
 * @property {string} label
 * @property {string} [hint]
 * @property {boolean} [list] each word becomes a line
 * @property {boolean} [phrases] each part between semicolons becomes a line
 * @property {boolean} [secret] it goes to the secrets
 * @property {string} [shows] in place of the key's value
 * @property {boolean} [wide]
 * @property {string[][]} [options] value and text of each
 * @typedef {object} Form
 * @property {string} title
 * @property {string} section of the profile
 * @property {string} about
 * @property {string} manual
 * @property {(value: Values, cluster: Cluster) => Row[]} rows
 * @property {(value: Values, props: {disabled: boolean}, cluster: Cluster) => Child[]} [tests] buttons
 * @property {(profile: string, value: Values) => string} [finish] adjusts the new profile at the end
 */

const FILE_KIB = 64;

/**
 * Makes a page whose view needs the profile's text. It reloads the profile after each job.
 * @param {(was: string, cluster: Cluster) => HTMLElement} view
 * @returns {Page}
 */
export const profilePage = view => () => {
	const profile = query(() => readProfile().catch((/** @type {Error} */ error) => error));
	return cluster => {
		const was = profile(jobKey());
		return [
			typeof was === 'string'
				? view(was, cluster)
				: was
					? h('p', { class: 'error', role: 'alert' }, was.message)
					: empty('Loading …'),
		];
	};
};

/** A profile may write a switch in several ways. @param {string} value */
const optionOf = value => value.replace(/^(on|yes|true)$/i, 'on').replace(/^(off|no|false)$/i, 'off');

/** @param {Row} row @param {string} value @param {(text: string) => void} take */
function control({ key, label, hint, secret, wide, options }, value, take) {
	const type = /password|secret|account_key/i.test(key) ? 'password' : 'text';
	const how = secret
		? { placeholder: 'unchanged', autocomplete: 'new-password' }
		: { placeholder: hint, autocomplete: 'off' };
	const input = options
		? select(label, options, optionOf(value), take)
		: h('input', { type, name: key, value, spellcheck: 'false', oninput: onValue(take), ...how });
	return h('div', { 'data-key': key, class: wide && 'wide' }, field(label, input));
}

/** The values for the profile. @param {Row} row @param {string} text as typed */
const linesOf = ({ list, phrases }, text) =>
	(list ? text.split(/[,;]?\s+/) : phrases ? text.split(';') : [text]).map(line => line.trim()).filter(Boolean);

/** Makes the page for a form. It changes only the keys that the user has edited. @param {Form} form */
export function formPage({ title, section, about, manual, rows, tests, finish }) {
	/** @type {Record<string, string>} */
	let edits = {};
	const discard = () => {
		edits = {};
		redraw();
	};
	return profilePage((was, cluster) => {
		const value = (/** @type {string} */ key, saved = false) =>
			(saved ? null : edits[key]) ?? valuesOf(was, section, key).join(' ');
		const shown = rows(value, cluster);
		const edited = shown.filter(row => row.key in edits);
		async function onsubmit(/** @type {Event} */ event) {
			event.preventDefault();
			const secrets = edited.filter(row => row.secret && edits[row.key]).map(row => [row.key, edits[row.key]]);
			let profile = was;
			for (const row of edited.filter(({ secret }) => !secret))
				profile = withValues(profile, section, row.key, linesOf(row, edits[row.key]));
			profile = finish?.(profile, value) ?? profile;
			if (
				await proposeChange(title, {
					was,
					profile,
					secrets: secrets.length ? { [section]: Object.fromEntries(secrets) } : {},
				})
			)
				discard();
		}
		const textOf = (/** @type {Row} */ { key, phrases, shows }) =>
			shows ?? (phrases ? (edits[key] ?? valuesOf(was, section, key).join('; ')) : value(key));
		const fields = shown.map(row =>
			control(row, textOf(row), text => {
				edits[row.key] = text;
				redraw();
			}),
		);
		const footer = h(
			'footer',
			{},
			tests?.(value, { disabled: edited.length > 0 || !shown.some(row => value(row.key)) }, cluster),
			edited.length > 0 && button('Discard', discard),
			h('button', { class: 'main', disabled: !edited.length }, 'Save …'),
		);
		return card(
			[title, helpLink(manual)],
			h('p', { class: 'quiet' }, about),
			h('form', { onsubmit }, h('div', { class: 'fields' }, fields), footer),
		);
	});
}

/** A button that picks a file, or several. @param {string} label @param {(...files: File[]) => void} take */
export const fileButton = (label, take, multiple = false) =>
	h(
		'label',
		{ class: 'file' },
		h('input', {
			type: 'file',
			multiple,
			onchange(/** @type {{target: HTMLInputElement}} */ { target }) {
				if (target.files?.[0]) take(...target.files);
				target.value = '';
			},
		}),
		h('span', {}, label),
	);

/** @typedef {{severity: string, line: number | null, text: string}} Message of `ringlet check --json` */

/** @param {Change} change @returns {Promise<CommandResult & {messages: Message[]}>} */
async function checkChange(change) {
	const answer = await runHereForData(['check', '--json'], change);
	/** @type {Message[]} */
	const messages = answer.data.size ? JSON.parse(await answer.data.text()).messages : [];
	const lines = messages.map(m => `${m.line ? `line ${m.line}: ` : ''}${m.severity}: ${m.text}`);
	return {
		...answer,
		messages,
		out: [...lines, answer.out].join('\n').trim() || (answer.status === 0 ? 'The profile is fine.' : ''),
	};
}

/**
 * A text area for a profile, with line numbers that mark errors.
 * @param {string} was at first
 * @param {string} text now
 * @param {(text: string) => void} take
 * @param {Message[]} [messages]
 */
export function profileField(was, text, take, messages = []) {
	const numbers = text.split('\n').map((_, i) => {
		const title = messages.find(m => m.severity === 'error' && m.line === i + 1)?.text;
		return h('div', { class: title && 'invalid', title }, i + 1);
	});
	const props = {
		'aria-label': 'Profile',
		value: text,
		rows: numbers.length + 1,
		wrap: 'off',
		spellcheck: 'false',
		oninput: onValue(take),
	};
	return h('div', { class: 'editor' }, h('div', { 'aria-hidden': 'true' }, numbers), h('textarea', props, was));
}

/** Makes the tab that edits the whole profile as text. */
export function editorPage() {
	/** @type {{was: string, text: string} | undefined} */
	let draft;
	/** @type {Awaited<ReturnType<checkChange>> | null | undefined} */
	let answer;
	/** @type {Record<string, string>} */
	let files = {};
	const secret = { section: '', key: '', value: '' };
	function discard() {
		draft = undefined;
		answer = undefined;
		files = {};
		Object.assign(secret, { section: '', key: '', value: '' });
		redraw();
	}
	return profilePage(current => {
		const { was, text } = draft ?? { was: current, text: current };
		async function check() {
			const section = secret.section.replace(/[[\]]/g, '').trim();
			const change = {
				was,
				profile: text,
				files,
				secrets: secret.key ? { [section]: { [secret.key.trim()]: secret.value || null } } : {},
			};
			answer = null;
			redraw();
			answer = await checkChange(change);
			redraw();
			queueMicrotask(() => document.querySelector('.editor .invalid')?.scrollIntoView({ block: 'nearest' }));
			if (answer.status === 0 && (await proposeChange('Change the profile', change))) discard();
		}
		async function add(/** @type {File} */ file) {
			try {
				if (file.size > FILE_KIB << 10) throw new Error(`it is too large; the limit is ${FILE_KIB} KiB`);
				files[file.name] = decodePem(new Uint8Array(await file.arrayBuffer()));
			} catch (error) {
				const err = `${file.name}: ${/** @type {Error} */ (error).message}`;
				answer = { status: 1, out: '', err, messages: [] };
			}
			redraw();
		}
		function edit(/** @type {string} */ value) {
			draft = { was, text: value };
			redraw();
		}
		const drop = (/** @type {string} */ name) =>
			button(
				`${name} ✕`,
				() => {
					delete files[name];
					redraw();
				},
				{
					class: 'small',
					'aria-label': `Leave out ${name}`,
				},
			);
		const part = (/** @type {string} */ label, /** @type {keyof secret} */ name, type = 'text') =>
			field(
				label,
				h('input', {
					type,
					value: secret[name],
					autocomplete: 'new-password',
					oninput: onValue(value => (secret[name] = value)),
				}),
			);
		return card(
			['Profile', helpLink('reference/profile.md', 'All keys')],
			profileField(was, text, edit, answer?.messages),
			h('div', {}, answer !== undefined && resultView(answer)),
			h(
				'details',
				{},
				h('summary', {}, 'Add a password to the secrets, or a certificate'),
				h(
					'div',
					{ class: 'three' },
					part('Section', 'section'),
					part('Key', 'key'),
					part('Value', 'value', 'password'),
				),
				h(
					'p',
					{ class: 'lead' },
					fileButton('Add a file that the profile names', add),
					Object.keys(files).map(drop),
				),
			),
			h(
				'footer',
				{},
				button('Discard', discard),
				button('Save …', check, { class: 'main', disabled: answer === null }),
			),
		);
	});
}
