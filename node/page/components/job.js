// SPDX-License-Identifier: GPL-3.0-or-later
// Jobs: changes, updates and rehearsals of the whole cluster by `ringlet here`. Plans, starts and shows them.
import { formatTime } from '../model/format.js';
import { sleep } from '../model/poll.js';
import { parseOutput, run } from '../model/ringctl.js';
import { tasks } from '../model/tasks.js';
import { dialog } from '../ui/dialog.js';
import { button, field, h, onValue } from '../ui/dom.js';
import { card, empty, link } from '../ui/layout.js';
import { href, navigate, redraw } from '../ui/router.js';

/** @import { Cluster } from '../model/cluster.js' */
/** @import { CommandResult } from '../model/ringctl.js' */
/** @import { Dialog } from '../ui/dialog.js' */
/** @import { Page } from '../ui/router.js' */

/**
 * @typedef {{command: string, by: string, time: number, driver: string, state: string, log: string, joins?: string,
 *     crashes?: string | null, report?: string | null}} Job
 */

/* ms between two polls */
const RUNNING = 4000;
const QUIET = 30000;
/** @type {Record<string, string>} */
const NAMES = { apply: 'The change', update: 'The update', rehearse: 'The rehearsal' };
const TAB = ['settings', 'last-job'];

/** @type {Job | null} */
let job = null;
let wake = () => {};
let polls = 0;
let shown = 0;
let placeholder = 'Loading …';

/**
 * Runs `ringlet here` on this node. A change goes to standard input, because it may hold secrets.
 * @param {string[]} args
 * @param {object} [change]
 * @param {AbortSignal} [signal]
 */
export const runHere = (args, change, signal) =>
	run(
		null,
		['ringlet', 'here', ...args, ...(change ? ['--change'] : [])],
		true,
		change && JSON.stringify(change),
		signal,
	);

/* Cockpit has one stream, so the output follows the messages, as their last line. */
const SPLIT_OUTPUT =
	'exec 2>&1; data=$(ringlet here "$@" | base64 -w0); status=$?; printf "\\n%s" "$data"; exit $status';

/**
 * Runs `ringlet here`, and returns its standard output as `data`. `out` has its warnings and errors, each once.
 * @param {string[]} args
 * @param {object} [change]
 * @param {string} [input] for standard input, if there is no change
 */
export async function runHereForData(args, change, input) {
	const line = ['bash', '-o', 'pipefail', '-c', SPLIT_OUTPUT, 'bash', ...args, ...(change ? ['--change'] : [])];
	const { status, out, err } = await run(null, line, false, change ? JSON.stringify(change) : input);
	const end = out.lastIndexOf('\n');
	const bytes = Uint8Array.from(status === 0 || status === 1 ? atob(out.slice(end + 1)) : '', c => c.charCodeAt(0));
	return { status, out: [...new Set(out.split('\n').slice(0, -1))].join('\n').trim(), err, data: new Blob([bytes]) };
}

/** A command's output, marked as an error if it failed. @param {CommandResult | null} answer null: it still runs */
export const resultView = answer =>
	answer
		? h(
				'pre',
				{ class: answer.status === 0 ? 'words' : 'words error', role: 'status' },
				answer.out || answer.err || (answer.status === 0 ? 'done' : 'It has failed without a message.'),
			)
		: h('p', { class: 'quiet', role: 'status' }, 'Asking the nodes …');

/** Lets the browser download a file. @param {string} name @param {Blob | string} from its content, or its address */
export const saveFile = (name, from) =>
	h('a', { download: name, href: typeof from === 'string' ? from : URL.createObjectURL(from) }).click();

/**
 * Opens a dialog that waits for a command, and shows its output.
 * @param {string} title
 * @param {Promise<CommandResult>} asked
 */
export async function showOutput(title, asked) {
	/** @type {CommandResult | null} */
	let answer = null;
	const self = dialog(title, () => [resultView(answer)], { wide: true });
	answer = await asked;
	self.draw();
}

/** Downloads profile and secrets as NAME.tar, which ends the finding that asks for it. @param {Cluster} cluster */
export function downloadSecrets({ name }) {
	async function download() {
		const answer = await runHereForData(['export']);
		if (answer.status !== 0) return answer;
		saveFile(`${name}.tar`, answer.data);
		const advice = 'Keep it locked up, and off site: it opens the cluster and its backups.';
		return { ...answer, out: `${answer.out}\n\nThe browser downloads ${name}.tar. ${advice}`.trim() };
	}
	return showOutput('Profile and secrets', download());
}

