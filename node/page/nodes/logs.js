// SPDX-License-Identifier: GPL-3.0-or-later
// A node's journal, also of the boots before a crash or an update.
import { formatTime, timeZone } from '../model/format.js';
import { parseOutput, run } from '../model/ringctl.js';
import { button, h } from '../ui/dom.js';
import { empty, select } from '../ui/layout.js';
import { query, redraw } from '../ui/router.js';

/** @import { Page } from '../ui/router.js' */

/** @typedef {{index: number, boot_id: string, first_entry: number, last_entry: number}} Boot times in microseconds */
const LEVELS = Object.entries({ err: 'Errors', warning: 'Warnings and errors', info: 'All messages' });
const LINES = ['200', '2000', '20000'].map(number => [number, `Last ${number} lines`]);

/** @param {Boot} boot */
const bootOption = boot => [
	boot.boot_id,
	`${formatTime(boot.first_entry / 1e6)} to ${formatTime(boot.last_entry / 1e6)}`,
];

/** A node's Logs tab. @param {string} node @returns {Page} */
export const logsPage = node => () => {
	let boot = '0';
	let level = 'warning';
	let lines = LINES[0][0];
	let round = 0;
	const options = () => [`--boot=${boot}`, `--priority=${level}`, `--lines=${lines}`];
	const boots = query(() => run(node, ['journalctl', '--list-boots', '--output=json']).then(parseOutput));
	const log = query(async () => {
		const filter = options();
		return { filter, result: await run(node, ['journalctl', '--quiet', '--no-hostname', ...filter]) };
	});
	return () => {
		/** @type {Boot[]} */
		const all = boots(String(round)) ?? [];
		const earlier = all.filter(one => one.index < 0).reverse();
		const last = log(`${options()} ${round}`);
		const answer = last && last.filter.join() === options().join() ? last.result : undefined;
		return [
			h(
				'div',
				{ class: 'filters' },
				select(
					'Boot',
					[['0', 'Since the last start'], ...earlier.map(bootOption)],
					boot,
					value => (boot = value),
				),
				select('Level', LEVELS, level, value => (level = value)),
				select('Length', LINES, lines, value => (lines = value)),
				button('Refresh', () => {
					round++;
					redraw();
				}),
				h('span', { class: 'quiet' }, `Times: ${timeZone}`),
			),
			answer &&
				answer.status !== 0 &&
				h('p', { class: 'error', role: 'alert' }, `The log of ${node} cannot be read: ${answer.err}`),
			answer?.out
				? h('div', { class: 'log', tabindex: 0 }, h('pre', { class: 'words' }, answer.out))
				: empty(answer ? answer.status === 0 && 'No such messages.' : 'Loading …'),
		];
	};
};
