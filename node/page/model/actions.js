// SPDX-License-Identifier: GPL-3.0-or-later
// The user's actions as values: a command, and the texts of its confirmation dialog. The functions here only describe
// an action; perform() in components/confirm.js runs it.
import { formatSize } from './format.js';

/** @import { Node } from './cluster.js' */
/** @import { Finding } from './findings.js' */

/**
 * @typedef {Pick<Finding, 'remedy' | 'run_on' | 'from' | 'summary' | 'subject'>} Proposal a part of a finding
 * @typedef {{label: string, args: string[]}} Choice
 * @typedef {object} Action
 * @property {string} title
 * @property {string} submitLabel the button
 * @property {string[]} args for ringctl
 * @property {string} [program] runs in place of ringctl
 * @property {string | null} [node] on which it has to run; null: any
 * @property {string} [input] a line for its standard input
 * @property {string} [text] what will happen
 * @property {boolean} [hasPlan] the command accepts --plan
 * @property {string[]} [preview] else a whole command line that prints the plan as text, and changes nothing
 * @property {Choice & {text: string}} [ticked] a checkbox that is ticked at first, and its explanation
 * @property {Choice[][]} [choices] groups of radio buttons
 * @property {{label: string, word: string}} [confirmation] a word that the user has to type
 * @property {{label: string, preset: string, validate: (word: string) => string | false, option?: string}} [nameField]
 *     asks for a name, which follows args and its option
 * @property {{label: string, option: string}} [textField] asks for an optional line, which is this option's value
 * @property {string[]} [trailingArgs] follow the name
 * @property {boolean} [address] offers a fixed address for a cloud guest
 * @property {boolean} [dangerous]
 * @property {boolean} [minor] it is no finding's first choice
 * @property {boolean} [reason] it is done only with --force and a reason
 * @property {boolean} [immediate] needs no confirmation
 */

const PAUSE = { label: 'Guests keep their memory and pause meanwhile', args: ['--keep-running'] };

/** @type {Choice[]} */
const MOVE_MODES = [
	{ label: 'Guests migrate live, if they can', args: [] },
	PAUSE,
	{ label: 'Guests shut down and boot again', args: ['--shut-down'] },
];

/** Puts a node into maintenance. @param {string} node @returns {Action} */
export const drain = node => ({
	title: `Enter maintenance on ${node}`,
	submitLabel: 'Enter maintenance',
	args: ['drain', node],
	hasPlan: true,
	text: 'Its volumes and their guests move to their other nodes. It takes none back until you exit maintenance.',
	choices: [MOVE_MODES],
});

/** Drains a node and restarts it. @param {string} node @returns {Action} */
export const restartNode = node => ({
	...drain(node),
	title: `Restart ${node}`,
	submitLabel: 'Restart',
	args: ['drain', node, '--reboot'],
});

/** Drains a node and powers it off. @param {string} node @returns {Action} */
export const powerOffNode = node => ({
	...drain(node),
	title: `Power off ${node}`,
	submitLabel: 'Power off',
	args: ['drain', node, '--poweroff'],
});

/**
 * Adapts a restart or power-off to the only node, whose guests cannot migrate.
 * @param {Action} action
 * @returns {Action}
 */
export const whileAlone = action => ({
	...action,
	text: 'No other node can take its guests, so they stop until it is back.',
	choices: [[MOVE_MODES[2], PAUSE]],
});

/**
 * Lets the cluster go on without a node that is off.
 * @param {string} node
 * @param {string} text ringctl's sentence
 * @returns {Action}
 */
export const forceDrain = (node, text) => ({
	title: `Go on without ${node}`,
	submitLabel: `${node} is off: go on`,
	args: ['drain', node],
	hasPlan: true,
	reason: true,
	dangerous: true,
	text: `${text}. First make sure that the node is off.`,
});

/** Takes a node out of maintenance. @param {string} node @returns {Action} */
export const undrain = node => ({
	title: `Exit maintenance on ${node}`,
	submitLabel: 'Exit maintenance',
	args: ['undrain', node],
	hasPlan: true,
	text:
		'Lets the node have volumes again. ' +
		'It moves nothing, except that a volume that was not in use on any node starts.',
});

