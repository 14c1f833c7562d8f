// SPDX-License-Identifier: GPL-3.0-or-later
// What a person can do about each finding, and where the manual has it. It reads only fields, and does no I/O.
import {
	failDisk,
	forgetRecords,
	forgetSensor,
	remedyAction,
	replaceDisk,
	startAnyway,
	startGuest,
} from './actions.js';

/** @import { Action } from './actions.js' */
/** @import { Cluster } from './cluster.js' */
/** @import { Finding } from './findings.js' */

/**
 * @typedef {object} Cure a button. It has one of the fields from `action` to `opens`
 * @property {string} label
 * @property {Action} [action] changes something, after a confirmation
 * @property {string[]} [to] the address of a page
 * @property {{node: string | null, args: string[]}} [look] a command that only reads; its output is shown
 * @property {'apply' | 'repair' | 'restore' | 'secrets' | 'start-alone'} [opens] a dialog of its own
 * @property {string[]} [commands] of a shell, that do the same
 * @property {boolean} [minor] it is not the first choice, as when it only ends the finding
 *
 * @typedef {(f: Finding, cluster: Cluster) => Cure | false | null | undefined} Offer
 */

/**
 * The node to look at: the finding's own, or else one that it names and that answers.
 * @param {Finding} f
 * @param {Cluster} cluster
 */
const nodeOf = (f, { nodes }) =>
	f.node ?? [f.subject, ...f.involves].find(name => nodes.some(n => n.name === name && n.status)) ?? f.from;

/** An array's finding has the volume only in its remedy. @param {Finding} f */
export const volumeToRepair = f => (f.remedy?.[1] === 'repair' ? f.remedy[2] : `${f.subject}`);

/** @param {Action} action @returns {Cure} */
const doing = action => ({ label: action.title, action, minor: action.minor });

/** @param {string} label @param {...string} to @returns {Offer} */
const page =
	(label, ...to) =>
	() => ({ label, to });

/** @param {string} tab @param {string[]} [commands] @returns {Offer} */
const nodeTab = (tab, commands) => (f, cluster) => {
	const node = nodeOf(f, cluster);
	return node ? { label: `Show the ${tab} of ${node}`, to: ['nodes', node, tab], commands } : null;
};

/** @param {string} label @param {string} tab @returns {Offer} */
const guestTab =
	(label, tab) =>
	({ subject }, { guests }) =>
		guests.some(g => g.name === subject) && { label: `${label} of ${subject}`, to: ['guests', `${subject}`, tab] };

/** @param {string} command @returns {Offer} */
const look = command => (f, cluster) => ({
	label: 'Show details',
	look: { node: nodeOf(f, cluster), args: command.split(' ') },
});

/** @type {Offer} */
const apply = () => ({ label: 'Apply the profile', opens: 'apply', commands: ['ringlet apply'] });

/** @type {Offer} */
const secrets = () => ({ label: 'Download profile and secrets', opens: 'secrets' });

/** @type {Offer} */
const start = f => doing(startGuest(f.subject ?? ''));

/** @type {Offer} */
const force = f => doing(startAnyway([f.subject ?? '']));

/** A block that belongs to no guest has its volume as the subject. @type {Offer} */
const restore = ({ subject }, { guests, findings }) =>
	guests.some(g => g.name === subject) &&
	!findings.some(f => f.code === 'backup-none') && { label: `Restore ${subject}`, opens: 'restore' };

/** A snapshot may share the lost block, and has to be deleted. @type {Offer} */
const files = ({ subject }, { volumes }) =>
	volumes.some(v => v.name === subject) && { label: `Show the files of ${subject}`, to: ['storage', `${subject}`] };

/** @type {Offer} */
const forget = (f, { findings }) => doing(forgetRecords(f, findings));

/** @param {Finding} f @param {Cluster} cluster */
const disksOf = ({ node }, { nodes }) => nodes.find(n => n.name === node)?.status?.disks ?? [];

/** The state of a finding's disk; a new one is "partly" in at first. @param {Finding} f @param {Cluster} cluster */
const stateOf = (f, cluster) => disksOf(f, cluster).find(d => `${d.number}` === f.subject)?.state ?? 'missing';