/** A node that was down at a rehearsal's end has missed it, so this asks the driver. @param {Job | null} known */
async function withItsEnd(known) {
	if (!known?.crashes || known.state !== 'silent') return known;
	const there = parseOutput(await run(known.driver, ['ringlet', 'here', 'job']));
	return there?.time === known.time ? there : known;
}

async function pollJob() {
	const mine = ++polls;
	const { status, out, err } = await run(null, ['ringlet', 'here', 'job']);
	placeholder = status === 0 ? 'There is no job to show.' : err || 'The node does not answer.';
	const found = status === 0 ? await withItsEnd(JSON.parse(out || 'null')) : null;
	if (status === 0 && mine > shown) {
		shown = mine;
		job = found;
	}
}

/** Polls the current job forever, and calls `changed` after each poll. @param {() => void} changed */
export async function followJob(changed) {
	for (;;) {
		if (!document.hidden || !polls) await pollJob();
		changed();
		await new Promise(resolve => {
			wake = () => resolve(null);
			sleep(job?.state === 'running' ? RUNNING : QUIET).then(resolve);
		});
	}
}

/** The running or last job; null if there is none. */
export const lastJob = () => job;

/**
 * Starts, continues or dismisses a job. Returns the command's result only if it failed.
 * @param {string[]} args
 * @param {object} [change]
 */
export async function beginJob(args, change) {
	const answer = await runHere(args, change);
	await pollJob();
	wake();
	return answer.status === 0 ? undefined : answer;
}

/** @param {Job} j */
function headline(j) {
	const state = {
		running: `runs on ${j.driver}`,
		done: 'is done',
		failed: 'has failed',
		silent: `has stopped: ${j.driver} has gone silent`,
	}[j.state];
	const name = j.joins ? `Adding ${j.joins}` : NAMES[j.command];
	return `${name} ${state ?? 'has stopped'}`;
}

/** Whether a job has stopped because guests could not migrate. Its moves are tasks of the nodes. @param {Job} j */
const needsShutdown = j =>
	j.state === 'stopped' && [...tasks.values()].some(t => t.offer === '--shut-down' && t.begun >= 1000 * j.time);

/** A change ends with this step, while only the nodes have its result. @param {Job} j @param {Cluster} cluster */
const lastStep = (j, cluster) =>
	j.command === 'apply' &&
	j.state === 'done' &&
	cluster.findings.some(f => f.code === 'profile-not-saved') &&
	card(
		'One step is left',
		h(
			'p',
			{},
			'Download profile and secrets, and keep them off site. ' +
				'After a fire, nobody can read the backups without them.',
		),
		h(
			'div',
			{ class: 'buttons' },
			button('Download profile and secrets', () => downloadSecrets(cluster), { class: 'main' }),
		),
	);

/** The tab "Last job", with its log and buttons. @type {Page} */
export function jobPage() {
	/** @type {CommandResult | null | undefined} */
	let answer;
	const act =
		(/** @type {string[]} */ ...words) =>
		async () => {
			answer = null;
			redraw();
			answer = await beginJob(words);
			redraw();
		};
	const view = (/** @type {Job} */ j) => [
		h(
			'p',
			{ class: 'quiet' },
			`Begun by ${j.by}, ${formatTime(j.time)}.`,
			j.state === 'running' && ' It goes on if you close this page, or if this node restarts.',
			j.state === 'running' && j.crashes && ` ${j.crashes} crashes near the end. All nodes will have the report.`,
		),
		j.log && h('div', { class: 'log' }, h('pre', { class: 'words' }, j.log)),
		needsShutdown(j) &&
			h(
				'p',
				{},
				'Guests could not migrate live, and still run. ' +
					'Try again, or let the guests of each remaining node shut down and boot elsewhere.',
			),
		answer !== undefined && resultView(answer),
		h(
			'footer',
			{},
			j.report && button('Download the report', () => saveFile('rehearsal.html', new Blob([j.report ?? '']))),
			!['running', 'done'].includes(j.state) && button('Dismiss', act('dismiss'), { disabled: answer === null }),
			needsShutdown(j) &&
				button('Continue, and shut guests down', act('continue', '--shut-down'), {
					class: 'danger',
					disabled: answer === null,
				}),
			['stopped', 'silent'].includes(j.state) &&
				!j.crashes &&
				button('Continue', act('continue'), { class: 'main', disabled: answer === null }),
		),
	];
	wake();
	return cluster => [
		job && lastStep(job, cluster),
		job ? card(h('span', { role: 'status' }, headline(job)), view(job)) : card(null, empty(placeholder)),
	];
}

