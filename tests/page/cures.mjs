// SPDX-License-Identifier: GPL-3.0-or-later
// Walks ringctl's table of checks and all its remedies: none may leave a person without a next step. It needs no
// browser.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { clusterOf } from '../../node/page/model/cluster.js';
import { adviceOf, CHECKS, cureFor, curesOf, remedyOf } from '../../node/page/model/cures.js';
import { aboutGuest, aboutNode, aboutVolume } from '../../node/page/model/findings.js';
import { record } from './record.mjs';

const output = (program, ...args) => execFileSync(program, args, { encoding: 'utf8' });
const recording = await record('disk');
const statuses = Object.entries(recording).map(([node, said]) => [node, JSON.parse(said['status --json'].out)]);
const cluster = { ...clusterOf('node1', new Map(statuses), null, new Map(), new Set()), findings: [] };

const SUBJECTS = { guest: 'web', volume: 'r1', node: 'node2', disk: '3' };
const table = output(process.env.RINGCTL, 'manual', '--checks');
const rows = [...table.matchAll(/^\| `([\w-]+)\/?(\w*)` \|.*\| (.*) \|$/gm)];
const finding = more => ({ node: null, involves: [], remedy: null, run_on: null, from: 'node1', ...more });

const PROGRAMS = 'ringctl|ringlet|systemctl|journalctl|crm_\\w+|stonith_admin|dmesg|modprobe|apt|upsc|timedatectl';
const OFFERS = 'finding_(offer|remedy|line)|fault_set_one';
const RESULTS = 'report_remedy|say_result';

/** The commands that a C file offers as remedies, with examples for what varies. */
const remediesIn = (source, calls) =>
	(source.match(new RegExp(`(${calls})\\([^]*?\\);\\n`, 'g')) ?? [])
		.flatMap(call => call.match(new RegExp(`(?<=")(${PROGRAMS})( [^",;]*)?(?=")`, 'g')) ?? [])
		.map(text =>
			text
				.replace(/(?<=backup )%s/, 'copy')
				.replace(/(?<=replace )%s/, 'sde')
				.replace(/(?<=\w)%s/, '')
				.replace(/%[sdu]/g, 'node2'),
		);
const sourcesWith = calls =>
	output('grep', '-rlE', calls, 'lib', 'tools', '--include=*.c')
		.trim()
		.split('\n')
		.map(file => readFileSync(file, 'utf8'));
const sources = sourcesWith(OFFERS);
const remedies = sources.flatMap(source => remediesIn(source, OFFERS));

/** Whether a file that raises this check also offers that command. */
const isOffered = (code, command) =>
	sources
		.filter(source => source.includes(`CHECK_${code.toUpperCase().replaceAll('-', '_')}`))
		.some(source => source.includes(`"${command.replace('ringlet', 'ringlet here')}`));