/** Moves a volume and its guests back to the node that it prefers. @param {string} volume @returns {Action} */
export const bringHome = volume => ({
	title: `Bring ${volume} home`,
	submitLabel: 'Bring home',
	args: ['home', volume],
	hasPlan: true,
	text: 'Moves the volume and its guests back to the node where they run while all is well.',
	choices: [MOVE_MODES],
});

/** Stops all guests, and powers off all nodes. @returns {Action} */
export const powerOffCluster = () => ({
	title: 'Power off the whole cluster',
	submitLabel: 'Power off',
	args: ['drain', '--all', '--poweroff'],
	hasPlan: true,
	dangerous: true,
	text: 'All guests shut down; when no volume is in use, all nodes go off at once.',
	choices: [[{ label: 'Guests shut down and boot again', args: [] }, PAUSE]],
});

/** Starts a guest that should be running. @param {string} name @returns {Action} */
export const startGuest = name => ({
	title: `Start ${name}`,
	submitLabel: 'Start',
	args: ['guest', 'start', name],
	text: `Boots ${name} on the node that has its volume in use. If that fails, the task says why.`,
});

/** Boots guests that wait for memory. @param {string[]} names @returns {Action} */
export const startAnyway = names => ({
	title: `Start ${names.join(', ')} anyway`,
	submitLabel: 'Start anyway',
	args: ['guest', 'start', ...names, '--force'],
	text:
		'The node has too little memory for that. If its guests use all that they were given, one of them is ' +
		'killed, and that may be any. It is safer to shut another guest down.',
	dangerous: true,
	minor: true,
});

/** Ends a guest that does not shut down. @param {string} name @returns {Action} */
export const powerOffGuest = name => ({
	title: `Power off ${name}`,
	submitLabel: 'Power off',
	args: ['guest', 'stop', name, '--force'],
	text: 'This is like pulling the plug. Unsaved data is lost.',
	dangerous: true,
});

/** Writes a guest's disks and definition among its volume's files. @param {string} name @returns {Action} */
export const exportGuest = name => ({
	title: `Export ${name}`,
	submitLabel: 'Export',
	args: ['guest', 'export', name],
	text:
		'Writes its disks as they are now, and a description of its hardware. The guest may keep running. ' +
		'Then download the files under Storage, and delete them there.',
	choices: [
		Object.entries({
			qcow2: 'qcow2, for Ringlet, Proxmox VE and other KVM hosts',
			ova: 'OVA, for VMware and VirtualBox',
			vmdk: 'VMDK with an OVF: the same as single files, which needs less room',
			vhdx: 'VHDX, for Hyper-V',
		}).map(([format, label]) => ({ label, args: [`--format=${format}`] })),
	],
});

/** Deletes a guest, with all that its plan lists. @param {string} name @returns {Action} */
export const removeGuest = name => ({
	title: `Remove ${name}`,
	submitLabel: 'Remove',
	args: ['guest', 'remove', name, '--yes'],
	hasPlan: true,
	dangerous: true,
	confirmation: { label: "To confirm, type the guest's name:", word: name },
});

/** Why a guest cannot get this name; false if it can. @param {string} word @param {{name: string}[]} guests */
export const guestNameError = (word, guests) =>
	!/^[a-z0-9][a-z0-9.-]{0,31}$/i.test(word)
		? 'A name has up to 32 letters, digits, dots and hyphens.'
		: guests.some(g => g.name === word) && 'A guest of this name already exists.';

/**
 * Asks for a new name, and renames the guest.
 * @param {string} name
 * @param {{name: string}[]} guests
 * @returns {Action}
 */
export const renameGuest = (name, guests) => ({
	title: `Rename ${name}`,
	submitLabel: 'Rename',
	args: ['guest', 'rename', name],
	text: 'Its host name stays. Its backups keep the old name, so make a new one afterwards.',
	nameField: { label: 'New name', preset: '', validate: word => guestNameError(word, guests) },
});

/**
 * Deletes one disk of a guest.
 * @param {string} name
 * @param {string} number for ringctl
 * @param {string} what the disk in words
 * @returns {Action}
 */
