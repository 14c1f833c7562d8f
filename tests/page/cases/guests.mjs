// SPDX-License-Identifier: GPL-3.0-or-later
// The list of guests, a guest's page, and the form for a new one.
import assert from 'node:assert/strict';
import { says } from '../browser.mjs';
import { closeAll, snapshotDeeds } from '../clicks.mjs';
import { rewrite, silent, tell } from '../serve.mjs';
import { see, shoot } from '../visit.mjs';

const offers = (page, text) => page.ask(`[...document.querySelectorAll('dialog button')].some(b => b.textContent === '${text}')`);
const done = (page, words) => page.wait(`document.querySelector('.told')?.innerText === 'done: guest|${words}'`);
const labelled = label => `[aria-label="${label}"]`;

async function healthy() {
	const page = await see('healthy#/guests');
	await page.wait(says('5 of 6 run'));
	assert.equal(await page.ask('document.title'), 'demo: healthy');
	await page.click('Start trial');
	await page.wait(says('trial runs'));

	await page.click('Console of print-server'); // it has no screen
	await page.wait(says('The console cannot be shown: xterm.js is not there'));
	page.faults.length = 0;
	await closeAll(page);

	await page.click('New guest');
	await page.type('dialog input', 'mail');
	await page.wait(says('A guest of this name already exists.'));
	await page.ask("document.querySelectorAll('dialog [name=system]')[1].click()");
	await page.wait(says('Disk and network'));
	assert.equal(await page.ask("[...document.querySelectorAll('dialog .three input')].map(i => i.value).join()"), '4,2,64');
	await page.choose(process.execPath);
	await page.wait(says('not enough room on r1'));
	assert.deepEqual(page.faults, []);
	await page.close();
}

/** Figures, the search, and a guest's own view. */
async function daily() {
	const page = await see('healthy#/guests');
	await page.wait(says('192.0.2.186'));
	await page.click('Sort by Memory');
	await page.wait("document.querySelector('.guest:last-child').dataset.key === 'trial'");
	const address = await page.ask("document.querySelector('[data-key=print-server] .state').innerText");
	for (const key of ['/', ...address, 'Enter']) await page.press(key);
	await page.wait("document.querySelector('dialog h2').innerText === 'print-server' && document.querySelectorAll('figure').length === 4");
	const memory = part => page.ask(`document.querySelectorAll('figure')[1].querySelector('${part}').innerText`);
	assert.equal(await memory('p'), `at most ${await memory('span')}`); // the history does not have the present figure yet
	await shoot(page, 'guest');
	await page.click('Settings');
	await page.type(labelled('Memory'), '4');
	await page.press('Enter');
	await done(page, 'set|print-server|--memory|4096M');
	assert.deepEqual([await offers(page, 'Screen'), await offers(page, 'Eject …')], [false, false]);
	assert.equal(await page.ask(`document.querySelector('${labelled('Firmware')}')`), null); // it runs
	await closeAll(page);

	await page.ask("(i => { i.value = ''; i.oninput({ target: i }); })(document.querySelector('.guests input'))");
	await page.click('trial');
	await page.click('Settings');
	for (const [field, value, go, words] of [
		['CD', '/srv/r1/iso/virtio-win.iso', 'Insert: CD', '--iso|/srv/r1/iso/virtio-win.iso'],
		['Boot device 1', 'cd1', 'Save: Boot order', '--boot|cd1,disk1'],
		['Card 2', 'br0', 'Add: Card 2', '--network|2=br0'],
		['Starts after', 'mail', 'Save: Starts after', '--after|mail'],
		['Backups, snapshots', 'off', 'Save: Backups, snapshots', '--freeze|off'],
	]) {
		await page.pick(labelled(field), value);
		await page.click(go);
		await done(page, `set|trial|${words}`);
	}
	assert.equal(await offers(page, 'Eject …'), true);
	await shoot(page, 'settings');
	await closeAll(page);

	const deeds = snapshotDeeds(page, 'web');
	silent.add('ringctl guest snapshots web --json'); // it is asked again
	assert.match(await deeds.snapshot('before'), /guest.snapshot.web.before$/);
	assert.match(await deeds.rollback('before'), /guest.rollback.web.before.--yes$/);
	assert.match(await deeds.rollback('installed'), /--yes.--force$/);
	assert.match(await deeds.clone('twin', 'before'), /guest.clone.web.twin.--snapshot.before$/);
	await closeAll(page);

	/* A switch-over that was typed logs its end twice. */
	for (const [facility, text] of [['10', 'root: ringctl home r1'], ['10', 'r1 is home'], ['3', 'home r1: r1 is home'], ['10', 'end 0']])
		tell('', text, { SYSLOG_IDENTIFIER: 'ringctl', SYSLOG_FACILITY: facility, _PID: '7' });
	const typed = 'document.querySelector(\'.task.done[data-key="node1 7"]\')';
	assert.ok((await page.wait(`${typed}.offsetHeight`)) < 40);
	await page.ask(`${typed}.querySelector('summary').click()`);
	assert.equal(await page.ask(`${typed}.innerText.match(/r1 is home/g).length`), 1);
	await shoot(page, 'tasks');
	assert.deepEqual(page.faults, []);
	await page.close();
}

