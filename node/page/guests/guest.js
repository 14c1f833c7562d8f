// SPDX-License-Identifier: GPL-3.0-or-later
// The page of one guest: its header, actions and tabs.
import { lastTask, taskLine } from '../components/activity.js';
import { perform } from '../components/confirm.js';
import { eventsPage } from '../components/events.js';
import { graphs } from '../components/graphs.js';
import { subjectCard } from '../components/health.js';
import { unanswered } from '../components/known.js';
import * as actions from '../model/actions.js';
import { aboutGuest, styleOf, worstOf } from '../model/findings.js';
import { PRIORITIES, backupAge, plural, formatSize, rebootChanges, timeSince, without } from '../model/format.js';
import { sleep } from '../model/poll.js';
import { askAgain, ringctlJson, run } from '../model/ringctl.js';
import { dialog } from '../ui/dialog.js';
import { button, field, h, onValue } from '../ui/dom.js';
import { dropdown } from '../ui/dropdown.js';
import { card, empty, link, pageHeader, properties, tabs } from '../ui/layout.js';
import { app, href, outlet, path, redraw } from '../ui/router.js';
import { guestBackups } from './backups.js';
import { lastBooted } from './boot-tests.js';
import { graphicalConsole, serialConsole } from './console.js';
import { editAgainButton } from './create.js';
import { hardwareView, rebootBadge, revisionArgs } from './hardware.js';
import { moveGuest } from './move.js';
import { passwordOffer } from './password.js';
import { powerButton, restoreProgress, guestStateText } from './power.js';
import { cloneAction, snapshotsCard } from './snapshots.js';
import { virtioHint } from './virtio.js';

/** @import { Cluster, Guest } from '../model/cluster.js' */
/** @import { Known } from '../model/ringctl.js' */
/** @import { View } from '../ui/router.js' */

/**
 * @typedef {object} Details
 * @property {ShownGuest | null} shown
 * @property {Snapshots | null} snapshots
 */
const AGAIN = 3000; /* ms until a silent node or a busy guest is asked again; twice as long each time */
/** @type {Record<string, string>} */
const BADGES = { running: 'good', changing: 'warn', failed: 'bad', paused: 'bad' };

/** @param {Guest} g */
function addresses({ load }) {
	if (!load || load.addresses.length > 0) return load?.addresses.join(', ');
	return load.agent ? 'none yet' : 'unknown; install qemu-guest-agent in the guest';
}

/**
 * Opens the note's editor. It saves directly, not as a task, so that an error does not lose the text. If the guest
 * has changed meanwhile, the first Save is refused, and shows the newer note.
 * @param {ShownGuest} g
 */
function editNote(g) {
	let base = g;
	let text = g.note ?? '';
	let error = '';
	let saving = false;
	async function save() {
		saving = true;
		self.draw();
		const { status, err } = await run(null, [
			'ringctl',
			'guest',
			'set',
			g.name,
			`--note=${text}`,
			...revisionArgs(base),
		]);
		if (status !== 0) base = (await ringctlJson(null, ['guest', 'show', g.name])) ?? base;
		saving = false;
		error = status === 0 ? '' : err || 'The node does not answer.';
		if (!error) {
			g.note = text;
			self.close();
		}
		redraw();
	}
	const oninput = onValue(value => {
		text = value;
	});
	const self = dialog(`Note of ${g.name}`, ({ close }) => [
		field(
			'The list of guests shows the first line.',
			h('textarea', { class: 'text', rows: 8, autofocus: true, value: text, oninput }),
		),
		error && h('p', { class: 'error', role: 'alert' }, error),
		base.note !== g.note && [
			h('p', {}, 'Save again to replace its newer note:'),
			h('p', { class: 'guest-note quiet' }, base.note || 'No note.'),
		],
		h('footer', {}, button('Cancel', close), button('Save', save, { class: 'main', disabled: saving })),
	]);
}