/** A disk that is still in its arrays leaves them before it is pulled. @type {Offer} */
const takeOut = (f, cluster) =>
	!f.remedy && stateOf(f, cluster) === 'faulty' && doing(failDisk(`${f.node}`, `${f.subject}`));

/** ringctl proposes no new disk while the old one is plugged in, though out of its arrays. @type {Offer} */
function useNew(f, cluster) {
	const spare = disksOf(f, cluster).filter(d => !d.number && d.size && d.state !== 'stale');
	if (!f.remedy?.includes('--erase') || spare.length !== 1) return null;
	return doing(replaceDisk(`${f.node}`, spare[0], `${f.subject}`));
}

const disks = nodeTab('disks', ['ringctl disk']);
const logs = nodeTab('logs', ['dmesg', 'journalctl on its node']);
const network = nodeTab('network');
const differences = look('ringctl scrub --status');
const replicas = look('ringctl volumes status');
/** @type {Offer} */
const repair = f => ({ label: `Repair ${volumeToRepair(f)}`, opens: 'repair' });
/** The node that a finding names may be the one whose Pacemaker is down. @type {Offer} */
const pacemaker = f => ({ label: 'Show details', look: { node: f.from, args: ['crm_mon', '-1'] } });
const cables = look('ringctl cables');
const backups = guestTab('Show the backups', 'backups');
const hardware = guestTab('Show the hardware', 'hardware');
/** @type {Offer} */
const release = () => ({
	label: 'Install the release',
	to: ['settings', 'media-and-releases'],
	commands: ['ringlet apply'],
});
const medium = page('Make a medium', 'settings', 'media-and-releases');
const destination = page('Test or change the destination', 'settings', 'backups');
const alarms = page('Open the alarm settings', 'settings', 'alarms');
const fencing = page('Open the fencing settings', 'settings', 'fencing');
const ups = page('Open the UPS settings', 'settings', 'ups');
const general = page('Open Settings', 'settings', 'general');
const addNode = page('Add a node', 'add-node');
const allBackups = page('Show all backups', 'backups');
/** @type {Offer} */
const freeRoom = f => ({ label: `Free room on ${f.subject}`, to: ['storage', `${f.subject}`] });

const FAILURES = 'repair.md#what-happens-when-something-fails';
const DISK = 'repair.md#replace-a-disk';
const SERVER = 'repair.md#replace-a-server';
const CABLE = 'repair.md#find-a-bad-cable';
const BLOCK = 'repair.md#a-block-is-lost';
const WRONG_DATA = 'repair.md#a-disk-returns-wrong-data';
const DOWN = 'repair.md#a-volume-is-down';
const STUCK = 'repair.md#a-volume-is-stuck';
const ARRAY = 'repair.md#an-array-has-failed';
const NO_START = 'repair.md#a-node-does-not-start';
const STARTS = 'operate.md#starts-in-progress';
const PROFILE = 'operate.md#change-the-profile';
const UPDATES = 'operate.md#install-updates';
const RING = 'operate.md#add-or-remove-a-node';
const UPS = 'alarms.md#connect-a-ups';
const ALARMS = 'alarms.md#set-up-alarms';
const BACKUP = 'backup.md#set-up-backups';
const BOOT = 'backup.md#boot-tests';
const RECOVERY = 'backup.md#disaster-recovery';
const LIVE = 'backup.md#start-a-guest-at-once';
const GATEWAY = 'guests.md#a-firewall-or-name-server-as-a-guest';
const ROOM = 'guests.md#what-fills-a-volume';
const OTHER_NODE = 'guests.md#cpu-model-and-the-other-node';
const FAILOVER = 'reference/checks.md#failover';
const HARDWARE = 'reference/checks.md#hardware';
const SYSTEM = 'reference/checks.md#system';

/**
 * For each check of lib/plan/check/check.c: its place in the manual, and what is offered after its own remedy.
 * @type {Record<string, [string, ...Offer[]]>}
 */
