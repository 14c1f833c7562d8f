// SPDX-License-Identifier: GPL-3.0-or-later
// The diagram of the ring: the nodes, each cable with its volume's two replicas, and the LAN in the middle.
import { plural, timeLeft, formatSpeed } from '../model/format.js';
import { h as html, svg } from '../ui/dom.js';

/** @import { Cable, Cluster, Node, Replica, Sync } from '../model/cluster.js' */

/** @typedef {{x: number, y: number}} Point */

const WIDTH = 410;
const REPLICA = { w: 20, h: 13 };

/**
 * @param {number} n
 * @returns {{at: Point[], middle: Point, width: number, height: number, w: number, h: number}} where nodes stand, and
 *     half their size
 */
function layoutOf(n) {
	const width = WIDTH;
	const w = n > 4 ? 50 : 64;
	const h = n > 4 ? 30 : 36;
	const x = width / 2;
	if (n === 2)
		return {
			at: [
				{ x: w + 6, y: 150 },
				{ x: width - w - 6, y: 150 },
			],
			middle: { x, y: 150 },
			width,
			height: 300,
			w,
			h,
		};
	const rx = (x - w - 6) / (n === 3 ? 0.87 : n === 4 ? 0.71 : 1);
	const ry = n > 4 ? 290 : n === 4 ? 215 : 180;
	const first = n % 2 ? -90 : -90 - 180 / n;
	const at = Array.from({ length: n }, (_, i) => {
		const angle = ((first + (360 * i) / n) * Math.PI) / 180;
		return { x: x + rx * Math.cos(angle), y: ry * Math.sin(angle) };
	});
	const ys = at.map(p => p.y);
	const shift = h + 12 - Math.min(...ys);
	at.forEach(p => {
		p.y += shift;
	});
	return {
		at,
		middle: { x, y: ys.reduce((a, b) => a + b) / n + shift + 6 },
		width,
		height: Math.max(...ys) + shift + h + 36,
		w,
		h,
	};
}

/** A cable bends outwards. @param {Point} a @param {Point} b @param {Point} middle @param {number} bend */
function curve(a, b, middle, bend) {
	const m = { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 };
	let out = { x: m.x - middle.x, y: m.y - middle.y };
	const far = Math.hypot(out.x, out.y);
	out = far < 1 ? { x: 0, y: Math.sign(bend) } : { x: out.x / far, y: out.y / far };
	const c = { x: m.x + out.x * Math.abs(bend), y: m.y + out.y * Math.abs(bend) };
	const point = (/** @type {number} */ t) => ({
		x: (1 - t) ** 2 * a.x + 2 * t * (1 - t) * c.x + t ** 2 * b.x,
		y: (1 - t) ** 2 * a.y + 2 * t * (1 - t) * c.y + t ** 2 * b.y,
	});
	return { path: `M${a.x} ${a.y}Q${c.x} ${c.y} ${b.x} ${b.y}`, point, out };
}

/**
 * The position of a replica: on the cable, just outside its node.
 * @param {(t: number) => Point} point
 * @param {Point} node
 * @param {{w: number, h: number}} box
 */
function beside(point, node, box, forth = true) {
	for (let t = 0; t < 0.5; t += 0.005) {
		const p = point(forth ? t : 1 - t);
		if (Math.abs(p.x - node.x) > box.w + REPLICA.w + 7 || Math.abs(p.y - node.y) > box.h + REPLICA.h + 7) return p;
	}
	return point(0.5);
}

/** A replica's CSS class and description. @param {Replica} replica @param {boolean} filling */
function replicaState({ used, good }, filling) {
	if (filling) return ['filling', 'is being filled'];
	if (used) return ['used', 'is in use'];
	if (good === false) return ['old', 'is outdated'];
	return good ? ['copy', 'is an up-to-date replica'] : ['unknown', 'is not known'];
}

/** @param {Point} p @param {string} name @param {Replica} replica @param {Sync | null} sync */
function replicaOf(p, name, replica, sync) {
	const filling = sync?.to === replica.on;
	const [kind, description] = replicaState(replica, filling);
	const box = { x: p.x - REPLICA.w, y: p.y - REPLICA.h, height: 2 * REPLICA.h, rx: 8 };
	return svg(
		'g',
		{ class: `replica ${kind}`, 'data-key': `${name} ${replica.on}` },
		svg('title', {}, `${name} on ${replica.on} ${description}`),
		svg('rect', { ...box, width: 2 * REPLICA.w }),
		filling &&
			svg('rect', { ...box, class: 'filled', width: Math.max(0.3, (sync.percent ?? 0) / 100) * 2 * REPLICA.w }),
		svg('text', { x: p.x, y: p.y + 4.5 }, name),
	);
}

/** @param {Cable} c */
function cableText(c) {
	if (c.volume?.sync) {
		const { percent, seconds } = c.volume.sync;
		return [percent === null ? 'syncing' : `syncing ${Math.floor(percent)} %`, timeLeft(seconds)]
			.filter(Boolean)
			.join(', ');
	}
	return c.carrier === false ? 'no carrier' : formatSpeed(c.mbit);
}

