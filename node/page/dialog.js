// SPDX-License-Identifier: GPL-3.0-or-later
// Dialogs that follow what is seen: each is drawn anew when something changed.
import { h, show } from './dom.js';

/** @type {Map<HTMLDialogElement, () => void>} */
const open = new Map();

/** @typedef {{close: () => void, draw: () => void, element: HTMLDialogElement}} Dialog */

/**
 * @param {string} title @param {(dialog: Dialog) => import('./dom.js').Child[]} content
 * @param {{wide?: boolean, tall?: boolean, closed?: () => void}} [how] tall: its top stays in place as its content changes
 * @returns {Dialog}
 */
export function dialog(title, content, how = {}) {
	const body = h('div', { class: 'body' }),
		name = `title-${Date.now()}`;
	const element = h(
		'dialog',
		{ class: [how.wide && 'wide', how.tall && 'tall'].filter(Boolean).join(' '), 'aria-labelledby': name },
		h(
			'header',
			{},
			h('h2', { id: name }, title),
			h('button', { class: 'plain close', 'aria-label': 'Close', onclick: () => element.close() }, '✕'),
		),
		body,
	);
	const self = { element, close: () => element.close(), draw: () => show(body, content(self)) };
	element.onclose = () => {
		open.delete(element);
		element.remove();
		how.closed?.();
	};
	element.onclick = event => {
		if (event.target === element) element.close();
	};
	open.set(element, self.draw);
	document.body.append(element);
	self.draw();
	element.showModal();
	return self;
}

export const drawDialogs = () => open.forEach(draw => draw());