function headings(file) {
	const titles = [...readFileSync(`docs/${file}`, 'utf8').matchAll(/^#+ (.*)/gm)].map(match => match[1]);
	return titles.map(title =>
		title
			.toLowerCase()
			.replaceAll(' ', '-')
			.replace(/[^\w-]/g, ''),
	);
}

/** An action says what it does before it does it. */
const isExplained = cure => !cure.action || (!cure.action.immediate && Boolean(cure.action.text));

assert.deepEqual(Object.keys(CHECKS).sort(), [...rows.map(row => row[1]), 'status-missing'].sort());
assert.ok(remedies.length > 40, `only ${remedies.length} remedies were found`);

for (const command of remedies) {
	const cure = remedyOf(finding({ remedy: command.split(' ') }), cluster);
	assert.ok(cure && isExplained(cure), `"${command}" has no button with a plan`);
}

/* What a task or a plan proposes has a button too, unless only a shell can do it. No button drops --force. */
const ONLY_TYPED = /^ringctl guest (rename|remove) /;
for (const command of sourcesWith(RESULTS).flatMap(source => remediesIn(source, RESULTS))) {
	const cure = cureFor(command.split(' '), 'node1', cluster);
	assert.ok(cure || ONLY_TYPED.test(command), `"${command}" has no button`);
	assert.ok(!cure?.action || cure.action.args.includes('--force') === command.includes('--force'), command);
}
const worn = finding({ code: 'disk-worn', advice: 'put a new disk in, then run: ringctl disk replace sdX --number 1' });
assert.doesNotMatch(adviceOf(worn, cluster), /ringctl/);

for (const [, code, kind, advice] of rows) {
	const f = finding({ code, subject: SUBJECTS[kind] ?? null });
	const { cures, manual } = curesOf(f, cluster);
	const [file, anchor] = manual.split('#');
	assert.ok(headings(file).includes(anchor), `${code}: the manual has no ${manual}`);
	assert.ok(cures.every(isExplained), code);

	const command = new RegExp(`(?:run|see) ((?:${PROGRAMS}|chronyc)(?![\\w-])[^;,]*)`).exec(advice)?.[1];
	assert.ok(!command || cures.length > 0 || isOffered(code, command), `${code}: no button stands for "${advice}"`);

	const shown = adviceOf({ ...f, advice }, cluster);
	for (const { look } of cures) assert.ok(!look || !shown.endsWith(look.args.join(' ')), `${code} says "${shown}"`);

	const about = { guest: aboutGuest, volume: aboutVolume, node: aboutNode }[kind];
	assert.ok(!about || about(f.subject)(f), `${code} is not shown on its ${kind}`);
	assert.equal(aboutGuest('web')({ ...f, subject: 'web' }), kind === 'guest', `${code} is taken for a guest's`);
}

/* A guest is restored first. Without backups, or without a guest, forgetting still is no more than a minor choice. */
const lost = finding({ code: 'data-lost', node: 'node1', subject: 'web' });
const offered = (f, ...others) =>
	curesOf(f, { ...cluster, findings: [f, ...others] }).cures.map(c => [c.label, c.minor]);
const forget = ['Forget all lost blocks of node1', true];
assert.deepEqual(offered(lost), [['Restore web', undefined], forget]);
assert.deepEqual(offered(lost, { code: 'backup-none' }), [forget]);
assert.deepEqual(offered({ ...lost, subject: 'r1' }), [['Show the files of r1', undefined], forget]);

/* A disk that has dropped out is not proposed before a new one. With two missing, the command names the number. */
const { disks } = cluster.nodes[0].status;
disks.push({ number: null, name: 'sdb', size: 2 ** 40, state: 'stale' }, { number: null, name: 'sdf', size: null });
const failed = finding({ code: 'disk-failed', node: 'node1', run_on: 'node1', subject: '2' });
const dropped = { ...failed, remedy: 'ringctl disk replace sdb --erase'.split(' ') };
const show = ['Show the disks of node1', undefined];
const again = ['Use sdb again, if it is sound', true];
assert.deepEqual(offered(dropped), [['Use sde on node1 in place of disk 2', undefined], show, again]);
const [fresh] = disks.splice(
	disks.findIndex(d => d.name === 'sde'),
	1,
);
assert.deepEqual(offered(dropped), [show, again]);
disks.push(fresh);
disks.push({ number: 3, name: null, state: 'missing' });
const { action } = remedyOf({ ...failed, remedy: 'ringctl disk replace sde'.split(' ') }, cluster);
assert.deepEqual(action.args.slice(-2), ['--number', '2']);
assert.ok(fresh.serial && action.input === fresh.serial && !action.args.includes('--yes'), 'any sde would be erased');

/* A new disk enters the arrays one by one, and must not be taken out meanwhile. */
disks.find(d => d.number === 2).state = 'partly';
assert.deepEqual(offered(failed), [show]);
assert.equal(adviceOf({ ...failed, advice: null }, cluster), null);

/* A later release has other checks and commands. Those are not run by a click. */
assert.deepEqual(offered(finding({ code: 'new', remedy: ['ringctl', 'new'] })), []);
