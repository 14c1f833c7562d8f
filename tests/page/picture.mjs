// SPDX-License-Identifier: GPL-3.0-or-later
// The manual's pictures of the web interface, over pretended clusters: picture.mjs CHROMIUM FOLDER
import { browser, says } from './browser.mjs';
import { server } from './serve.mjs';

await new Promise(ready => {
	server.listen(0, '127.0.0.1', () => ready(null));
});
const { port } = /** @type {import('node:net').AddressInfo} */ (server.address());
const [program, folder] = process.argv.slice(2),
	chromium = browser(program);
const DIALOG = "[...document.querySelectorAll('dialog')].pop()";

/** @param {string} world */
async function see(world, height = 980) {
	const page = await chromium.open(`http://127.0.0.1:${port}/?world=${world}`, { width: 1280, height });
	await page.wait(`${says('5 of 6 run')} && document.querySelectorAll('.ring .spoke:not(.unseen)').length === 3 && document.querySelectorAll('.carried').length === 3`);
	return page;
}

/** A picture of the topmost dialog alone. @param {import('./browser.mjs').Page} page @param {string} name */
async function shootDialog(page, name) {
	await page.ask(`document.activeElement.blur(); Promise.allSettled(${DIALOG}.getAnimations().map(a => a.finished))`);
	await page.shoot(`${folder}/${name}.png`, await page.ask(`${DIALOG}.getBoundingClientRect().toJSON()`));
	await page.close();
}

async function overview() {
	const page = await see('healthy');
	await page.shoot(`${folder}/overview.png`);
	await page.close();
}

async function guest() {
	const page = await see('healthy');
	await page.click('accounting');
	await page.wait(`document.querySelectorAll('figure').length === 4 && ${says('Clone …')}`);
	await shootDialog(page, 'guest');
}

async function newGuest() {
	const page = await see('healthy'),
		windows = "document.querySelector('dialog option[value*=Win11]')";
	await page.click('New guest');
	await page.type('dialog input', 'w11');
	await page.wait(`!!${windows}`);
	await page.ask(`${windows}.selected = true; ${windows}.parentNode.dispatchEvent(new Event('change'))`);
	await page.type('dialog .three > :nth-child(1) input', '8');
	await page.type('dialog .three > :nth-child(3) input', '80');
	await shootDialog(page, 'new-guest');
}

async function drain() {
	const page = await see('healthy');
	await page.click('node1: 2 guests');
	await page.click('Drain, restart, power off …');
	await page.wait(`!${DIALOG}.querySelector('button.main').disabled`); // the steps are there
	await shootDialog(page, 'drain');
}

async function disk() {
	const page = await see('disk', 1100);
	await page.click('node1: 2 guests');
	await page.wait(says('Use it …'));
	await shootDialog(page, 'disk');
}

let status = 0;
try {
	await overview();
	await guest();
	await newGuest();
	await drain();
	await disk();
} catch (error) {
	console.log(error.stack);
	status = 1;
}
chromium.close();
setTimeout(() => process.exit(status), 1000);
