// SPDX-License-Identifier: GPL-3.0-or-later
// A named administrator with a phone: enrols by clicks, and logs in with a code. oathtool is the app.
import { execFileSync } from 'node:child_process';
import { setTimeout as pause } from 'node:timers/promises';
import { says } from './browser.mjs';
import { agree, answer, ends, open } from './manage.mjs';

/**
 * @typedef {import('./browser.mjs').Page} Page
 *
 * @typedef {object} Admin
 * @property {string} name
 * @property {string} password
 * @property {string} [key]
 * @property {number} [used] the half minute of the last login
 * @property {() => number | Promise<number>} [clock] the nodes' seconds since 1970, if they are emulated with a slow
 *     clock
 */

/** @param {Admin} admin */
const stepOf = async admin => Math.floor((admin.clock ? await admin.clock() : Date.now() / 1000) / 30);
/** @param {Admin} admin @param {number} step */
export const codeOf = (admin, step) =>
	execFileSync('oathtool', ['--totp', '--base32', `--now=@${step * 30}`, '-'], {
		input: admin.key,
		encoding: 'utf8',
	}).trim();

/** A code works once, and the next one already works. @param {Admin} admin */
export async function freshCode(admin) {
	while ((await stepOf(admin)) < admin.used) await pause(2000);
	admin.used = Math.max(await stepOf(admin), (admin.used ?? 0) + 1);
	return codeOf(admin, admin.used);
}

/** From the empty form to the QR code, whose key the admin then has. @param {Page} page @param {Admin} admin */
export async function scan(page, admin) {
	await page.type('dialog [name=name]', admin.name);
	for (const name of ['password', 'again']) await page.type(`dialog [name=${name}]`, admin.password);
	await page.click('Next');
	admin.key = (await page.wait("document.querySelector('.qr code').innerText")).replaceAll(' ', '');
	admin.used = 0;
}

/** From there to the plan. @param {Page} page @param {Admin} admin */
export async function confirm(page, admin) {
	await page.type('dialog [name=code]', codeOf(admin, await stepOf(admin)));
	await page.click('Confirm');
}

/** From the plan to the end of its job. @param {Page} page @returns {Promise<string>} what the two have said */
export async function applyPlan(page) {
	const plan = await answer(page, /who may use the web interface/);
	await agree(page, 'Apply');
	return plan + (await ends(page));
}

/** All of it, from the overview. @param {Page} page @param {Admin} admin */
export async function enrol(page, admin) {
	await open(page, 'Administrators');
	await page.click('Add an administrator …');
	await scan(page, admin);
	await confirm(page, admin);
	await applyPlan(page);
}

/** @param {Page} page @param {Admin} admin */
export async function givePassword(page, admin) {
	await page.wait("document.querySelector('#login-user-input')?.offsetParent && true");
	await page.type('#login-user-input', admin.name);
	await page.type('#login-password-input', admin.password);
	await page.click('Log in');
}

/** From Cockpit's login form to the overview. @param {Page} page @param {Admin} admin @param {string} [picture] */
export async function logInWithCode(page, admin, picture) {
	await givePassword(page, admin);
	await page.wait(says('Code from your authenticator app'));
	if (picture) await page.shoot(picture);
	await page.type('#conversation-input', await freshCode(admin));
	await page.click('Log in');
	await page.wait(`document.querySelector('body > header').innerText.includes('${admin.name} on ')`);
}