export const CHECKS = {
	'node-not-added': [RING, addNode],
	'cluster-starting': [STARTS],
	'quorum-lost': [FAILURES],
	'node-down': [SERVER],
	'not-mirrored': [
		'install.md#start-on-one-server',
		f => ({ label: `Make a medium for ${f.subject}`, to: ['settings', 'media-and-releases'] }),
	],
	'node-resets': [FAILURES, logs],
	'corosync-down': [NO_START, look('systemctl status corosync')],
	'pacemaker-down': [NO_START, look('systemctl status pacemaker')],

	'ups-on-battery': [UPS],
	'ups-halted': [UPS],
	'ups-silent': [UPS, ups],
	'ups-fault': [UPS],

	'root-hangs': [FAILURES, logs],
	'array-dirty': ['repair.md#a-parity-array-does-not-start', disks, logs],
	'array-hangs': [FAILURES, logs],
	'libvirt-hangs': [FAILURES],
	'proof-missing': [FAILURES, logs],
	'proof-pending': [STARTS],
	'disk-slow': [DISK, disks],
	'cable-lossy': [CABLE, network],
	'lan-lossy': [CABLE, network],
	'replica-flapping': [CABLE, look('journalctl -k -g drbd -n 200')],
	'memory-low': ['guests.md#move-one-guest-to-another-volume', page('Show the guests', 'guests')],
	'secrets-older': ['repair.md#reinstall-a-nodes-system', medium],
	'catch-up-stopped': [SERVER],
	'profile-older': [PROFILE, apply],
	'profile-changing': [PROFILE],
	'release-older': ['operate.md#install-a-new-release', release],
	'checks-stopped': [FAILURES, look('systemctl status ringlet-health.timer ringlet-health.service')],
	'more-findings': [FAILURES, look('ringctl status')],

	'disk-missing': [DISK, disks],
	'disk-failed': [DISK, useNew, takeOut, disks],
	'disk-failing': [DISK, disks],
	'disk-wrong-data': [WRONG_DATA, differences, disks],
	'disk-replacing': [DISK],
	'disk-unbootable': [DISK],
	'array-missing': [ARRAY, disks, logs],
	'array-degraded': [DISK, disks],
	'array-rebuilding': [DISK],
	'array-unreadable': [BLOCK, disks, logs],
	'root-parity': ['repair.md#root-has-parity'],
	'sectors-differ': ['repair.md#enlarge-the-volumes', disks],

	'lan-down': [CABLE, network],
	'lan-deaf': [CABLE, network],
	'cable-down': [CABLE, network],
	'cable-slow': [CABLE, network],
	'cabling-wrong': [CABLE, cables, network],
	'cabling-lacp': [CABLE, cables],
	'cables-unwatched': [CABLE],
	'route-detour': [CABLE, cables],
	'route-missing': [CABLE, look('systemctl status bird')],
	'node-silent': [CABLE, network],
	'tunnel-down': [CABLE, look('systemctl status ringlet-tunnel')],

	'drbd-missing': [NO_START],
	'data-lost': [BLOCK, restore, files, forget],
	'data-unverified': [BLOCK, restore, files, forget],
	'data-rescued': [BLOCK, forget],
	'blocks-outvoted': [WRONG_DATA, repair, differences],
	'blocks-undecided': [WRONG_DATA, repair, differences],
	'scrub-overdue': [WRONG_DATA],
	'volume-repair': [DOWN, repair],
	'volume-dual-primary': [DOWN, replicas],
	'volume-no-data': [DOWN, repair],
	'replicas-conflict': [DOWN, repair],
	'volume-full': [ROOM, freeRoom],
	'volume-filling': [ROOM, freeRoom],
	'volume-hangs': [FAILURES, logs],
	'volume-frozen': [STUCK, replicas],
	'volume-failed': [DOWN, repair, pacemaker],
	'volume-unused': [DOWN, repair, replicas],
	'volume-unmounted': [DOWN, repair, pacemaker],
	'volume-unmanaged': [DOWN, pacemaker],
	'volume-starting': [STARTS],
	'volume-diskless': ['repair.md#a-volume-runs-without-its-disk', replicas],
	'replica-down': [ARRAY, disks, repair],
	'replica-missing': [DOWN, replicas, repair],
	'replica-outdated': [DOWN, replicas],
	'replica-unconfirmed': [DOWN, replicas],
	'replica-syncing': [FAILURES],
	'replica-fenced': [FAILURES],
	'replicas-differ': ['reference/checks.md#volumes', replicas],
	'volume-away': [FAILURES],
	'volume-rolled-back': [DOWN, forget],

	'guest-failed': ['guests.md#start-stop-change-remove', start, logs],
	'guest-stopped': ['guests.md#start-stop-change-remove', start],
	'guest-left-off': ['guests.md#move-one-guest-to-another-volume', start, logs],
	'guest-paused': ['reference/checks.md#guests', page('Show the volumes', 'storage'), logs],
	'guest-stuck': [FAILURES, logs],
	'guest-no-memory': ['guests.md#priorities', page('Choose a guest to shut down', 'guests'), force],
	'guest-starting': [STARTS],
	'guest-stranded': [OTHER_NODE, hardware],
	'guest-at-risk': ['capacity.md#if-memory-is-short', hardware],
	'guest-waits': ['guests.md#start-order'],
	'guest-unmanaged': ['reference/checks.md#guests', pacemaker],
	'guest-no-agent': ['guests.md#create-a-windows-guest'],
	'guests-unconfined': ['security.md#how-guests-are-confined', look('aa-status')],

	'node-unfenced': ['repair.md#one-of-two-nodes-died'],
	'node-offline': [NO_START, pacemaker],
	'node-standby': [FAILOVER],
	'node-drained': ['guests.md#migrate-guests-off-a-node'],
	'ring-changing': [RING, page('Show the job', 'settings', 'last-job')],
	'pacemaker-busy': [FAILOVER, pacemaker],
	'pacemaker-unreadable': [FAILOVER, look('systemctl status pacemaker')],
	'pacemaker-maintenance': [FAILOVER],
	'pacemaker-failures': [FAILOVER, pacemaker],
	'fencing-off': [FAILOVER],
	'failover-manual': ['install.md#two-nodes', fencing],
	'watchdog-unused': ['repair.md#a-watchdog-does-not-reset'],
	'watchdog-weak': ['repair.md#a-watchdog-does-not-reset', fencing],
	'ipmi-down': ['repair.md#a-management-controller-does-not-answer', fencing],
	'fencing-needs-guest': [GATEWAY, fencing],
	'quorum-device-down': ['install.md#two-nodes', fencing],
	'quorum-without-tls': ['security.md#protect-a-quorum-device', fencing],

	'backup-overdue': [BACKUP, destination],
	'backup-damaged': ['backup.md#repair-damaged-backups'],
	'backup-unverified': [BACKUP, destination],
	'backup-copy-overdue': ['backup.md#more-often-and-off-site', destination],
	'backup-unusual': ['backup.md#ransomware', backups],
	'backup-misdated': ['backup.md#restore-a-guest'],
	'backup-boot-failed': [BOOT, backups],
	'backup-boot-overdue': [BOOT, backups],
	'backup-boot-unclear': [BOOT, backups],
	'backup-none': [BACKUP, page('Set up backups', 'settings', 'backups')],
	'backup-deletable': ['backup.md#append-only-servers', page('Open the backup settings', 'settings', 'backups')],
	'backup-on-guest': [GATEWAY, destination],
	'recovery-needs-guest': [GATEWAY, destination],
	'backup-pending': [BACKUP],
	'backup-foreign': [RECOVERY],
	'backup-future': ['backup.md#restore-a-guest'],
	'backup-no-guest': ['backup.md#more-often-and-off-site', page('Open the backup settings', 'settings', 'backups')],
	'restore-stuck': [RECOVERY, destination, allBackups],
	'restore-running': [RECOVERY],
	'guest-restore-stuck': [LIVE, backups, destination],
	'guest-restoring': [LIVE],
	'restore-waits': [RECOVERY, destination],
	'restore-done': [RECOVERY, allBackups],
	'guest-former': [LIVE],

	'kvm-missing': [HARDWARE],
	'too-hot': [HARDWARE],
	'disk-errors': [DISK, disks],
	'disk-old-errors': [DISK],
	'disk-worn': [DISK, disks],
	'smart-unreadable': [HARDWARE, logs],
	'memory-errors': [HARDWARE, look('journalctl -k -g EDAC -n 200')],
	'sensor-fault': [HARDWARE],
	'sensor-missing': [HARDWARE, f => doing(forgetSensor(`${f.node}`, `${f.subject}`))],
	'sensors-unreadable': [HARDWARE],
	'hardware-stale': [HARDWARE],
	'hardware-unwatched': [HARDWARE],
	'tpm-key': ['security.md#encrypt-the-disks'],

	'root-read-only': ['repair.md#reinstall-a-nodes-system'],
	'root-full': [SYSTEM, nodeTab('shell')],
	'kernel-failed': [UPDATES, logs],
	'kernel-waiting': [UPDATES],
	'updates-due': [UPDATES, general],
	'name-unresolved': [GATEWAY, general],
	'clock-adrift': [SYSTEM, look('chronyc sources')],
	'certificate-expires': ['web.md#trust-the-certificate'],
	'job-stopped': ['web.md#run-the-cluster', page('Show the job', 'settings', 'last-job')],
	'profile-not-saved': ['backup.md#what-to-keep-off-site', secrets],
	'recovery-medium-none': ['backup.md#what-to-keep-off-site', medium],
	'recovery-medium-outdated': ['backup.md#what-to-keep-off-site', medium],
	'secrets-exposed': ['install.md#over-the-network'],
	'root-hash-exposed': ['security.md#a-lost-root-password'],
	'root-login': ['security.md#name-the-administrators', page('Name administrators', 'settings', 'administrators')],
	'alarms-fail': [ALARMS, alarms],
	'alarms-none': [ALARMS, alarms],
	'alarms-need-guest': [GATEWAY, alarms],
	'alarms-silent': [ALARMS, look('systemctl status ringlet-alarm.service')],
	notice: ['alarms.md#what-you-get'],
	other: ['operate.md#check-the-clusters-health'],

	'status-missing': [FAILURES, look('ringctl status')] /* the page's own */,
};

