// SPDX-License-Identifier: GPL-3.0-or-later
// What a person can have done, each as a value: the words for ringctl, and how it is explained in the words of its manual.

/**
 * @typedef {{label: string, words: string[]}} Choice
 * @typedef {object} Deed
 * @property {string} title
 * @property {string} go the button
 * @property {string[]} words for ringctl
 * @property {string | null} [node] on which it has to run; null: any
 * @property {string} [text] what will happen
 * @property {boolean} [plans] it can say beforehand what it would do, or why it refuses
 * @property {Choice[][]} [choices] of each group one
 * @property {{says: string, word: string}} [typed] what has to be typed, and ringctl's words for it
 * @property {{says: string, preset: string, wrong: (word: string) => string | false}} [named] asks for a name, which follows the words
 * @property {string[]} [behind] words that follow the name
 * @property {boolean} [address] offers a fixed address for a cloud guest
 * @property {boolean} [grave]
 * @property {boolean} [reason] it is done only with --force and a reason
 * @property {boolean} [at_once] needs no confirmation
 */

const PAUSE = { label: 'Guests keep their memory and pause meanwhile', words: ['--keep-running'] };

/** @type {Choice[]} */
const WAY = [
	{ label: 'Guests migrate live, if they can', words: [] },
	PAUSE,
	{ label: 'Guests shut down and boot again', words: ['--shut-down'] },
];

/** @param {string} node @returns {Deed} */
export const drain = node => ({
	title: `Drain ${node}`,
	go: 'Drain',
	words: ['drain', node],
	plans: true,
	text: 'Moves each volume that is in use there to its other node, with its guests. The replicas on the drained node stay up to date.',
	choices: [
		[
			{ label: `${node} stays on`, words: [] },
			{ label: 'Then power it off', words: ['--poweroff'] },
			{ label: 'Then restart it', words: ['--reboot'] },
		],
		WAY,
	],
});

/** The node is gone, and somebody has to say so. @param {string} node @param {string} text ringctl's sentence @returns {Deed} */
export const giveUp = (node, text) => ({
	title: `Go on without ${node}`,
	go: `${node} is off: go on`,
	words: ['drain', node],
	plans: true,
	reason: true,
	grave: true,
	text: `${text}. First make sure that the node is off.`,
});

/** @param {string} node @returns {Deed} */
export const undrain = node => ({
	title: `Undrain ${node}`,
	go: 'Undrain',
	words: ['undrain', node],
	plans: true,
	text: 'Lets the drained node have volumes again. It moves nothing, except that a volume that was not in use on any node starts.',
});

/** @param {string} volume @returns {Deed} */
export const home = volume => ({
	title: `Bring ${volume} home`,
	go: 'Bring home',
	words: ['home', volume],
	plans: true,
	text: 'Moves the volume and its guests from its standby back to its home.',
	choices: [WAY],
});

/** @returns {Deed} */
export const allOff = () => ({
	title: 'Power off the whole cluster',
	go: 'Power off',
	words: ['drain', '--all', '--poweroff'],
	plans: true,
	grave: true,
	text: 'All guests shut down; when no volume is in use, all nodes go off at once.',
	choices: [[{ label: 'Guests shut down and boot again', words: [] }, PAUSE]],
});

/** @param {string} name @returns {Deed} */
export const start = name => ({ title: `Start ${name}`, go: 'Start', words: ['guest', 'start', name], at_once: true });

/** @param {string} name @returns {Deed} */
export const stop = name => ({
	title: `Shut down ${name}`,
	go: 'Shut down',
	words: ['guest', 'stop', name],
	text: 'After its time limit, three minutes by default, it is switched off. Even a guest with autostart then stays off until you start it.',
	choices: [
		[
			{ label: 'Shut it down', words: [] },
			{ label: 'Switch it off at once', words: ['--force'] },
		],
	],
});

/** @param {string} name @param {string} volume @param {string[]} others @returns {Deed} */
export const move = (name, volume, others) => ({
	title: `Move ${name}`,
	go: 'Move',
	words: ['guest', 'move', name],
	text: `Moves it with all its disks from ${volume} to another volume. It keeps running meanwhile. If it cannot migrate, or one node has both volumes in use, it is shut down and started there.`,
	choices: [others.map(other => ({ label: other, words: [other] }))],
});

