// SPDX-License-Identifier: GPL-3.0-or-later
// Performance graphs of a node or guest over an hour, a day or a month. The pointer or the arrow keys select a point.
import { clusterNow, formatSize, formatTime, wallClock } from '../model/format.js';
import { ringctlJson } from '../model/ringctl.js';
import { lineChart } from '../ui/charts.js';
import { button, h, svg } from '../ui/dom.js';
import { currentCluster, redraw } from '../ui/router.js';

/**
 * @typedef {Figure | 'cpu_wait' | 'latency'} Line
 * @typedef {{from: number, step: number, cpu: (number | null)[]} & Partial<Record<Line, (number | null)[]>>} Series
 * @typedef {Partial<Record<Line, number | null>> | null} Current
 *
 * @typedef {object} Kind
 * @property {string} title
 * @property {string} [hint]
 * @property {Line[]} lines
 * @property {'%' | 'ms' | 'B' | 'B/s'} unit
 * @property {number} least the lowest top of its axis
 */
const CLOCK = (/** @type {number} */ time) => wallClock(time).hour;
const DAY = (/** @type {number} */ time) => wallClock(time).date.slice('2027-'.length);
/** again: ms after which there may be a new point. tick: seconds between two labels. */
const SPANS = {
	hour: { title: 'Hour', again: 55000, tick: 900, label: CLOCK },
	day: { title: 'Day', again: 300000, tick: 6 * 3600, label: CLOCK },
	month: { title: 'Month', again: 900000, tick: 7 * 86400, label: DAY },
};

/** @type {keyof SPANS} */
let span = 'hour';
/** The point whose values all graphs show; null: the present ones. @type {number | null} */
let cursor = null;
/** @type {Map<string, {asked: number, history?: Partial<Record<keyof SPANS, Series>> | null}>} */
const cache = new Map();

/** @param {string} node @param {string | null} guest @param {boolean} grows the node may record more */
function historyOn(node, guest, grows) {
	const args = ['load', 'history', ...(guest ? [guest] : []), ...(span === 'month' ? ['--month'] : [])];
	const key = [node, ...args].join();
	const entry = cache.get(key) ?? { asked: 0 };
	if (Date.now() - entry.asked >= SPANS[!grows ? 'month' : entry.history ? span : 'hour'].again) {
		entry.asked = Date.now();
		cache.set(key, entry);
		ringctlJson(node, args).then(history => {
			entry.history = history ?? entry.history ?? null; /* its axis shows the age of an old one */
			redraw();
		});
	}
	return entry.history;
}

/**
 * Merges one line from several nodes, because a guest that has moved has history on each.
 * @param {Series[]} all
 * @param {Line} line
 */
function joined(all, line) {
	const [{ from, step, cpu }] = all;
	return cpu.map(
		(_, i) => all.map(one => one[line]?.[i + (from - one.from) / step]).find(v => typeof v === 'number') ?? null,
	);
}

/** @param {number | null | undefined} value @param {Kind['unit']} unit */
function formatValue(value, unit) {
	if (typeof value !== 'number') return '–';
	return unit.startsWith('B')
		? `${formatSize(value) || '0 B'}${unit.slice(1)}`
		: `${Number(value.toFixed(value < 1 ? 2 : value < 10 ? 1 : 0))} ${unit}`;
}

/** The top of the value axis: a round number whose half is round too. @param {Kind} kind @param {number} peak */
function axisTop({ least, unit }, peak) {
	if (peak <= least) return least;
	const base = unit.startsWith('B') ? 1024 ** Math.floor(Math.log2(peak) / 10) : 1;
	const power = base * 10 ** Math.floor(Math.log10(peak / base));
	return power * ([1, 2, 3, 4, 5, 6, 8].find(factor => factor * power >= peak) ?? 10);
}

/** Labels at round times. The page's policy forbids styles, so SVG places them. @param {Series} series */
function timeAxis({ from, step, cpu }) {
	const { tick, label } = SPANS[span];
	const { date, hour } = wallClock(from);
	const offset = from - (from % 60) - Date.parse(`${date}T${hour}Z`) / 1000;
	const marks = [];
	for (let time = Math.ceil((from - offset) / tick) * tick + offset; time < from + step * cpu.length; time += tick) {
		const part = (time - from) / step / cpu.length;
		const x = `${100 * part}%`;
		marks.push(
			svg('line', { x1: x, x2: x, y2: '100%' }),
			part < 0.95 ? svg('text', { x, y: '100%', dy: 18, 'text-anchor': 'middle' }, label(time)) : null,
		);
	}
	return marks;
}

/** @param {number} top @param {Kind['unit']} unit */
const valueAxis = (top, unit) =>
	[0, 0.5, 1].flatMap(part => {
		const y = `${100 - 100 * part}%`;
		return [
			svg('line', { x2: '100%', y1: y, y2: y }),
			svg('text', { x: -8, y, dy: 4, 'text-anchor': 'end' }, part ? formatValue(top * part, unit) : '0'),
		];
	});

