// SPDX-License-Identifier: GPL-3.0-or-later
// One guest: what is known of it, and all that can be done with it.
import { askBackups, backups } from './backups.js';
import { change } from './change.js';
import { perform } from './confirm.js';
import * as deeds from './deeds.js';
import { dialog } from './dialog.js';
import { button, h } from './dom.js';
import { stateWords } from './guests.js';
import { run } from './ringctl.js';
import { ago, size } from './words.js';

/** @typedef {import('./cluster.js').Cluster} Cluster @typedef {import('./cluster.js').Guest} Guest */
/** @typedef {{screen: (guest: string) => void, terminal: (guest: string) => void}} Hands */

/** @param {Guest} g */
function facts(g) {
	const known = [
		['Volume', g.volume],
		['Memory', size(g.memory)],
		['CPUs', g.cpus],
		['Autostart', g.autostart === null ? null : g.autostart ? 'on' : 'off'],
		['Started', g.started && ago(g.started)],
		['Last backup', g.stored && ago(g.stored)],
	].filter(([, value]) => value);
	return h('dl', {}, known.map(([term, value]) => [h('dt', {}, term), h('dd', {}, value)]).flat());
}

/** @param {Guest} g @param {Cluster} cluster @param {Hands} hands @param {string} shown */
function actions(g, cluster, hands, shown) {
	const { name, volume, autostart } = g,
		runs = ['running', 'paused'].includes(g.state),
		off = ['stopped', 'saved', 'failed'].includes(g.state);
	const others = cluster.volumes.map(v => v.name).filter(v => v !== volume),
		able = cluster.quorate !== false;
	const act = (/** @type {string} */ label, /** @type {deeds.Deed} */ deed, props = {}) =>
		button(label, () => perform(deed), props);
	return h(
		'div',
		{ class: 'deeds' },
		runs && button('Screen', () => hands.screen(name), { class: 'main' }),
		runs && button('Serial console', () => hands.terminal(name)),
		runs && act('Shut down …', deeds.stop(name)),
		off && act('Start', deeds.start(name), { class: 'main', disabled: !able }),
		g.memory && shown && button('Change …', () => change(g, shown)),
		autostart !== null && act(autostart ? 'Autostart off' : 'Autostart on', deeds.autostart(name, !autostart)),
		act('Eject …', deeds.eject(name)),
		others.length > 0 && volume && act('Move …', deeds.move(name, volume, others)),
		volume && act('Remove …', deeds.remove(name, volume), { class: 'grave' }),
	);
}

/** @param {string} name @param {() => Cluster | null} now @param {Hands} hands */
export function guest(name, now, hands) {
	let details = '';
	askBackups();
	const self = dialog(name, () => {
		const cluster = now(),
			g = cluster?.guests.find(one => one.name === name);
		if (!cluster || !g) return [h('p', {}, `${name} is not there any more.`)];
		const state = g.state === 'running' && g.on ? `running on ${g.on}` : stateWords(g);
		return [
			h('p', { class: `guest ${g.state} lead` }, h('span', { class: 'lamp', 'aria-hidden': 'true' }), state),
			facts(g),
			actions(g, cluster, hands, details),
			backups(name, cluster),
			details && h('pre', {}, details),
		];
	});
	run(null, ['ringctl', 'guest', 'show', name], true).then(({ out }) => {
		details = out;
		self.draw();
	});
}
