// SPDX-License-Identifier: GPL-3.0-or-later
// What all pages share.
import assert from 'node:assert/strict';
import { says } from '../browser.mjs';
import { ago } from '../../../node/page/words.js';
import { server, tell } from '../serve.mjs';
import { see, shoot } from '../visit.mjs';

/** The first sight of other clusters. SHOTS: a folder for their pictures. */
async function sights() {
	for (const [world, text, how] of [
		['syncing', 'r1 is syncing from node1 to node3', { dark: true }],
		['split', 'Without quorum no guest can be started here.', {}],
		['empty', 'There are no guests yet.', { width: 390 }],
		['seven', '6 of 7 run', {}],
		['three', 'No figures.', {}],
		['hundred', 'node3 lacks', { dark: true }],
	]) {
		const page = await see(world, how);
		await page.wait(says(text));
		assert.equal(await page.ask('document.documentElement.scrollWidth'), how.width ?? 1280, world);
		assert.deepEqual(page.faults, [], world);
		await shoot(page, world);
		await page.close();
	}
}

/** A full journal arrives at once, and is not drawn line by line. */
async function journal() {
	const page = await see('healthy#/guests');
	await page.wait(says('5 of 6 run'));
	await page.ask(`window.drawn = 0;
		document.createElement = tag => (drawn += tag === 'h1', Document.prototype.createElement.call(document, tag))`);
	for (let i = 1; i <= 66; i++) for (const text of ['begin ringctl guest start web', `start ${i} is done`, 'end 0']) tell(`old-${i}`, text);
	tell('last', 'begin ringctl scrub');
	await page.wait(says('scrub'));
	const drawn = await page.ask('drawn');
	assert.ok(drawn > 0 && drawn < 50, `199 lines were drawn ${drawn} times`);
	await page.close();
}

/** The node that serves the page fails. */
async function lost() {
	const page = await see('healthy#/guests');
	await page.wait(says('5 of 6 run'));
	const { port } = server.address();
	server.close();
	server.closeAllConnections();
	await page.wait(says('node1 does not answer any more, or your login has ended. Log in again, or go on with node2 node3'));
	server.listen(port, '127.0.0.1');
}

/** A clock may be wrong. */
function times() {
	const now = Date.now() / 1000;
	assert.deepEqual([-7200, 60, 7200].map(s => ago(now + s)), ['2 h ago', '0 min ago', 'in the future: check the clocks']);
}

export default { times, sights, journal, lost };
