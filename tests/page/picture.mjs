// SPDX-License-Identifier: GPL-3.0-or-later
// The manual's pictures of the web interface, over pretended clusters: picture.mjs CHROMIUM FOLDER
import { says } from './browser.mjs';
import { closeAll } from './clicks.mjs';
import { main, see } from './harness.mjs';

/** @param {import('./browser.mjs').Page} page @param {string} name @param {string} [part] its selector */
async function shoot(page, name, part) {
	await page.ask('document.activeElement.blur()');
	await page.shoot(
		`${process.argv[3]}/${name}.png`,
		part && (await page.ask(`document.querySelector('${part}').getBoundingClientRect().toJSON()`)),
	);
}

await main(async () => {
	let page = await see('stored', { height: 905 });
	await page.wait(
		`document.title === 'demo: healthy' && ${says('Resolved')} && ` +
			`document.querySelectorAll('.takeover').length === 3`,
	);
	await shoot(page, 'overview');
	await page.close();

	page = await see('healthy#/guests/accounting', { height: 940 });
	await page.wait(`document.querySelector('figure') && ${says('used)')}`);
	await shoot(page, 'guest');

	await page.go('#/guests');
	await page.click('New guest');
	await page.type('dialog input', 'w11');
	await page.pick('dialog [name=volume]', 'r1');
	await page.pick(
		'dialog select:has([value*=Win11])',
		await page.wait("document.querySelector('option[value*=Win11]').value"),
	);
	await page.type('dialog .three > :nth-child(1) input', '8');
	await page.type('dialog .three > :nth-child(3) input', '80');
	await page.wait(says('A failover'));
	await shoot(page, 'new-guest', 'dialog');
	await closeAll(page);

	await page.go('#/nodes/node1');
	await page.click('Enter maintenance …');
	await page.wait("!document.querySelector('dialog .main').disabled"); // the steps are there
	await shoot(page, 'drain', 'dialog');
	await page.close();

	page = await see('disk#/nodes/node1/disks', { width: 1100, height: 520 });
	await page.wait(says('Use it …'));
	await shoot(page, 'disk');
	await page.close();

	page = await see('dead', { width: 1280, height: 620 });
	await page.wait(`${says('node3 is down')} && ${says('Reach nobody')} && ${says('5 of 6 running')}`);
	await shoot(page, 'node-down');
	await page.close();

	page = await see('stored#/guests/web/backups', { width: 1100, height: 560 });
	await page.wait(`${says('2 older backups')} && ${says('Healthy')}`);
	await shoot(page, 'restore');
});