/** Remedies that only read. */
const READERS = [
	'dmesg',
	'journalctl',
	'crm_mon',
	'upsc',
	'timedatectl',
	'systemctl status',
	'ringctl backup list',
	'ringctl capacity',
];

/** The button for a finding's own remedy; null if the page does not know that command. @type {Offer} */
export function remedyOf(f, cluster) {
	const args = f.remedy ?? [];
	if (args[0] === 'ringlet') return args.includes('--release') ? release(f, cluster) : apply(f, cluster);
	if (args[1] === 'repair') return repair(f, cluster);
	if (args[1] === 'start-alone') return { label: `Start without ${cluster.nodes[1].name}`, opens: 'start-alone' };
	if (READERS.some(reader => reader.split(' ').every((word, i) => word === args[i])))
		return { label: 'Show details', look: { node: f.run_on ?? f.from, args } };
	const action = remedyAction(f, cluster.nodes);
	return action && doing(action);
}

/** By a subcommand of `ringctl guest`: the guest's tab that has its button. @type {Record<string, string>} */
const TABS = {
	autostart: 'hardware',
	console: 'console',
	password: 'summary',
	reboot: 'summary',
	set: 'hardware',
	snapshots: 'snapshots',
	stop: 'summary',
	virtio: 'hardware',
};

