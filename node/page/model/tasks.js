// SPDX-License-Identifier: GPL-3.0-or-later
// Starts, follows and cancels tasks. A task runs as a systemd service, so it goes on if the page is closed. Each node
// keeps records of its tasks, which include those of other browsers, and commands that were typed in a shell.
import { setClusterNow } from './format.js';
import { createPoller, sleep } from './poll.js';
import { commandOn, isLocal, lineSplitter, messageLines, quote, ringctlJson, run, user } from './ringctl.js';
import { inPlainWords, sentenceFor } from './wording.js';

const NAME = 'ringlet-task';
/* ms */
const BUSY = 2000; /* between two polls while a task runs */
const QUIET = 30000;
const SILENCE = 20000; /* until a poll counts as unanswered */
const SETTLE = 1000; /* until a task that was started has a record; also longer than a double click */
const RETRY = 10000;
const RECENT = 3600000;
/** Programs whose journal lines mean that something has changed. A poll causes no such line. */
const CHANGE_SOURCES = ['pacemaker-controld', 'pacemaker-attrd', 'corosync', 'kernel', 'ringctl', NAME];

/**
 * @typedef {object} Task
 * @property {string} id
 * @property {string} node
 * @property {string[]} args without "ringctl"
 * @property {string} state that of its record; unknown: it ran when its node last answered
 * @property {number} begun
 * @property {number | null} ended
 * @property {number | null} status null while it may be running; -1: it has ended without one
 * @property {number | null} percent
 * @property {TaskStep[]} steps
 * @property {string[]} output its last lines other than steps; the last line is the result
 * @property {number} omitted earlier lines and steps
 * @property {string | null} offer an option with which it may succeed
 * @property {Remedy[]} remedies
 * @property {string} from
 * @property {string | null} by
 * @property {boolean} cancellable
 * @property {string | null} cancelledBy
 */

/** All known tasks, by id. A node's tasks are in the order of their start. @type {Map<string, Task>} */
export const tasks = new Map();
/** By node: its time when the page was opened. The browser's clock may differ. @type {Map<string, number>} */
const opened = new Map();
/** By node: reads its tasks. @type {Map<string, () => Promise<void>>} */
const readers = new Map();
/** The nodes whose records are current. @type {Set<string>} */
export const answering = new Set();
/** By node and command: the starts whose records may not be here yet. @type {Map<string, Promise<string | null>>} */
const starting = new Map();

/** @param {string} node @param {TaskRecord} record @returns {Task} */
function taskOf(node, record) {
	const { id, state, command, begun, ended, status } = record;
	const runs = state === 'running';
	return {
		id,
		node,
		args: argsOf(command),
		state,
		begun: 1000 * begun,
		ended: runs ? null : 1000 * (ended ?? begun),
		status: runs ? null : (status ?? -1),
		percent: record.percent ?? null,
		steps: record.steps ?? [],
		output: record.lines.map(line => line.replace(/^ringctl: /, '')),
		omitted: record.omitted ?? 0,
		offer: record.offer ?? null,
		remedies: record.remedies ?? [],
		from: record.from,
		by: record.person,
		cancellable: Boolean(record.cancellable),
		cancelledBy: record.cancelled_by ?? null,
	};
}

/** @param {string} node */
const unfinished = node => [...tasks.values()].filter(task => task.node === node && task.status === null);

/** @param {string} node @returns {Promise<{time: number, tasks: TaskRecord[]} | null>} null: no answer */
const fetchRecords = node => ringctlJson(node, ['tasks', '--here']);

/** @param {string} node @param {{time: number, tasks: TaskRecord[]} | null} answer */
function update(node, answer) {
	if (answer) answering.add(node);
	else answering.delete(node);
	if (answer && isLocal(node)) setClusterNow(answer.time);
	if (answer && !opened.has(node)) opened.set(node, 1000 * answer.time);
	/* A node that answers without such a task has restarted. The task may have finished before that. */
	for (const task of unfinished(node))
		Object.assign(task, { state: 'unknown' }, answer && { status: -1, ended: 1000 * answer.time });
	for (const record of answer?.tasks ?? []) tasks.set(record.id, taskOf(node, record));
}

/** Whether a task ended no more than an hour before the page was opened. @param {Task} task */
export const isRecent = task => (task.ended ?? task.begun) > (opened.get(task.node) ?? 0) - RECENT;

/** The commands that move volumes. The cluster runs one at a time. */
export const MOVES = ['drain', 'undrain', 'home', 'shift'];

/** Why no volume can be moved now; undefined if no task is in the way. */
export function moveObstacle() {
	const task = [...tasks.values()].find(t => t.state === 'running' && MOVES.includes(t.args[0]));
	return task && `Wait until "${inPlainWords(task.args)}" has ended. Only one such task can run at a time.`;
}

/** Reads the tasks of all nodes now. */
export const refreshTasks = () => Promise.all([...readers.values()].map(read => read()));