/** @param {Guest} g @param {ShownGuest | null} shown @param {Cluster} cluster */
function summary(g, shown, cluster) {
	const disk = (/** @type {ShownDisk} */ d) =>
		d.size === null ? 'missing' : `${formatSize(d.size)} (${formatSize(d.used) || 'nothing'} used)`;
	const replicas = cluster.volumes.find(v => v.name === g.volume)?.replicas.map(replica => replica.on);
	const nodes = cluster.nodes.filter(n => n.load && replicas?.includes(n.name)).map(n => n.name);
	const lastBackup = [backupAge(g.stored), without(g.leftOut)].filter(Boolean).join(', ');
	const facts = properties({
		'IP addresses': addresses(g),
		Size: g.cpus && `${plural(g.cpus, 'CPU')}, ${formatSize(g.memory)} of memory`,
		Priority: g.priority && link(PRIORITIES[g.priority], ['guests', g.name, 'hardware']),
		'After a reboot': rebootChanges(g.atReboot) || null,
		Disks: shown?.disks.map(disk).join(', '),
		Volume: replicas ? `${g.volume}, on ${replicas.join(' and ')}` : g.volume,
		'Last backup': link(lastBackup, ['guests', g.name, 'backups']),
		'Backup booted': g.stored ? lastBooted(g.name) : null,
	});
	const edit =
		shown?.note !== undefined &&
		button('Edit …', () => editNote(shown), { class: 'small', 'aria-label': 'Edit the note' });
	const note = shown ? shown.note : g.note;
	return [
		Object.keys(shown?.slow_devices ?? {}).length > 0 && virtioHint(shown),
		h(
			'div',
			{ class: 'columns' },
			card('Details', facts),
			card(['Note', edit], h('p', { class: note ? 'guest-note' : 'quiet' }, note || 'No note.')),
		),
		graphs(g.name)(nodes, g.load, g.memory),
	];
}

/** @param {Guest} g @param {Cluster} cluster @param {Details} details */
function moreActions(g, cluster, details) {
	const { name, volume, state } = g;
	const runs = ['running', 'paused'].includes(state);
	if (
		!volume ||
		!(runs || ['stopped', 'saved', 'failed'].includes(state)) ||
		!cluster.volumes.some(v => v.name === volume && v.on)
	)
		return [];
	const others = cluster.volumes.filter(v => v.name !== volume);
	const act = (/** @type {string} */ label, /** @type {actions.Action} */ action, props = {}) =>
		button(label, () => perform(action), props);
	return [
		details.snapshots &&
			(details.snapshots.live || !runs) &&
			act('Clone …', cloneAction(name, null, cluster, details.shown)),
		state === 'stopped' && details.shown && act('Rename …', actions.renameGuest(name, cluster.guests)),
		others.some(v => v.on) && button('Move …', () => moveGuest(name, others)),
		(details.snapshots?.live || !runs) && act('Export …', actions.exportGuest(name)),
		act('Remove …', actions.removeGuest(name), { class: 'danger' }),
	];
}

/** @param {Guest} g @param {Cluster} cluster @param {Details} details */
function header(g, cluster, details) {
	const power = (/** @type {string} */ action, props = {}) => powerButton(action, [g], cluster, props);
	const trouble = !['failed', 'paused'].includes(g.state) && worstOf(cluster.findings, aboutGuest(g.name));
	const about = [
		trouble
			? h('span', { class: `badge ${styleOf(trouble)}` }, `${guestStateText(g)}, needs attention`)
			: h('span', { class: `badge ${g.lacksMemory ? 'warn' : (BADGES[g.state] ?? '')}` }, guestStateText(g)),
		g.state === 'running' &&
			g.on &&
			h('span', {}, 'on ', link(g.on, ['nodes', g.on]), g.started && ` for ${timeSince(g.started)}`),
		rebootBadge(g),
		details.shown?.busy && h('span', { role: 'status' }, `Busy: ${details.shown.busy}`),
	];
	const more = dropdown('More', [power('Reset'), power('Power off'), ...moreActions(g, cluster, details)]);
	return pageHeader(g.name, about, power('Start', { class: 'main' }), power('Shut down'), power('Reboot'), more);
}

