// SPDX-License-Identifier: GPL-3.0-or-later
// The page: what is seen becomes one cluster, and the cluster becomes what is shown.
import { activity } from './activity.js';
import { gone } from './backups.js';
import { clusterOf } from './cluster.js';
import { perform } from './confirm.js';
import { create } from './create.js';
import { allOff } from './deeds.js';
import { drawDialogs } from './dialog.js';
import { button, h, show } from './dom.js';
import { guest } from './guest.js';
import { guests } from './guests.js';
import { logOutWhenIdle } from './idle.js';
import { importGuest } from './import.js';
import { followJob, jobLine } from './job.js';
import { look } from './look.js';
import { manage } from './manage.js';
import { node } from './node.js';
import { nodes } from './nodes.js';
import { legend, ring } from './ring.js';
import { user } from './ringctl.js';
import { screen, terminal } from './screen.js';
import { follow } from './tasks.js';
import { HEADLINE, verdict } from './verdict.js';

const page = /** @type {HTMLElement} */ (document.querySelector('main')),
	bar = /** @type {HTMLElement} */ (document.querySelector('body > header'));
/** @type {import('./cluster.js').Cluster | null} */
let cluster = null;
/** @type {Set<string>} */
const followed = new Set();
const now = () => cluster;
const showScreen = (/** @type {string} */ name) => {
	if (cluster) screen(name, cluster);
};
const showNode = (/** @type {string} */ name) => node(name, now);
const hands = {
	find: '',
	order: 'Name',
	terminal,
	draw,
	screen: showScreen,
	create: () => create(now),
	restore: () => gone(now),
	bring: () => importGuest(now),
	open: (/** @type {string} */ name) => guest(name, now, { screen: showScreen, terminal }),
};

/**
 * By its full name if this node was reached so: the firm's certificate may have no addresses.
 * @param {{name: string, address: string}} other
 */
const hostOf = other =>
	location.hostname.startsWith(`${cluster?.self}.`) ? location.hostname.replace(/^[^.]*/, other.name) : other.address;

/** This node does not answer any more, but the others serve the same page. */
const lost = () =>
	h(
		'p',
		{ class: 'lost', role: 'alert', 'data-key': 'lost' },
		`${cluster?.self ?? 'This node'} does not answer any more, or your login has ended. `,
		h('a', { href: '/' }, 'Log in again'),
		', or go on with ',
		(cluster?.nodes ?? [])
			.filter(n => !n.self)
			.map(n => [h('a', { href: `https://${hostOf(n)}/` }, n.name), ' '])
			.flat(),
	);

function draw() {
	show(bar, [
		h('h1', {}, cluster?.name ?? 'Ringlet'),
		cluster && h('span', { class: 'quiet' }, `seen from ${cluster.self}${user === 'root' ? '' : ` by ${user}`}`),
		cluster && button('Nodes', () => /** @type {HTMLElement} */ (page.querySelector('.nodes button')).focus(), { class: 'plain skip' }),
		cluster && button('Cluster …', () => cluster && manage(cluster), { class: 'plain' }),
		cluster && button('Power off …', () => perform(allOff()), { class: 'plain' }),
		button('Log out', () => cockpit.logout(true), { class: 'plain' }),
	]);
	if (!cluster) {
		show(page, [
			h(
				'p',
				{ class: 'nothing', role: 'status' },
				watch.seen.lost ? 'ringctl does not answer on this node.' : 'Looking at the cluster …',
			),
		]);
		return;
	}
	page.classList.toggle('old', watch.seen.lost);
	show(page, [
		watch.seen.lost && lost(),
		jobLine(),
		verdict(cluster),
		guests(cluster, hands, watch.seen.guests !== null),
		h(
			'aside',
			{ 'data-key': 'nodes' },
			nodes(cluster, showNode),
			h('section', { class: 'drawing' }, ring(cluster, showNode), legend()),
		),
		activity(cluster),
	]);
	drawDialogs();
}

let due = false;
/** News come in bursts, such as the last lines of each node's journal. They share one drawing. */
function drawSoon() {
	if (due) return;
	due = true;
	window.requestAnimationFrame(() => {
		due = false;
		draw();
	});
}

/** @param {import('./look.js').Seen} seen */
function changed(seen) {
	cluster = seen.self ? (clusterOf(seen.self, seen.status, seen.guests, seen.load, seen.stale) ?? cluster) : null;
	document.title = cluster ? `${cluster.name}: ${HEADLINE[cluster.health].toLowerCase()}` : 'Ringlet';
	for (const n of cluster?.nodes ?? []) {
		if (followed.has(n.name) || !n.status) continue;
		followed.add(n.name);
		follow(n.name, drawSoon, watch.again);
	}
	drawSoon();
}

followJob(drawSoon);
const watch = look(changed);
logOutWhenIdle();
document.addEventListener('keydown', event => {
	const search = /** @type {HTMLElement | null} */ (document.querySelector('.guests input'));
	if (event.key !== '/' || !search || search === event.target || document.querySelector('dialog')) return;
	event.preventDefault();
	search.focus();
});