/** @param {string} name @param {string} volume @returns {Deed} */
export const remove = (name, volume) => ({
	title: `Remove ${name}`,
	go: 'Remove',
	words: ['guest', 'remove', name, '--yes'],
	grave: true,
	typed: { says: `This deletes ${name} and all its disks on ${volume}. To confirm, type its name:`, word: name },
});

/** Why a guest cannot get this name. @param {string} word @param {{name: string}[]} guests */
export const wrongName = (word, guests) =>
	!/^[a-z0-9][a-z0-9.-]{0,31}$/i.test(word)
		? 'A name has up to 32 letters, digits, dots and hyphens.'
		: guests.some(g => g.name === word) && 'A guest of this name already exists.';

/** @param {string} name @param {{name: string}[]} guests @returns {Deed} */
export const rename = (name, guests) => ({
	title: `Rename ${name}`,
	go: 'Rename',
	words: ['guest', 'rename', name],
	text: 'Its host name stays. Its backups keep the old name, so make a new one afterwards.',
	named: { says: 'New name', preset: '', wrong: word => wrongName(word, guests) },
});

/** @param {string} name @param {string} number for ringctl @param {string} what the disk in words @returns {Deed} */
export const removeDisk = (name, number, what) => ({
	title: `Remove a disk of ${name}`,
	go: 'Remove disk',
	words: ['guest', 'set', name, '--disk', `${number}=none`, '--yes'],
	grave: true,
	typed: { says: `This deletes ${what} with all its data. To confirm, type the guest's name:`, word: name },
});

/** @param {string} name @returns {Deed} */
export const addTpm = name => ({
	title: `Add a TPM to ${name}`,
	go: 'Add TPM',
	words: ['guest', 'set', name, '--tpm'],
	text: 'Windows 11 needs a TPM. If BitLocker will use it, keep the recovery key outside the cluster.',
});

/** @param {string} name @returns {Deed} */
export const eject = name => ({
	title: `Eject the medium of ${name}`,
	go: 'Eject',
	words: ['guest', 'eject', name],
	text: "Removes the installation medium from its drives, and deletes the medium if it is in the guest's folder.",
});

/** The status opens no disk, so none is known to be blank. @param {string} node @param {StatusDisk} disk the new one @param {string} [number] of an old one that still works @returns {Deed} */
export const replace = (node, disk, number) => {
	const word = disk.serial ?? disk.name ?? '';
	return {
		title: `Use ${disk.name} on ${node} in place of ${number ? `disk ${number}` : 'the missing disk'}`,
		go: 'Replace',
		node,
		words: ['disk', 'replace', disk.name ?? '', '--erase', '--yes', ...(number ? ['--number', number] : [])],
		text: 'It gets the same partitions as the other disks and goes into the arrays, boot and root first. Once begun, a replacement is always finished.',
		typed: { says: `${disk.name} will be erased. To confirm, type its ${disk.serial ? 'serial number' : 'name'} (${word}):`, word },
		grave: true,
	};
};

/** @param {string} node @param {StatusDisk} disk @returns {Deed} */
export const fail = (node, disk) => ({
	title: `Take disk ${disk.number} of ${node} out`,
	go: 'Take out',
	node,
	words: ['disk', 'fail', String(disk.number)],
	text: 'Takes a disk out of its arrays, so that you can pull it. The command refuses if an array would not survive that.',
});

/** @param {string} node @returns {Deed} */
export const bootSync = node => ({
	title: `Update the boot code of ${node}`,
	go: 'Update',
	node,
	words: ['boot', 'sync'],
	at_once: true,
});

/** @param {string} [name] of a guest; without: all @returns {Deed} */
export const backUp = name => ({
	title: `Back up ${name ?? 'all guests'} now`,
	go: 'Back up',
	words: ['backup', 'now', ...(name ? [name] : [])],
	text: 'Guests go on running meanwhile.',
});

/**
 * The deed that ringctl recommends, if the page has it.
 * @param {string[]} words @param {string} node where it was said @param {string} text @param {Status | null} status of that node @returns {Deed | null}
 */
export function recommended(words, node, text, status) {
	const [one, two, three] = words;
	if (one === 'home') return home(two);
	if (one === 'undrain') return undrain(two);
	if (one === 'drain' && three === '--force') return giveUp(two, text);
	if (one === 'backup' && two === 'now') return backUp();
	if (one === 'boot') return bootSync(node);
	const disk = one === 'disk' && two === 'replace' ? status?.disks.find(d => d.name === three) : null;
	return disk ? replace(node, disk, words[3] === '--number' ? words[4] : undefined) : null;
}
