// SPDX-License-Identifier: GPL-3.0-or-later
// The page is easy to read: one clock, one language, and enough contrast.
import assert from 'node:assert/strict';
import { says } from '../browser.mjs';
import { ran, see } from '../harness.mjs';
import { edit, tell } from '../serve.mjs';

const TEXT = 'document.body.innerText';

/** The browser is in Tokyo, and the cluster in Berlin. */
async function oneClock() {
	const night = Date.UTC(2026, 11, 22, 1) / 1000;
	await edit('stored', 'status --json', status => {
		assert.equal(status.timezone, 'UTC');
		status.timezone = 'Europe/Berlin';
	});
	await edit('stored', 'backup status --json', ({ guests }) =>
		Object.assign(guests.find(g => g.name === 'web').test, { backup: night }),
	);
	tell('task', 'begin ringctl scrub');
	tell('task', 'end 1', { begun: night, ended: night + 1800 });
	const page = await see('stored#/guests/web/backups', { zone: 'Asia/Tokyo' });
	await page.wait(`${says('2 older backups')} && ${says('Backup of')} && ${says('Failed, 2026-12-22 02:30 CET')}`);
	await page.click('Restore: web of 2026-12-22 01:00');
	await page.wait(says('backup of 2026-12-22 02:00 CET'));
	assert.equal((await page.ask(TEXT)).match(/2026-12-22 02:00 CET/g).length, 3); /* list, boot test and dialog */
	await page.click('Cancel');
	for (const [address, text] of [
		['#/events', 'before-upgrade'],
		['#/backup-report', 'Tested'],
		['#/storage', 'debian-13.2'],
	]) {
		await page.go(address);
		await page.wait(says(text));
		const times = (await page.ask(TEXT)).match(/\S* ?\d\d?:\d\d\b ?\w*/g);
		assert.ok(times.length > 1, address);
		for (const time of times) assert.match(time, /^\d{4}-\d\d-\d\d \d\d:\d\d CES?T$/, address);
	}
}

/** Nothing says to type what a button does, and maintenance has one name. */
async function oneLanguage() {
	const SHELL = /ringctl|drain|--force|Bring it home/;
	const page = await see('drained');
	await page.wait(`${says('node1 is in maintenance.')} && ${says('To end that:')}`);
	assert.doesNotMatch(await page.ask("document.querySelector('.notes').innerText"), SHELL);
	await page.click('Exit maintenance on node1 …');
	await page.wait("!document.querySelector('dialog .main').disabled");
	assert.doesNotMatch(await page.ask("document.querySelector('dialog').innerText"), SHELL);
	await page.click('Cancel');

	const remedies = [
		{ lead: 'to start it', remedy: ['ringctl', 'guest', 'start', 'trial'] },
		{ lead: 'to finish its rename', remedy: ['ringctl', 'guest', 'rename', 'trial', 'trial'] },
	];
	await page.go('#/guests/trial');
	tell('back', 'begin ringctl restore trial');
	tell('back', 'trial is back');
	tell('back', 'end 0', { remedies });
	assert.match(
		await page.wait("document.querySelector('.outcome').innerText"),
		/^trial is back\sTo start it: Start trial …\sTo finish its rename: ringctl guest rename trial trial$/,
	);
	for (const label of ['Start trial …', 'Start']) await page.click(label);
	await page.wait(ran('guest start trial'));
}

/** Runs in the page. Returns the texts whose contrast is below 4.5:1, as WCAG 2 computes it. */
const FAINT = `(() => {
	const paint = document.createElement('canvas').getContext('2d', { willReadFrequently: true });
	function luminance(colours) {
		for (const colour of colours) {
			paint.fillStyle = colour;
			paint.fillRect(0, 0, 1, 1);
		}
		const [r, g, b] = [...paint.getImageData(0, 0, 1, 1).data]
			.map(v => (v <= 10 ? v / 255 / 12.92 : ((v / 255 + 0.055) / 1.055) ** 2.4));
		return 0.2126 * r + 0.7152 * g + 0.0722 * b + 0.05;
	}
	const behind = e => (e ? [...behind(e.parentElement), getComputedStyle(e).backgroundColor] : []);
	const hasText = e => [...e.childNodes].some(n => n.nodeType === Node.TEXT_NODE && n.data.trim());
	return [...document.querySelectorAll('body *:not(:disabled, svg *)')]
		.filter(e => hasText(e) && e.checkVisibility())
		.flatMap(e => {
			const both = [luminance(behind(e)), luminance([...behind(e), getComputedStyle(e).color])];
			const ratio = Math.max(...both) / Math.min(...both);
			return ratio < 4.5 ? e.textContent + ': ' + ratio.toFixed(2) : [];
		});
})()`;

async function contrast() {
	tell('task', 'begin ringctl scrub');
	tell('task', 'end 1');
	for (const dark of [false, true]) {
		const page = await see('dead', { dark });
		for (const [address, text] of [
			['#/', 'Resolved'],
			['#/guests', 'high priority'],
			['#/guests/web', 'running'],
			['#/nodes/node2', 'needs attention'],
			['#/nodes/node3', 'node3 is down'],
			['#/manual', 'On this page'],
		]) {
			await page.go(address);
			await page.wait(`${says(text)} && ${says('1 failed')}`);
			assert.deepEqual(await page.ask(FAINT), [], address);
		}
		await page.close();
	}
}

/** A task's result has its own line on a phone, and a backup's buttons stay together. */
async function narrow() {
	tell('task', 'begin ringctl guest snapshot print-server before-the-big-upgrade');
	tell('task', 'print-server has the snapshot');
	tell('task', 'end 0');
	const page = await see('stored#/guests/web/backups');
	const tops = "[...document.querySelector('.entries li').querySelectorAll('button')].map(b => b.offsetTop)";
	assert.equal(new Set(await page.wait(tops)).size, 1);
	await page.resize(390, 800);
	await page.wait("(result => result.scrollWidth <= result.clientWidth)(document.querySelector('.task .result'))");
}

/** The node's clock, which is this process's, is three days ahead of the browser's. */
async function wrongClock() {
	await edit('stored', 'status --json', () => {}); /* its backups are of last night */
	const { now } = Date;
	Date.now = () => now() + 3 * 86400e3;
	try {
		const page = await see('stored');
		await page.wait(`/Oldest: [34] days ago/.test(${TEXT})`);
	} finally {
		Date.now = now;
	}
}

export default { oneClock, wrongClock, oneLanguage, contrast, narrow };
