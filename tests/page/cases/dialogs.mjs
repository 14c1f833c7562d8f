// SPDX-License-Identifier: GPL-3.0-or-later
// A dialog says what will happen, and what cannot work now is disabled, with the reason.
import assert from 'node:assert/strict';
import { says } from '../browser.mjs';
import { ran, see } from '../harness.mjs';
import { edit, first, tell } from '../serve.mjs';

const enabled = part => `[...document.querySelectorAll('${part} button:enabled')].map(b => b.textContent).join()`;

async function duringDrain() {
	const page = await see('healthy#/nodes/node1');
	await page.click('Restart …');
	await page.wait("!document.querySelector('dialog .main').disabled");
	tell('drain', 'begin ringctl drain node3');
	await page.wait("document.querySelector('dialog .main').disabled");
	await page.click('Cancel');
	await page.wait(
		`!document.querySelector('dialog') && ${says('Wait until "Enter maintenance on node3" has ended.')}`,
	);
	assert.equal(await page.ask(enabled('.page-header')), '');
	tell('drain', 'end 0');
	await page.wait(`${enabled('.page-header')} === 'Enter maintenance …,Restart …,Power off …'`);
}

async function duringRebuild() {
	await edit('healthy', 'status --json', ({ disks }) =>
		Object.assign(disks[1], { state: 'rebuilding', percent: 12 }),
	);
	const page = await see('healthy#/nodes/node1/disks');
	await page.wait(says('No other disk can be taken out until disk 2 is in sync.'));
	assert.equal(await page.ask(enabled('tbody')), '');
}

/** Disk 1 has errors, but still works. People type a serial number in any case, and paste it with a blank. */
async function spareDisk() {
	const spare = { number: null, name: 'sde', serial: 'ZC9X', state: 'blank' };
	await edit('healthy', 'status --json', ({ disks }) => disks.push({ ...disks[0], ...spare }));
	const page = await see('healthy#/nodes/node1/disks');
	await page.click('Use it for disk 1 …');
	await page.type('dialog input', 'ZC8');
	await page.wait(`${says('That is not ZC9X.')} && document.querySelector('dialog .main').disabled`);
	await page.type('dialog input', 'zc9x ');
	await page.click('Replace');
	await page.wait(ran('disk replace sde --erase --number 1'));
}

async function namedCopy() {
	const page = await see('stored#/guests/web/backups');
	await page.click('Restore a copy: web of 2026-12-22 01:00');
	await page.type('dialog [type=text]', 'mail');
	await page.wait(says('A guest of this name already exists.'));
	await page.type('dialog [type=text]', 'audit');
	await page.click('Restore');
	await page.wait(ran('restore web --at 2026-12-22 01:00 --as audit --unplugged'));
}

async function sizes() {
	await edit('healthy', 'guest show web --json', guest => Object.assign(guest, { memory: 96 * 2 ** 20 }));
	const page = await see('healthy#/guests/web/hardware');
	await page.wait(
		"(f => f.value + f.form.innerText.trim())(document.querySelector('[aria-label=Memory]')) === '96MiB'",
	);
	await page.type('[aria-label=Memory]', '128');
	for (const label of ['Save: Memory', 'Save']) await page.click(label);
	await page.wait(says('--memory|128M'));
	await page.go('#/guests');
	await page.click('New guest');
	await page.type('dialog input', 'small');
	await page.type('[name=disk]', '2.5');
	await page.click('Create');
	await page.wait("document.querySelector('.task.done .what').title.endsWith('--disk 2.5G')");
}

/** A plan that nobody waits for any more does not go on. */
async function closedPlan() {
	const page = await see('healthy');
	for (const [address, ...labels] of [
		['#/nodes/node1', 'Enter maintenance …'],
		['#/guests/web', 'Move …'],
		['#/settings', 'Install updates …'],
	]) {
		const asked = new Promise(go => {
			first.answer = (argv, _, __, gone) => {
				if (!argv.includes('--plan')) return null;
				go({ gone });
				return gone;
			};
		});
		await page.go(address);
		for (const label of labels) await page.click(label);
		const { gone } = await asked;
		await page.click('Cancel');
		await gone;
	}
}

/** Somebody else adds a disk while the dialog is open. */
async function planFollows() {
	const page = await see('healthy#/guests/web/snapshots');
	await page.click('Roll back: installed');
	await page.wait(says('all that it has written'));
	first.answer = (argv, _, say) => {
		if (!argv.includes('--plan')) return null;
		say(`${JSON.stringify({ losses: [{ text: 'its disk disk2.raw is deleted' }] }, null, 1)}\n`);
		return { exit: 0 };
	};
	tell('other', 'begin ringctl guest set web --disk 2=1G');
	tell('other', 'end 0');
	await page.wait(`${says('disk2.raw is deleted')} && !document.querySelector('dialog .main').disabled`);
}

export default { planFollows, duringDrain, duringRebuild, spareDisk, namedCopy, sizes, closedPlan };
