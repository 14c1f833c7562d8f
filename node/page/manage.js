// SPDX-License-Identifier: GPL-3.0-or-later
// The dialog "Cluster": all that concerns the cluster as a whole. A screen is a row of SCREENS.
import { admins } from './admins.js';
import { dialog } from './dialog.js';
import { button, h } from './dom.js';
import { alarmForm, backupForm, editor } from './forms.js';
import { propose, save, showAnswer, showJob } from './job.js';
import { media } from './media.js';
import { run } from './ringctl.js';

/** @typedef {import('./cluster.js').Cluster} Cluster */

/** @param {string} name */
async function download(name) {
	const answer = await run(null, ['bash', '-o', 'pipefail', '-c', 'ringlet here export | base64']);
	if (answer.status !== 0) return { ...answer, out: '' };
	save(name, new Blob([Uint8Array.from(atob(answer.out), c => c.charCodeAt(0))]));
	return { ...answer, out: `The browser downloads ${name}. Keep it locked up, and off site: it opens the cluster and its backups.` };
}

/** @type {[string, string, (cluster: Cluster) => unknown][]} */
const SCREENS = [
	['Install updates', 'Each node restarts in turn; guests migrate.', () => propose('Install updates', 'Install', ['update'])],
	['Backups', 'Where and when guests are backed up.', backupForm],
	['Alarms', 'Who hears when something is wrong.', alarmForm],
	['Administrators', 'Who may log in, with a second factor.', admins],
	['Edit the profile', 'All other settings.', editor],
	['Rehearse', 'Tests disks, cables, alarms and a restore.', () => propose('Rehearse', 'Begin', ['rehearse'])],
	['Rehearse with migration', 'Also drains each node.', () => propose('Rehearse with migration', 'Begin', ['rehearse', '--migrate'])],
	['Download profile and secrets', 'Backups cannot be read without them.', cluster => showAnswer('Profile and secrets', download(`${cluster.name}.tar`))],
	['Media and releases', 'For a new server, or a new release of Ringlet.', media],
	['Last job', 'What the last update, change or rehearsal said.', showJob],
];

/** @param {Cluster} cluster */
export const manage = cluster =>
	dialog('Cluster', () => [h('div', { class: 'screens' }, SCREENS.flatMap(([name, text, open]) => [button(name, () => open(cluster)), h('span', { class: 'quiet' }, text)]))]);
