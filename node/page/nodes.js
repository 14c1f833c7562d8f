// SPDX-License-Identifier: GPL-3.0-or-later
// All nodes at a glance: how busy each is, how full its volumes are, and whether the neighbour could carry them.
import { button, h } from './dom.js';
import { meter } from './figures.js';
import { node as showNode } from './node.js';
import { nodeWords } from './ring.js';
import { now } from './router.js';
import { percent, size } from './words.js';

/** @typedef {import('./cluster.js').Cluster} Cluster @typedef {import('./cluster.js').Node} Node @typedef {import('./cluster.js').Volume} Volume */

/** Checks whose findings mean that a node has not proven that it could take over. */
const UNPROVEN = ['root-hangs', 'array-hangs', 'libvirt-hangs', 'proof-missing', 'proof-pending', 'status-missing'];

/** Memory is only one of the conditions. @param {Volume} v @param {LoadVolume} load @param {Cluster} cluster @returns {[string, string]} mood and words */
export function carried(v, { other, guest_memory: needs, spare_memory: spare }, cluster) {
	const unfit = cluster.guests.find(
		g => g.volume === v.name && cluster.findings.some(f => f.code === 'guest-stranded' && f.subject === g.name),
	);
	const state = cluster.nodes.find(n => n.name === other)?.state;
	if (state !== 'well') return ['no', `${other} cannot carry it: it is ${state === 'drained' ? 'drained' : 'away'}`];
	if (!v.halves.find(half => half.on === other)?.good) return ['no', `${other} cannot carry it: its replica is behind`];
	if (unfit) return ['no', `${other} could not start ${unfit.name}`];
	if (cluster.findings.some(f => f.node === other && UNPROVEN.includes(f.code)))
		return ['unknown', `not known whether ${other} could carry it`];
	if (needs === 0) return ['yes', `${other} could carry it`];
	if (spare === null) return ['unknown', `not known yet whether ${other} could carry it`];
	return needs > spare
		? ['no', `${other} lacks ${size(needs - spare)} of memory to carry it`]
		: ['yes', `${other} could carry it, ${size(spare - needs) || 'nothing'} to spare`];
}

/** @param {LoadVolume} load @param {Cluster} cluster */
function volume(load, cluster) {
	const v = cluster.volumes.find(one => one.name === load.name);
	if (!v || !load.size || load.free === null) return [];
	const [mood, words] = carried(v, load, cluster);
	return [
		meter(`Volume ${v.name}`, 1 - load.free / load.size, `${size(load.free) || 'nothing'} free`),
		h('p', { class: `carried ${mood}` }, words),
	];
}

/** @param {Load} load @param {Cluster} cluster */
function figures({ node, volumes }, cluster) {
	const { cpu, cpus, memory, memory_size: all } = node;
	return [
		meter('Processor', (cpu ?? 0) / 100, `${percent(cpu)} of ${cpus}`),
		meter('Memory', memory && all && memory / all, `${size(memory)} of ${size(all)}`),
		...volumes.flatMap(v => volume(v, cluster)),
	];
}

/** @param {Cluster} cluster @param {(node: string) => void} open */
export function nodes(cluster, open) {
	const card = (/** @type {Node} */ n) =>
		h(
			'li',
			{ class: n.state, 'data-key': n.name },
			h(
				'header',
				{},
				button(n.name, () => open(n.name), { class: 'plain name' }),
				h('span', { class: 'quiet' }, nodeWords(n)),
			),
			n.load ? figures(n.load, cluster) : n.status && h('p', { class: 'quiet' }, 'No figures.'),
		);
	return h('section', { class: 'nodes', 'aria-label': 'Nodes' }, h('h3', {}, 'Nodes'), h('ul', {}, cluster.nodes.map(card)));
}

/** @type {import('./router.js').Page} */
export const nodesPage = () => cluster => [nodes(cluster, name => showNode(name, now))];
