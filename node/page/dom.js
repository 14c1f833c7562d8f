// SPDX-License-Identifier: GPL-3.0-or-later
// Elements as values. A view makes all of its elements anew from what is known; show() changes only what differs, so that
// focus, selection and transitions stay. Text is always text, never markup.

const SVG = 'http://www.w3.org/2000/svg';
const EVENTS = /** @type {const} */ (['onclick', 'oninput', 'onchange', 'onsubmit', 'onkeydown']);

/** @typedef {Node | string | number | null | undefined | false} Child */
/** @typedef {Record<string, any>} Props */

/** @template {Element} T @param {T} element @param {Props} props @param {(Child | Child[])[]} children @returns {T} */
function fill(element, props, children) {
	for (const [name, value] of Object.entries(props)) {
		if (name.startsWith('on'))
			/** @type {any} */ (element)[name] = value;
		else if (value === true) element.setAttribute(name, '');
		else if (value !== null && value !== undefined && value !== false) element.setAttribute(name, String(value));
	}
	for (const child of children.flat())
		if (child !== null && child !== undefined && child !== false)
			element.append(child instanceof Node ? child : String(child));
	return element;
}

/**
 * @template {keyof HTMLElementTagNameMap} K
 * @param {K} tag @param {Props} [props] @param {...(Child | Child[])} children
 */
export const h = (tag, props = {}, ...children) => fill(document.createElement(tag), props, children);

/** The same for drawings. @param {string} tag @param {Props} [props] @param {...(Child | Child[])} children */
export const s = (tag, props = {}, ...children) => fill(document.createElementNS(SVG, tag), props, children);

/** @param {string} text @param {() => unknown} onclick @param {Props} [props] */
export const button = (text, onclick, props = {}) => h('button', { type: 'button', onclick, ...props }, text);

/** @param {string} label @param {Element} control */
export const field = (label, control) => h('label', { class: 'field' }, label, control);

/** Calls take with what is typed or chosen. @param {(value: string) => void} take */
export const typed = take => (/** @type {Event} */ event) => take(/** @type {HTMLInputElement} */ (event.target).value);

/** @param {Node} node */
const key = node => (node instanceof Element && node.getAttribute('data-key')) || null;

/** @param {Node} one @param {Node} two */
const alike = (one, two) => one.nodeName === two.nodeName && key(one) === key(two);

/** What a person has opened or closed stays so. @param {Element} old @param {Element} next */
function become(old, next) {
	for (const { name } of [...old.attributes]) if (!next.hasAttribute(name) && name !== 'open') old.removeAttribute(name);
	for (const { name, value } of next.attributes) if (old.getAttribute(name) !== value) old.setAttribute(name, value);
	if (old instanceof HTMLOptionElement) old.selected = next.hasAttribute('selected');
	for (const event of EVENTS)
		/** @type {any} */ (old)[event] = /** @type {any} */ (next)[event];
	show(old, [...next.childNodes]);
}

/** Makes these the children of the parent. @param {Element} parent @param {Child[]} children */
export function show(parent, children) {
	const wanted = children
		.filter(c => c !== null && c !== undefined && c !== false)
		.map(c => (c instanceof Node ? c : document.createTextNode(String(c))));
	const old = new Set(parent.childNodes);
	const keyed = new Map([...old].filter(key).map(node => [key(node), node]));
	let at = parent.firstChild;
	for (const next of wanted) {
		const same = key(next) ? keyed.get(key(next)) : at && alike(at, next) ? at : null;
		if (!same || !old.has(same) || !alike(same, next)) {
			parent.insertBefore(next, at);
			continue;
		}
		old.delete(same);
		if (same === at) at = at.nextSibling;
		else parent.insertBefore(same, at);
		if (same instanceof Element && next instanceof Element) become(same, next);
		else if (same.nodeValue !== next.nodeValue) same.nodeValue = next.nodeValue;
	}
	for (const node of old) node.parentNode?.removeChild(node);
}
