// SPDX-License-Identifier: GPL-3.0-or-later
// The page of one node: its findings, disks, links and actions.
import { isAlone } from '../components/alone.js';
import { outlookOf } from '../components/capacity.js';
import { perform } from '../components/confirm.js';
import { eventsPage } from '../components/events.js';
import { graphs } from '../components/graphs.js';
import { findingsCard } from '../components/health.js';
import { showOutput } from '../components/job.js';
import { unanswered } from '../components/known.js';
import { shellPage } from '../components/terminal.js';
import * as actions from '../model/actions.js';
import { aboutNode } from '../model/findings.js';
import { clusterNow, formatSize, formatSpeed, timeSince } from '../model/format.js';
import { run } from '../model/ringctl.js';
import { moveObstacle } from '../model/tasks.js';
import { dialog } from '../ui/dialog.js';
import { button, h } from '../ui/dom.js';
import { card, empty, link, pageHeader, properties, table, tabs } from '../ui/layout.js';
import { helpLink } from '../ui/manual.js';
import { logsPage } from './logs.js';
import { nodeBadge, usage } from './nodes.js';
import { releaseOf } from './release.js';
import { speedPage } from './speed.js';

/** @import { Cluster, Node } from '../model/cluster.js' */
/** @import { Page, View } from '../ui/router.js' */

const LOST = ['missing', 'faulty'];
/** @type {Record<string, string>} */
const STATES = {
	'in-sync': 'in sync',
	partly: 'not in all arrays',
	stale: 'old disk of this node, in no array',
	sibling: 'belongs to another node',
	foreign: 'holds other data',
};
const WORN = 90; /* percent, as SMART_WORN */
const YEAR = 8766; /* hours */

/** @param {string} port @param {string} name */
async function blink(port, name) {
	const { status, out, err } = await run(name, ['ringctl', 'cables', '--blink', port], true);
	if (status !== 0) dialog(`Blink ${port}`, () => [h('p', { class: 'error' }, out || err)]);
}

/** @param {string} label @param {Partial<StatusLink> & {port?: string}} link @param {string} name */
function linkRow(label, { port, carrier, mbit }, name) {
	const state = carrier ? 'up' : carrier === false ? 'down' : 'unknown';
	const props = { class: 'small', 'aria-label': `Blink ${port} of ${name}`, title: 'Its LED blinks for 30 seconds' };
	return h(
		'tr',
		{},
		h('th', {}, label),
		h('td', {}, port),
		h('td', { class: carrier === false ? 'bad' : '' }, state),
		h('td', {}, formatSpeed(mbit)),
		h('td', { class: 'actions' }, port && button('Blink', () => blink(port, name), props)),
	);
}

/** A hard disk has no figure for its wear, only its age and its errors. @param {StatusDrive | undefined} drive */
function wearCell(drive) {
	if (!drive) return h('td', { class: 'wear quiet' }, 'unknown');
	const { ssd, wear, hours, errors } = drive;
	const age = hours && (hours < YEAR ? `${hours} h` : `${(hours / YEAR).toFixed(1)} years`);
	return h(
		'td',
		{ class: (wear ?? 0) >= WORN ? 'wear bad' : 'wear' },
		wear === null ? (ssd ? 'unknown' : (errors ?? 'no errors')) : `${wear} % worn`,
		h(
			'small',
			{ class: 'quiet' },
			[(ssd || wear !== null) && errors, age && `has run ${age}`].filter(Boolean).join(', '),
		),
	);
}

/** A drive that the status does not list, such as one behind a RAID controller. @param {StatusDrive} drive */
const hiddenDrive = drive => h('tr', {}, h('th', {}, drive.serial), wearCell(drive));

/** Why no working disk can be taken out now; undefined if one can. @param {StatusDisk[]} all */
function diskObstacle(all) {
	const weak = all.find(d => d.number && d.state !== 'in-sync');
	return weak && `No other disk can be taken out until disk ${weak.number} is in sync.`;
}

