// SPDX-License-Identifier: GPL-3.0-or-later
// Backups and restores.
import assert from 'node:assert/strict';
import { says } from '../browser.mjs';
import { see, shoot } from '../visit.mjs';

/** Each deed is two clicks away from a guest's backups. */
async function stored() {
	const page = await see('stored#/guests');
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

export default { stored };