/** What needs a guest that is off, and what does not. */
async function changes() {
	await rewrite('healthy', 'guest show web --json', /"after": *null/, '"after": "files"');
	const page = await see('healthy#/guests'),
		asked = 'dialog:last-of-type input[type=text]',
		alone = "document.querySelectorAll('dialog').length === 1";
	for (const label of ['web', 'Settings']) await page.click(label);
	for (const [field, words] of [['Size of disk 1', '--disk|1=61440M'], ['Start delay', '--start-delay|60']]) {
		await page.type(labelled(field), '60');
		await page.click(`Save: ${field}`);
		await done(page, `set|web|${words}`);
	}
	assert.deepEqual([await offers(page, 'Rename …'), await offers(page, 'Add a TPM …')], [false, false]);
	await shoot(page, 'running');
	await closeAll(page);

	for (const label of ['trial', 'Settings', 'Add a TPM …']) await page.click(label);
	await shoot(page, 'tpm');
	await page.click('Add TPM');
	await done(page, 'set|trial|--tpm');
	await page.type(labelled('Disk 2'), '1');
	await page.click('Add: Disk 2');
	await done(page, 'set|trial|--disk|2=1024M');
	await page.click('Remove disk 3');
	assert.ok(await page.ask("document.querySelector('dialog:last-of-type .main').disabled"));
	await page.type(asked, 'trial');
	await shoot(page, 'remove-disk');
	await page.click('Remove disk');
	await done(page, 'set|trial|--disk|3=none|--yes');
	await page.click('Rename …');
	await page.type(asked, 'web');
	await page.wait(says('A guest of this name already exists.'));
	await page.type(asked, 'shop');
	await shoot(page, 'rename');
	await page.click('Rename');
	await page.wait(`${alone} && document.querySelector('dialog h2').innerText === 'shop'`);
	assert.deepEqual(page.faults, []);
	await page.close();
}

async function cloud() {
	const page = await see('healthy#/guests');
	await page.click('New guest');
	await page.type('dialog input', 'wiki');
	await page.pick('dialog label:nth-of-type(3) select', '/srv/r1/iso/debian-13-genericcloud-amd64.qcow2');
	await page.type('[name=ip]', '192.0.2.50');
	assert.equal(await page.ask("document.querySelector('dialog form').checkValidity()"), false);
	await shoot(page, 'cloud');
	for (const [key, value] of Object.entries({ ip: '192.0.2.50/24 ', gateway: '192.0.2.9', dns: '192.0.2.8', user: 'ann' }))
		await page.type(`[name=${key}]`, value);
	await page.click('Create');
	await page.wait("document.querySelector('.task.done .what').title.endsWith('--ip 192.0.2.50/24 --gateway 192.0.2.9 --dns 192.0.2.8 --user ann')");
	for (const label of ['web', 'Clone …']) await page.click(label);
	await page.type('[name=ip]', '192.0.2.51/24');
	await shoot(page, 'clone');
	await page.click('Clone');
	await done(page, 'clone|web|web-clone|--ip|192.0.2.51/24');
	assert.deepEqual(page.faults, []);
	await page.close();
}

/** Typed commands are known only from the audit log. A guest may be busy, or wait, without any task. */
async function audited() {
	const busy = text => rewrite('healthy', 'guest show mail --json', /"busy": *(null|"[^"]*")/, `"busy": ${JSON.stringify(text)}`);
	const log = (pid, text) => tell('', text, { SYSLOG_IDENTIFIER: 'ringctl', _PID: pid });
	await busy('backup since 01:00, pid 812');
	for (const [words, end] of [['kernel accept', 0], ['volumes stop', 1], ['backup restic forget --keep-last 3', 0], ['backup now mail']]) {
		log(words, `root from 192.0.2.77 port 50022: ringctl ${words}`);
		if (end !== undefined) log(words, `end ${end}`);
	}
	log('9', 'root (internal): ringctl apply');
	const page = await see('healthy#/guests');
	await page.wait(says('backup now mail'));
	await page.wait(says('backup restic forget --keep-last 3'));
	assert.equal(await page.ask(says('apply')), false);
	await shoot(page, 'audit');
	await page.click('mail');
	log('backup now mail', 'end 0');
	await page.wait(says('backup now mail: done (typed on node1 by root from 192.0.2.77)'));
	await page.wait(says('Busy: backup since 01:00, pid 812'));
	await shoot(page, 'busy');
	await busy(null);
	await page.wait(`!${says('Busy:')}`);

	await rewrite('healthy', 'guest list --json', /("mail".*?)"running"/, '$1"waiting"');
	log('9', 'any news');
	await page.wait(says('waits for another guest'));
	assert.deepEqual([await offers(page, 'Start'), await offers(page, 'Shut down …')], [true, true]);
	await shoot(page, 'waiting');
	await rewrite('healthy', 'guest list --json', '"waiting"', '"running"');
	await page.close();
}

export default { healthy, daily, changes, cloud, audited };
