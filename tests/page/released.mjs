// SPDX-License-Identifier: GPL-3.0-or-later
// The way up from release 0.6.0: the manual's steps in its web interface, and what today's shows afterwards.
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { agree, answer, ends, open, upload } from './manage.mjs';

/** @typedef {import('./browser.mjs').Page} Page */

/** Waits for as long as the upload has news. @param {Page} page @param {string} sum */
async function awaitSum(page, sum) {
	for (let text = ''; !text.includes(sum); ) {
		text = await page.wait(
			`(t => t !== ${JSON.stringify(text)} && t)(document.querySelector('.tab .card').innerText)`,
		);
		assert.ok(await page.ask("!document.querySelector('.tab .card:first-child .error')"), text);
		if (/Uploading: \d*0 %/.test(text)) console.log(`page: ${/Uploading.*/.exec(text)[0]}`);
	}
}

/** From the overview until the job has begun. @param {Page} page @param {string} iso */
export async function beginUpgrade(page, iso) {
	await upload(page, iso);
	await awaitSum(page, createHash('sha256').update(readFileSync(iso)).digest('hex'));
	await page.click('Install its release …');
	console.log(await answer(page, /instead of 0\.6\.0/));
	await agree(page, 'Install');
}

/** The job is done, and the pages have what tests/vm/cluster/released.sh made before. @param {Page} page */
export async function showsItsPast(page) {
	for (const [address, text] of [
		['#/storage', 'manual.iso'],
		['#/guests/guest1/snapshots', 'Roll back'],
		['#/backups', 'guest2'],
		['#/events', 'anna'],
	]) {
		await page.go(address);
		await page.wait(`document.querySelector('.page').innerText.includes('${text}')`);
	}
	await open(page, 'Last job');
	await ends(page);
}
