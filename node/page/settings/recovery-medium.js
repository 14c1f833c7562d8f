// SPDX-License-Identifier: GPL-3.0-or-later
// Makes the one medium that brings the cluster back after a total loss.
import { downloadFile } from '../components/download.js';
import { resultView, runHereForData } from '../components/job.js';
import { dialog } from '../ui/dialog.js';
import { button, field, h, onValue } from '../ui/dom.js';
import { card } from '../ui/layout.js';
import { helpLink } from '../ui/manual.js';
import { redraw } from '../ui/router.js';

/** @import { CommandResult } from '../model/ringctl.js' */
/** @import { Dialog } from '../ui/dialog.js' */

let passphrase = '';
let making = false;
/** @type {CommandResult | undefined} */
let answer;

/** Resolves to true if the user has noted the passphrase. @param {string} text @returns {Promise<boolean>} */
const teach = text =>
	new Promise(end => {
		const view = (/** @type {Dialog} */ { close }) => [
			h('p', {}, 'Write it down now, with the dots. It is stored nowhere, and the medium is useless without it.'),
			h('pre', { class: 'words' }, text),
			h(
				'footer',
				{},
				button(
					'I have written it down',
					() => {
						end(true);
						close();
					},
					{ class: 'main' },
				),
			),
		];
		dialog('The passphrase of the recovery medium', view, { closed: () => end(false) });
	});

/** As lib/sys/os/password.c does: 80 bits, in letters that most keyboards have in the same place. */
const makeUp = () =>
	[...window.crypto.getRandomValues(new Uint8Array(23))]
		.map((byte, i) => (i % 6 === 5 ? '.' : 'bcdefghiknprstux'[byte % 16]))
		.join('');

/** @returns {Promise<CommandResult>} */
async function make() {
	const result = await runHereForData(['recovery-medium', '--json', '--passphrase-file', '-'], undefined, passphrase);
	if (result.status !== 0) return result;
	const made = JSON.parse(await result.data.text());
	passphrase = '';
	const file = `${made.cluster}-recovery.iso`;
	await downloadFile(null, `/root/.ringlet/media/${file}`);
	const out = `The browser downloads ${file}. Write it to a USB stick, and keep that off site.`;
	return { ...result, out: `${result.out}\n\n${out}`.trim() };
}

/** The nodes record the medium as soon as it is made, so its passphrase has to be known before. */
async function start() {
	if (!passphrase) {
		const madeUp = makeUp();
		if (!(await teach(madeUp))) return;
		passphrase = madeUp;
	}
	making = true;
	redraw();
	answer = await make().catch(error => ({ status: 1, out: '', err: error.message }));
	making = false;
	redraw();
}

/** @param {boolean} hasBase */
export const recoveryCard = hasBase =>
	card(
		['Recovery medium', helpLink('backup.md#what-to-keep-off-site')],
		h(
			'p',
			{ class: 'quiet' },
			'After a fire or theft, this one ISO and the backups bring the cluster back on any servers. ' +
				'It has profile, secrets and release, and a passphrase protects it.',
		),
		h(
			'div',
			{ class: 'fields' },
			field(
				'Passphrase',
				h('input', {
					name: 'passphrase',
					type: 'text',
					autocomplete: 'off',
					spellcheck: 'false',
					placeholder: 'Empty: one is made up',
					value: passphrase,
					disabled: making,
					oninput: onValue(value => (passphrase = value)),
				}),
			),
		),
		making ? h('p', { class: 'quiet', role: 'status' }, 'Making the medium …') : answer && resultView(answer),
		h('footer', {}, button('Make the recovery medium', start, { disabled: !hasBase || making })),
	);
