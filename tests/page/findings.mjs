// SPDX-License-Identifier: GPL-3.0-or-later
// What the page makes of the findings of the real ringctl. It needs no browser.
import assert from 'node:assert/strict';
import { clusterOf } from '../../node/page/model/cluster.js';
import { muteAction, remedyAction } from '../../node/page/model/actions.js';
import { curesOf } from '../../node/page/model/cures.js';
import { fold, groupsOf, isProblem, isMuted } from '../../node/page/model/findings.js';
import { record } from './record.mjs';

/** @returns {Promise<Status[]>} node1 first */
async function statuses(fixture) {
	const recording = await record(fixture);
	return Object.values(recording).map(said => JSON.parse(said['status --json'].out));
}

const names = ['stored', 'syncing', 'full', 'dead', 'hung', 'remote', 'muted', 'split', 'importing', 'first'];
const fixture = Object.fromEntries(await Promise.all(names.map(async name => [name, await statuses(name)])));

const see = (all, self = 'node1', stale = []) =>
	clusterOf(self, new Map(all.map(s => [s.node, s])), null, new Map(), new Set(stale));
const problems = cluster => groupsOf(cluster.findings).filter(isProblem);
const headlines = cluster => problems(cluster).map(g => g.cause.id);
const kinds = cluster => cluster.canLose.map(one => one.kind).join();
/** What can be read without a click, however little room there is. */
const visible = cluster =>
	fold(groupsOf(cluster.findings), 0).shown.flatMap(g => [g.cause, ...fold(g.symptoms, 0).shown]);

function fixtures() {
	for (const self of ['node1', 'node2', 'node3']) {
		assert.deepEqual(
			[see(fixture.stored, self).health, kinds(see(fixture.stored, self))],
			['healthy', 'yes,yes,yes'],
		);
		assert.equal(see(fixture.syncing, self).health, 'repairing');
		const full = see(fixture.full, self);
		assert.deepEqual([full.health, ...headlines(full)], ['bad', 'node1/volume-full/r1', 'replica-syncing/r1']);
		for (const stale of ['node1', 'node3']) {
			const unsure = see(fixture.stored, self, [stale]);
			assert.deepEqual(
				[unsure.health, kinds(unsure), ...headlines(unsure)],
				['unknown', 'unknown', `${stale}/status-missing`],
			);
		}
	}
	assert.equal(see(fixture.stored.slice(0, 2)).health, 'unknown');
	assert.equal(see(fixture.stored, 'node1', ['node1', 'node2', 'node3']).health, 'unknown');
	assert.deepEqual(headlines(see(fixture.dead)), ['node-down/node3']);

	const hung = see(fixture.hung);
	const reset = remedyAction(problems(hung)[0].cause, hung.nodes);
	assert.deepEqual([kinds(hung), ...headlines(hung)], ['unknown', 'node2/root-hangs']);
	assert.deepEqual([reset.node, reset.program, ...reset.args], ['node1', 'stonith_admin', '--reboot', 'node2']);
	const off = remedyAction({ from: 'node1', remedy: ['stonith_admin', '--confirm', 'node2'] }, hung.nodes);
	assert.deepEqual([off.node, off.confirmation.word, ...off.args], ['node1', 'node2', '--confirm', 'node2']);

	assert.deepEqual(headlines(see(fixture.remote)), ['node3/disk-missing/2']);

	assert.deepEqual(problems(see(fixture.muted)).map(isMuted), [false, false, true]);
	assert.equal(see(fixture.muted).health, 'bad');
}

/** A start is progress, unless a node sees trouble in it. */
function starts() {
	const importing = see(fixture.importing);
	const first = see(fixture.first);
	assert.deepEqual([importing.health, ...headlines(importing)], ['starting', 'guest-starting/shop']);
	assert.equal(importing.guests.find(g => g.name === 'shop').state, 'changing');
	assert.deepEqual(
		[first.health, first.nodes.some(n => n.hasProblem), ...headlines(first)],
		['starting', false, 'cluster-starting'],
	);
	const mixed = see([fixture.first[0], fixture.dead[1]]);
	assert.deepEqual([mixed.health, headlines(mixed)[0]], ['bad', 'node-down/node3']);
}

/** Each node allows the loss of other nodes, and has seen the trouble for another time. */
function disagreement() {
	const [finding] = fixture.dead[0].findings;
	const cluster = see(
		fixture.stored.map((status, i) => ({
			...status,
			findings: [{ ...finding, since: [20, 10, null][i] }],
			can_lose: { ...status.can_lose, nodes: [['node1', 'node2'], ['node2', 'node3'], status.can_lose.nodes][i] },
		})),
	);
	assert.deepEqual(
		cluster.findings.map(f => f.since),
		[10],
	);
	assert.deepEqual(cluster.canLose[0], { kind: 'some', text: 'node2', nodes: ['node2'] });
}

/** What a proof has brought counts only while its node does not answer itself. */
function relayed() {
	const [first, second] = fixture.stored;
	const finding = { ...fixture.dead[0].findings[0], id: 'node2/disk-missing/3', relayed_from: 'node2' };
	const isShown = answers => see(answers).findings.some(f => f.id === finding.id);
	assert.equal(isShown([{ ...first, findings: [finding] }]), true);
	assert.equal(isShown([{ ...first, findings: [finding] }, second]), false);
}

const TEXTS = ['summary', 'effect', 'advice', 'text', 'nodes_text', 'complaints', 'remarks'];
const nonsense = all =>
	JSON.parse(JSON.stringify(all), (key, value) =>
		TEXTS.includes(key) ? 'r1 is syncing; run: ringctl home r1' : value,
	);

function decisions(cluster) {
	const command = action => action && [action.node, action.program, action.args];
	const cures = f => curesOf(f, cluster).cures.map(c => [c.label, command(c.action)]);
	const decided = f => [f.id, cures(f), command(muteAction(f))];
	const groups = groupsOf(cluster.findings).map(g => [g.urgency, isMuted(g), [g.cause, ...g.symptoms].map(decided)]);
	return [cluster.health, kinds(cluster), cluster.nodes.map(n => n.hasProblem), groups];
}

function check(all) {
	const cluster = see(all);
	const reported = all.flatMap(status => status.findings);
	const shown = visible(cluster);
	const what = reported.map(f => f.id).join(' and ');
	for (const f of reported.filter(one => one.urgency === 'critical'))
		assert.ok(
			shown.some(one => one.id === f.id && one.summary === f.summary),
			`${f.id} is hidden, of ${what}`,
		);
	if (reported.some(isProblem)) assert.notEqual(cluster.health, 'healthy', what);
	if (cluster.findings.some(f => isProblem(f) && !f.self_healing)) assert.notEqual(cluster.health, 'repairing', what);
	assert.deepEqual(decisions(see(nonsense(all))), decisions(cluster), what);
}

/** On one node or two; unrelated, or one explains the other, or each explains the other. */
function pairs() {
	const found = Object.values(fixture).flatMap(all => all.flatMap(status => status.findings));
	const pool = [...new Map(found.map(f => [f.code, f])).values()];
	const place = (...lists) => check(fixture.stored.map((status, i) => ({ ...status, findings: lists[i] ?? [] })));
	assert.ok(pool.length > 12);
	for (const a of pool)
		for (const b of pool) {
			place([a, b]);
			place([{ ...a, muted_until: 1 }], [{ ...b, cause: a.id }]);
			place([{ ...a, cause: b.id }], [{ ...b, cause: a.id }]);
		}
}

fixtures();
starts();
disagreement();
relayed();
Object.values(fixture).forEach(check);
pairs();
