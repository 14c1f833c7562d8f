// SPDX-License-Identifier: GPL-3.0-or-later
// Commands of ringctl in plain words, for tasks and events.

/**
 * By command, and by an option that changes its meaning. $1 and $2 are its arguments, $* all of them. A part in
 * brackets is left out if its argument is missing.
 * @type {Record<string, string>}
 */
const SENTENCES = {
	'alarm note': 'Send a note as an alarm',
	'alarm test': 'Send a test alarm',
	'apt-get': 'Remove old kernels',
	'backup accept': 'Declare the unusual changes harmless',
	'backup attach': 'Attach a backup of $1',
	'backup copy': 'Copy the backups to the second destination',
	'backup detach': 'Detach the backup from $1',
	'backup forget': 'Delete the backup $1',
	'backup now': 'Make a backup[ of $*]',
	'backup repair': 'Repair the backups',
	'backup restic': 'Run restic on the backups',
	'backup take-over': 'Take the backups over',
	'backup try': 'Boot a backup[ of $1] in a sandbox',
	'backup verify': 'Verify the backups',
	bench: 'Measure the speed',
	'boot sync': 'Repair the boot partitions',
	crm_attribute: 'Change an option of Pacemaker',
	'crm_resource --cleanup': 'Clear failed actions',
	crm_resource: 'Change a resource of Pacemaker',
	crm_standby: 'End the standby mode',
	'disk fail': 'Take disk $1 out of use',
	'disk replace': 'Replace a disk[ by $1]',
	'drain --all': 'Shut the cluster down',
	'drain --poweroff': 'Power off[ $1]',
	'drain --reboot': 'Restart[ $1]',
	drain: 'Enter maintenance[ on $1]',
	'esxi import': 'Import guests from $1',
	'esxi login': 'Log in to $1',
	'esxi logout': 'Log out of $1',
	'guest adopt': 'Adopt $1',
	'guest autostart': 'Switch autostart of $1 $2',
	'guest certificates': 'Add Secure Boot certificates to $1',
	'guest clone': 'Clone $1 as $2',
	'guest console': 'Open the serial console of $1',
	'guest create': 'Create $1',
	'guest eject': 'Eject the CD of $1',
	'guest export': 'Export $1',
	'guest import': 'Import $1',
	'guest move': 'Move $1 to $2',
	'guest pin': 'Choose a processor model for $1',
	'guest reboot': 'Reboot $*',
	'guest remove': 'Remove $1',
	'guest rename': 'Rename $1 to $2',
	'guest reset': 'Reset $*',
	'guest rollback': 'Roll $1 back to $2',
	'guest set': 'Change the settings of $1',
	'guest snapshot --delete': 'Delete the snapshot $2 of $1',
	'guest snapshot': 'Take a snapshot of $1[ as $2]',
	'guest start --force': 'Start $* anyway',
	'guest start': 'Start $*',
	'guest stop --force': 'Power off $*',
	'guest stop': 'Shut down $*',
	'guest virtio --undo': 'Switch $1 back to its old devices',
	'guest virtio': 'Switch $1 to virtio',
	'guest windows': 'Switch the Windows settings of $1 $2',
	home: 'Bring $1 home',
	'kernel accept': 'Start the new kernel without a trial',
	'kernel retry': 'Try the new kernel again',
	'kernel skip': 'Skip the new kernel',
	modprobe: 'Load $1',
	'mute --off': 'Unmute $1',
	mute: 'Mute $1',
	'repair --copy': 'Copy a guest out of a replica of $1',
	repair: 'Repair $1',
	'restore --all': 'Restore all guests',
	'restore --as': 'Restore a copy of $1',
	restore: 'Restore $1',
	rm: 'Forget a finding',
	scrub: 'Scrub the replicas',
	'sensor forget': 'Forget the sensor $1',
	shell: 'Open a root shell[ on $1]',
	shift: 'Make room by moving volumes',
	'start-alone': 'Start without the second node',
	'stonith_admin --confirm': 'Confirm that a node is off',
	'stonith_admin --reboot': 'Reset a node',
	'storage copy': 'Copy $2 to $1',
	'storage delete': 'Delete a file on $1',
	'storage download': 'Download a file to $1',
	'storage upload': 'Upload $2 to $1',
	'systemctl restart': 'Restart $1',
	'systemctl start': 'Start $1',
	'tasks cancel': 'Cancel a task',
	undrain: 'Exit maintenance[ on $1]',
	'ups start': 'Start the guests before the battery is charged',
	'volumes restart': 'Restart the volume $1',
};

/** What a command does; null if that is not known. @param {string[]} args without "ringctl" */
export function sentenceFor(args) {
	if (args.includes('--plan')) return null; /* it does nothing of the kind */
	const words = args.slice(
		0,
		[...args, '-'].findIndex(word => word.startsWith('-')),
	);
	const options = args.map(word => word.split('=')[0]);
	for (const [key, sentence] of Object.entries(SENTENCES)) {
		const [command, option] = key.split(' --');
		const length = command.split(' ').length;
		if (words.slice(0, length).join(' ') !== command || (option && !options.includes(`--${option}`))) continue;
		const rest = words.slice(length);
		const value = (/** @type {string} */ k) => (k === '*' ? rest.join(', ') : rest[Number(k) - 1]);
		const form = sentence.replace(/\[(.*?\$(.))\]/, (_, part, k) => (value(k) ? part : ''));
		if ([...form.matchAll(/\$(.)/g)].every(([, k]) => value(k))) return form.replace(/\$(.)/g, (_, k) => value(k));
		break;
	}
	return null;
}

/** What a command does; the command itself if that is not known. @param {string[]} args without "ringctl" */
export const inPlainWords = args => sentenceFor(args) ?? args.join(' ');
