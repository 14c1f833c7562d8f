// SPDX-License-Identifier: GPL-3.0-or-later
// The first page: health, tiles, the nodes, their capacity and ring, and what has happened lately.
import { capacityCard } from '../components/capacity.js';
import { recentEvents } from '../components/events.js';
import { healthSummary } from '../components/health.js';
import { nodeCards } from '../nodes/nodes.js';
import { ringLegend, ringDiagram } from '../nodes/ring.js';
import { h } from '../ui/dom.js';
import { card, link } from '../ui/layout.js';
import { navigate } from '../ui/router.js';
import { tilesOf } from './tiles.js';

/** @import { Page } from '../ui/router.js' */
/** @import { Tile } from './tiles.js' */

/** @param {[string, Tile | null]} entry */
const tile = ([title, t]) =>
	t &&
	link([h('h3', {}, title), h('b', {}, t.value), h('small', {}, t.more)], t.to, {
		class: `card tile ${t.style}`,
		'data-key': title,
	});

/** The Overview page. @type {Page} */
export function overviewPage() {
	const events = recentEvents();
	return cluster => [
		healthSummary(cluster),
		h('div', { class: 'tiles' }, Object.entries(tilesOf(cluster)).map(tile)),
		nodeCards(cluster),
		capacityCard(cluster),
		h(
			'div',
			{ class: 'overview' },
			events(cluster),
			card(
				'Replication',
				ringDiagram(cluster, name => navigate('nodes', name)),
				ringLegend(),
			),
		),
	];
}
