// SPDX-License-Identifier: GPL-3.0-or-later
// The drawer with the records of the real ringctl, and with a node that goes silent.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { chmodSync, existsSync, mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { says } from '../browser.mjs';
import { put } from '../files.mjs';
import { see, shoot } from '../harness.mjs';
import { ask } from '../record.mjs';
import { first, records, tell } from '../serve.mjs';
import { writeTrees } from '../trees.mjs';

const start = (page, ...args) =>
	page.ask(
		`import('/cockpit/@localhost/ringlet/model/tasks.js').then(m => m.startTask(null, ${JSON.stringify(args)}))`,
	);
const row = (state, text) =>
	`[...document.querySelectorAll('.task.${state}')].some(t => t.textContent.includes(${JSON.stringify(text)}))`;
const failed = says('Failed');
const RING = '10.254.254.18'; /* the address of whoever types in the tab Shell of another node */

async function cancel() {
	const folder = mkdtempSync(`${tmpdir()}/ringlet-tasks-`);
	const root = `${folder}/node1`;
	writeTrees({ nodes: 3 }, folder);
	for (const place of ['run/ringlet/tasks', 'srv/r1']) mkdirSync(`${root}/${place}`, { recursive: true });
	put(`${root}/proc/self/mounts`, '/dev/drbd0 /srv/r1 ext4 rw 0 0\n');
	put(
		`${folder}/curl`,
		`#!/bin/sh
		while [ "$1" != --output ]; do shift; done
		printf 'HTTP/1.1 200 OK\\nContent-Length: 100\\n' && printf %42s a >"$2"
		while [ -e ${folder} ]; do sleep 0.1; done`,
	);
	put(`${folder}/ssh`, '#!/bin/sh\nexit 255\n');
	for (const program of ['curl', 'ssh']) chmodSync(`${folder}/${program}`, 0o755);
	const { PATH, RINGCTL } = process.env;
	process.env.PATH = `${folder}:${PATH}`;
	first.answer = (argv, _, say) => {
		if (argv[1] === 'tasks')
			return ask(argv.slice(1), root).then(({ status, out, err }) => {
				say(out);
				return { exit: status, message: err };
			});
		if (argv[0] !== 'systemd-run') return null;
		const words = argv.slice(argv.indexOf('run') + 1).map(word => (word === 'ringctl' ? RINGCTL : word));
		const env = { ...process.env, RINGLET_USER: 'anna' };
		spawn(RINGCTL, ['tasks', 'run', '--root', root, ...words, '--root', root], { env }).stdout.on('data', () =>
			tell('', 'any news'),
		);
		return { exit: 0 };
	};
	try {
		const page = await see('healthy#/guests');
		await page.wait(says('5 of 6'));
		await start(page, 'storage', 'download', 'r1', 'https://anna:secret@example.org/a.iso');
		await page.wait("document.querySelector('.task progress')?.value === 42");
		assert.match((await ask(['tasks', '--here'], root)).out, /running +Download a file to r1: .* 42 %/);
		await page.ask("document.querySelector('.task > button').click()");
		await page.click('Cancel the task');
		await page.wait(`${row('cancelled', 'root asked to cancel it')} && !document.querySelector('dialog')`);
		assert.equal(await page.ask(`${failed} || document.body.textContent.includes('secret@')`), false);
		assert.equal(existsSync(`${root}/srv/r1/iso/.a.iso.part`), false);
	} finally {
		process.env.PATH = PATH;
		rmSync(folder, { recursive: true, maxRetries: 9 });
	}
}

/** Only the node says how a task has ended. */
async function states() {
	tell('late', 'begin ringctl guest clone web twin');
	tell('late', 'twin is a clone of web');
	tell('late', 'end 0', { cancelled_by: 'ben' });
	tell('gone', 'begin ringctl backup verify', { state: 'cut-off' });
	tell('safe', 'begin ringctl esxi import esx1 id:1=erp', { cancellable: true, from: RING });
	tell('safe', 'copying erp, disk 1: 42 %, 3 h 05 min left', { percent: 42 });
	tell('unsafe', 'begin ringctl guest rollback web old');
	const page = await see('healthy#/guests', { width: 1440, height: 900 });
	await page.wait(`${row('done', 'finished before it could be cancelled')} && ${row('failed', 'Cut off')}`);
	const buttons = "[...document.querySelectorAll('.task > button')].map(b => b.ariaLabel)";
	assert.deepEqual(await page.ask(buttons), ['Cancel: Import guests from esx1']);
	await shoot(page, 'tasks');
	if (process.env.SHOTS) {
		await page.close();
		const phone = await see('healthy#/guests', { width: 390, height: 800 });
		await phone.wait(row('lasts', 'Import'));
		await phone.ask("document.querySelector('.task:has(button) summary').click()");
		await shoot(phone, 'tasks-phone');
		await phone.click('Cancel: Import guests from esx1');
		await shoot(phone, 'tasks-cancel');
	}
}

async function silence() {
	for (const name of ['web', 'mail']) tell(name, `begin ringctl restore ${name}`, { cancellable: true });
	const page = await see('healthy#/guests');
	await page.wait(says('2 running'));
	first.answer = argv => (argv[1] === 'tasks' ? { exit: null, message: 'disconnected' } : null);
	await page.wait(`${row('unknown', 'node1 does not answer')} && ${says('2 unknown')}`);
	assert.equal(await page.ask(`${failed} || !!document.querySelector('.task > button')`), false);
	records.delete('mail');
	first.answer = () => null;
	await page.wait(`${row('lasts', 'Restore web')} && ${row('unknown', 'Events may have its outcome')}`);
	assert.equal(await page.ask(failed), false);
}

/** Nothing polls a hidden tab, so its return has to. */
async function hiddenTab() {
	const hide = hidden =>
		`Object.defineProperty(document, 'hidden', { value: ${hidden}, configurable: true }),
		document.dispatchEvent(new Event('visibilitychange'))`;
	tell('web', 'begin ringctl restore web');
	const page = await see('healthy#/guests');
	await page.wait(says('1 running'));
	await page.ask(hide(true));
	tell('web', 'end 0');
	await page.ask(hide(false));
	await page.wait(row('done', 'Restore web'));
}

export default { cancel, states, silence, hiddenTab };
