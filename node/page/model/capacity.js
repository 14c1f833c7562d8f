// SPDX-License-Identifier: GPL-3.0-or-later
// What the forms for new guests say about each volume. ringctl has worked out the room; this only compares sizes with
// it, and the form's plan has the last word. It does no I/O.
import { formatSize } from './format.js';

/** @import { Cluster, Volume } from './cluster.js' */

/** @typedef {{memory?: number, disk?: number}} Needs bytes that have to fit */

/** The memory of the largest new guest; undefined: not known. @param {Cluster} cluster @param {string} volume */
const roomOf = ({ capacity }, volume) =>
	capacity?.known ? capacity.volumes.find(v => v.name === volume)?.room : undefined;

/** A volume's free bytes; Infinity: not known. @param {Cluster | null} cluster @param {string} volume */
export const freeOf = (cluster, volume) =>
	cluster?.nodes.flatMap(n => n.load?.volumes ?? []).find(v => v.name === volume)?.free ?? Infinity;

/**
 * What speaks against a volume, the worst first; each is false if it does not apply.
 * @param {Cluster} cluster
 * @param {Volume} v
 * @param {Needs} needs
 */
const drawbacks = (cluster, v, { memory = 0, disk = 0 }) => [
	disk > freeOf(cluster, v.name) && 'too little disk space',
	memory > (roomOf(cluster, v.name) ?? Infinity) && 'too little memory for a failover',
	cluster.canLose[0].nodes?.includes(v.on ?? '') === false && 'no failover now',
];

/**
 * The volume that ringctl proposes, unless another has fewer drawbacks; '' if none is in use.
 * @param {Cluster | null} cluster
 * @param {Needs} [needs]
 */
export function proposeVolume(cluster, needs = {}) {
	if (!cluster) return '';
	const rank = (/** @type {Volume} */ v) => [
		...drawbacks(cluster, v, needs).map(Boolean),
		(needs.memory ?? 0) > (roomOf(cluster, v.name) ?? Infinity) || v.name !== cluster.capacity?.proposed,
		-(roomOf(cluster, v.name) ?? 0),
	];
	const order = (/** @type {Volume} */ a, /** @type {Volume} */ b) =>
		rank(a)
			.map((key, i) => Number(key) - Number(rank(b)[i]))
			.find(Boolean) ?? 0;
	return cluster.volumes.filter(v => v.on).sort(order)[0]?.name ?? '';
}

/**
 * A volume as a choice: "r1 on node1: 12 GiB memory left".
 * @param {Cluster} cluster
 * @param {Volume} v
 * @param {Needs} [needs]
 */
export function volumeChoice(cluster, v, needs = {}) {
	const room = roomOf(cluster, v.name);
	const drawback = cluster.nodes.some(n => n.awaited)
		? 'not mirrored yet'
		: drawbacks(cluster, v, needs).find(Boolean);
	const more = drawback || (room !== undefined && (room ? `${formatSize(room)} memory left` : 'no memory left'));
	return v.on ? `${v.name} on ${v.on}${more ? `: ${more}` : ''}` : `${v.name}, on no node`;
}
