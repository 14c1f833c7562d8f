// SPDX-License-Identifier: GPL-3.0-or-later
// Backups and restores.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { says } from '../browser.mjs';
import { first, rewrite } from '../serve.mjs';
import { ran, see } from '../harness.mjs';

async function stored() {
	const page = await see('stored#/backups');
	await page.wait(says('sftp:backup@192.0.2.9:/demo'));
	assert.match(
		await page.wait(`${says('3 days ago')} && document.querySelector('tr[data-key=web]:has(.button)').innerText`),
		/h ago\s+without disk 2\s+3 days ago\s+consistent\s+20 GiB\s+6/,
	);
	await page.click('Restore: shop of 2026-12-12 01:00');
	await page.wait(says('was made without disk 2'));
	await page.click('Restore');
	await page.wait(ran('restore shop --at 2026-12-12 01:00 --live'));

	await page.click('Backups of web');
	await page.wait(`${says('2 older backups')} && ${says('consistent, without disk 2')}`);
	for (const [opener, second, command] of [
		['Back up now …', 'Back up', 'backup now web'],
		['Get files: web of 2026-12-22 01:00', 'Attach', 'backup attach web --at 2026-12-22 01:00'],
		['Detach …', 'Detach', 'backup detach web'],
		[
			'Restore a copy: web of 2026-12-23 01:00',
			'Restore',
			'restore web --at 2026-12-23 01:00 --as web-old --unplugged',
		],
		['Restore: web of 2026-12-21 01:00', 'Replace web', 'restore web --at 2026-12-21 01:00 --replace'],
	]) {
		await page.click(opener);
		await page.ask("document.querySelector('dialog [type=checkbox]')?.click()");
		await page.click(second);
		await page.wait(ran(command));
	}
}

async function remedies() {
	const finding = (code, command, percent) => ({
		id: code,
		code,
		subject: 'web',
		summary: code,
		urgency: 'warning',
		involves: [],
		remedy: command?.split(' '),
		self_healing: !command,
		percent,
	});
	const findings = [finding('backup-unusual', 'ringctl backup accept'), finding('guest-restoring', null, 40)];
	await rewrite('stored', 'status --json', /.*/s, text => JSON.stringify({ ...JSON.parse(text), findings }));
	const page = await see('stored');
	await page.wait(`${says('1 problem')} && document.querySelector('.work progress').value === 40`);
	await page.go('#/backups');
	for (const label of ['Accept the changes …', 'Accept']) await page.click(label);
	await page.wait(ran('backup accept'));
}

async function takeOver() {
	const page = await see('recovered');
	await page.wait(`${says('Not healthy')} && ${says('1 problem')} && ${says('no backups are made')}`);
	await page.click('Take the backups over …');
	await page.wait(says('only a trial'));
	await page.click('Take over');
	await page.wait(ran('backup take-over'));
}

/** A node gets one command for all its screens, and a missing one moves no other to the wrong guest. */
async function report() {
	const folder = mkdtempSync(`${tmpdir()}/ringlet-screens-`);
	const names = ['a', 'b', 'c', 'd', 'e', 'f'];
	const guests = names.map((name, i) => ({
		name,
		test: { verdict: 'booted', judged: 1, node: `node${1 + (i % 2)}` },
	}));
	for (const name of names) if (name !== 'c') writeFileSync(`${folder}/${name}.png`, name);
	await rewrite('stored', 'backup status --json', /.*/s, text => JSON.stringify({ ...JSON.parse(text), guests }));
	let commands = 0;
	first.answer = (argv, _, say) => {
		if (!argv.join(' ').includes('/screens/')) return null;
		const words = argv[0] === 'ssh' ? ['-c', argv.at(-1)] : argv.slice(1);
		const here = words.map(word => word.replace('/var/lib/ringlet/screens', folder));
		commands++;
		say(spawnSync('sh', here, { encoding: 'utf8' }).stdout);
		return { exit: 0 };
	};
	const page = await see('stored#/backup-report');
	await page.wait("document.querySelectorAll('.boot-screen').length === 5");
	const shown =
		"[...document.querySelectorAll('tbody tr')].map(r => atob(r.querySelector('img')?.src.slice(22) ?? ''))";
	assert.deepEqual(await page.ask(shown), ['a', 'b', '', 'd', 'e', 'f']);
	assert.equal(commands, 2);
	rmSync(folder, { recursive: true });
}

export default { stored, remedies, takeOver, report };
