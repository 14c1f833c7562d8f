// SPDX-License-Identifier: GPL-3.0-or-later
// What happens if a node fails, the room for new guests, priorities, and guests that wait for memory.
import assert from 'node:assert/strict';
import { says } from '../browser.mjs';
import { ran, see, shoot } from '../harness.mjs';
import { first, rewrite, tell } from '../serve.mjs';

const WIDE = { width: 1440, height: 1000 };
const outlook = (node, style) => `document.querySelector('.failures [data-key=${node}] .takeover.${style}')?.innerText`;
const volume = "document.querySelector('dialog [name=volume]')?.selectedOptions[0].text";

/** The page has to fit a phone too. */
async function look(page, name, part = 'main') {
	await shoot(page, `capacity-${name}`);
	await page.resize(390, 844);
	await page.ask(`document.querySelector('${part}').scrollIntoView({block: 'center'})`);
	assert.equal(await page.ask("(m => m.scrollWidth - m.clientWidth)(document.querySelector('main'))"), 0, name);
	await shoot(page, `capacity-${name}-phone`);
	await page.resize(WIDE.width, WIDE.height);
}

/** r3 is at home on node2, though DRBD has it as node3's own. */
async function spare() {
	const page = await see('spare', WIDE);
	assert.equal(await page.wait(outlook('node1', 'yes')), 'r1 starts on node3; all guests run');
	assert.match(await page.wait(outlook('node2', 'some')), /lab \(low\) stays off/);
	assert.equal(await page.wait(outlook('node3', 'yes')), 'nothing moves');
	await page.wait(`${says('node3 (spare)')} && ${says('about half a minute')} && ${says('one new guest can have')}`);
	await look(page, 'spare', '.failures');
	await page.go('#/nodes/node3');
	await page.wait(says('spare: it runs guests only'));
	assert.equal(await page.ask(says('Bring r3 home')), false);
	const used = await see('spareUsed#/nodes/node2');
	await used.wait(says('Bring r3 home'));
}

async function moves() {
	const page = await see('shifting', WIDE);
	assert.match(await page.wait(outlook('node2', 'yes')), /moves to/);
	await page.wait(`/about half a minute, and \\d+ min of moves/.test(document.body.innerText)`);
	await look(page, 'moves', '.failures');
	tell('shift', 'begin ringctl shift --json', { from: 'cluster', person: null });
	tell('shift', JSON.stringify({ event: 'step', state: 'begun', text: 'migrate the guests of r1' }));
	await page.wait(`document.querySelector('.task.lasts .what')?.textContent === 'Make room by moving volumes'`);
	await page.wait("document.querySelector('.task .result').textContent === 'migrate the guests of r1'");
	await page.wait("document.querySelector('.task').textContent.includes('begun by the cluster on node1')");
}

/** Nothing is promised without the figures, as beside a node of an older release. */
async function unknown() {
	await rewrite('healthy', 'status --json', /"known": *true/, '"known": false');
	const page = await see('healthy');
	await page.wait(`${outlook('node1', 'unknown')} && ${says('is not known yet')}`);
	assert.equal(await page.ask("!!document.querySelector('.takeover.yes')"), false);
}

/** r2 is the light volume, and r1 has little room left. */
async function proposal() {
	const page = await see('spare#/guests', WIDE);
	await page.click('New guest');
	await page.type('dialog input', 'shop');
	assert.match(await page.wait(volume), /^r1 on node1: [\d.]+ GiB memory left$/);
	await page.type('[name=memory]', '60');
	await page.wait(`${volume}.endsWith('too little memory for a failover')`);
	await page.pick('[name=priority]', 'low');
	await page.type('[name=memory]', '4');
	await page.wait("!document.querySelector('dialog .main').disabled");
	await look(page, 'create', 'dialog');
	await page.click('Create');
	await page.wait(ran('guest create shop --volume r1 --memory 4096M --cpus 2 --disk 20G --priority low'));

	const other = await see('tight#/guests');
	await other.click('Import');
	assert.doesNotMatch(await other.wait(volume), /^r1/);
}

/** The proposal follows the ticked guests. Only the light r2 has the disk space for files. */
async function esxi() {
	const source = (name, memory, size) => ({
		id: name,
		name,
		new_name: name,
		memory,
		size,
		used: 0,
		seconds: 1,
		plannable: true,
	});
	const guests = [source('shop', 2 ** 33, 2 ** 35), source('files', 2 ** 30, 950 * 2 ** 30)];
	first.answer = (argv, _, say) => {
		if (argv[1] !== 'esxi') return null;
		say(JSON.stringify({ guests }));
		return { exit: 0 };
	};
	const page = await see('spare#/esxi/192.0.2.50');
	const tick = name => page.wait(`!document.querySelector('[data-key=${name}] input').click()`);
	const chosen = "document.querySelector('.esxi-groups select').selectedOptions[0].text";
	await tick('shop');
	await page.wait(`${chosen}.startsWith('r1 on node1: 14')`);
	await tick('files');
	await page.wait(`${chosen} === 'r2 on node2: too little memory for a failover'`);
	await page.pick('.esxi-groups select', 'r1');
	await page.wait(`${chosen} === 'r1 on node1: too little disk space'`);
}

async function priority() {
	const page = await see('healthy#/guests', WIDE);
	await page.wait("document.querySelector('[data-key=accounting] .badge')?.innerText === 'high priority'");
	await page.go('#/guests/accounting');
	await page.click('high: it boots first');
	await page.pick('[aria-label="Priority for memory"]', 'low');
	await page.click('Save');
	await page.wait(`[...document.querySelectorAll('.task.done .what')].some(t => /--priority.low/.test(t.title))`);
}

async function waiting() {
	const page = await see('crowded', WIDE);
	await page.wait('!!document.querySelector(\'[data-key$="guest-no-memory/erp"]\')');
	await page.wait(`${says('1 waiting for memory')} && ${says('Once all nodes are back')}`);
	assert.equal(await page.wait(outlook('node2', 'no')), 'the cluster cannot lose it now');
	await look(page, 'waits-overview', '.problems');
	await page.go('#/guests');
	await page.wait("document.querySelector('[data-key=erp] .state').innerText === 'waits for memory'");
	await look(page, 'waits-list');
	await page.go('#/guests/erp');
	await page.wait(says('waits for memory'));
	await look(page, 'waits');
	await page.click('Start erp anyway');
	await page.wait(says('one of them is killed'));
	await page.click('Start anyway');
	await page.wait(ran('guest start erp --force'));
}

export default { spare, moves, unknown, proposal, esxi, priority, waiting };
