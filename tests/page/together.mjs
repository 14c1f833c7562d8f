// SPDX-License-Identifier: GPL-3.0-or-later
// Two people work at once, beside a drain, and both see each task as its node has recorded it.
import assert from 'node:assert/strict';
import { says } from './browser.mjs';

/** @typedef {import('./browser.mjs').Page} Page */
const hasEnded = command =>
	`[...document.querySelectorAll('.task:is(.done, .failed) .what')].some(t => t.title.startsWith('${command}'))`;
const ALL_ANSWER = `${says('keeps its last')} && !${says('No answer from')}`;
const ROWS = `Object.fromEntries([...document.querySelectorAll('main .task:not(.lasts, .unknown)')].map(row =>
	[row.dataset.key,
		row.classList[1] + ' ' + row.querySelector('summary > .quiet').textContent.match(/\\d.*\\d\\d:\\d\\d/)]))`;

/** One drains node3. The other takes a snapshot meanwhile, and tries to delete one that does not exist. */
async function work(one, two, guest) {
	await two.go('#/tasks');
	await two.wait(ALL_ANSWER); /* or the drain might be over before this page follows its node */
	await two.go('#/nodes/node2');
	await one.go('#/nodes/node3');
	for (const label of ['Enter maintenance …', 'Enter maintenance']) await one.click(label);
	await two.wait(`${says('Wait until')} && !document.querySelector('.page-header button:enabled')`);
	await two.go(`#/guests/${guest}/snapshots`);
	await two.click('Take a snapshot …');
	await two.type('dialog input', 'beside');
	await two.click('Take snapshot');
	await two.wait(hasEnded(`guest snapshot ${guest} beside`));
	await two.ask(`import('/cockpit/@localhost/ringlet/model/tasks.js')
		.then(m => m.startTask(null, ['guest', 'snapshot', '${guest}', 'absent', '--delete']))`);
	for (const page of [one, two]) {
		await page.wait(hasEnded(`guest snapshot ${guest} absent`));
		await page.wait("!!document.querySelector('.activity header .error')");
		await page.go('#/tasks');
		await page.wait(`${hasEnded('drain node3')} && ${ALL_ANSWER}`);
	}
}

/**
 * @param {Page} one
 * @param {Page} two in another time zone
 * @param {string} guest one that is not on node3
 * @param {(command: string) => Promise<string>} onNode runs it there, and gives its output
 */
export async function workTogether(one, two, guest, onNode) {
	const offsets = await Promise.all([one, two].map(page => page.ask('new Date().getTimezoneOffset()')));
	assert.notEqual(offsets[0], offsets[1]);
	await work(one, two, guest);
	const { tasks } = JSON.parse(await onNode('ringctl tasks --json'));
	const stateOf = word => tasks.find(task => task.from === 'web' && task.command.includes(word)).state;
	assert.deepEqual(['drain', 'beside', 'absent'].map(stateOf), ['done', 'done', 'failed']);
	const ended = tasks.filter(task => task.ended);
	const seconds = ended.map(task => task.ended).join(' ');
	const times = (await onNode(`printf "@%s\\n" ${seconds} | date -f - "+%F %R"`)).split('\n');
	const recorded = ended.map(({ id, state }, i) => [id, `${state} ${times[i]}`]);
	for (const page of [one, two]) {
		await page.wait(`(rows => ${JSON.stringify(ended.map(t => t.id))}.every(id => id in rows))(${ROWS})`);
		const rows = await page.ask(ROWS);
		const shown = ended.map(({ id }) => [id, rows[id]]);
		assert.deepEqual(shown, recorded);
	}
}
