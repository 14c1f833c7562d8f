// SPDX-License-Identifier: GPL-3.0-or-later
// Shows what happens if a node fails, how long that takes, and the room for new guests. The verdicts and their texts
// are those of `ringctl capacity`.
import { formatSize } from '../model/format.js';
import { h } from '../ui/dom.js';
import { card, link } from '../ui/layout.js';
import { helpLink } from '../ui/manual.js';

/** @import { Cluster, Node } from '../model/cluster.js' */

const STYLES = { fits: 'yes', 'low-off': 'some', short: 'no', lost: 'no' };

/** @param {CapacityFailure} failure */
function duration({ seconds, restarts, delayed }) {
	const failover = (restarts > 0 || delayed.length > 0) && 'half a minute';
	const moves = seconds > 0 && `${Math.max(1, Math.round(seconds / 60))} min of moves`;
	return [failover, moves].filter(Boolean).join(', and ');
}

/**
 * The capacity counts memory and replicas. Whether quorum and fencing allow a failover, only the status says.
 * @param {Node} n
 * @param {Cluster} cluster
 * @returns {{style: string, text: string, takes?: string}}
 */
export function outlookOf(n, { capacity, nodes, canLose: [claim] }) {
	const failure = capacity?.nodes.find(one => one.name === n.name)?.failure;
	if (n.state === 'offline') return { style: 'unknown', text: n.awaited ? 'not installed yet' : 'it is down' };
	if (failure?.verdict === 'short' && nodes.every(one => one.state !== 'offline'))
		return { style: 'no', text: failure.text };
	if (!claim.nodes) return { style: 'unknown', text: 'not known while a node does not answer' };
	if (!claim.nodes.includes(n.name)) return { style: 'no', text: 'the cluster cannot lose it now' };
	if (!capacity) return { style: 'unknown', text: 'not known whether its guests would fit' };
	if (!failure) return { style: 'yes', text: 'nothing moves' };
	return {
		style: capacity.known ? STYLES[failure.verdict] : 'unknown',
		text: failure.text,
		takes: duration(failure),
	};
}

/** @param {Node} n @param {Cluster} cluster */
function row(n, cluster) {
	const { style, text, takes } = outlookOf(n, cluster);
	return h(
		'li',
		{ 'data-key': n.name },
		h('b', {}, link(n.name, ['nodes', n.name]), n.spare && h('span', { class: 'quiet' }, ' (spare)')),
		h('span', { class: `takeover ${style}` }, text),
		takes && h('span', { class: 'quiet' }, `about ${takes}`),
	);
}

/** The room is that of a whole cluster. @param {Capacity} capacity @param {boolean} isWhole */
function roomText({ known, used, usable, volumes }, isWhole) {
	if (!known) return 'The memory of some nodes or guests is not known yet.';
	const each = volumes.filter(v => v.room > 0).map(v => `${formatSize(v.room)} on ${v.name}`);
	return [
		`Guests take ${formatSize(used) || 'no memory'}. `,
		isWhole ? '' : 'Once all nodes are back: ',
		each.length && usable > used
			? [
					h('b', {}, `${formatSize(usable - used)} more`),
					` would fit, also after a failure; one new guest can have ${each.join(', ')}.`,
				]
			: h('b', {}, 'No further guest would fit after a failure.'),
	].flat();
}

/** The card with a line for each node, and the room that is left. @param {Cluster} cluster */
export function capacityCard(cluster) {
	const { capacity } = cluster;
	const moves = capacity?.nodes.some(n => n.failure?.seconds);
	return card(
		['If a node fails', helpLink('capacity.md')],
		h(
			'ul',
			{ class: 'failures' },
			cluster.nodes.map(n => row(n, cluster)),
		),
		capacity &&
			h(
				'p',
				{ class: 'room' },
				roomText(
					capacity,
					cluster.nodes.every(n => n.state === 'online'),
				),
			),
		capacity &&
			h(
				'p',
				{ class: 'quiet basis' },
				'The times are estimates, until guests begin to boot',
				moves ? `; ${capacity.estimate}.` : '.',
			),
	);
}