export const removeDisk = (name, number, what) => ({
	title: `Remove a disk of ${name}`,
	submitLabel: 'Remove disk',
	args: ['guest', 'set', name, '--disk', `${number}=none`, '--yes'],
	dangerous: true,
	confirmation: { label: `This deletes ${what} with all its data. To confirm, type the guest's name:`, word: name },
});

/** Adds a TPM to a guest. @param {string} name @returns {Action} */
export const addTpm = name => ({
	title: `Add a TPM to ${name}`,
	submitLabel: 'Add TPM',
	args: ['guest', 'set', name, '--tpm'],
	text: 'Windows 11 needs a TPM. If BitLocker will use it, keep the recovery key outside the cluster.',
});

/** Ejects a guest's CDs. @param {string} name @returns {Action} */
export const eject = name => ({
	title: `Eject the medium of ${name}`,
	submitLabel: 'Eject',
	args: ['guest', 'eject', name],
	hasPlan: true,
	text: 'Empties its CD drives.',
});

/**
 * Puts a new disk into a node's arrays. It always warns of erasing, because the status cannot tell whether a disk is
 * blank. ringctl gets the serial number to compare, since another disk may have this name by then.
 * @param {string} node
 * @param {StatusDisk} disk the new one
 * @param {string} [number] of the old one, if it still works or several are missing
 * @returns {Action}
 */
export const replaceDisk = (node, disk, number) => {
	const word = disk.serial ?? disk.name ?? '';
	const kind = [formatSize(disk.size), disk.model].filter(Boolean).join(', ');
	return {
		title: `Use ${disk.name} on ${node} in place of ${number ? `disk ${number}` : 'the missing disk'}`,
		submitLabel: 'Replace',
		node,
		args: ['disk', 'replace', disk.name ?? '', '--erase', ...(number ? ['--number', number] : [])],
		input: word,
		text:
			'It gets the same partitions as the other disks and goes into the arrays, boot and root first. ' +
			'Once begun, a replacement is always finished.',
		confirmation: {
			label:
				`${disk.name}${kind && `, ${kind},`} will be erased. ` +
				`To confirm, type its ${disk.serial ? 'serial number' : 'name'} (${word}):`,
			word,
		},
		dangerous: true,
	};
};

/**
 * Takes a node's disk out of its arrays.
 * @param {string} node
 * @param {string} disk its number or name
 * @returns {Action}
 */
export const failDisk = (node, disk) => ({
	title: `Take disk ${disk} of ${node} out`,
	submitLabel: 'Take out',
	node,
	args: ['disk', 'fail', disk],
	text:
		'Takes a disk out of its arrays, so that you can pull it. Have a new one at hand: ' +
		'until that is rebuilt, another dead disk may take the node down. ' +
		'The command refuses if an array would not survive that.',
});

/** Updates the boot code on a node's disks. @param {string} node @returns {Action} */
export const bootSync = node => ({
	title: `Update the boot code of ${node}`,
	submitLabel: 'Update',
	node,
	args: ['boot', 'sync'],
	text: 'Rewrites the boot code, so that the node can start from each of its disks. Guests keep running.',
});

/** Backs up one guest or all. @param {string} [name] of a guest; without: all @returns {Action} */
export const backUp = name => ({
	title: `Back up ${name ?? 'all guests'} now`,
	submitLabel: 'Back up',
	args: ['backup', 'now', ...(name ? [name] : [])],
	preview: ['ringctl', 'backup', 'now', ...(name ? [name] : []), '--plan'],
	text: 'Guests go on running meanwhile.',
});

/** @param {boolean} copy those at the second destination @returns {Action} */
function repairBackups(copy) {
	const args = ['backup', 'repair', ...(copy ? ['--copy'] : [])];
	return {
		title: `Repair the backups${copy ? ' at the second destination' : ''}`,
		submitLabel: 'Repair',
		args,
		preview: ['ringctl', ...args, '--plan'],
		text: 'Lost data are taken from the other destination, or from new backups. Guests keep running.',
		choices: [
			[
				{ label: 'Keep backups that cannot be mended, and name them', args: [] },
				{ label: 'Delete backups that cannot be mended', args: ['--delete'] },
			],
		],
	};
}

