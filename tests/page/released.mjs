// SPDX-License-Identifier: GPL-3.0-or-later
// The change log's steps in the web interface of release 0.4.0.
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { says } from './browser.mjs';
import { agree, answer } from './manage.mjs';

/** From the overview until the job has begun. @param {import('./browser.mjs').Page} page @param {string} iso */
export async function beginUpgrade(page, iso) {
	await page.click('Cluster …');
	await page.click('Media and releases');
	await page.wait(says('Upload a base ISO'));
	await page.choose(iso);
	await page.wait(says(createHash('sha256').update(readFileSync(iso)).digest('hex')));
	await page.click('Install its release …');
	console.log(await answer(page, /instead of 0\.4\.0/));
	await agree(page, 'Install');
}
