// SPDX-License-Identifier: GPL-3.0-or-later
// The dialog "Cluster": all that concerns the cluster as a whole. A screen is a row of SCREENS.
import { admins } from './admins.js';
import { button, h } from './dom.js';
import { alarmForm, backupForm, editor } from './forms.js';
import { hereData, propose, save, showAnswer, showJob } from './job.js';
import { media } from './media.js';

/** @typedef {import('./cluster.js').Cluster} Cluster */

/** @param {string} name */
async function download(name) {
	const answer = await hereData(['export']);
	if (answer.status !== 0) return answer;
	save(name, answer.data);
	return { ...answer, out: `${answer.out}\n\nThe browser downloads ${name}. Keep it locked up, and off site: it opens the cluster and its backups.`.trim() };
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
	['Media and releases', 'To replace or reinstall a server, or for a new release.', media],
	['Last job', 'What the last update, change or rehearsal said.', showJob],
];

/** @type {import('./router.js').Page} */
export const settingsPage = () => cluster =>
	[h('div', { class: 'screens' }, SCREENS.flatMap(([name, text, open]) => [button(name, () => open(cluster)), h('span', { class: 'quiet' }, text)]))];