/** Boots a guest's newest backup, and judges it. @param {string} name @returns {Action} */
export const testBackup = name => ({
	title: `Test the backup of ${name}`,
	submitLabel: 'Test',
	args: ['backup', 'try', name],
	text: `Its newest backup boots without a network, which takes up to 15 minutes. ${name} is not touched.`,
});

/** @param {string} node @param {string} by another node @returns {Action} */
const reset = (node, by) => ({
	title: `Reset ${node}`,
	submitLabel: 'Reset',
	node: by,
	program: 'stonith_admin',
	args: ['--reboot', node],
	dangerous: true,
	text:
		'The cluster fences the node. Guests that still run there crash, and boot on its neighbour. ' +
		'If you can, shut them down from within first.',
	confirmation: { label: "To confirm, type the node's name:", word: node },
});

/** @param {string} node @param {string} by another node @returns {Action} */
const confirmOff = (node, by) => ({
	title: `Confirm that ${node} is off`,
	submitLabel: `${node} is off: go on`,
	node: by,
	program: 'stonith_admin',
	args: ['--confirm', node],
	dangerous: true,
	text:
		'The others take over its volumes without fencing it. ' +
		'If it still runs, data is lost. So pull its power cords first.',
	confirmation: { label: "To confirm, type the node's name:", word: node },
});

/**
 * Adds to an action that gives up a working disk whether the copies that remain have been compared.
 * @param {Action} action
 * @param {StatusVolume[]} volumes of its node
 * @returns {Action}
 */
export const withLastScrub = (action, volumes) => ({
	...action,
	text: [action.text, ...volumes.flatMap(v => (v.scrub ? `${v.name}: ${v.scrub.text}.` : []))].join(' '),
});

/** Repairs a node's unreadable blocks, and compares all copies. @param {string} node @returns {Action} */
export const scrub = node => ({
	title: `Scrub the replicas of ${node}`,
	submitLabel: 'Scrub',
	node,
	args: ['scrub'],
	text:
		'Reads both replicas, and rewrites each unreadable block from the other node. ' +
		'A block that neither can read becomes zeros. Then it compares all copies of both volumes. ' +
		'That can take hours. Guests keep running.',
});

/** Measures a node's array, mirror and cables. @param {string} node @returns {Action} */
export const bench = node => ({
	title: `Measure the speed of ${node}`,
	submitLabel: 'Measure',
	node,
	args: ['bench'],
	text:
		'This takes about two minutes. Guests keep running, but those of this node and its neighbours ' +
		'have slower disks meanwhile. Busy guests lower the figures.',
});

/**
 * Removes the records of a node's lost blocks or rollbacks, which stay until a person does that.
 * @param {Finding} finding
 * @param {Finding[]} all
 * @returns {Action}
 */
export function forgetRecords({ code, node }, all) {
	const [kind, folder, what] = code.startsWith('data-')
		? ['data-', 'lost', 'lost blocks']
		: [code, 'older', 'rollbacks'];
	const subjects = new Set(all.filter(f => f.node === node && f.code.startsWith(kind)).map(f => f.subject));
	return {
		title: `Forget all ${what} of ${node}`,
		submitLabel: 'Forget',
		node,
		program: 'rm',
		args: ['-r', `/var/lib/ringlet/${folder}`],
		minor: true,
		dangerous: true,
		text:
			`This repairs nothing, and the status will not name these again: ${[...subjects].join(', ')}. ` +
			'First restore or check each guest that is affected.',
	};
}

/** Stops missing a fan or power supply. @param {string} node @param {string} sensor @returns {Action} */
export const forgetSensor = (node, sensor) => ({
	title: `Forget sensor ${sensor}`,
	submitLabel: 'Forget',
	node,
	args: ['sensor', 'forget', sensor],
	minor: true,
	text: `${node} then no longer misses this fan or power supply. Do that only if it was removed on purpose.`,
});

/** @param {string} name of a guest whose live restore has met damage @returns {Action} */
const acceptZeros = name => ({
	title: `Accept zeros in ${name}`,
	submitLabel: 'Accept zeros',
	args: ['restore', name, '--live', '--partial'],
	minor: true,
	dangerous: true,
	text:
		'Each missing piece is tried again. Those that still cannot be read become zeros, and their data is lost. ' +
		'The guest goes on, though the task ends as failed.',
});

