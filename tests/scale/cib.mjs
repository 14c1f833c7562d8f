// SPDX-License-Identifier: GPL-3.0-or-later
// Pacemaker's CIB for a played cluster: Ringlet's own configuration, and the history that running nodes add to it.
import { execFileSync } from 'node:child_process';
import { dirname } from 'node:path';
import { derive } from '../page/files.mjs';
import { below, hex, times } from './chance.mjs';

const NOW = Math.floor(Date.now() / 1000);
const pair = (set, name, value) => `<nvpair id="${set}-${name}" name="${name}" value="${value}"/>`;

/** Each node has probed every resource. One that runs there has been started instead, and is monitored. */
function history(k, { id, agent, digest, runs }, controller) {
	const operation = (name, interval, code, suffix) => {
		const key = `${below(3000)}:${below(900)}:${code}:${controller}`;
		return (
			`<lrm_rsc_op id="${id}_${suffix}" operation_key="${id}_${name}_${interval}" operation="${name}" ` +
			`crm-debug-origin="controld_update_resource_history" crm_feature_set="3.16.0" transition-key="${key}" ` +
			`transition-magic="0:${code};${key}" exit-reason="" on_node="node${k}" ` +
			`call-id="${(interval ? 9000 : 0) + below(9000)}" rc-code="${code}" op-status="0" interval="${interval}" ` +
			`last-rc-change="${NOW - below(3e7)}" exec-time="${below(900)}" queue-time="${below(9)}" ` +
			`op-digest="${digest[interval ? 1 : 0]}"/>`
		);
	};
	const monitor = operation('monitor', 30000, runs[k] === 'promote' ? 8 : 0, 'monitor_30000');
	const operations = runs[k] ? operation(runs[k], 0, 0, 'last_0') + monitor : operation('monitor', 0, 7, 'last_0');
	return `<lrm_resource id="${id}" class="ocf" ${agent}>${operations}</lrm_resource>`;
}

/** @param {import('../page/trees.mjs').Fixture} w @param {string} profile its file */
export function cibOf(w, profile) {
	const standby = v => ((v + w.nodes - 2) % w.nodes) + 1;
	const user = v => (w.dead.includes(v) ? standby(v) : v);
	const resource = (id, provider, type, runs) => ({
		id,
		agent: `provider="${provider}" type="${type}"`,
		digest: [hex(32), hex(32)],
		runs,
	});
	const resources = [
		...times(w.nodes, i => i + 1).flatMap(v => [
			resource(`r${v}-drbd`, 'linbit', 'drbd', { [v]: 'start', [standby(v)]: 'start', [user(v)]: 'promote' }),
			resource(`r${v}-fs`, 'ringlet', 'filesystem', { [user(v)]: 'start' }),
		]),
		...w.guests.map(g => resource(`vm-${g.name}`, 'ringlet', 'guest', g.off ? {} : { [user(g.volume)]: 'start' })),
	];
	const controller = derive(hex(8));
	const state = k =>
		w.dead.includes(k)
			? `<node_state id="${k}" uname="node${k}" in_ccm="false" crmd="offline" join="down" expected="down"/>`
			: `<node_state id="${k}" uname="node${k}" in_ccm="true" crmd="online" join="member" expected="member">` +
				`<transient_attributes id="${k}"><instance_attributes id="status-${k}">` +
				`${[k, (k % w.nodes) + 1].map(v => pair(`status-${k}`, `master-r${v}-drbd`, 10000)).join('')}` +
				'</instance_attributes></transient_attributes>' +
				`<lrm id="${k}"><lrm_resources>${resources.map(r => history(k, r, controller)).join('')}` +
				'</lrm_resources></lrm></node_state>';
	const notes = k =>
		w.guests
			.filter(g => g.volume === k)
			.flatMap(g => ['since', 'stored', 'done', 'tested'].map(kind => `ringlet-${kind}-${g.name}`))
			.map(name => pair(`nodes-${k}`, name, NOW - below(80000)))
			.join('') + pair(`nodes-${k}`, 'ringlet-installation', 'played');
	const forAll = xml =>
		/"vm-g1["-]/.test(xml)
			? w.guests.map(g => xml.replace(/\b(g1|r1)\b/g, old => (old === 'g1' ? g.name : `r${g.volume}`))).join('')
			: '';
	return execFileSync(`${dirname(process.env.RINGCTL)}/cib`, [profile], { encoding: 'utf8' })
		.replace(/<primitive id="vm-.*?<\/primitive>|<rsc_\w+ id="vm-.*?\/>/gs, forAll)
		.replace(
			/<node id="(\d)"(.*)\/>/g,
			(_, k, rest) =>
				`<node id="${k}"${rest}><instance_attributes id="nodes-${k}">${notes(Number(k))}` +
				'</instance_attributes></node>',
		)
		.replace('<cib ', '<cib dc-uuid="1" ')
		.replace('pacemaker-4.0', 'pacemaker-3.9') // the host may have Pacemaker 2
		.replace('<status/>', `<status>${times(w.nodes, i => state(i + 1)).join('')}</status>`);
}
