// SPDX-License-Identifier: GPL-3.0-or-later
// Tabs of Settings. here.mjs tries them with the real ringlet.
import assert from 'node:assert/strict';
import { Buffer } from 'node:buffer';
import { says } from '../browser.mjs';
import { agree, answer, open, planCrash, upload } from '../manage.mjs';
import { first } from '../serve.mjs';
import { see, shoot } from '../harness.mjs';

/** An upload and its failure outlive a visit elsewhere, but the choice to erase does not. */
async function media() {
	let sum = 'old-sum';
	first.answer = (argv, _, say) => {
		if (argv[0] === 'mv') sum = 'new-sum';
		if (argv.includes('-rf')) sum = '';
		const text = { sha256sum: sum, stat: '9000000 4096' }[argv[0]];
		if (!text) return null;
		say(text);
		return { exit: 0 };
	};
	const page = await see('dead#/settings/media-and-releases');
	async function uploadAndLeave() {
		await page.ask('window.finish = null; window.uploadEnd = () => new Promise(end => (finish = end))');
		await upload(page, new URL(import.meta.url).pathname);
		await page.pick('[name=existing]', 'erase');
		await page.wait('!!finish');
		await page.go('#/nodes');
	}
	await page.wait(says('old-sum'));
	await uploadAndLeave();
	await page.ask("finish({ 'exit-status': 1, message: 'No space left' })");
	await page.wait("!document.querySelector('.upload')");
	await page.ask('history.back()');
	await answer(page, /No space left/, true);

	await uploadAndLeave();
	await page.ask('history.back()');
	await page.wait(`${says('Uploading: ')} && !${says('old-sum')} && document.querySelector('main .main').disabled`);
	assert.deepEqual(await page.ask("[...document.querySelectorAll('main select')].map(s => s.value)"), [
		'node3',
		'refuse',
	]);
	await page.ask('finish()');
	await page.wait(says('new-sum'));
	await page.click('Delete it');
	await page.wait(says('needs ringlet-base.iso'));
}

/** A job that cannot be read is not shown as none. */
async function job() {
	first.answer = argv => (argv.join(' ') === 'ringlet here job' ? { exit: 1, message: 'Input/output error' } : null);
	const page = await see('healthy#/settings/last-job');
	await page.wait(says('Input/output error'));
	first.answer = () => null;
	await open(page, 'Last job');
	await page.wait(says('There is no job'));
}

/** Setting up backups ends with the download of the secrets. */
async function secrets() {
	const done = {
		command: 'apply',
		by: 'root',
		time: 1,
		driver: 'node1',
		state: 'done',
		log: '+ [backup] to = usb:a',
	};
	first.answer = (argv, _, say) => {
		const line = argv.join(' ');
		if (!line.includes('ringlet here ')) return null;
		say(line.endsWith('here job') ? JSON.stringify(done) : `\n${Buffer.from('archive').toString('base64')}`);
		return { exit: 0 };
	};
	const page = await see('unsaved#/settings/last-job');
	await page.wait(says('One step is left'));
	await shoot(page, 'last-step');
	await page.ask('HTMLAnchorElement.prototype.click = function () { window.savedAs = this.download; }');
	await page.click('Download profile and secrets');
	await answer(page, /downloads \w+\.tar/);
	assert.match(await page.ask('savedAs'), /^\w+\.tar$/);
	await page.click('Close');
	await page.go('#/');
	await page.wait(`${says('Not healthy')} && ${says('Download profile and secrets')}`);
	await shoot(page, 'unsaved');
}

/** The node that serves the page crashes, and is back only after the end. */
async function crash() {
	const running = { command: 'rehearse', by: 'root', time: 1, driver: 'node3', crashes: 'node1', state: 'running' };
	const plan = '  a step\n'.repeat(40) + '  node1 crashes, and comes back\n    real guests that crash with it: db';
	const asked = [];
	let [here, there] = [null, null];
	first.answer = (argv, _, say) => {
		const line = argv.join(' ');
		if (!line.includes('ringlet here ')) return null;
		if (line.endsWith('here job')) say(JSON.stringify(line.includes('root@node3-ring') ? there : here));
		else asked.push(argv.slice(2).join(' '));
		if (argv.includes('--plan')) say(plan);
		else if (argv.includes('--crash')) here = running;
		return { exit: 0 };
	};
	let page = await see('healthy');
	await open(page, 'Rehearse a crash …');
	await page.pick('dialog select', 'node1');
	await page.wait(says('your login will end'));
	await shoot(page, 'crash-node');
	await page.click('Cancel');
	await planCrash(page, 'node1');
	await shoot(page, 'crash-plan');
	await agree(page, 'Crash node1');
	const words = 'rehearse --crash --only node1 --confirm node1';
	assert.deepEqual(asked, [`${words} --plan`, words]);
	await page.ask('window.fetch = () => Promise.reject(new Error())');
	await page.wait(says('The rehearsal crashes it, and node3 carries on'));
	assert.match(await page.ask("document.querySelector('.lost a:last-of-type').href"), /#\/settings\/last-job$/);
	await shoot(page, 'crash-away');

	here = { ...running, state: 'silent' };
	page = await see('healthy#/settings/last-job');
	await page.wait(`${says('node3 has gone silent')} && ${says('Dismiss')} && !${says('Continue')}`);
	there = { ...running, state: 'failed', report: '<html>' };
	page = await see('healthy#/settings/last-job');
	await page.wait(`${says('The rehearsal has failed')} && ${says('Download the report')}`);
}

/** A report with a gap is downloaded, and the gap is named. A failure downloads nothing. */
async function support() {
	const page = await see('dead#/settings');
	await page.ask('window.saved = []; URL.createObjectURL = blob => (saved.push(blob), "#/settings")');
	await page.ask('HTMLAnchorElement.prototype.click = function () { window.savedAs = this.download; }');
	first.answer = argv => (argv[1] === 'support' ? { exit: 3, message: 'Input/output error' } : null);
	await open(page, 'Download support report');
	await answer(page, /Input\/output error/, true);
	assert.equal(await page.ask('saved.length'), 0);

	first.answer = (argv, _, say) => {
		if (argv.join(' ') !== 'ringctl support --output=- --json') return null;
		const missing = [{ node: 'node3', text: 'could not collect anything (No route to host)' }];
		say(JSON.stringify({ missing, text: 'the report on <node1>', contact: 'help@example.org' }));
		return { exit: 1 };
	};
	await open(page, 'Download support report');
	await answer(page, /^node3: could not collect anything.*downloads ringlet-support.txt.* to help@example.org\.$/s);
	await shoot(page, 'support');
	assert.equal(await page.ask('savedAs'), 'ringlet-support.txt');
	assert.equal(await page.ask('saved[0].text()'), 'the report on <node1>');
}

/** A profile may write "yes" for "on", and "no" for "off". */
async function switches() {
	first.answer = (argv, _, say) => {
		if (argv.join(' ') !== 'ringlet here profile') return null;
		say('[backup]\nboot-test = No\n[alarm]\nheartbeat-findings = yes\n');
		return { exit: 0 };
	};
	const page = await see('healthy#/settings/backups');
	await page.wait("document.querySelector('[data-key=boot-test] select').value === 'off'");
	await page.go('#/settings/alarms');
	await page.wait("document.querySelector('[data-key=heartbeat-findings] select').value === 'on'");
}

export default { switches, media, job, secrets, crash, support };