/** Calls `notify` whenever a node's journal tells of a change. @param {string} node @param {() => void} notify */
async function watchJournal(node, notify) {
	const options = ['--boot', '--quiet', '--output=cat', ...CHANGE_SOURCES.map(name => `--identifier=${name}`)];
	for (;;) {
		await cockpit
			.spawn(commandOn(node, ['journalctl', ...options, '--follow', '--lines=0']), { err: 'ignore' })
			.stream(lineSplitter(notify))
			.catch(() => {});
		await sleep(RETRY);
		notify();
	}
}

/**
 * Keeps `tasks` up to date with a node's records.
 * @param {string} node
 * @param {() => void} changed called when a task may have changed
 * @param {() => void} notify called when the cluster may have changed
 */
export function followTasks(node, changed, notify) {
	const { repeat, pollNow } = createPoller();
	let asked = 0;
	let shown = 0;
	async function read() {
		const mine = ++asked;
		const running = unfinished(node);
		const take = (/** @type {Parameters<typeof update>[1]} */ answer) => {
			if (mine < shown) return;
			shown = mine;
			update(node, answer);
			changed();
		};
		const silence = setTimeout(take, SILENCE, null);
		take(await fetchRecords(node));
		clearTimeout(silence);
		if (running.some(task => tasks.get(task.id)?.ended)) notify();
	}
	readers.set(node, read);
	watchJournal(node, () => {
		pollNow();
		notify();
	});
	repeat(async () => {
		await read();
		return unfinished(node).length ? BUSY : QUIET;
	});
}

/** Reads a node's tasks now. @param {string | null} node */
const refreshNode = node => [...readers].find(([name]) => (node ? name === node : isLocal(name)))?.[1]();

/**
 * systemd shows a unit's command to every user while it runs. So one with a URL's login or query goes ahead, as
 * a script that deletes itself. Returns the words for the unit, or the answer of a node that did not take the script.
 * @param {string | null} node
 * @param {string} unit
 * @param {string[]} words
 */
async function hideSecrets(node, unit, words) {
	if (!words.some(word => /:\/\/.*[@?]/s.test(word))) return words;
	const file = `/run/ringlet-command.${unit}`;
	const script = `rm "$0"\nexec ${words.map(quote).join(' ')}\n`;
	const answer = await run(node, ['sh', '-c', 'umask 077 && cat >"$0"', file], false, script);
	return answer.status === 0 ? ['sh', file] : answer;
}

/** A command as Task has it. @param {string[]} command */
const argsOf = command => command.slice(command[0] === 'ringctl' ? 1 : 0);

/**
 * @param {string | null} node
 * @param {string[]} command
 * @param {string} [input]
 * @returns {Promise<string | null>}
 */
async function launch(node, command, input) {
	const what = sentenceFor(argsOf(command));
	const unit = `${NAME}-${Date.now().toString(36)}${Math.random().toString(36).slice(2, 6)}`;
	const recorded = ['ringctl', 'tasks', 'run', ...(what ? [`--what=${what}`] : []), '--', ...command];
	const words = await hideSecrets(node, unit, recorded);
	if (!Array.isArray(words)) return words.err || 'The node does not answer.';
	const { status, err } = await run(node, [
		'systemd-run',
		'--quiet',
		'--collect',
		'--expand-environment=no',
		`--unit=${unit}`,
		'--description=Task of the web interface' /* else the journal gets the command line, with a URL's secrets */,
		`--setenv=RINGLET_USER=${user}`,
		`--property=SyslogIdentifier=${NAME}`,
		/* systemd-run 257 refuses StandardInputText. */
		...(input ? [`--property=StandardInputData=${btoa(`${input}\n`)}`] : []),
		'--',
		...words,
	]);
	refreshNode(node);
	if (status === 0) return null;
	return status === null || status === 255
		? 'The node does not answer. The task may have begun all the same.'
		: err || 'The task did not begin.';
}

/**
 * Starts ringctl, or another program, as a task. It does not wait for the end. A second click starts no second task.
 * @param {string | null} node null: here
 * @param {string[]} args
 * @param {string} [input] a line for its standard input
 * @returns {Promise<string | null>} null, or why it did not begin
 */
export async function startTask(node, args, program = 'ringctl', input = undefined) {
	const command = [program, ...args];
	const key = JSON.stringify([node, argsOf(command)]);
	const isSame = (/** @type {Task} */ t) => t.state === 'running' && JSON.stringify([node && t.node, t.args]) === key;
	if (starting.has(key)) return starting.get(key) ?? null;
	if ([...tasks.values()].some(isSame)) return 'The same task is already running.';
	const begun = launch(node, command, input);
	starting.set(key, begun);
	begun.then(async why => {
		if (!why) await Promise.race([sleep(SETTLE).then(() => refreshNode(node)), sleep(SILENCE)]);
		starting.delete(key);
	});
	return begun;
}

/** Asks a task to stop. @param {Task} task @returns {Promise<string | null>} null, or why it goes on */
export async function cancelTask({ id, node }) {
	const { status, err } = await run(node, ['ringctl', 'tasks', 'cancel', id]);
	refreshNode(node);
	return status === 0 ? null : messageLines(err).join('\n') || `${node} does not answer.`;
}