/** A key for query() that changes whenever a job may have changed the profile. */
export const jobKey = () => `${job?.time} ${job?.state}`;

/** The banner that other pages show while a job is unfinished. */
export const jobLine = () =>
	job &&
	job.state !== 'done' &&
	location.hash !== href(...TAB) &&
	h('p', { class: 'job', 'data-key': 'job' }, headline(job), link('Show the job', TAB, { class: 'button small' }));

/**
 * Finds out whether --force lifts a refusal, or a part of it. These plans are text, and may come from the ringlet of
 * another release, so this compares the plans with and without the option.
 * @param {string[]} args
 * @param {object | undefined} change
 * @param {CommandResult | null} known the plan without --force, if it is fresh
 * @param {AbortSignal} signal
 */
async function forceHelps(args, change, known, signal) {
	const plan = known ?? (await runHere([...args, '--plan'], change, signal));
	if (plan.status !== 1) return false;
	const forced = await runHere([...args, '--force', '--plan'], change, signal);
	return forced.status !== 1 || forced.out !== plan.out;
}

/**
 * Shows the plan, and begins the job if the person agrees.
 * @param {string} title
 * @param {string} submitLabel
 * @param {string[]} args
 * @param {object} [change]
 * @param {string} [node] its name has to be typed first
 * @returns {Promise<boolean>} it has begun
 */
export function proposeJob(title, submitLabel, args, change, node) {
	/** @type {CommandResult | null} */
	let answer = null;
	let begun = false;
	let agreed = false;
	let typed = '';
	/** Null while the nodes are asked. No button can start another request meanwhile. @type {boolean | null} */
	let forcible = false;
	const all = [...args];
	return new Promise(end => {
		async function ask(/** @type {string[]} */ ...more) {
			agreed = !more.length;
			answer = null;
			forcible = false;
			self.draw();
			const got = await runHere([...all, ...more], change, agreed ? undefined : self.signal);
			begun = got.status === 0 && agreed;
			if (!begun) {
				answer = got;
				self.draw();
				if (got.status === 1) await offerForce();
				return;
			}
			await pollJob();
			wake();
			self.close();
		}
		/* Only now, or a form below this dialog would be left while it is open, and ask to discard its input. */
		function closed() {
			end(begun);
			if (begun) navigate(...TAB);
		}
		async function offerForce() {
			if (args[0] === 'rehearse' || all.includes('--force') || !self.element.open) return;
			forcible = null;
			self.draw();
			forcible = await forceHelps(args, change, agreed ? null : answer, self.signal);
			self.draw();
		}
		function force() {
			all.push('--force');
			ask('--plan');
		}
		const oninput = onValue(value => {
			typed = value.trim();
			self.draw();
		});
		const view = (/** @type {Dialog} */ frame) => [
			h('div', { class: answer?.status || node ? 'log' : 'log top' }, resultView(answer)),
			node &&
				answer?.status === 0 &&
				field(
					`To confirm, type the node's name: ${node}`,
					h('input', { type: 'text', name: 'name', autocomplete: 'off', spellcheck: 'false', oninput }),
				),
			forcible === null && h('p', { class: 'quiet', role: 'status' }, 'Checking whether it can be forced …'),
			h(
				'footer',
				{},
				button('Cancel', frame.close, { disabled: agreed && !answer }),
				forcible && button('Plan it anyway', force),
				button(submitLabel, () => ask(), {
					class: node || all.includes('--force') ? 'main danger' : 'main',
					disabled: answer?.status !== 0 || typed !== (node ?? ''),
				}),
			),
		];
		const self = dialog(title, view, { wide: true, closed });
		ask('--plan');
	});
}
