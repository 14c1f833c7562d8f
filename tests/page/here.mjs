// SPDX-License-Identifier: GPL-3.0-or-later
// The screens under Settings, with the real ringlet on the fake cluster: here.mjs CHROMIUM FOLDER-FOR-PICTURES.
// tests/cli/here-page.sh runs it.
import assert from 'node:assert/strict';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { browser, says } from './browser.mjs';
import { fake, serveFakeNodes } from './fake-nodes.mjs';
import { agree, answer, beginUpdate, download, ends, open, setUpBackups, testBackups, upload } from './manage.mjs';

const [program, folder] = process.argv.slice(2);
const read = file => readFileSync(`${fake}/${file}`, 'utf8');
const warn = finding =>
	writeFileSync(
		`${fake}/state/status.node2`,
		JSON.stringify({ healthy: false, findings: [{ ...finding, urgency: 'warning' }] }),
	);

const chromium = browser(program);
try {
	await chromium.saveIn(fake);
	const page = await chromium.open(await serveFakeNodes());
	const shoot = name => page.shoot(`${folder}/${name}.png`);

	const copy = {
		'copy-to': 'rest:http://192.0.2.10:8000/',
		COPY_RESTIC_REST_USERNAME: 'far',
		COPY_RESTIC_REST_PASSWORD: 'b4711',
		'copy-limit': '10 Mbit/s Mon-Fri 8-18; 30 Mbit/s',
	};
	await setUpBackups(page, folder, {
		to: 'rest:http://192.0.2.9:8000/',
		RESTIC_REST_USERNAME: 'anna',
		RESTIC_REST_PASSWORD: 'a #4711',
		...copy,
	});
	assert.match(read('node3/etc/ringlet/profile.conf'), /\[Backup\]\nto = rest:.*\nexcept = scratch # stays\n/);
	assert.match(
		read('node3/etc/ringlet/profile.conf'),
		/copy-limit = 10 Mbit.s Mon-Fri 8-18\ncopy-limit = 30 Mbit.s\n/,
	);
	await testBackups(page);
	await download(page);

	await open(page, 'Alarms');
	await page.type('input[name=mail]', 'anna@example.com, ben@example.com');
	await page.type('input[name=server]', 'smtp.example.com');
	await shoot('alarms');
	await page.click('Save …');
	await answer(page, /mail = anna@example.com\n.*mail = ben/);
	assert.match(read('demo.tar'), /a #4711/);
	assert.match(read('demo.tar'), /COPY_RESTIC_REST_PASSWORD.*b4711/);

	await open(page, 'Profile');
	await page.type('textarea', read('node1/etc/ringlet/profile.conf').replace('gateway', 'gatway'));
	await page.click('Save …');
	await page.wait(says('line 4: error'));
	assert.equal(await page.ask("document.querySelector('.invalid').innerText"), '4');
	await shoot('editor');
	await open(page, 'Profile');
	// a visit elsewhere loses nothing
	assert.match(await page.wait("document.querySelector('textarea').value"), /gatway/);
	await page.click('Discard');

	await open(page, 'Networks');
	await page.type('[name=tag]', '20');
	await page.type('[name=name]', 'Web DMZ');
	await page.click('Add VLAN …');
	await answer(page, /guest-vlan = 20 "?Web DMZ/);
	await open(page, 'UPS');
	for (const [key, value] of [
		['node', 'node1'],
		['card', '192.0.2.6'],
	]) {
		await page.pick('[aria-label=Connection]', key);
		await page.type(`[name=${key}]`, value);
	}
	await shoot('ups');
	await page.click('Save …');
	assert.doesNotMatch(await answer(page, /\[ups\] card = 192.0.2.6/), /node = /);

	const healthy = read('state/status.node2');
	warn({ code: 'cable-down', text: 'cable 2 is dead' });
	await open(page, 'Install updates …');
	await answer(page, /cable 2 is dead/, true);
	await page.click('Plan it anyway');
	await answer(page, /node3: 1 package/);
	assert.equal(await page.ask("document.querySelector('dialog .danger').disabled"), false);
	writeFileSync(`${fake}/state/status.node2`, healthy);

	writeFileSync(`${fake}/state/refuse`, 'ringctl home r2');
	await beginUpdate(page);
	await ends(page, /has stopped/);
	await shoot('stopped');
	await page.ask('history.back()');
	await page.click('Show the job');
	await page.wait("location.hash === '#/settings/last-job'");
	await page.ask('document.body.remove(); location.reload()');
	rmSync(`${fake}/state/refuse`);
	await page.click('Continue');
	assert.match(await ends(page), /node3: restarts/);

	await upload(page, `${fake}/base.iso`);
	await page.wait(`${says('Compare its SHA-256')} && ${says('Medium for a server')}`); // each card loads by itself
	await shoot('media');

	writeFileSync(`${fake}/state/mute.node3`, '');
	const medium = () => read('node1/root/.ringlet/media/c-node3.iso');
	await page.ask(
		'window.saved = 0; HTMLAnchorElement.prototype.click = () => saved++; ' +
			"document.querySelector('main details').open = true",
	);
	await page.pick('select[name=node]', 'node3');
	await page.pick('select[name=existing]', 'own');
	await page.type(
		'textarea',
		read('node1/etc/ringlet/profile.conf').replace('[node node3]', '$&\nmatch = serial:SPARE1'),
	);
	await open(page, 'Media and releases');
	assert.match(await page.wait("document.querySelector('details[open] textarea').value"), /SPARE1/);
	assert.deepEqual(await page.ask("[...document.querySelectorAll('main select')].map(s => s.value)"), [
		'node3',
		'own',
	]);
	await page.click('Make the medium');
	await answer(page, /downloads demo-node3.iso/);
	await shoot('media-edited');
	assert.ok(medium().includes('new system, data kept') && medium().includes('serial:SPARE1'));
	assert.doesNotMatch(read('node1/root/.ringlet/kept.json'), /SPARE1/);
	await page.pick('select[name=existing]', 'erase');
	for (const choice of ['Cancel', 'Download it']) {
		await page.click('Make the medium');
		await page.wait(says('This medium erases disks'));
		await shoot('media-erases');
		assert.equal(await page.ask('saved'), 1);
		await page.click(choice);
	}
	await page.wait("saved === 2 && !document.querySelector('dialog [role=alert]')");
	await answer(page, /WILL BE ERASED/);

	await page.click('Make the recovery medium');
	await page.click('Close');
	await page.wait("!document.querySelector('dialog')");
	await page.click('Make the recovery medium');
	const passphrase = await page.wait("document.querySelector('dialog pre')?.textContent");
	await shoot('recovery-passphrase');
	assert.ok(!existsSync(`${fake}/node1/var/lib/ringlet/recovery-medium`));
	await page.click('I have written it down');
	await page.wait(`saved === 3 && ${says('downloads c-recovery.iso')}`);
	assert.match(passphrase, /^[a-z.]{23}$/);
	assert.ok(read('node1/root/.ringlet/media/c-recovery.iso').includes('recovery medium of cluster c'));
	await page.type('input[name=passphrase]', 'short');
	await page.click('Make the recovery medium');
	await page.wait(says('16 to 64 characters'));
	await shoot('recovery');

	warn({ code: 'node-down', subject: 'node3', text: 'node3 is not in the cluster' });
	await open(page, 'Administrators');
	await page.click('Remove: ben');
	await answer(page, /node3 is down/);
	await shoot('remove');
	await agree(page, 'Apply');
	await ends(page);
	assert.deepEqual(
		[1, 2, 3].map(k => existsSync(`${fake}/node${k}/etc/ringlet/login/admins`)),
		[false, false, true],
	);
	await open(page, 'Profile');
	await page.type(
		'textarea',
		read('node1/etc/ringlet/profile.conf').replace(/^(ssh-key .*)q admin$/m, '$&\n$1w laptop'),
	);
	await page.click('Save …');
	await agree(page, 'Apply');
	await ends(page);
	assert.match(read('node2/root/.ssh/authorized_keys'), /laptop/);
	assert.deepEqual(page.faults, []);
} catch (error) {
	console.log(error);
	process.exitCode = 1;
}
chromium.close();
setTimeout(() => process.exit(), 1000);
