// SPDX-License-Identifier: GPL-3.0-or-later
// The screen of a backup that runs in a sandbox. Any node may have it, so all are asked.
import { taskLine } from '../components/activity.js';
import { perform } from '../components/confirm.js';
import { showOutput } from '../components/job.js';
import { timeZone } from '../model/format.js';
import { sleep } from '../model/poll.js';
import { parseOutput, run } from '../model/ringctl.js';
import { tasks } from '../model/tasks.js';
import { button, h } from '../ui/dom.js';
import { dropdown } from '../ui/dropdown.js';
import { link, pageHeader } from '../ui/layout.js';
import { currentCluster, navigate, path, redraw } from '../ui/router.js';
import { viewer } from '../ui/viewer.js';
import { askText, SPECIAL_KEYS } from './console.js';
import { chord } from './keyboard.js';
import { Screen } from './screen.js';

/** @import { Backup } from '../components/restore.js' */
/** @import { View } from '../ui/router.js' */

const DOMAIN = '_sandbox';
const POLL = 3000; /* ms */

/** The last task that has started this sandbox. @param {string} guest @param {string} at */
const taskOf = (guest, at) =>
	[...tasks.values()].findLast(t => t.args.slice(0, 6).join(' ') === `backup try ${guest} --at ${at} --stay`);

/** Opens the sandbox of a backup, and starts it unless it runs. @param {Backup} backup */
export function trySandbox({ guest, at, sources }) {
	const args = ['backup', 'try', guest, '--at', at, '--stay', ...sources[0].args];
	if (taskOf(guest, at)?.status !== null)
		perform({ title: `Try ${guest} in a sandbox`, submitLabel: 'Try', args, immediate: true });
	navigate('sandbox', guest, at);
}

/** @param {string} guest @param {string} at @returns {Promise<string | null>} its node */
async function find(guest, at) {
	const nodes = currentCluster()?.nodes.filter(n => n.state !== 'offline') ?? [];
	const answers = await Promise.all(nodes.map(n => run(n.name, ['cat', '/run/ringlet/sandbox/about.json'])));
	return nodes[answers.map(parseOutput).findIndex(a => a?.stay && a.guest === guest && a.at === at)]?.name ?? null;
}

/** The page at #/sandbox/GUEST/TIME. @param {string} guest @param {AbortSignal} signal @returns {View} */
export function sandboxPage(guest, signal) {
	const at = path()[2] ?? '';
	const screen = new Screen(DOMAIN, h('div', { class: 'screen' }), redraw);
	const view = viewer(screen.container, () => screen.focus(), signal);
	signal.addEventListener('abort', () => screen.follow(null));
	(async () => {
		for (; !signal.aborted; await sleep(POLL)) {
			const node = screen.connected ? screen.node : await find(guest, at);
			if (!signal.aborted) screen.follow(node);
			redraw();
		}
	})();
	async function end() {
		const asked = run(screen.node, ['virsh', '--connect', 'qemu:///system', 'destroy', DOMAIN], true);
		if ((await asked).status === 0) navigate('guests', guest, 'backups');
		else showOutput('The sandbox may still run', asked);
	}
	return () => {
		const live = { disabled: !screen.connected };
		const key = (/** @type {string} */ keys) => button(keys, () => screen.press(chord(keys)), live);
		const task = taskOf(guest, at);
		const tools = [
			key('Ctrl+Alt+Del'),
			dropdown('Keys', SPECIAL_KEYS.map(key)),
			button('Type text …', () => askText(guest, chords => screen.type('Typing', chords)), live),
			button('End the sandbox', end, live),
		];
		const cover = [
			h('b', {}, screen.node || task?.status === null ? 'The sandbox is starting …' : 'No sandbox runs'),
			task && taskLine(task),
			link(`Backups of ${guest}`, ['guests', guest, 'backups']),
		];
		const status = `No network. It ends after four hours, and its changes are lost. ${guest} is not touched.`;
		return [
			pageHeader(`${guest} in a sandbox`, `backup of ${at} (${timeZone})`),
			h('div', { class: 'tab' }, view({ tools, status, cover: !screen.connected && cover })),
		];
	};
}
