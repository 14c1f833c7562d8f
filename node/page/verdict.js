// SPDX-License-Identifier: GPL-3.0-or-later
// The first look: is all well, what can be lost now, and what to do if not. The words are those of `ringctl status`.
import { perform } from './confirm.js';
import { recommended } from './deeds.js';
import { button, h, s } from './dom.js';
import { advice, ago, count, left } from './words.js';

/** @typedef {import('./cluster.js').Cluster} Cluster @typedef {import('./cluster.js').Remark} Remark */
const SHOWN = 4; /* sentences at once */

/** What the cluster mends by itself. */
const MENDS = /^r\d is syncing|rebuilding|^r\d cannot move to \w+ now: Pacemaker does not know/;

/** @param {'good' | 'bad' | 'mends'} kind */
const sign = kind =>
	s(
		'svg',
		{ viewBox: '0 0 48 48', class: `sign ${kind}`, 'aria-hidden': 'true' },
		s('circle', { cx: 24, cy: 24, r: 22 }),
		s('path', { d: kind === 'good' ? 'M14.5 25l6.5 6.5L34 18' : 'M24 13.5v13.5M24 34v.2' }),
	);

/** Nothing comes home while its home is gone. @param {string[]} words @param {Cluster} cluster */
const inVain = ([verb, volume], { nodes, volumes }) =>
	verb === 'home' && nodes.find(n => n.name === volumes.find(v => v.name === volume)?.home)?.state !== 'well';

/** A command that ringctl recommends becomes a button. @param {Remark} remark @param {Cluster} cluster */
function sentence({ text, node }, cluster) {
	const { text: before, words } = advice(text),
		status = cluster.nodes.find(n => n.name === node)?.status ?? null;
	const vain = words !== null && inVain(words, cluster),
		deed = words && !vain && recommended(words, node, before, status),
		whole = /^(r\d|node)/.test(text) || node === cluster.self;
	return h(
		'li',
		{ 'data-key': `${node} ${text.replace(/\d+ %[^)]*/, '')}` },
		!whole && h('b', {}, `${node}: `),
		deed ? `${before}:` : vain ? before.replace(/; to bring it home$/, '') : text,
		deed && button(deed.title, () => perform(deed), { class: 'small' }),
	);
}

/** @param {Remark[]} list @param {Cluster} cluster @param {string} kind */
function sentences(list, cluster, kind) {
	const all = list.map(remark => sentence(remark, cluster)),
		rest = all.slice(SHOWN);
	const more = rest.length > 0 && h('details', {}, h('summary', {}, `${rest.length} more`), h('ul', {}, rest));
	return all.length > 0 && h('div', { 'data-key': kind, class: kind }, h('ul', {}, all.slice(0, SHOWN)), more);
}

/** "any one node except node1: r1 is syncing, 4 min left" @param {string} text */
function spared(text) {
	const [what, ...why] = text.split(': '),
		none = /^(no|unknown)\b|^not every \w+$/.test(what);
	const kind = none ? 'no' : why.length > 0 || /except|^not/.test(what) ? 'some' : 'yes';
	return h('li', { class: kind }, what, why.length > 0 && h('span', { class: 'why' }, why.join(': ')));
}

/** The last backups, if there are any. @param {Cluster} cluster */
function backups({ guests }) {
	const times = guests.map(g => g.stored).filter(time => time !== null),
		without = guests.length - times.length;
	if (!times.length) return null;
	const text = `${without ? count(times.length, 'guest') : 'all guests'}, ${ago(Math.min(...times))}`;
	return without ? `${text}; ${without} without` : text;
}

/** @param {StatusUps | null} ups */
function power(ups) {
	if (!ups) return null;
	if (!ups.answers) return 'does not answer';
	const charge = ups.charge === null ? '' : `, ${ups.charge} %`;
	return ups.on_battery ? `on battery${charge}, ${left(ups.seconds_left)}` : `mains are there${charge}`;
}

/** @param {Cluster} cluster */
export function verdict(cluster) {
	const { healthy, complaints, remarks, spare } = cluster,
		more = [
			['Backups', backups(cluster)],
			['UPS', power(cluster.ups)],
			['Rehearsal', cluster.rehearsal && `${cluster.rehearsal.outcome}, ${ago(cluster.rehearsal.time)}`],
		].filter(([, text]) => text),
		mends = !healthy && complaints.every(c => MENDS.test(c.text));
	return h(
		'section',
		{ class: 'verdict', 'aria-label': 'Health', 'data-key': 'verdict' },
		h(
			'div',
			{ class: 'headline', role: 'status' },
			sign(healthy ? 'good' : mends ? 'mends' : 'bad'),
			h('h2', {}, healthy ? 'Healthy' : 'Not healthy'),
		),
		h('div', {}, h('h3', {}, 'You can lose now'), h('ul', { class: 'spare' }, [spare.nodes, spare.cables, spare.disks].map(spared))),
		more.map(([term, text]) => h('div', { 'data-key': term }, h('h3', {}, term), h('p', {}, text))),
		sentences(complaints, cluster, mends ? 'complaints mends' : 'complaints'),
		mends && h('p', { class: 'quiet' }, 'The cluster is repairing this. There is nothing for you to do.'),
		sentences(remarks, cluster, 'remarks'),
	);
}
