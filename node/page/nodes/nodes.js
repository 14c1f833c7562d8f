// SPDX-License-Identifier: GPL-3.0-or-later
// The Nodes page: each node's load and volumes, and what happens if it fails.
import { capacityCard } from '../components/capacity.js';
import { troubleLine } from '../components/health.js';
import { aboutNode } from '../model/findings.js';
import { formatPercent, formatSize } from '../model/format.js';
import { meter } from '../ui/charts.js';
import { h } from '../ui/dom.js';
import { card, link, pageHeader, table } from '../ui/layout.js';
import { releaseOf } from './release.js';
import { nodeStateText } from './ring.js';

/** @import { Cluster, Node } from '../model/cluster.js' */
/** @import { Page } from '../ui/router.js' */

/** @param {LoadVolume} load */
const volume = ({ name, size, free }) =>
	size && free !== null ? meter(`Volume ${name}`, 1 - free / size, `${formatSize(free) || 'nothing'} free`) : null;

/** @param {Load} load */
function figures({ node, volumes }) {
	const { cpu, cpus, memory, memory_size: all } = node;
	return [
		meter('CPU', (cpu ?? 0) / 100, `${formatPercent(cpu)} of ${cpus}`),
		meter('Memory', memory && all && memory / all, `${formatSize(memory)} of ${formatSize(all)}`),
		...volumes.map(volume),
	];
}

/** A coloured badge with a node's state. @param {Node} n */
export const nodeBadge = n =>
	h(
		'span',
		{ class: `badge ${n.state === 'offline' ? 'bad' : n.state === 'online' && !n.hasProblem ? 'good' : 'warn'}` },
		n.state === 'online' && n.hasProblem && 'needs attention, ',
		nodeStateText(n),
	);

/** Meters for a node's CPU, memory and volumes. @param {Node} n */
export const usage = n =>
	h(
		'div',
		{ class: 'usage' },
		n.load
			? figures(n.load)
			: h(
					'p',
					{ class: 'quiet' },
					n.status ? 'No figures.' : n.awaited ? 'It joins when it is installed.' : 'It does not answer.',
				),
	);

/** A card with state and usage for each node. @param {Cluster} cluster */
export const nodeCards = cluster =>
	h(
		'div',
		{ class: 'nodes' },
		cluster.nodes.map(n =>
			card(
				[link(n.name, ['nodes', n.name]), nodeBadge(n)],
				troubleLine(cluster, f => aboutNode(n.name)(f) && !f.cause),
				usage(n),
			),
		),
	);

/** @param {number} good @param {number} all @param {string} word */
const tally = (good, all, word) => h('td', { class: good < all && 'bad' }, all ? `${good} of ${all} ${word}` : '–');

/** @param {Node} n */
function row(n) {
	const { name, address, status } = n;
	const disks = status?.disks.filter(d => d.number) ?? [];
	const links = status ? [status.lan, ...status.cables.filter(c => c.here)] : [];
	const replicas = status?.volumes ?? [];
	return h(
		'tr',
		{},
		h('th', {}, link(name, ['nodes', name])),
		h('td', {}, address),
		tally(disks.filter(d => d.state === 'in-sync').length, disks.length, 'in sync'),
		tally(links.filter(l => l.carrier).length, links.length, 'up'),
		tally(
			replicas.filter(v => v.disk === 'UpToDate' && v.peer_disk === 'UpToDate').length,
			replicas.length,
			'mirrored',
		),
		h('td', {}, releaseOf(n) ?? '–'),
	);
}

/** The Nodes page. @type {Page} */
export const nodesPage = () => cluster => [
	pageHeader(
		'Nodes',
		`${cluster.nodes.filter(n => ['online', 'drained'].includes(n.state)).length} ` +
			`of ${cluster.nodes.length} online`,
		link('Fencing', ['settings', 'fencing'], { class: 'button' }),
		link('Add a node', ['add-node'], { class: 'button' }),
	),
	nodeCards(cluster),
	capacityCard(cluster),
	card(
		null,
		table(['Node', 'Address', 'Disks', 'Links', 'Volumes', 'Release'], cluster.nodes.map(row), [
			'Address',
			'Volumes',
			'Release',
		]),
	),
];
