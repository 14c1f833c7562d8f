// SPDX-License-Identifier: GPL-3.0-or-later
// All guests in one list, wherever they run.
import { perform } from './confirm.js';
import * as deeds from './deeds.js';
import { button, h, typed } from './dom.js';
import { drawing } from './figures.js';
import { gone } from './backups.js';
import { create } from './create.js';
import { guest } from './guest.js';
import { importGuest } from './import.js';
import { app, now, redraw } from './router.js';
import { screen as openScreen, terminal } from './screen.js';
import { count, percent, rate, size, span } from './words.js';

/** @typedef {import('./cluster.js').Cluster} Cluster @typedef {import('./cluster.js').Guest} Guest */
/** @typedef {(guest: string) => void} Open */
/** @typedef {{find: string, order: string, open: Open, screen: Open, terminal: Open, create: () => void, restore: () => void, bring: () => void, draw: () => void}} Hands */
const NONE = 'There are no guests yet. A guest is a virtual machine. If its node fails, it starts on another one by itself.';
/** @type {Record<string, string>} */
const STATES = { failed: 'should run but does not', waiting: 'waits for another guest' };

/** @param {Guest} g */
export const stateWords = g => (g.pending ? g.pending.toLowerCase() : (STATES[g.state] ?? g.state));

/** @param {number | null | undefined} one @param {number | null | undefined} two */
const sum = (one, two) => (typeof one === 'number' && typeof two === 'number' ? one + two : null);
const disks = (/** @type {Guest} */ g) => sum(g.load?.read, g.load?.written);
const network = (/** @type {Guest} */ g) => sum(g.load?.received, g.load?.sent);

/** The columns, each with the number by which it sorts; the largest comes first. @type {Record<string, (g: Guest) => number | null>} */
const COLUMNS = {
	Name: () => 0,
	Node: g => (g.volume ? -Number(g.volume.slice(1)) / 10 : null),
	Processor: g => g.load?.cpu ?? null,
	Memory: g => g.load?.memory ?? null,
	Disks: disks,
	Network: network,
};

/** What is wanted most, one click away. @param {Guest} g @param {Hands} hands @param {boolean} able without quorum nothing starts */
function shortcuts({ name, state, screen }, hands, able) {
	const small = (/** @type {string} */ label) => ({ class: 'small', 'aria-label': `${label} ${name}` });
	if (state === 'running')
		return [
			screen === false
				? button('Console', () => hands.terminal(name), small('Console of'))
				: button('Screen', () => hands.screen(name), small('Screen of')),
			button('Shut down', () => perform(deeds.stop(name)), small('Shut down')),
		];
	if (['stopped', 'saved', 'failed', 'waiting'].includes(state))
		return [button('Start', () => perform(deeds.start(name)), { ...small('Start'), disabled: !able })];
	return [];
}

/** @param {Guest} g @param {Hands} hands @param {boolean} able */
function row(g, hands, able) {
	const { load } = g,
		name = [h('span', { class: 'lamp', 'aria-hidden': 'true' }), h('span', {}, g.name)];
	const below = (/** @type {string | null | undefined} */ text, kind = '') => h('small', { class: kind }, text);
	const runs = g.state === 'running';
	return h(
		'li',
		{ class: `guest ${g.state}`, 'data-key': g.name },
		h(
			'span',
			{ class: 'who' },
			h('button', { class: 'plain name', onclick: () => hands.open(g.name) }, name),
			below(runs ? (load?.addresses[0] ?? 'running') : stateWords(g), 'state'),
		),
		h('span', { class: 'where' }, g.on ?? '–', below([g.volume, runs && g.started && span(g.started)].filter(Boolean).join(', '))),
		h(
			'span',
			{ class: 'cpu' },
			load && drawing([load.cpu_hour], 100),
			h('span', {}, load && percent(load.cpu), below(g.cpus ? count(g.cpus, 'CPU') : '')),
		),
		h('span', { class: 'memory' }, size(load?.memory), below(`${load ? 'of ' : ''}${size(g.memory)}`)),
		h('span', { class: 'rate' }, load && rate(disks(g))),
		h('span', { class: 'rate' }, load && rate(network(g))),
		h('span', { class: 'do' }, shortcuts(g, hands, able)),
	);
}

/** @param {Hands} hands */
function titles(hands) {
	const title = (/** @type {string} */ column) => {
		const sort = () => {
			hands.order = column;
			hands.draw();
		};
		return button(column, sort, { class: 'plain', 'aria-label': `Sort by ${column}`, 'aria-pressed': String(hands.order === column) });
	};
	return h('li', { class: 'titles' }, Object.keys(COLUMNS).map(title));
}

/** @param {Guest[]} all @param {Hands} hands */
function found(all, hands) {
	const wanted = hands.find.toLowerCase().split(' '),
		weight = (/** @type {Guest} */ g) => COLUMNS[hands.order](g) ?? -1;
	const fits = (/** @type {Guest} */ g) => {
		const text = [g.name, g.on, g.volume, stateWords(g), ...(g.load?.addresses ?? [])].join(' ').toLowerCase();
		return wanted.every(word => text.includes(word));
	};
	return all.filter(fits).sort((a, b) => weight(b) - weight(a));
}

/** Enter opens the first guest that fits. @param {Guest | undefined} first @param {Hands} hands */
function search(first, hands) {
	const oninput = typed(value => {
		hands.find = value;
		hands.draw();
	});
	const onkeydown = (/** @type {KeyboardEvent} */ event) => {
		if (event.key !== 'Enter' || !first) return;
		event.preventDefault();
		hands.open(first.name);
	};
	const about = { placeholder: 'Find by name or address', 'aria-label': 'Find a guest', 'aria-keyshortcuts': '/' };
	return h('input', { type: 'search', 'data-key': 'find', ...about, oninput, onkeydown });
}

/** @param {Cluster} cluster @param {Hands} hands @param {boolean} known */
export function guests(cluster, hands, known) {
	const all = cluster.guests,
		shown = found(all, hands),
		running = all.filter(g => g.state === 'running').length,
		able = cluster.quorate !== false;
	const summary = running === all.length ? `all ${all.length} run` : `${running} of ${all.length} run`;
	const rows = shown.map(g => row(g, hands, able));
	return h(
		'section',
		{ class: 'guests', 'aria-label': 'Guests', 'data-key': 'guests' },
		h(
			'header',
			{},
			h('h3', {}, 'Guests'),
			h('span', { class: 'quiet' }, all.length > 0 && summary),
			all.length > 0 && search(shown[0], hands),
			button('Restore …', hands.restore),
			button('Import', hands.bring, { disabled: !able }),
			button('New guest', hands.create, { class: 'main', disabled: !able }),
		),
		!able && h('p', { class: 'error' }, 'Without quorum no guest can be started here.'),
		rows.length > 0
			? h('ul', { class: 'rows' }, titles(hands), rows)
			: h('p', { class: 'nothing' }, all.length > 0 ? 'No guest fits.' : known ? NONE : 'Looking for guests …'),
	);
}

/** @type {import('./router.js').Page} */
export function guestsPage() {
	const screen = (/** @type {string} */ name) => app.cluster && openScreen(name, app.cluster),
		open = (/** @type {string} */ name) => guest(name, now, { screen, terminal });
	const hands = { find: '', order: 'Name', terminal, draw: redraw, screen, open, create: () => create(now), restore: () => gone(now), bring: () => importGuest(now) };
	return cluster => [guests(cluster, hands, app.listed)];
}
