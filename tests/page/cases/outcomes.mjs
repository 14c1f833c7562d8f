// SPDX-License-Identifier: GPL-3.0-or-later
// The page says what has happened: no outcome vanishes, and a failure to ask is no answer.
import assert from 'node:assert/strict';
import { execSync } from 'node:child_process';
import { browser, says } from '../browser.mjs';
import { ran, see } from '../harness.mjs';
import { edit, first, records, taskIn, tell } from '../serve.mjs';
import { workTogether } from '../together.mjs';

const count = selector => `document.querySelectorAll('${selector}').length`;
const AGE = /What you see is from \d{4}-\d\d-\d\d \d\d:\d\d UTC\./;
const NOTE = "document.querySelector('.unanswered').innerText";

/** From now on, the commands that match fail. */
function refuse(pattern) {
	first.answer = argv => (pattern.test(argv.join(' ')) ? { exit: 3, message: 'ringctl: error: timed out' } : null);
}

function finished(id, command, status, more) {
	tell(id, `begin ringctl ${command}`);
	tell(id, `end ${status}`, more);
}

/** A long task fails after short ones have come and gone. The user's own failure of last night is there too. */
async function failureStays() {
	const night = Date.now() / 1000 - 9 * 3600;
	finished('night', 'guest move mail r1', 1, { begun: night, ended: night });
	tell('long', 'begin ringctl guest export web', { begun: night });
	const page = await see('healthy#/guests');
	await page.wait(`${says('1 running')} && ${says('1 failed')} && ${says('Move mail to r1')}`);
	tell('long', 'no room is left');
	tell('long', 'end 1');
	for (const name of ['a', 'b', 'c', 'd']) finished(name, `guest start ${name}`, 0);
	await page.wait(`${says('Start d')} && ${says('2 failed')} && ${says('no room is left')}`);
	assert.equal(await page.ask(`${count('.task.done')} + ' ' + ${says('Start a\n')}`), '3 false');
	await page.click('Dismiss');
	await page.ask('document.body.remove(); location.reload()');
	await page.wait(`${says('Start d')} && !${says('failed')}`);
	await page.click('Tasks');
	await page.wait(`${count('main .task')} === 6 && ${count('main .task.failed')} === 2 && !${says('No answer')}`);
	refuse(/node2-ring ringctl tasks/);
	await page.ask("document.dispatchEvent(new Event('visibilitychange'))");
	await page.wait(says('No answer from node2, so tasks may be missing.'));
}

async function doubleClick() {
	const page = await see('healthy#/guests/trial/hardware');
	const twice = label =>
		page.wait(`(b => b && [b.click(), b.click()])(document.querySelector('[aria-label="${label}"]'))`);
	const begun = [];
	first.answer = argv => {
		if (taskIn(argv)) begun.push(taskIn(argv)[2]);
		return null;
	};
	await page.pick('[aria-label=Autostart]', 'off');
	await page.pick('[aria-label="Backups, snapshots"]', 'off');
	await twice('Save: Backups, snapshots');
	await page.wait(`${count('.task.done')} > 0`);
	await twice('Start trial');
	await page.wait(ran('guest start trial'));
	assert.deepEqual([begun, records.size], [['set', 'start'], 2]);
}

/** Another browser has begun the same task. */
async function alreadyRunning() {
	tell('slow', 'begin ringctl guest start trial');
	const page = await see('healthy#/guests');
	await page.wait(says('1 running'));
	await page.click('Start trial');
	await page.wait(says('The same task is already running.'));
	assert.equal(records.size, 1);
}

async function report() {
	const canPrint = "!document.querySelector('.page-header .main').disabled";
	refuse(/backup status/);
	const page = await see('stored#/backup-report');
	assert.equal(await page.wait(NOTE), 'The state of the backups cannot be read: timed out.');
	assert.equal(await page.ask(`${says('no backups')} || ${canPrint}`), false);
	first.answer = () => null;
	await page.wait(`${says('booted from a backup')} && ${canPrint}`);
	await edit('stored', 'backup status --json', status => Object.assign(status, { known: false, guests: [] }));
	finished('now', 'backup now', 0);
	assert.match(await page.wait(NOTE), AGE);
	assert.equal(await page.ask(`${says('booted from a backup')} && !(${canPrint})`), true);
	await page.close();
	await (await see('healthy#/backup-report')).wait(says('This cluster makes no backups.'));
}

/** Each view keeps what it knew, and says how old that is. */
async function keptWithAge() {
	const page = await see('healthy');
	for (const [address, command, known] of [
		['#/guests/web/hardware', /guest show/, 'Network card 1'],
		['#/guests/web/snapshots', /guest snapshots/, 'installed'],
		['#/guests', /guest list/, '2 CPUs'],
		['#/storage', /storage usage/, 'The rest'],
		['#/storage', /storage list/, 'debian-13.2'],
		['#/events', /ringctl events/, 'before-upgrade'],
		['#/nodes/node2/disks', /node2-ring ringctl status/, 'ZC1207QX'],
	]) {
		first.answer = () => null;
		finished(`before ${command}`, 'scrub', 0);
		await page.go(address);
		await page.wait(`${says(known)} && !${count('.unanswered')}`);
		refuse(command);
		finished(`${command}`, 'guest reboot web', 0);
		if (address === '#/events') await page.click('Refresh');
		assert.match(await page.wait(NOTE), AGE, address);
		assert.ok(await page.ask(says(known)), address);
	}
	assert.equal(await page.ask(count('.tab button:enabled')), 0);
}

