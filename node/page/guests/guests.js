// SPDX-License-Identifier: GPL-3.0-or-later
// All guests in one list, wherever they run.
import { troubleLine } from '../components/health.js';
import { unanswered } from '../components/known.js';
import { aboutGuest } from '../model/findings.js';
import { backupAge, plural, formatPercent, formatRate, formatSize, timeSince, without } from '../model/format.js';
import { lineChart } from '../ui/charts.js';
import { button, h, onValue } from '../ui/dom.js';
import { empty, link, pageHeader } from '../ui/layout.js';
import { app, navigate, currentCluster, redraw } from '../ui/router.js';
import { createGuest } from './create.js';
import { rebootBadge } from './hardware.js';
import { importGuest } from './import.js';
import { POWER_ACTIONS, powerButton, restoreProgress, guestStateText } from './power.js';

/** @import { Cluster, Guest } from '../model/cluster.js' */
/** @import { Child } from '../ui/dom.js' */
/** @import { Page } from '../ui/router.js' */

const NONE =
	'There are no guests yet. A guest is a virtual machine. If its node fails, it starts on another one by itself.';

/** The search and the sort order survive a change of page. */
let query = '';
let order = 'Name';

/** @param {number | null | undefined} one @param {number | null | undefined} two */
const sum = (one, two) => (typeof one === 'number' && typeof two === 'number' ? one + two : null);
const disks = (/** @type {Guest} */ g) => sum(g.load?.read, g.load?.written);
const network = (/** @type {Guest} */ g) => sum(g.load?.received, g.load?.sent);
const below = (/** @type {Child} */ text, props = {}) => h('small', props, text);

/** @param {Guest} g @param {Cluster} cluster */
function nameCell(g, cluster) {
	const note = g.note?.split('\n')[0];
	const lamp = h('span', { class: 'lamp', 'aria-hidden': 'true' });
	return [
		h(
			'div',
			{},
			lamp,
			link(g.name, ['guests', g.name], { class: 'name' }),
			g.priority && g.priority !== 'normal' && h('span', { class: 'badge' }, `${g.priority} priority`),
			rebootBadge(g),
			note && h('span', { class: 'quiet', title: note }, note),
		),
		below((g.state === 'running' && g.load?.addresses[0]) || guestStateText(g), { class: 'state' }),
		troubleLine(cluster, aboutGuest(g.name)),
		restoreProgress(g, cluster),
	];
}

/** What a guest uses includes QEMU's own memory, so it can be more than the guest has. @param {Guest} g */
function memoryCell({ load, memory }) {
	const given = formatSize(memory);
	if ((load?.memory ?? 0) > (memory ?? Infinity)) return [formatSize(load?.memory), below(`${given} + QEMU`)];
	return [formatSize(load?.memory), below(load ? `of ${given}` : given)];
}

/**
 * The table's columns, by title. The largest weight comes first.
 * @type {Record<string, {kind: string, weight: (g: Guest, cluster: Cluster) => number | null | undefined,
 *     cell: (g: Guest, cluster: Cluster) => Child[]}>}
 */
const COLUMNS = {
	Name: { kind: 'who', weight: () => 0, cell: nameCell },
	Node: {
		kind: 'where',
		weight: (g, { nodes }) => (g.on ? nodes.length - nodes.findIndex(n => n.name === g.on) : null),
		cell: g => [g.on ?? '–', below(g.state === 'running' && g.started && `up ${timeSince(g.started)}`)],
	},
	CPU: {
		kind: 'cpu',
		weight: g => g.load?.cpu,
		cell: ({ load, cpus }) => [
			load && lineChart([load.cpu_hour], 100),
			load && formatPercent(load.cpu),
			below(cpus && plural(cpus, 'CPU')),
		],
	},
	Memory: {
		kind: 'memory',
		weight: g => g.load?.memory,
		cell: memoryCell,
	},
	Disks: { kind: 'rate', weight: disks, cell: g => [g.load && formatRate(disks(g))] },
	Network: { kind: 'rate', weight: network, cell: g => [g.load && formatRate(network(g))] },
	'Last backup': {
		kind: 'stored',
		weight: g => 2 ** 40 - (g.stored ?? 0),
		cell: g => [h('span', { class: !g.stored && 'quiet' }, backupAge(g.stored)), below(without(g.leftOut))],
	},
};