/** @param {Cable} c @param {Cluster} cluster @param {ReturnType<typeof layoutOf>} where */
function cableOf(c, cluster, where) {
	const [i, k] = c.nodes.map(name => cluster.nodes.findIndex(n => n.name === name));
	const a = where.at[i];
	const b = where.at[k];
	const bend = cluster.nodes.length === 2 ? (c.number === 1 ? -210 : 210) : Math.hypot(a.x - b.x, a.y - b.y) * 0.13;
	const { path, point, out } = curve(a, b, where.middle, bend);
	const m = point(0.5);
	const sync = c.volume?.sync;
	const tight = Math.hypot(a.x - b.x, a.y - b.y) < 290; // the label would cover the replicas
	const state = c.carrier === false ? 'out' : c.carrier === null ? 'unseen' : 'up';
	const side = Math.abs(out.x) > 0.35;
	const ends =
		c.volume?.replicas.map(replica => {
			const first = replica.on === c.nodes[0];
			return replicaOf(beside(point, first ? a : b, where, first), c.volume?.name ?? '', replica, sync ?? null);
		}) ?? [];
	return svg(
		'g',
		{ class: `cable ${state}`, 'data-key': `cable ${c.number}` },
		svg('path', { d: path, class: 'wire' }),
		sync && svg('path', { d: path, class: sync.from === c.nodes[0] ? 'flow' : 'flow back' }),
		svg(
			'text',
			{
				class: sync ? 'syncing' : '',
				x: m.x + out.x * (tight ? 28 : 14),
				y: m.y + out.y * (tight ? 30 : 18) + 4,
				'text-anchor': side ? (out.x > 0 ? 'start' : 'end') : 'middle',
			},
			cableText(c),
		),
		...ends,
	);
}

/** A node's state for display, or its number of guests if it is online. @param {Node} n */
export function nodeStateText(n) {
	if (n.unclean) return 'has to be fenced';
	if (n.state === 'offline') return n.awaited ? 'not installed yet' : 'down';
	if (n.state === 'unknown' || !n.status) return 'unknown';
	if (n.state === 'drained') return 'maintenance';
	return n.spare && !n.guests ? 'spare' : plural(n.guests, 'guest');
}

/** @param {Node} n @param {Point} p @param {{w: number, h: number}} box @param {(node: string) => void} open */
function nodeOf(n, p, box, open) {
	return svg(
		'g',
		{
			class: `node ${n.state}`,
			'data-key': n.name,
			tabindex: 0,
			role: 'button',
			'aria-label': `${n.name}: ${nodeStateText(n)}`,
			onclick: () => open(n.name),
			onkeydown: (/** @type {KeyboardEvent} */ e) => {
				if (e.key === 'Enter' || e.key === ' ') {
					e.preventDefault();
					open(n.name);
				}
			},
		},
		svg('rect', { class: 'box', x: p.x - box.w, y: p.y - box.h, width: 2 * box.w, height: 2 * box.h, rx: 14 }),
		svg('circle', {
			class: n.state === 'online' && n.hasProblem ? 'lamp ill' : 'lamp',
			cx: p.x - box.w + 17,
			cy: p.y - 8,
			r: 4.5,
		}),
		svg('text', { class: 'name', x: p.x - box.w + 29, y: p.y - 3 }, n.name),
		svg('text', { class: 'more', x: p.x - box.w + 29, y: p.y + 16 }, nodeStateText(n)),
	);
}

/** @param {Cluster} cluster @param {ReturnType<typeof layoutOf>} where */
function lan(cluster, where) {
	const { middle } = where;
	const mbit = cluster.nodes.find(n => n.status?.lan.mbit)?.status?.lan.mbit;
	const spokes = cluster.nodes.map((n, i) => {
		const carrier = n.status?.lan.carrier;
		return svg('line', {
			class: carrier === false ? 'spoke out' : carrier ? 'spoke' : 'spoke unseen',
			x1: middle.x,
			y1: middle.y,
			x2: where.at[i].x,
			y2: where.at[i].y,
		});
	});
	return svg(
		'g',
		{ class: 'lan' },
		...spokes,
		svg('rect', { x: middle.x - 50, y: middle.y - 20, width: 100, height: 40, rx: 20 }),
		svg('text', { x: middle.x, y: middle.y + (mbit ? -1 : 5) }, 'LAN'),
		mbit && svg('text', { class: 'more', x: middle.x, y: middle.y + 13 }, formatSpeed(mbit)),
	);
}

/** The ring as SVG. A click on a node calls `open`. @param {Cluster} cluster @param {(node: string) => void} open */
export function ringDiagram(cluster, open) {
	const where = layoutOf(cluster.nodes.length);
	return svg(
		'svg',
		{
			viewBox: `0 0 ${where.width} ${Math.round(where.height)}`,
			role: 'group',
			'aria-label': 'The ring',
			class: `ring of-${cluster.nodes.length}`,
		},
		lan(cluster, where),
		...cluster.cables.map(c => cableOf(c, cluster, where)),
		...cluster.nodes.map((n, i) => nodeOf(n, where.at[i], where, open)),
	);
}

/** The legend for the replicas' colours. */
export const ringLegend = () =>
	html(
		'p',
		{ class: 'legend', 'aria-hidden': 'true' },
		html('span', { class: 'used' }, 'volume in use'),
		html('span', { class: 'copy' }, 'its replica'),
	);
