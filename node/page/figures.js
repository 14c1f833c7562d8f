// SPDX-License-Identifier: GPL-3.0-or-later
// Figures as small drawings: how full something is, and how it went in the last hour or day.
import { drawDialogs } from './dialog.js';
import { button, h, s } from './dom.js';
import { ask } from './ringctl.js';
import { percent, rate, size } from './words.js';

/** @typedef {(number | null)[]} Points null: not known */
const HIGH = 40; /* of a drawing, in its own units */
const FULL = 0.9;
const AGAIN = 55000; /* ms after which there may be a new point */

/** @param {string} label @param {number | null} part 0 to 1 @param {string} text */
export const meter = (label, part, text) =>
	h(
		'div',
		{ class: (part ?? 0) >= FULL ? 'meter full' : 'meter' },
		h('span', {}, label),
		h('progress', { max: 1, value: (part ?? 0).toFixed(3), 'aria-hidden': 'true' }),
		h('span', { class: 'figure' }, text),
	);

/** A line and the area below it; gaps stay gaps. @param {Points} points @param {number} top @param {string} kind */
function curve(points, top, kind) {
	let line = '',
		area = '',
		run = '',
		first = 0;
	[...points, null].forEach((value, i) => {
		if (value !== null) {
			const y = (HIGH * (1 - Math.min(1, value / top))).toFixed(1);
			if (!run) first = i;
			run += run ? `L${i + 0.5} ${y}` : `${i} ${y}`;
		} else if (run) {
			line += `M${run}H${i}`;
			area += `M${first} ${HIGH}L${run}H${i}V${HIGH}Z`;
			run = '';
		}
	});
	return s('g', { class: kind }, s('path', { class: 'area', d: area }), s('path', { class: 'line', d: line }));
}

/** @param {Points[]} lines one or two @param {number} top */
export const drawing = (lines, top) =>
	s(
		'svg',
		{ class: 'graph', viewBox: `0 0 ${lines[0].length} ${HIGH}`, preserveAspectRatio: 'none', 'aria-hidden': 'true' },
		lines.map((points, i) => curve(points, top, i ? 'second' : 'first')),
	);

/** A guest has its history on each node on which it ran. @param {Series[]} all @param {Figure} figure @returns {Points} */
function joined(all, figure) {
	const [{ from, step, cpu }] = all;
	return cpu.map((_, i) => all.map(one => one[figure]?.[i + (from - one.from) / step]).find(v => typeof v === 'number') ?? null);
}

/** @typedef {{title: string, figures: Figure[], words: (value: number) => string, top?: number | null}} Kind */

/** @param {Kind} kind @param {Series[]} all @param {Partial<Record<Figure, number | null>> | null} now */
function graph({ title, figures, words, top }, all, now) {
	const lines = figures.map(figure => joined(all, figure)),
		known = lines.flat().filter(value => value !== null),
		peak = Math.max(0, ...known, ...figures.map(figure => now?.[figure] ?? 0));
	const current = figures.map((figure, i) => {
		const value = now?.[figure],
			text = [typeof value === 'number' && words(value), figures.length > 1 && figure].filter(Boolean).join(' ');
		return h('span', { class: i ? 'second' : 'first' }, text);
	});
	return h(
		'figure',
		{},
		h('figcaption', {}, h('b', {}, title), current),
		drawing(lines, Math.max(top ?? 1024, peak)),
		h('p', { class: 'quiet' }, known.length > 0 ? `at most ${words(peak)}` : 'no figures yet'),
	);
}

/**
 * The graphs of a node or a guest, for a dialog. They are fetched while they are shown.
 * @param {string | null} guest null: of the node
 * @returns {(nodes: string[], now: Partial<Record<Figure, number | null>> | null, memory: number | null) => HTMLElement | null}
 */
export function graphs(guest) {
	/** @type {Map<string, {asked: number, history: LoadHistory | null}>} */
	const heard = new Map();
	/** @type {'hour' | 'day'} */
	let span = 'hour';
	async function hear(/** @type {string} */ node) {
		const entry = heard.get(node) ?? { asked: 0, history: null };
		if (Date.now() - entry.asked < AGAIN) return;
		heard.set(node, Object.assign(entry, { asked: Date.now() }));
		entry.history = await ask(node, ['load', 'history', ...(guest ? [guest] : [])]);
		drawDialogs();
	}
	const choice = (/** @type {'hour' | 'day'} */ which) => {
		const choose = () => {
			span = which;
			drawDialogs();
		};
		return button(`Last ${which}`, choose, { class: 'small', 'aria-pressed': String(span === which) });
	};
	return (nodes, now, memory) => {
		nodes.forEach(hear);
		const all = nodes.flatMap(node => heard.get(node)?.history?.[span] ?? []);
		/** @type {Kind[]} */
		const kinds = [
			{ title: 'Processor', figures: ['cpu'], words: percent, top: 100 },
			{ title: 'Memory', figures: ['memory'], words: bytes => size(bytes) || '0', top: memory },
			{ title: 'Disks', figures: ['read', 'written'], words: rate },
			{ title: 'Network', figures: ['received', 'sent'], words: rate },
		];
		if (all.length === 0) return null;
		return h(
			'section',
			{ class: 'graphs', 'aria-label': 'Load', 'data-key': 'graphs' },
			h('div', { class: 'deeds' }, choice('hour'), choice('day')),
			kinds.slice(0, guest ? 4 : 2).map(kind => graph(kind, all, now)),
		);
	};
}