/** The props that let pointer and keys move the cursor. @param {number} last the index of the last point */
function controls(last) {
	function move(/** @type {number | null} */ to) {
		const next = to === null ? null : Math.max(0, Math.min(last, to));
		if (next !== cursor) redraw();
		cursor = next;
	}
	function point(/** @type {PointerEvent} */ { clientX, currentTarget }) {
		const { left, width } = /** @type {Element} */ (currentTarget).getBoundingClientRect();
		move(Math.floor(((clientX - left) / width) * (last + 1)));
	}
	function onkeydown(/** @type {KeyboardEvent} */ event) {
		const at = cursor ?? last + 1;
		const to = {
			ArrowLeft: at - 1,
			ArrowRight: at + 1,
			PageDown: at - 12,
			PageUp: at + 12,
			Home: 0,
			End: last,
			Escape: null,
		}[event.key];
		if (to === undefined || event.altKey) return;
		event.preventDefault();
		move(to);
	}
	const onpointerleave = (/** @type {PointerEvent} */ event) => {
		if (event.pointerType !== 'touch') move(null);
	};
	return {
		role: 'slider',
		tabindex: 0,
		'aria-valuemax': last,
		'aria-valuenow': cursor ?? last,
		onpointermove: point,
		onpointerdown: point,
		onpointerleave,
		onkeydown,
		onblur: () => move(null),
	};
}

/** @param {Kind} kind @param {Series[]} all @param {Current} current */
function graph(kind, all, current) {
	const { title, hint, lines, unit } = kind;
	const [{ from, step, cpu }] = all;
	const points = lines.map(line => joined(all, line));
	const known = points.flat().filter(value => value !== null);
	const top = axisTop(kind, Math.max(0, ...known));
	const values = lines.map((line, i) =>
		cursor === null ? current && (current[line] ?? points[i].at(-1) ?? points[i].at(-2)) : points[i][cursor],
	);
	const texts = values.map((value, i) => formatValue(value, unit) + (lines.length > 1 ? ` ${lines[i]}` : ''));
	const when = cursor === null ? 'Latest' : formatTime(from + cursor * step);
	const x = `${(100 * ((cursor ?? 0) + 0.5)) / cpu.length}%`;
	const dots = values.map(
		(value, i) =>
			typeof value === 'number' &&
			svg('circle', { class: i ? 'second' : 'first', cx: x, cy: `${100 - (100 * value) / top}%`, r: 3.5 }),
	);
	return h(
		'figure',
		{},
		h(
			'figcaption',
			{},
			h('b', { title: hint }, title),
			h('time', { class: 'quiet' }, when),
			h(
				'p',
				{},
				texts.map((text, i) => h('span', { class: i ? 'second' : 'first' }, text)),
			),
		),
		h(
			'div',
			{
				class: 'plot',
				'aria-label': title,
				'aria-valuetext': `${when}: ${texts.join(', ')}`,
				...controls(cpu.length - 1),
			},
			svg(
				'svg',
				{ class: 'axes' },
				valueAxis(top, unit),
				timeAxis(all[0]),
				!known.length && svg('text', { x: '50%', y: '30%', 'text-anchor': 'middle' }, 'No data'),
			),
			lineChart(points, top),
			cursor !== null && svg('svg', { class: 'cursor' }, svg('line', { x1: x, x2: x, y2: '100%' }), dots),
		),
	);
}

/**
 * Makes the view of a node's or guest's graphs. It fetches the history while it is shown.
 * @param {string | null} guest null: of the node
 * @returns {(nodes: string[], current: Current, memory: number | null) => HTMLElement}
 */
export const graphs = guest => (nodes, current, memory) => {
	const asked = guest ? (currentCluster()?.nodes ?? []).filter(n => n.load).map(n => n.name) : nodes;
	const histories = asked.map(node => historyOn(node, guest, nodes.includes(node)));
	const all = histories.flatMap(history => history?.[span] ?? []).sort((a, b) => b.from - a.from);
	/** @type {Kind[]} */
	const kinds = [
		{ title: 'CPU', lines: ['cpu'], unit: '%', least: 100 },
		{ title: 'Memory', lines: ['memory'], unit: 'B', least: memory || 1 << 20 },
		{ title: 'Network', lines: ['received', 'sent'], unit: 'B/s', least: 2048 },
		{
			title: 'CPU wait',
			hint: 'The share of time in which work waited for a free processor',
			lines: ['cpu_wait'],
			unit: '%',
			least: 10,
		},
		{ title: 'Disk', lines: ['read', 'written'], unit: 'B/s', least: 2048 },
		{
			title: guest ? 'Disk latency (volume)' : 'Disk latency',
			hint: 'The average time of a request, for all guests of the volume',
			lines: ['latency'],
			unit: 'ms',
			least: 2,
		},
	];
	const choices = /** @type {(keyof SPANS)[]} */ (Object.keys(SPANS)).map(which =>
		button(
			SPANS[which].title,
			() => {
				span = which;
				cursor = null;
				redraw();
			},
			{
				class: 'small',
				'aria-pressed': String(span === which),
			},
		),
	);
	return h(
		'section',
		{ class: guest ? 'graphs' : 'graphs of-node', 'aria-label': 'Performance', 'data-key': 'graphs' },
		h(
			'div',
			{ class: 'buttons' },
			h('h2', {}, 'Performance ', h('small', { class: 'quiet' }, wallClock(clusterNow()).zone)),
			choices,
		),
		all.length
			? kinds.filter(kind => guest || kind.unit !== 'B/s').map(kind => graph(kind, all, current))
			: h(
					'p',
					{ class: 'nothing' },
					histories.includes(undefined) ? 'Loading …' : 'The history is not available now.',
				),
	);
};

globalThis.addEventListener?.('hashchange', () => (cursor = null));