/** @param {string} label @param {Guest[]} guests @param {Set<string>} selected */
function checkbox(label, guests, selected) {
	const checked = guests.every(g => selected.has(g.name));
	const onchange = () => {
		for (const { name } of guests) {
			if (checked) selected.delete(name);
			else selected.add(name);
		}
		redraw();
	};
	return h(
		'td',
		{ class: 'select' },
		h('label', {}, h('input', { type: 'checkbox', 'aria-label': label, checked, onchange })),
	);
}

/** @param {Guest} g @param {Cluster} cluster @param {Set<string>} selected */
function row(g, cluster, selected) {
	const shortcut =
		powerButton('Start', [g], cluster, { class: 'small' }) ||
		link('Console', ['guests', g.name, 'console'], { class: 'button small', 'aria-label': `Console of ${g.name}` });
	return h(
		'tr',
		{ class: `guest ${g.state}`, 'data-key': g.name },
		checkbox(`Select ${g.name}`, [g], selected),
		Object.values(COLUMNS).map(({ kind, cell }) => h('td', { class: kind }, cell(g, cluster))),
		h('td', { class: 'do' }, shortcut),
	);
}

/** @param {string} column */
function title(column) {
	const sort = () => {
		order = column;
		redraw();
	};
	return h(
		'th',
		{ class: COLUMNS[column].kind },
		button(column, sort, {
			class: 'plain',
			'aria-label': `Sort by ${column}`,
			'aria-pressed': String(order === column),
		}),
	);
}

/** @param {Cluster} cluster */
function found(cluster) {
	const wanted = query.toLowerCase().split(' ');
	const weight = (/** @type {Guest} */ g) => COLUMNS[order].weight(g, cluster) ?? -1;
	const fits = (/** @type {Guest} */ g) => {
		const text = [g.name, g.note, g.on, g.volume, guestStateText(g), ...(g.load?.addresses ?? [])]
			.join(' ')
			.toLowerCase();
		return wanted.every(word => text.includes(word));
	};
	return cluster.guests.filter(fits).sort((a, b) => weight(b) - weight(a));
}

/** The search field. Enter opens the first guest that fits. @param {Guest | undefined} first */
function search(first) {
	const oninput = onValue(value => {
		query = value;
		redraw();
	});
	const onkeydown = (/** @type {KeyboardEvent} */ { key }) => {
		if (key !== 'Enter' || !first) return;
		query = '';
		navigate('guests', first.name);
	};
	const about = {
		placeholder: 'Find by name, address or note',
		'aria-label': 'Find a guest',
		'aria-keyshortcuts': '/',
	};
	return h('input', { type: 'search', value: query, ...about, oninput, onkeydown });
}

/** @param {Guest[]} guests those that are selected, and not hidden by the search @param {Cluster} cluster */
const bulkActions = (guests, cluster) =>
	h(
		'div',
		{ class: 'buttons' },
		h('b', { role: 'status' }, `${guests.length} selected`),
		POWER_ACTIONS.map(action => powerButton(action, guests, cluster, { class: 'small' })),
	);

/** The Guests page, with search, sorting and bulk actions. @type {Page} */
export function guestsPage() {
	/** @type {Set<string>} */
	const selected = new Set();
	return cluster => {
		const all = cluster.guests.length;
		const shown = found(cluster);
		const chosen = shown.filter(g => selected.has(g.name));
		const disabled = cluster.quorate === false;
		const titles = h(
			'tr',
			{},
			checkbox('Select all', shown, selected),
			Object.keys(COLUMNS).map(title),
			h('td', { class: 'do' }),
		);
		return [
			pageHeader(
				'Guests',
				all > 0 && `${cluster.guests.filter(g => g.state === 'running').length} of ${all} running`,
				link('Import from ESXi', ['esxi'], { class: 'button' }),
				button('Import', () => importGuest(currentCluster), { disabled }),
				button('New guest', createGuest, { class: 'main', disabled }),
			),
			unanswered('The list of guests', app.list),
			disabled && h('p', { class: 'error' }, 'Without quorum no guest can be started here.'),
			all > 0 &&
				h('div', { class: 'guest-tools' }, search(shown[0]), chosen.length > 0 && bulkActions(chosen, cluster)),
			shown.length > 0
				? h(
						'div',
						{ class: 'guests' },
						h(
							'table',
							{},
							h('thead', {}, titles),
							h(
								'tbody',
								{},
								shown.map(g => row(g, cluster, selected)),
							),
						),
					)
				: !app.list.why && empty(all > 0 ? 'No guest matches.' : app.list.value ? NONE : 'Loading …'),
		];
	};
}