/** @param {string} node @returns {Action} */
const removeKernels = node => ({
	title: `Remove old kernels of ${node}`,
	submitLabel: 'Remove',
	node,
	program: 'apt-get',
	args: ['--yes', 'autoremove'],
	preview: ['apt-get', '--simulate', 'autoremove'],
	dangerous: true,
	text: 'Removes the packages that nothing needs any more. The running kernel stays.',
});

const FENCES = 'From then on, the cluster resets a node that it has lost, and takes its volumes over.';
const RETRIES = 'Pacemaker forgets the failed actions, and tries again to start what has failed.';

/**
 * Remedies that need no more than a confirmation: title, button, and what will happen. "*" stands for a last word.
 * @type {Record<string, string[]>}
 */
const SIMPLE = {
	'ringctl ups start': ['Start the guests now', 'Start', 'The battery may not bridge another outage yet.'],
	'ringctl backup verify': ['Verify the backups', 'Verify', 'Reads back a part of the data and one whole guest.'],
	'ringctl backup verify --copy': [
		'Verify the second destination',
		'Verify',
		'Reads back a part of its data and one whole guest.',
	],
	'ringctl backup accept': [
		'Accept the changes',
		'Accept',
		'Look at the files of each such guest first. ' +
			'This ends all warnings of ransomware, and old backups expire again.',
	],
	'ringctl backup take-over': [
		'Take the backups over',
		'Take over',
		'This cluster then makes backups there, and deletes old ones. The cluster that made them no longer can. ' +
			'If this is only a trial of a recovery, cancel, and mute the warning.',
	],
	'ringctl backup copy': ['Copy the backups', 'Copy', 'Copies the newest backups to the second destination.'],
	'ringctl alarm test': ['Send a test alarm', 'Send', 'Sends a message by each channel, and says why one fails.'],
	'systemctl restart ringlet-tunnel': ['Restart the tunnel', 'Restart', 'Guests go on running meanwhile.'],
	'systemctl restart libvirtd': ['Restart libvirt', 'Restart', 'Guests go on running meanwhile.'],
	'systemctl start ringlet-nics': ['Watch the cables', 'Start', 'Starts the service that watches the ports.'],
	'modprobe drbd': ['Load DRBD', 'Load', "Loads the kernel's module for the mirrors, or says why it cannot."],
	'crm_standby -D -N *': ['End the standby mode', 'End it', 'That node may then have volumes and guests again.'],
	'crm_attribute -n stonith-enabled -v true': ['Switch fencing on', 'Switch on', FENCES],
	'crm_attribute -n stonith-watchdog-timeout -v *': ['Switch fencing by watchdog on', 'Switch on', FENCES],
	'crm_attribute -n maintenance-mode -D': [
		"End Pacemaker's maintenance mode",
		'End it',
		'Pacemaker takes charge again. It starts what should run, and stops what should not.',
	],
	'crm_resource -m -d is-managed -r *': [
		'Manage the guest again',
		'Manage it',
		'Pacemaker takes charge of this guest. It starts or stops it, if it is not as it should be.',
	],
	'crm_resource --cleanup': ['Clear the failures', 'Clear', RETRIES],
};

/** @param {string} command */
const simpleTexts = command => SIMPLE[command] ?? SIMPLE[command.replace(/\S+$/, '*')];

/**
 * The action for a command line that SIMPLE lists.
 * @param {string} command
 * @param {string | null} [node]
 * @returns {Action}
 */
export function simpleAction(command, node) {
	const [program, ...args] = command.split(' ');
	const [title, submitLabel, text] = simpleTexts(command);
	const minor = args[1] === 'accept';
	return { title: node ? `${title} on ${node}` : title, submitLabel, text, program, args, node, minor };
}

/** @param {string} verb after "guest" @param {string} name @param {boolean} forced @returns {Action | null} */
function guestAction(verb, name, forced) {
	if (verb === 'start') return forced ? startAnyway([name]) : startGuest(name);
	if (verb === 'stop' && forced) return powerOffGuest(name);
	return verb === 'eject' ? eject(name) : null;
}

