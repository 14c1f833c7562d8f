// SPDX-License-Identifier: GPL-3.0-or-later
// Storage, uploads and imports.
import assert from 'node:assert/strict';
import { says } from '../browser.mjs';
import { closeAll } from '../clicks.mjs';
import { see, shoot } from '../visit.mjs';

async function imported() {
	const page = await see('empty#/guests');
	await page.wait(says('There are no guests yet.'));
	await page.click('New guest');
	assert.equal(await page.ask("document.querySelector('.three > :last-child input').value"), '1');
	await closeAll(page);
	await page.click('Import');
	await page.type('dialog input', 'shop');
	await page.type('dialog [name=url]', 'file:///shop.ova');
	await page.wait(says('only URLs with http:// or https://'));
	await page.ask(`(input => {
		const chosen = new DataTransfer();
		chosen.items.add(new File(['x'], 'Büro (1).ovf'));
		input.files = chosen.files;
		input.dispatchEvent(new Event('change'));
	})(document.querySelector('input[type=file]'))`);
	await page.wait(says('as /srv/r1/iso/Büro (1).ovf'));
	await page.wait(says("card 2 was on 'Outside', another network, and is left unplugged"));
	await page.ask("(s => { s.value = 'br20'; s.onchange({ target: s }); })(document.querySelector('[name=card2]'))");
	await page.wait(says("card 2 was on 'Outside', and is put on dmz"));
	if (process.env.SHOTS) await page.shoot(`${process.env.SHOTS}/import.png`);
	await page.click('Import');
	await page.wait(says('shop is created on r1'));
	await page.click('New guest');
	await page.wait("document.querySelector('[name=network]')?.innerText.split('\\n').join() === 'LAN,dmz (VLAN 20),VLAN 21'");
	if (process.env.SHOTS) await page.shoot(`${process.env.SHOTS}/create.png`);
	assert.deepEqual(page.faults, []);
	await page.close();
}

export default { imported };
