// SPDX-License-Identifier: GPL-3.0-or-later
// The page in headless Chromium: try.mjs CHROMIUM. What a person sees first of a cluster, and what happens after a click.
import assert from 'node:assert/strict';
import { ago } from '../../node/page/words.js';
import { browser, says } from './browser.mjs';
import { closeAll, snapshotDeeds } from './clicks.mjs';
import { health } from './health.mjs';
import { rewrite, server, silent, tell } from './serve.mjs';

await new Promise(ready => {
	server.listen(0, '127.0.0.1', () => ready(null));
});
const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
const chromium = browser(process.argv[2]);
const see = (world, how) => chromium.open(`http://127.0.0.1:${port}/?world=${world}`, how);

const shoot = (page, name) => process.env.SHOTS && page.shoot(`${process.env.SHOTS}/${name}.png`);
const offers = (page, text) => page.ask(`[...document.querySelectorAll('dialog button')].some(b => b.textContent === '${text}')`);
const done = (page, words) => page.wait(`document.querySelector('.told')?.innerText === 'done: guest|${words}'`);
const labelled = label => `[aria-label="${label}"]`;

async function healthy() {
	const page = await see('healthy');
	await page.wait(says('5 of 6 run'));
	await page.wait(says('passed, 3 days ago'));
	assert.equal(await page.ask('document.title'), 'demo: healthy');
	await page.click('Start trial');
	await page.wait(says('trial runs'));

	await page.click('Console of print-server'); // it has no screen
	await page.wait(says('The console cannot be shown: xterm.js is not there'));
	page.faults.length = 0;
	await closeAll(page);

	await page.click('node1: 2 guests');
	await page.click('Drain, restart, power off …');
	await page.wait("!document.querySelector('dialog:last-of-type button.main').disabled"); // ringctl has said what it would do
	await page.click('Cancel');
	await page.wait("document.querySelectorAll('dialog').length === 1"); // it goes a moment later

	await page.click('Close');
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
	const page = await see('healthy');
	await page.wait("document.querySelectorAll('.carried.yes').length === 3");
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
	const page = await see('healthy'),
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
	const page = await see('healthy');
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
	const page = await see('healthy');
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

/** Each deed is two clicks away from a guest's backups. */
async function stored() {
	const page = await see('stored');
	const alone = "document.querySelectorAll('dialog').length === 1";
	await page.click('web');
	await page.click('Backups');
	await page.wait(says('2 older backups'));
	for (const [first, second, words] of [
		['Back up now …', 'Back up', 'backup|now|web'],
		['Get files: web of 2026-12-22 01:00', 'Attach', 'backup|attach|web|--at|2026-12-22 01:00'],
		['Detach …', 'Detach', 'backup|detach|web'],
		['Restore a copy: web of 2026-12-23 01:00', 'Restore', 'restore|web|--at|2026-12-23 01:00|--as|web-old'],
		['Restore: web of 2026-12-21 01:00', 'Replace web', 'restore|web|--at|2026-12-21 01:00|--replace'],
	]) {
		await page.click(first);
		await shoot(page, `backups-${second}`);
		await page.click(second);
		await page.wait(`${alone} && document.querySelector('.told').innerText.includes('done: ${words}')`);
	}
	await page.click('Close');
	await page.wait("!document.querySelector('dialog')");
	await page.click('Restore …');
	await page.click('Restore: shop of 2026-12-12 01:00');
	await page.click('Restore');
	await page.wait(says('done: restore|shop|--at|2026-12-12 01:00'));
	assert.deepEqual(page.faults, []);
	await page.close();
}

async function imported() {
	const page = await see('empty');
	await page.wait(says('There are no guests yet.'));
	await page.wait(says('1.9 GiB free'));
	await page.click('New guest');
	assert.equal(await page.ask("document.querySelector('.three > :last-child input').value"), '1');
	await closeAll(page);
	await page.click('Import');
	await page.type('dialog input', 'shop');
	await page.type('dialog [name=url]', 'file:///shop.ova');
	await page.wait(says('only URLs with http:// or https://'));
	await page.ask(`(input => {
		const chosen = new DataTransfer();
		chosen.items.add(new File(['x'], 'Büro (1).ovf'));
		input.files = chosen.files;
		input.dispatchEvent(new Event('change'));
	})(document.querySelector('input[type=file]'))`);
	await page.wait(says('as /srv/r1/iso/Büro (1).ovf'));
	await page.wait(says("card 2 was on 'Outside', another network, and is left unplugged"));
	await page.ask("(s => { s.value = 'br20'; s.onchange({ target: s }); })(document.querySelector('[name=card2]'))");
	await page.wait(says("card 2 was on 'Outside', and is put on dmz"));
	if (process.env.SHOTS) await page.shoot(`${process.env.SHOTS}/import.png`);
	await page.click('Import');
	await page.wait(says('shop is created on r1'));
	await page.click('New guest');
	await page.wait("document.querySelector('[name=network]')?.innerText.split('\\n').join() === 'LAN,dmz (VLAN 20),VLAN 21'");
	if (process.env.SHOTS) await page.shoot(`${process.env.SHOTS}/create.png`);
	assert.deepEqual(page.faults, []);
	await page.close();
}

/** The first sight of other clusters. SHOTS: a folder for their pictures. */
async function sights() {
	for (const [world, text, how] of [
		['syncing', 'r1 is syncing from node1 to node3', { dark: true }],
		['split', 'Without quorum no guest can be started here.', {}],
		['empty', 'There are no guests yet.', { width: 390 }],
		['seven', '6 of 7 run', {}],
		['three', 'No figures.', {}],
		['hundred', 'node3 lacks', { dark: true }],
	]) {
		const page = await see(world, how);
		await page.wait(says(text));
		assert.equal(await page.ask('document.documentElement.scrollWidth'), how.width ?? 1280, world);
		assert.deepEqual(page.faults, [], world);
		await shoot(page, world);
		await page.close();
	}
}

/** A full journal arrives at once, and is not drawn line by line. */
async function journal() {
	const page = await see('healthy');
	await page.wait(says('5 of 6 run'));
	await page.ask(`window.drawn = 0;
		document.createElement = tag => (drawn += tag === 'h1', Document.prototype.createElement.call(document, tag))`);
	for (let i = 1; i <= 66; i++) for (const text of ['begin ringctl guest start web', `start ${i} is done`, 'end 0']) tell(`old-${i}`, text);
	tell('last', 'begin ringctl scrub');
	await page.wait(says('scrub'));
	const drawn = await page.ask('drawn');
	assert.ok(drawn > 0 && drawn < 50, `199 lines were drawn ${drawn} times`);
	await page.close();
}

/** The node that serves the page fails. */
async function lost() {
	const page = await see('healthy');
	await page.wait(says('5 of 6 run'));
	server.close();
	server.closeAllConnections();
	await page.wait(says('node1 does not answer any more, or your login has ended. Log in again, or go on with node2 node3'));
}

/** A clock may be wrong. */
function times() {
	const now = Date.now() / 1000;
	assert.deepEqual([-7200, 60, 7200].map(s => ago(now + s)), ['2 h ago', '0 min ago', 'in the future: check the clocks']);
}

let status = 0;
try {
	times();
	await healthy();
	await daily();
	await changes();
	await cloud();
	await audited();
	await stored();
	await imported();
	await health(see, shoot);
	await sights();
	await journal();
	await lost();
} catch (error) {
	console.log(error.stack);
	status = 1;
}
chromium.close();
setTimeout(() => process.exit(status), 200);