/**
 * The buttons that use a new disk: for a lost one, or else for each that is worn.
 * @param {StatusDisk} d
 * @param {Status} status
 */
function useButtons(d, { node, disks: all, machine, volumes }) {
	const use = (/** @type {string} */ label, /** @type {StatusDisk | false} */ old, disabled = false) =>
		button(
			label,
			() =>
				perform(
					actions.withLastScrub(
						actions.replaceDisk(node, d, old ? String(old.number) : undefined),
						old && old.state === 'in-sync' ? volumes : [],
					),
				),
			{
				class: 'small',
				disabled,
			},
		);
	const lost = all.filter(one => one.number && LOST.includes(one.state));
	const isWorn = (/** @type {StatusDisk} */ { number, serial }) =>
		number && machine?.smart?.some(drive => drive.serial === serial && (drive.errors || (drive.wear ?? 0) >= WORN));
	if (lost.length) return [use('Use it …', lost.length > 1 && lost[0])];
	return all.filter(isWorn).map(old => use(`Use it for disk ${old.number} …`, old, Boolean(diskObstacle(all))));
}

/** @param {StatusDisk} d @param {Status} status */
function disk(d, status) {
	const state = (STATES[d.state] ?? d.state) + (d.percent === null ? '' : ` ${Math.floor(d.percent)} %`);
	const obstacle = d.state === 'in-sync' && diskObstacle(status.disks);
	const takeOut = () =>
		perform(actions.withLastScrub(actions.failDisk(status.node, String(d.number)), status.volumes));
	return h(
		'tr',
		{},
		h('th', {}, d.number ?? '–'),
		h('td', {}, d.name ?? '–'),
		h('td', {}, d.serial),
		h('td', {}, formatSize(d.size)),
		h('td', { class: LOST.includes(d.state) ? 'bad' : '' }, state),
		wearCell(status.machine?.smart?.find(drive => drive.serial === d.serial)),
		h(
			'td',
			{ class: 'actions' },
			...(!d.number && d.name ? useButtons(d, status) : []),
			Boolean(d.number) &&
				['faulty', 'in-sync'].includes(d.state) &&
				button('Take out …', takeOut, { class: 'small', disabled: Boolean(obstacle), title: obstacle }),
		),
	);
}

/** @param {StatusVolume} v */
const replica = v =>
	h(
		'tr',
		{},
		h('th', {}, v.name),
		h(
			'td',
			{ class: v.disk !== 'UpToDate' && 'bad' },
			v.disk === 'UpToDate' ? 'up to date' : (v.disk?.toLowerCase() ?? 'unknown'),
		),
		h('td', {}, v.on ?? 'no node'),
		h('td', {}, v.peer),
	);

/** @param {Status} status */
function disks(status) {
	const { node: name, disks: all, volumes, machine } = status;
	const drives = machine?.smart ?? [];
	const hidden = drives.filter(drive => !all.some(d => d.serial === drive.serial));
	const details = () => showOutput(`Replicas of ${name}`, run(name, ['ringctl', 'volumes', 'status'], true));
	return [
		card(
			['Disks', helpLink('repair.md#replace-a-disk')],
			table(
				['Disk', 'Name', 'Serial', 'Size', 'State', 'Wear', ''],
				all.map(d => disk(d, status)),
				['Name', 'Size'],
			),
			diskObstacle(all) && h('p', { class: 'quiet' }, diskObstacle(all)),
			hidden.length > 0 && table(['Other drive', 'Wear'], hidden.map(hiddenDrive)),
		),
		card(
			[
				'Replicas',
				button('Details', details, { class: 'small' }),
				button('Scrub …', () => perform(actions.scrub(name)), { class: 'small' }),
			],
			table(['Volume', 'State here', 'In use on', 'Other replica'], volumes.map(replica)),
			...volumes.map(v => v.scrub && h('p', { class: 'quiet' }, `${v.name}: ${v.scrub.text}.`)),
		),
	];
}

