// SPDX-License-Identifier: GPL-3.0-or-later
// One node: its links and disks, what is wrong there, and what can be done with it.
import { perform } from './confirm.js';
import * as deeds from './deeds.js';
import { dialog } from './dialog.js';
import { button, h } from './dom.js';
import { graphs } from './figures.js';
import { isComplaint } from './findings.js';
import { run } from './ringctl.js';
import { size, speed } from './words.js';

/** @typedef {import('./cluster.js').Cluster} Cluster @typedef {import('./cluster.js').Node} Node */
const LOG = ['journalctl', '--boot', '--priority=warning', '--lines=200', '--no-pager', '--output=short', '--no-hostname'];
const LOST = ['missing', 'faulty'];

/** @param {string} title @param {string} name @param {string[]} words */
function showOutput(title, name, words) {
	let text = 'Reading …';
	const self = dialog(title, () => [h('pre', { tabindex: 0 }, text)], { wide: true });
	run(name, words, true).then(({ out, err }) => {
		text = out || err || 'There are none.';
		self.draw();
	});
}

/** @param {string} port @param {string} name */
async function blink(port, name) {
	const { status, out, err } = await run(name, ['ringctl', 'cables', '--blink', port], true);
	if (status !== 0) dialog(`Blink ${port}`, () => [h('p', { class: 'error' }, out || err)]);
}

/** @param {string[]} titles @param {HTMLTableRowElement[]} rows */
const table = (titles, rows) =>
	h(
		'table',
		{},
		h(
			'thead',
			{},
			h(
				'tr',
				{},
				titles.map(title => h('th', {}, title)),
			),
		),
		h('tbody', {}, rows),
	);

/** @param {string} label @param {Partial<StatusLink> & {port?: string}} link @param {string} name */
function link(label, { port, carrier, mbit }, name) {
	const state = carrier ? 'carrier' : carrier === false ? 'no carrier' : 'unknown';
	const props = { class: 'small', 'aria-label': `Blink ${port} of ${name}`, title: 'Its LED blinks for 30 seconds' };
	return h(
		'tr',
		{},
		h('th', {}, label),
		h('td', {}, port),
		h('td', { class: carrier === false ? 'bad' : '' }, state),
		h('td', {}, speed(mbit)),
		h('td', {}, port && button('Blink', () => blink(port, name), props)),
	);
}

/** @param {StatusDisk} d @param {string} name @param {string[]} missing the numbers of the node's lost disks */
function disk(d, name, missing) {
	const state = d.state.replace('-', ' ') + (d.percent === null ? '' : ` ${Math.floor(d.percent)} %`);
	const isNew = !d.number && d.name && missing.length > 0,
		canGo = d.number && (d.state === 'faulty' || (d.state === 'in-sync' && !missing.length));
	return h(
		'tr',
		{},
		h('th', {}, d.number ?? '–'),
		h('td', {}, d.name ?? '–'),
		h('td', {}, d.serial),
		h('td', {}, size(d.size)),
		h('td', { class: LOST.includes(d.state) ? 'bad' : '' }, state),
		h(
			'td',
			{},
			isNew && button('Use it …', () => perform(deeds.replace(name, d, missing.length > 1 ? missing[0] : undefined)), { class: 'small' }),
			canGo && button('Take out …', () => perform(deeds.fail(name, String(d.number))), { class: 'small' }),
		),
	);
}

/** @param {Status} status */
function details(status) {
	const name = status.node,
		missing = status.disks.filter(d => d.number && LOST.includes(d.state)).map(d => String(d.number));
	const cables = status.cables.filter(c => c.here).map(c => link(`cable ${c.number}`, c, name));
	return [
		table(['Link', 'Port', 'State', 'Speed', ''], [link('LAN', status.lan, name), ...cables]),
		table(
			['Disk', 'Name', 'Serial', 'Size', 'State', ''],
			status.disks.map(d => disk(d, name, missing)),
		),
	];
}

/** @param {Node} n @param {Cluster} cluster */
function summary(n, cluster) {
	const uses = cluster.volumes.filter(v => v.on === n.name).map(v => v.name);
	if (n.state === 'gone') return n.unclean ? 'Not in the cluster; it has to be fenced.' : 'Not in the cluster.';
	if (n.state === 'drained') return 'Drained: it keeps its replicas up to date, but takes no volume.';
	return uses.length ? `Uses ${uses.join(' and ')}.` : 'Uses no volume.';
}

/** @param {Node} n @param {Cluster} cluster */
function actions(n, cluster) {
	const away = cluster.volumes.filter(v => v.home === n.name && v.on && v.on !== n.name);
	return h(
		'div',
		{ class: 'deeds' },
		n.state === 'drained' && button('Undrain …', () => perform(deeds.undrain(n.name)), { class: 'main' }),
		n.state === 'well' && button('Drain, restart, power off …', () => perform(deeds.drain(n.name))),
		away.map(v => button(`Bring ${v.name} home …`, () => perform(deeds.home(v.name)))),
		n.status && button('Scrub …', () => perform(deeds.scrub(n.name))),
		n.status && button('Replicas', () => showOutput(`Replicas of ${n.name}`, n.name, ['ringctl', 'volumes', 'status'])),
		n.status && button('Warnings', () => showOutput(`Warnings of ${n.name} since it started`, n.name, LOG)),
	);
}

/** @param {string} name @param {() => Cluster | null} now */
export function node(name, now) {
	const history = graphs(null);
	const content = () => {
		const cluster = now(),
			n = cluster?.nodes.find(one => one.name === name);
		if (!cluster || !n) return [];
		const complaints = cluster.findings
			.filter(isComplaint)
			.filter(f => (f.node ? f.node === name : f.involves.includes(name) || n.status?.findings.some(own => own.id === f.id)));
		return [
			h('p', { class: 'lead' }, summary(n, cluster), h('span', { class: 'quiet' }, n.address)),
			complaints.length > 0 &&
				h(
					'ul',
					{ class: 'complaints' },
					complaints.map(f => h('li', {}, f.summary)),
				),
			actions(n, cluster),
			n.load && history([name], n.load.node, n.load.node.memory_size),
			...(n.status
				? details(n.status)
				: [h('p', { class: 'quiet' }, 'It does not answer, so its links and disks are unknown.')]),
		];
	};
	dialog(name, content, { wide: true });
}