/** The page for a command of ringctl. @param {string[]} args @param {string} node @returns {Cure | null} */
function placeOf([one, two, three], node) {
	if (one === 'status' || one === 'repair') return { label: 'Show the overview', to: [] };
	if (one === 'disk') return { label: `Show the disks of ${node}`, to: ['nodes', node, 'disks'] };
	if (one === 'esxi') return { label: 'Import from ESXi', to: ['esxi'] };
	if (one === 'guest' && two === 'list') return { label: 'Show the guests', to: ['guests'] };
	if (one === 'guest' && TABS[two]) return { label: `Open ${three}`, to: ['guests', three, TABS[two]] };
	if (one === 'backup' && two === 'detach') return { label: `Open ${three}`, to: ['guests', three, 'backups'] };
	return one === 'backup' || one === 'restore' ? { label: 'Show the backups', to: ['backups'] } : null;
}

/**
 * The button for a command that a task or a plan proposes; null if only a shell can do that.
 * @param {string[]} remedy
 * @param {string} node that has proposed it
 * @param {Cluster} cluster
 * @returns {Cure | null}
 */
export function cureFor(remedy, node, { nodes }) {
	const action = remedyAction({ remedy, run_on: null, from: node, summary: '', subject: null }, nodes);
	if (action) return doing(action);
	if (remedy[0] === 'journalctl') return { label: 'Show the logs of a node', to: ['nodes'] };
	return remedy[0] === 'ringctl' ? placeOf(remedy.slice(1), node) : null;
}