/** @param {Guest} g @param {AbortSignal} signal @returns {View} */
function present(g, signal) {
	const { name } = g;
	/** @type {Details} */
	let details = { shown: null, snapshots: null };
	/** @type {[Known<ShownGuest>, Known<Snapshots>]} */
	let [shown, listed] = [{}, {}];
	let asked = '';
	/** @type {string | undefined} */
	let lastEnded;
	let rest = AGAIN;

	/**
	 * Fetches the details again when the key changes, which it does with the guest's state and tasks.
	 * @param {string} key
	 */
	async function follow(key) {
		if (key === asked) return;
		asked = key;
		const ended = lastTask(name, true)?.id;
		if (details.shown && ended !== lastEnded) details.shown.stale = true;
		lastEnded = ended;
		const answers = await Promise.all([
			askAgain(shown, null, ['guest', 'show', name]),
			askAgain(listed, null, ['guest', 'snapshots', name]),
		]);
		if (key !== asked) return;
		shown = answers[0];
		listed = answers[1];
		details = { shown: shown.value ?? null, snapshots: listed.value ?? null };
		if (details.shown && shown.why) details.shown.stale = true;
		redraw();
		if (!shown.why && !listed.why && !details.shown?.busy) return;
		await sleep(rest);
		rest = Math.min(2 * rest, 10 * AGAIN);
		if (key !== asked || signal.aborted) return;
		asked = '';
		redraw();
	}
	const loading = (/** @type {Known<unknown>} */ known) => !known.why && empty('Loading …');
	const devices = hardwareView();
	const serial = serialConsole(() => g);
	const graphical = graphicalConsole(
		() => g,
		() => details.shown,
	);
	const body = tabs(['guests', name], signal, {
		Summary: () => cluster => [unanswered('Its settings', shown), ...summary(g, details.shown, cluster)],
		Console: life => {
			const open = outlet(life);
			return cluster => {
				const view = g.screen === false ? open('serial', serial) : open('screen', graphical);
				return view(cluster);
			};
		},
		'Serial console': serial,
		Hardware: () => cluster => [
			unanswered('Its settings', shown),
			shown.value ? devices(shown.value, cluster) : loading(shown),
		],
		Snapshots: () => cluster => [
			unanswered('Its snapshots', listed),
			listed.value ? snapshotsCard(g, listed.value, cluster, details.shown) : loading(listed),
		],
		Backups: guestBackups(name),
		Events: eventsPage(name),
	});
	return cluster => {
		g = cluster.guests.find(one => one.name === name) ?? g;
		follow(`${g.state} ${g.on} ${g.note} ${g.revision} ${g.started} ${lastTask(name, true)?.id}`);
		const task = lastTask(name);
		return [
			header(g, cluster, details),
			!path()[2]?.endsWith('console') && subjectCard(cluster, f => aboutGuest(name)(f) && !f.self_healing),
			restoreProgress(g, cluster),
			passwordOffer(details.shown),
			body(cluster, g.screen === false || details.shown?.serial === false ? ['Serial console'] : []),
			task && (task.status || !path()[2]?.endsWith('console') ? taskLine(task) : null),
		];
	};
}

/** The view for an unknown guest, which may just be being created or renamed. @param {string} name @returns {View} */
const absent = name => cluster => {
	const task = lastTask(name);
	const renamed = task?.args[1] === 'rename' && cluster.guests.find(g => g.name === task.args[3]);
	const coming = task && ['create', 'import'].includes(task.args[1]) && !task.status;
	if (renamed) location.replace(href('guests', renamed.name, ...path().slice(2)));
	const again = task?.args[1] === 'create' && !coming && editAgainButton(name);
	const missing = again ? 'This guest could not be created. ' : 'The cluster has no guest of this name. ';
	const failure = !coming && unanswered('The list of guests', app.list);
	const text = coming
		? 'This guest is being created …'
		: app.list.value
			? [missing, link('Show all guests', ['guests'])]
			: 'Loading …';
	return [pageHeader(name, null, again), failure || empty(text), task && taskLine(task)];
};

/**
 * The page of the guest with this name. It follows the guest's creation, renaming and removal.
 * @param {string} name
 * @param {AbortSignal} signal
 * @returns {View}
 */
export function guestPage(name, signal) {
	const open = outlet(signal);
	return cluster => {
		const g = cluster.guests.find(one => one.name === name);
		const view = g ? open('present', life => present(g, life)) : open('absent', () => absent(name));
		return view(cluster);
	};
}