async function backupsKept() {
	const page = await see('stored#/guests/web/backups');
	await page.wait(says('2 older backups'));
	refuse(/backup list/);
	finished('start', 'guest start web', 0);
	assert.match(await page.wait(NOTE), AGE);
	assert.ok(await page.ask(says('2 older backups')));
}

/** Only Pacemaker knows all guests, and their last backups. */
async function withoutPacemaker() {
	await edit('stored', 'status --json', status => {
		status.quorum.pacemaker = false;
		status.guests = [];
	});
	const page = await see('stored');
	await page.wait(says('Pacemaker does not answer'));
	assert.doesNotMatch(await page.ask("document.querySelector('.tiles').innerText"), /None yet|No guest/);
	await page.go('#/guests');
	assert.equal(await page.wait("document.querySelector('td.stored').innerText.trim()"), 'unknown');
}

/** The rows of one filter are no answer for another. */
async function filter() {
	const page = await see('healthy#/events');
	await page.wait(says('before-upgrade'));
	first.answer = (argv, _, __, gone) => (argv[1] === 'events' ? gone : null);
	await page.pick('[aria-label=Kind]', 'login');
	await page.wait(`${says('Loading …')} && !${says('before-upgrade')}`);
	first.answer = (argv, _, __, gone) => (argv.includes('--priority=err') ? gone : null);
	await page.go('#/nodes/node1/logs');
	await page.wait(says('SATA link down'));
	await page.pick('[aria-label=Level]', 'err');
	await page.wait(`${says('Loading …')} && !${says('SATA link down')}`);
}

/** The login ends in another tab. Late answers do not hide that, and no node is blamed. */
async function loginEnds() {
	const page = await see('healthy');
	await page.wait("document.title === 'demo: healthy'");
	refuse(/-ring ringctl status/);
	await page.ask('endLogin()');
	await page.wait(says('Log in again'));
	finished('late', 'guest start web', 0);
	await page.wait(ran('guest start web'));
	await page.ask('new Promise(go => setTimeout(go, 2000))'); /* a poll of each node follows */
	assert.deepEqual(
		await page.ask(
			`[${says('Log in again')}, ${says('last status is from')}, ${says('has not sent')}, document.title]`,
		),
		[true, true, false, 'demo: health unknown'],
	);
}

async function startWhileSilent() {
	refuse(/node3-ring ringctl status/);
	const page = await see('importing');
	await page.wait(`${says('node3 has not sent its status')} && document.title === 'demo: in progress'`);
}

async function diskWhileSilent() {
	await edit('remote', 'status --json', status => {
		status.findings = status.findings.filter(f => !f.relayed_from);
	});
	const page = await see('remote');
	const disk = 'document.querySelector(\'.group[data-key="node3/disk-missing/2"]\').innerText';
	await page.wait(disk);
	refuse(/node3-ring ringctl status/);
	await page.wait(says('node3 has not sent its status'));
	assert.match(await page.ask(disk), /as of \d{4}-/);
	assert.equal(await page.ask('document.title'), 'demo: not healthy');
}

async function refusedUploads() {
	const page = await see('healthy#/guests');
	await page.wait(says('5 of 6 running'));
	await page.ask(`window.uploadEnd = () => ({ 'exit-status': 1, message: 'x: error: no room' });
		import('/cockpit/@localhost/ringlet/components/uploads.js')
			.then(m => [...'abc'].forEach(name => m.upload('r1', new File([name], name))))`);
	await page.wait(says('3 failed'));
	assert.doesNotMatch(await page.ask("document.querySelector('.activity header').innerText"), /running/);
}

/** The clicks of the scenario web-together. The drain lasts until the other tasks have begun. */
async function together() {
	first.answer = argv => {
		const command = taskIn(argv)?.slice(1).join(' ');
		if (command?.startsWith('drain')) tell('drain', `begin ringctl ${command}`);
		else if (command?.includes('absent')) finished('absent', command, 1);
		else return null;
		if (records.has('absent')) tell('drain', 'end 0');
		return { exit: 0 };
	};
	const onNode = command =>
		command.startsWith('printf')
			? execSync(`export TZ=UTC; ${command}`, { encoding: 'utf8' })
			: JSON.stringify({ tasks: [...records.values()] });
	const one = await see('healthy', { zone: 'Asia/Tokyo' });
	const other = browser(process.argv[2]);
	try {
		await one.wait(says('Healthy'));
		const two = await other.open(await one.ask('location.href'), { zone: 'America/New_York' });
		await two.wait(says('Healthy'));
		await workTogether(one, two, 'web', onNode);
	} finally {
		other.close();
	}
}

export default {
	together,
	failureStays,
	doubleClick,
	alreadyRunning,
	report,
	keptWithAge,
	backupsKept,
	withoutPacemaker,
	filter,
	loginEnds,
	startWhileSilent,
	diskWhileSilent,
	refusedUploads,
};