/**
 * The buttons of a finding, with the minor ones last, and its place in the manual.
 * @param {Finding} f
 * @param {Cluster} cluster
 * @returns {{cures: Cure[], manual: string}}
 */
export function curesOf(f, cluster) {
	const [manual, ...offers] = CHECKS[f.code] ?? CHECKS.other;
	const all = [remedyOf, ...offers].flatMap(offer => offer(f, cluster) || []);
	const cures = all.filter((cure, i) => all.findIndex(one => one.label === cure.label) === i);
	return { cures: [...cures.filter(cure => !cure.minor), ...cures.filter(cure => cure.minor)], manual };
}

/** Names buttons in place of their commands. @param {string} advice @param {Cure[]} cures */
function withLabels(advice, cures) {
	const labels = new Map(
		cures.flatMap(({ label, look: reads, action, commands = [] }) =>
			[...commands, reads?.args.join(' '), action && [action.program ?? 'ringctl', ...action.args].join(' ')].map(
				command => [command, label],
			),
		),
	);
	return advice.replace(/\b(?:see|run):? ([^;,]+)/g, (whole, commands) => {
		const named = commands.split(' and ').map((/** @type {string} */ command) => labels.get(command));
		return named.every(Boolean) ? `click "${named.join('" and "')}"` : whole;
	});
}

const NEW_DISK = 'put a new disk in, and choose it under Disks';
/** By check: the advice in place of one whose command is no remedy as it stands. @type {Record<string, string>} */
const BY_CLICKS = {
	'disk-errors': NEW_DISK,
	'disk-worn': NEW_DISK,
	'profile-not-saved': 'download them, and keep them off site',
};

/**
 * A finding's advice. It has no command for which there is a button, but leads to that button.
 * @param {Finding} f
 * @param {Cluster} cluster
 */
export function adviceOf(f, cluster) {
	if (['data-lost', 'data-unverified'].includes(f.code) && cluster.guests.some(g => g.name === f.subject))
		return restore(f, cluster)
			? 'restore it from an earlier backup, or check its file systems and databases'
			: 'it has no backup, so check its file systems and databases';
	const isGone = ['disk-missing', 'disk-failed'].includes(f.code) && stateOf(f, cluster) !== 'partly';
	if (isGone && (!f.remedy || f.remedy.includes('--erase')))
		return `${takeOut(f, cluster) ? 'take it out, ' : ''}put a new disk in, and choose it here or under Disks`;
	if (BY_CLICKS[f.code] && /\bring(ctl|let) /.test(f.advice ?? '')) return BY_CLICKS[f.code];
	const cure = typeof f.remedy_lead === 'string' && remedyOf(f, cluster);
	const advice = cure
		? f.remedy_lead && (cure.minor ? `${f.remedy_lead}, click "${cure.label}"` : `${f.remedy_lead}:`)
		: f.advice;
	return advice && withLabels(advice, curesOf(f, cluster).cures);
}