/** @param {string} verb after "backup" @param {string} word after that @returns {Action | null} */
function backupAction(verb, word) {
	if (verb === 'now') return backUp(word);
	if (verb === 'repair') return repairBackups(word === '--copy');
	return verb === 'try' ? testBackup(word) : null;
}

/**
 * @param {string[]} args for ringctl
 * @param {string} node where they have to run
 * @param {Proposal} finding
 * @param {Node[]} nodes
 * @returns {Action | null}
 */
function ringctlAction([one, two, three, ...rest], node, { summary, subject }, nodes) {
	if (one === 'home') return bringHome(two);
	if (one === 'undrain') return undrain(two);
	if (one === 'drain' && three === '--force') return forceDrain(two, summary);
	if (one === 'drain' && three === '--reboot') return restartNode(two);
	if (one === 'guest') return guestAction(two, three, rest.includes('--force'));
	if (one === 'backup') return backupAction(two, three);
	if (one === 'restore' && rest[0] === '--partial') return acceptZeros(two);
	if (one === 'scrub') return scrub(node);
	if (one === 'boot') return bootSync(node);
	if (one === 'disk' && two === 'fail')
		return withLastScrub(failDisk(node, three), nodes.find(n => n.name === node)?.status?.volumes ?? []);
	return one === 'disk' && two === 'replace' ? replacement([three, ...rest], node, subject, nodes) : null;
}

/**
 * @param {string[]} args after "disk replace"
 * @param {string} node
 * @param {string | null} lost the number of the finding's disk
 * @param {Node[]} nodes
 * @returns {Action | null}
 */
function replacement([name, option, number], node, lost, nodes) {
	const disks = nodes.find(n => n.name === node)?.status?.disks ?? [];
	const disk = disks.find(d => d.name === name);
	const isAmbiguous = disks.filter(d => ['missing', 'faulty'].includes(d.state)).length > 1;
	if (!disk) return null;
	const action = replaceDisk(node, disk, option === '--number' ? number : (isAmbiguous && lost) || undefined);
	if (option === '--number') return withLastScrub(action, nodes.find(n => n.name === node)?.status?.volumes ?? []);
	/* That is the disk which has dropped out. */
	return option === '--erase' ? { ...action, title: `Use ${name} again, if it is sound`, minor: true } : action;
}

/**
 * The action for a finding's remedy, if the page has one.
 * @param {Proposal} finding
 * @param {Node[]} nodes
 * @returns {Action | null}
 */
export function remedyAction(finding, nodes) {
	const { remedy, run_on: runOn, from } = finding;
	if (!remedy || !from) return null;
	if (simpleTexts(remedy.join(' '))) return simpleAction(remedy.join(' '), runOn);
	const [program, ...args] = remedy;
	if (program === 'ringctl') return ringctlAction(args, runOn ?? from, finding, nodes);
	if (program === 'apt' && args[0] === 'autoremove') return removeKernels(runOn ?? from);
	const fence = program === 'stonith_admin' && { '--reboot': reset, '--confirm': confirmOff }[args[0]];
	const by = nodes.find(n => n.name !== args[1] && n.status && n.state !== 'offline');
	return fence && by ? fence(args[1], by.name) : null;
}

/**
 * Mutes or unmutes a finding; null if the page itself reported it.
 * @param {Finding} finding
 * @returns {Action | null}
 */
export function muteAction({ id, from: node, muted_until: muted, summary }) {
	if (!node) return null;
	if (muted) return { title: 'Unmute', submitLabel: 'Unmute', node, args: ['mute', id, '--off'], immediate: true };
	return {
		title: 'Mute',
		submitLabel: 'Mute',
		node,
		args: ['mute', id],
		text:
			`No alarms are sent about "${summary}" for this long. ` +
			'The finding stays here, and the cluster stays not healthy.',
		choices: [
			Object.entries({ '1 day': '1d', '1 week': '7d', '30 days': '30d' }).map(([label, time]) => ({
				label,
				args: ['--for', time],
			})),
		],
	};
}
