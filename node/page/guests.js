// SPDX-License-Identifier: GPL-3.0-or-later
// All guests in one list, wherever they run.
import { perform } from './confirm.js';
import * as deeds from './deeds.js';
import { button, h, typed } from './dom.js';
import { count, size, span } from './words.js';

/** @typedef {import('./cluster.js').Cluster} Cluster @typedef {import('./cluster.js').Guest} Guest */
/** @typedef {(guest: string) => void} Open @typedef {{find: string, open: Open, screen: Open, create: () => void, restore: () => void, bring: () => void, draw: () => void}} Hands */
const MANY = 8; /* from here on a field to search in */
const NONE = 'There are no guests yet. A guest is a virtual machine. If its node fails, it starts on another one by itself.';

/** @param {Guest} g */
export const stateWords = g => (g.pending ? g.pending.toLowerCase() : g.state === 'failed' ? 'should run but does not' : g.state);

/** What is wanted most, one click away. @param {Guest} g @param {Hands} hands @param {boolean} able without quorum nothing starts */
function shortcuts({ name, state }, hands, able) {
	const small = (/** @type {string} */ label) => ({ class: 'small', 'aria-label': `${label} ${name}` });
	if (state === 'running')
		return [
			button('Screen', () => hands.screen(name), small('Screen of')),
			button('Shut down', () => perform(deeds.stop(name)), small('Shut down')),
		];
	if (['stopped', 'saved', 'failed'].includes(state))
		return [button('Start', () => perform(deeds.start(name)), { ...small('Start'), disabled: !able })];
	return [];
}

/** @param {Guest} g @param {Hands} hands @param {boolean} able */
function row(g, hands, able) {
	const name = [h('span', { class: 'lamp', 'aria-hidden': 'true' }), h('span', {}, g.name)];
	return h(
		'li',
		{ class: `guest ${g.state}`, 'data-key': g.name },
		h('button', { class: 'plain name', onclick: () => hands.open(g.name) }, name),
		h('span', { class: 'state' }, stateWords(g), g.state === 'running' && g.started && ` for ${span(g.started)}`),
		h('span', { class: 'where' }, g.on ?? '–', g.volume && h('span', { class: 'quiet' }, ` ${g.volume}`)),
		h('span', { class: 'memory' }, size(g.memory)),
		h('span', { class: 'cpus' }, g.cpus ? count(g.cpus, 'CPU') : ''),
		h('span', { class: 'do' }, shortcuts(g, hands, able)),
	);
}

/** @param {Hands} hands */
function search(hands) {
	const oninput = typed(value => {
		hands.find = value;
		hands.draw();
	});
	return h('input', { type: 'search', placeholder: 'Find a guest', 'aria-label': 'Find a guest', oninput });
}

/** @param {Guest[]} all @param {Hands} hands @param {boolean} known @param {boolean} able */
function list(all, hands, known, able) {
	const wanted = hands.find.trim().toLowerCase();
	const fits = (/** @type {Guest} */ g) =>
		[g.name, g.on, g.volume, stateWords(g)].some(text => text?.toLowerCase().includes(wanted));
	const found = all.filter(fits).map(g => row(g, hands, able));
	if (found.length > 0) return h('ul', { class: 'rows' }, found);
	return h('p', { class: 'nothing' }, all.length > 0 ? 'No guest fits.' : known ? NONE : 'Looking for guests …');
}

/** @param {Cluster} cluster @param {Hands} hands @param {boolean} known */
export function guests(cluster, hands, known) {
	const all = cluster.guests,
		running = all.filter(g => g.state === 'running').length,
		able = cluster.quorate !== false;
	const summary = running === all.length ? `all ${all.length} run` : `${running} of ${all.length} run`;
	return h(
		'section',
		{ class: 'guests', 'aria-label': 'Guests' },
		h(
			'header',
			{},
			h('h3', {}, 'Guests'),
			h('span', { class: 'quiet' }, all.length > 0 && summary),
			all.length > MANY && search(hands),
			button('Restore …', hands.restore),
			button('Import', hands.bring, { disabled: !able }),
			button('New guest', hands.create, { class: 'main', disabled: !able }),
		),
		!able && h('p', { class: 'error' }, 'Without quorum no guest can be started here.'),
		list(all, hands, known, able),
	);
}
