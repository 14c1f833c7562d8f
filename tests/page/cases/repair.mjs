// SPDX-License-Identifier: GPL-3.0-or-later
// The dialog of a repair, over the plan that tests/cli/repair.sh expects of ringctl for a split brain.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { says } from '../browser.mjs';
import { chooseRepair } from '../clicks.mjs';
import { ran, see, shoot } from '../harness.mjs';
import { first, rewrite } from '../serve.mjs';

const plan = JSON.parse(readFileSync('tests/cli/repair.json', 'utf8'));

/** Opens the dialog at a finding about r1. answers: by command. */
async function open(answers) {
	await rewrite('lost', 'status --json', /"code": *"data-lost"/, '"code": "replicas-conflict"');
	await rewrite('lost', 'status --json', /"subject": *"web"/, '"subject": "r1"');
	first.answer = (argv, _, say) => {
		if (!answers[argv.join(' ')]) return null;
		say(JSON.stringify(answers[argv.join(' ')]));
		return { exit: 0 };
	};
	const page = await see('lost', { width: 1440, height: 900 });
	await page.click('Repair r1 …');
	return page;
}

async function splitBrain() {
	const page = await open({ 'ringctl repair r1 --plan --json': plan });
	await page.wait(says('r1 has a split brain'));
	await shoot(page, 'repair');
	assert.equal(await page.ask("document.querySelector('dialog .main').disabled"), true);
	await page.click('Copy web to r2');
	await page.wait(ran('repair r1 --copy web --from node1'));
	await chooseRepair(page, 'Keep the replica on node1', 'node3');
	await page.click('Repair');
	await page.wait(ran(`repair r1 --way keep-node1 --confirm node3 --revision ${plan.revision}`));
}

/** A person says so of a volume that is mounted. */
async function damaged() {
	const fsck = { ...plan.ways[0], name: 'fsck', title: 'repair the file system on node1', confirm: null };
	const answers = {
		'ringctl repair r1 --plan --json': { ...plan, trouble: 'none', text: 'r1 needs no repair', ways: [] },
		'ringctl repair r1 --damaged --plan --json': { ...plan, trouble: 'file-system', ways: [fsck] },
	};
	const page = await open(answers);
	await page.click('The file system is damaged');
	await chooseRepair(page, 'Repair the file system', '');
	await page.click('Repair');
	await page.wait(ran(`repair r1 --damaged --way fsck --revision ${plan.revision}`));
}

export default { splitBrain, damaged };
