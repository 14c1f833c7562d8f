// SPDX-License-Identifier: GPL-3.0-or-later
// A guest's screen (noVNC) and its serial console (xterm.js), whichever node it runs on. Both are loaded when first used.
import { dialog } from './dialog.js';
import { button, h } from './dom.js';
import { isHere, run, there, tunnel } from './ringctl.js';

/** @typedef {import('./cluster.js').Cluster} Cluster */
const FIRST = 5900; /* the port of screen :0 */
const HERE = new URL('.', import.meta.url).pathname;

/** A channel of Cockpit as a WebSocket of its own, for programs that want one. @param {object} options */
function socket(options) {
	const query = btoa(JSON.stringify({ payload: 'stream', binary: 'raw', ...options }));
	return new WebSocket(`${cockpit.transport.uri(`channel/${cockpit.transport.csrf_token}`)}?${query}`, 'binary');
}

/** The port of its screen on its node; null: it has none. @param {string} name @param {string | null} node */
async function portOf(name, node) {
	const { out, err } = await run(node, ['virsh', '--connect', 'qemu:///system', 'vncdisplay', name]);
	const display = /:(\d+)\s*$/.exec(out.trim());
	if (!display && !/Failed to get VNC port/.test(err)) throw new Error(err || 'virsh does not know it');
	return display && FIRST + Number(display[1]);
}

/** Another node's screen comes through ssh. @param {string | null} node @param {number} port */
function wire(node, port) {
	const address = '127.0.0.1';
	if (isHere(node)) return socket({ port, address });
	return socket({ spawn: tunnel(node, `${address}:${port}`) });
}

/** @param {string} name @param {Cluster} cluster */
export async function screen(name, cluster) {
	const node = cluster.guests.find(g => g.name === name)?.on ?? null,
		place = h('div', { class: 'screen' });
	/** @type {any} */
	let rfb = null;
	let said = 'Connecting …';
	const small = () => ({ class: 'small', disabled: !rfb });
	const content = () => [
		h('p', { class: 'quiet', role: 'status' }, said),
		h(
			'div',
			{ class: 'deeds' },
			button('Ctrl+Alt+Del', () => rfb.sendCtrlAltDel(), small()),
			button('Full screen', () => place.requestFullscreen(), small()),
		),
	];
	const self = dialog(name, content, { wide: true, closed: () => rfb?.disconnect() });
	self.element.append(place);
	const say = (/** @type {string} */ text) => {
		said = text;
		self.draw();
	};
	try {
		const port = await portOf(name, node);
		if (port === null) {
			self.close();
			await terminal(name, 'This guest has no screen, only a serial line. ');
			return;
		}
		const { default: RFB } = await import(`${HERE}novnc/core/rfb.js`);
		rfb = new RFB(place, wire(node, port));
	} catch (error) {
		say(`Its screen cannot be shown: ${error instanceof Error ? error.message : error}`);
		return;
	}
	rfb.scaleViewport = true;
	rfb.addEventListener('connect', () => {
		say(`On ${node}. What you type goes to the guest.`);
		rfb.focus();
	});
	rfb.addEventListener('disconnect', () => {
		rfb = null;
		say('The guest has closed its screen.');
	});
}

/** @returns {Promise<any>} xterm.js sets a global name */
async function xterm() {
	const page = /** @type {any} */ (window);
	if (!page.Terminal) {
		document.head.append(h('link', { rel: 'stylesheet', href: `${HERE}xterm/xterm.css` }));
		await new Promise((done, fail) =>
			document.head.append(
				h('script', {
					src: `${HERE}xterm/xterm.js`,
					onload: done,
					onerror: () => fail(new Error('xterm.js is not there')),
				}),
			),
		);
	}
	return page.Terminal;
}

/** @param {string} name @param {string} [why] the console is shown */
export async function terminal(name, why = '') {
	const place = h('div', { class: 'terminal' });
	/** @type {CockpitChannel | null} */
	let channel = null;
	/** @type {any} */
	let shown = null;
	let said = `${why}A guest that uses its serial line shows its login after Enter.`;
	const self = dialog(`${name}: serial console`, () => [h('p', { class: 'quiet', role: 'status' }, said)], {
		wide: true,
		closed: () => {
			channel?.close();
			shown?.dispose();
		},
	});
	self.element.append(place);
	try {
		const Terminal = await xterm(),
			size = { rows: 28, cols: 100 };
		shown = new Terminal({ ...size, cursorBlink: true });
		shown.open(place);
		const open = (channel = cockpit.channel({
			payload: 'stream',
			spawn: there(null, ['ringctl', 'guest', 'console', name]),
			pty: true,
			environ: ['TERM=xterm-256color'],
			window: size,
		}));
		open.addEventListener('message', (_, data) => shown.write(data));
		open.addEventListener('close', (_, how) => {
			said = how.message || how.problem || 'The console is closed.';
			self.draw();
		});
		(shown.onData ? shown.onData.bind(shown) : (/** @type {any} */ take) => shown.on('data', take))(
			(/** @type {string} */ data) => open.send(data),
		);
		shown.focus();
	} catch (error) {
		said = `The console cannot be shown: ${error instanceof Error ? error.message : error}`;
		self.draw();
	}
}
