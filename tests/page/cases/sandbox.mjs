// SPDX-License-Identifier: GPL-3.0-or-later
// Boot tests of backups, their report, and the sandbox.
import assert from 'node:assert/strict';
import { says } from '../browser.mjs';
import { rewrite, sandboxes } from '../serve.mjs';
import { ran, see } from '../harness.mjs';

async function verdicts() {
	await rewrite('stored', 'backup status --json', /.*/s, text => {
		const status = JSON.parse(text);
		Object.assign(status.guests.find(g => g.name === 'web').test, {
			verdict: 'failed',
			text: 'its kernel crashed',
			judged: Math.floor(Date.now() / 1000),
		});
		return JSON.stringify(status);
	});
	const page = await see('stored#/guests/web/backups');
	await page.wait(`${says('Its kernel crashed.')} && document.querySelector('.boot-screen')?.naturalWidth`);
	for (const label of ['Test now …', 'Test']) await page.click(label);
	await page.wait(ran('backup try web'));
	await page.go('#/backups');
	await page.wait("/ago\\s+failed/.test(document.querySelector('tr[data-key=web]')?.innerText)");
	await page.click('Report');
	await page.wait(`${says('4 of 6 guests booted')} && ${says('has too little spare memory')}`);
	await page.wait(says('without disk 2'));
}

async function screen() {
	const page = await see('stored#/guests/web/backups');
	sandboxes.set('node1', { guest: 'web', at: '2026-12-22 01:00', stay: true });
	sandboxes.set('node3', { guest: 'web', at: '2026-12-21 01:00', stay: true });
	await page.click('Try in a sandbox: web of 2026-12-21 01:00');
	await page.wait(ran('backup try web --at 2026-12-21 01:00 --stay'));
	await page.wait("document.querySelector('.viewer canvas') && !document.querySelector('.viewer .cover')");
	await page.click('End the sandbox');
	await page.wait(says('Boot test'));
	assert.deepEqual([...sandboxes.keys()], ['node1']);
}

export default { verdicts, screen };
