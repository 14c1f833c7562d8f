// SPDX-License-Identifier: GPL-3.0-or-later
// What a person does under Settings, on the fake cluster (here.mjs) or on one that runs (live.mjs).
import assert from 'node:assert/strict';
import { closeAll } from './clicks.mjs';

/** The uppermost dialog, or else the tab. */
const TOP = "([...document.querySelectorAll('dialog')].pop() ?? document.querySelector('.tab'))";

/** @param {string} label of a tab, or of a button on the first one */
export async function open(page, label) {
	await closeAll(page);
	await page.wait("!!document.querySelector('.page')");
	await page.go('#/settings');
	await page.click(label);
}

/** What the command of the uppermost dialog or the tab has said. */
export async function answer(page, pattern, fails = false) {
	const [failed, text] = await page.wait(
		`(p => [p.matches('.error'), p.innerText])(${TOP}.querySelector('pre[role=status]'))`,
	);
	assert.equal(failed, fails, text);
	assert.match(text, pattern);
	return text;
}

/** Agrees to the plan, and waits until the job has begun. */
export async function agree(page, go) {
	await page.click(go);
	const text = await page.wait(
		`(t => (t.innerText.includes('Begun by') || t.querySelector('dialog pre.error')) && t.innerText)(${TOP})`,
	);
	assert.match(text, /Begun by/);
}

/**
 * Waits for the end of the job that is shown, for as long as it has news.
 * @returns {Promise<string>} all that it has said
 */
export async function ends(page, pattern = /is done/) {
	for (let text = ''; ; ) {
		text = await page.wait(`(t => t.includes('Begun by') && t !== ${JSON.stringify(text)} && t)(${TOP}.innerText)`);
		if (/^The \w+ runs on |Asking the nodes/m.test(text)) continue;
		assert.match(/^The \w+ .*/m.exec(text)[0], pattern, text);
		return text;
	}
}

export async function setUpBackups(page, folder, fields) {
	await open(page, 'Backups');
	for (const [name, value] of Object.entries(fields)) await page.type(`input[name=${name}]`, value);
	await page.shoot(`${folder}/backups.png`);
	await page.click('Save …');
	await answer(page, /\+ \[backup\] /);
	await page.shoot(`${folder}/plan.png`);
	await agree(page, 'Apply');
	await ends(page);
}

export async function testBackups(page) {
	await open(page, 'Backups');
	await page.click('Test');
	return answer(page, /: works: /);
}

export async function download(page) {
	await open(page, 'Download profile and secrets');
	await answer(page, /downloads \w+\.tar/);
}

export async function beginUpdate(page) {
	await open(page, 'Install updates …');
	await answer(page, /node3: 1 package/);
	await agree(page, 'Install');
}

/** Leads to the plan of a crash, and types the node's name. */
export async function planCrash(page, node) {
	await open(page, 'Rehearse a crash …');
	await page.pick('dialog select[name=node]', node);
	await page.click('Show the plan');
	const plan = await answer(page, new RegExp(`${node} crashes, and comes back\\n +real guests that crash with it`));
	assert.equal(await page.ask("document.querySelector('dialog .main').disabled"), true);
	await page.type('dialog [name=name]', node);
	return plan;
}

export async function upload(page, file) {
	await open(page, 'Media and releases');
	await page.wait("!!document.querySelector('input[type=file]')");
	await page.choose(file);
}
