// SPDX-License-Identifier: GPL-3.0-or-later
// One guest: what is known of it, and all that can be done with it now.
import { lastTask, taskLine } from './activity.js';
import { askAttached, askBackups, backups } from './backups.js';
import { perform } from './confirm.js';
import * as deeds from './deeds.js';
import { dialog } from './dialog.js';
import { button, h } from './dom.js';
import { graphs } from './graphs.js';
import { stateWords } from './guests.js';
import { pause } from './look.js';
import { ask, run } from './ringctl.js';
import { isCurrent, settings } from './settings.js';
import { clone, snapshots } from './snapshots.js';
import { ago, count, size, span } from './words.js';

/** @typedef {import('./cluster.js').Cluster} Cluster @typedef {import('./cluster.js').Guest} Guest */
/** @typedef {{screen: (guest: string) => void, terminal: (guest: string) => void}} Hands */
/** @typedef {{shown: ShownGuest | null, snapshots: Snapshots | null, text: string}} Known text: if its node gives no JSON */
const TABS = ['Overview', 'Settings', 'Snapshots', 'Backups'];
const AGAIN = 3000; /* ms until a silent node or a busy guest is asked again; twice as long each time */

/** @param {Guest} g */
function addresses({ load }) {
	if (!load || load.addresses.length > 0) return load?.addresses.join(', ');
	return load.agent ? 'none yet' : 'unknown; install qemu-guest-agent in the guest';
}

/** @param {Guest} g @param {ShownGuest | null} shown */
function facts(g, shown) {
	const disk = (/** @type {ShownDisk} */ d) =>
		d.size === null ? 'missing' : size(d.size) + ((d.used ?? 0) < d.size ? ` (takes ${size(d.used) || 'no room yet'})` : '');
	const known = [
		['Addresses', addresses(g)],
		['Size', g.cpus && `${count(g.cpus, 'CPU')}, ${size(g.memory)} of memory`],
		['Disks', shown?.disks.length && `${shown.disks.map(disk).join(', ')} on ${g.volume}`],
		['Last backup', g.stored && ago(g.stored)],
	].filter(([, value]) => value);
	return h('dl', {}, known.map(([term, value]) => [h('dt', {}, term), h('dd', {}, value)]).flat());
}

/** @param {Guest} g @param {Cluster} cluster @param {Hands} hands @param {Known} known */
function actions(g, cluster, hands, known) {
	const { name, volume } = g,
		runs = ['running', 'paused'].includes(g.state),
		waits = g.state === 'waiting',
		off = ['stopped', 'saved', 'failed'].includes(g.state),
		there = (runs || off) && cluster.volumes.some(v => v.name === volume && v.on);
	const others = cluster.volumes.filter(v => v.on && v.name !== volume).map(v => v.name);
	const act = (/** @type {string} */ label, /** @type {deeds.Deed} */ deed, props = {}) =>
		button(label, () => perform(deed), props);
	return h(
		'div',
		{ class: 'deeds' },
		runs && g.screen !== false && button('Screen', () => hands.screen(name), { class: 'main' }),
		runs && known.shown?.serial !== false && button('Serial console', () => hands.terminal(name)),
		(runs || waits) && act('Shut down …', deeds.stop(name)),
		(off || waits) && act('Start', deeds.start(name), { class: 'main', disabled: cluster.quorate === false }),
		there && known.snapshots && (known.snapshots.live || !runs) && act('Clone …', clone(name, null, cluster, known.shown)),
		there && g.state === 'stopped' && isCurrent(known.shown) && act('Rename …', deeds.rename(name, cluster.guests)),
		there && volume && others.length > 0 && act('Move …', deeds.move(name, volume, others)),
		there && volume && act('Remove …', deeds.remove(name, volume), { class: 'grave' }),
	);
}

/** A node of an older release describes a guest only in words. @param {string} name @returns {Promise<Known>} */
async function learn(name) {
	const [shown, list] = await Promise.all([ask(null, ['guest', 'show', name]), ask(null, ['guest', 'snapshots', name])]);
	const text = shown ? '' : (await run(null, ['ringctl', 'guest', 'show', name], true)).out || 'Its node does not answer.';
	return { shown, snapshots: list, text };
}

/** @param {string} name @param {() => Cluster | null} now @param {Hands} hands */
export function guest(name, now, hands) {
	/** @type {Known} */
	let known = { shown: null, snapshots: null, text: '' };
	let tab = TABS[0],
		asked = '',
		rest = AGAIN;
	const history = graphs(name),
		change = settings(name);

	/** It is asked anew whenever its state has changed, or a task about it has ended. @param {string} news */
	async function follow(news) {
		if (news === asked) return;
		asked = news;
		const answer = await learn(name);
		if (news !== asked) return;
		known = answer;
		self.draw();
		if (answer.shown && answer.snapshots && !answer.shown.busy) return;
		await pause(rest);
		rest = Math.min(2 * rest, 10 * AGAIN);
		if (news !== asked || !self.element.open) return;
		asked = '';
		self.draw();
	}
	const choice = (/** @type {string} */ which) => {
		const choose = () => {
			tab = which;
			if (which === 'Backups') {
				askBackups();
				askAttached(name);
			}
			self.draw();
		};
		return button(which, choose, { class: 'plain', 'aria-pressed': String(tab === which) });
	};
	/** @param {Guest} g @param {Cluster} cluster */
	function content(g, cluster) {
		const halves = cluster.volumes.find(v => v.name === g.volume)?.halves.map(half => half.on);
		const nodes = cluster.nodes.filter(n => n.load && halves?.includes(n.name)).map(n => n.name);
		if (tab === 'Overview') return [facts(g, known.shown), history(nodes, g.load, g.memory)];
		if (tab === 'Backups') return [backups(name, cluster)];
		if (!known.shown && !known.text) return [h('p', { class: 'quiet', role: 'status' }, 'Asking its node …')];
		if (tab === 'Snapshots') return [snapshots(g, known.snapshots, cluster, known.shown)];
		return known.shown ? [change(known.shown, cluster)] : [h('pre', { class: 'words' }, known.text)];
	}
	function view() {
		const cluster = now(),
			g = cluster?.guests.find(one => one.name === name),
			task = lastTask(name);
		const renamed = task?.words[1] === 'rename' && cluster?.guests.find(one => one.name === task.words[3]);
		if (!g && renamed && self.element.open) {
			self.close();
			guest(renamed.name, now, hands);
		}
		if (!cluster || !g) return [h('p', {}, `${name} is not there any more.`)];
		follow(`${g.state} ${g.on} ${lastTask(name, true)?.id}`);
		const runs = g.state === 'running' && g.on,
			state = runs ? `running on ${g.on}${g.started ? ` for ${span(g.started)}` : ''}` : stateWords(g);
		return [
			h('p', { class: `guest ${g.state} lead` }, h('span', { class: 'lamp', 'aria-hidden': 'true' }), state),
			known.shown?.busy && h('p', { class: 'quiet', role: 'status', 'data-key': 'busy' }, `Busy: ${known.shown.busy}`),
			actions(g, cluster, hands, known),
			h('nav', { class: 'tabs', 'aria-label': `About ${name}` }, TABS.map(choice)),
			h('div', { class: 'tab', 'data-key': tab }, content(g, cluster)),
			task && taskLine(task),
		];
	}
	const self = dialog(name, view, { wide: true, tall: true });
}