/** @param {Status} status */
function network({ node: name, lan, cables }) {
	const rows = cables.filter(c => c.here).map(c => linkRow(`Cable ${c.number}`, c, name));
	return [
		card(
			['Links', link('VLANs', ['settings', 'networks'])],
			table(['Link', 'Port', 'State', 'Speed', ''], [linkRow('LAN', lan, name), ...rows], ['Speed']),
		),
	];
}

/** @param {Node} n @param {Cluster} cluster */
function summary(n, cluster) {
	const guests = cluster.guests.filter(g => g.on === n.name && g.state === 'running');
	const { vendor, model, uptime, kernel } = n.status?.machine ?? {};
	const facts = properties({
		Address: n.address,
		Model: [vendor, model].filter(Boolean).join(' ') || 'unknown',
		Uptime: uptime ? timeSince(clusterNow() - uptime) : 'unknown',
		Kernel: kernel ?? 'unknown',
		Release: releaseOf(n),
		Role: n.spare && 'spare: it runs guests only while another node is away',
		'If it fails': n.state !== 'offline' && outlookOf(n, cluster).text,
		'Volumes in use':
			cluster.volumes
				.filter(v => v.on === n.name)
				.map(v => v.name)
				.join(', ') || 'none',
		'Running guests': guests.length
			? guests.flatMap((g, i) => [i > 0 && ', ', link(g.name, ['guests', g.name])])
			: 'none',
	});
	return [
		findingsCard(cluster, f => aboutNode(n.name)(f) || (!f.node && f.involves.includes(n.name))),
		h('div', { class: 'columns' }, card('Details', facts), card('Usage', usage(n))),
	];
}

/** @param {Node} n @param {Cluster} cluster */
function actionButtons({ name, state }, cluster) {
	const away = cluster.volumes.filter(v => v.prefers === name && v.on && v.on !== name);
	const act = (/** @type {actions.Action} */ action, label = action.submitLabel, kind = '') =>
		button(`${label} …`, () => perform(action), { class: kind, disabled: Boolean(moveObstacle()) });
	if (state === 'offline' || state === 'unknown') return [helpLink('repair.md', 'How to repair it')];
	if (state === 'online' && isAlone(cluster))
		return [actions.restartNode(name), actions.powerOffNode(name)].map(action => act(actions.whileAlone(action)));
	return [
		...(state === 'online' ? away.map(v => act(actions.bringHome(v.name), `Bring ${v.name} home`, 'main')) : []),
		state === 'online' ? act(actions.drain(name)) : act(actions.undrain(name), undefined, 'main'),
		act(actions.restartNode(name)),
		act(actions.powerOffNode(name)),
	];
}

/** The page of the node with this name. @param {string} name @param {AbortSignal} signal @returns {View} */
export function nodePage(name, signal) {
	/** @type {Node} */
	let n;
	const history = graphs(null);
	/** @param {(status: Status) => HTMLElement[]} view @returns {Page} */
	const withStatus = view => () => () => [
		!n.status && unanswered('Its status', { time: n.last?.time, why: `${name} does not answer` }),
		n.last && h('fieldset', { class: 'cards', disabled: !n.status }, view(n.last.status)),
	];
	const body = tabs(['nodes', name], signal, {
		Summary: () => cluster => [
			summary(n, cluster),
			n.load && history([name], n.load.node, n.load.node.memory_size),
		],
		Disks: withStatus(disks),
		Network: withStatus(network),
		Speed: speedPage(name),
		Events: eventsPage(name),
		Logs: logsPage(name),
		Shell: shellPage(name),
	});
	return cluster => {
		[n] = cluster.nodes.filter(one => one.name === name);
		return n
			? [
					pageHeader(name, nodeBadge(n), actionButtons(n, cluster)),
					moveObstacle() && h('p', { class: 'quiet obstacle' }, moveObstacle()),
					body(cluster),
				]
			: [pageHeader(name), empty('The cluster has no node of this name.')];
	};
}
