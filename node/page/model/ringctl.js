// SPDX-License-Identifier: GPL-3.0-or-later
// Runs ringctl and other commands as root through Cockpit: on this node or, by ssh over the ring, on another. A node of
// null always means this one.
import { clusterNow } from './format.js';

/**
 * ssh to another node, with the options of lib/plan/cluster/ring_ssh.c.
 * @param {string | null} node
 * @param {string[]} options
 */
const ssh = (node, options) => ['ssh', '-o', 'BatchMode=yes', ...options, `root@${node}-ring`];
const SHARED = [
	'ConnectTimeout=5',
	'ServerAliveInterval=2',
	'ServerAliveCountMax=3',
	'ControlMaster=auto',
	'ControlPersist=60',
	'ControlPath=/run/ringlet/page-%C', // not ringctl's: whoever opens a connection sets its timeouts
].flatMap(option => ['-o', option]);

/** The name of the user who is logged in. */
export const { name: user } = await cockpit.user();

/** Adds sudo if needed. ssh passes RINGLET_USER on, for the other node's journal. @param {string[]} args */
const asRoot = args => (user === 'root' ? args : ['sudo', '-n', `RINGLET_USER=${user}`, ...args]);

/** Quotes one argument for a shell. @param {string} word */
export const quote = word => (/^[\w./:=@%+,-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);

/** @type {string | null} the node that serves the page */
let localNode = null;
/** Records which node serves the page, so that its commands need no ssh. @param {string} node */
export const setLocalNode = node => {
	localNode = node;
};

/** Whether this node serves the page. @param {string | null} node */
export const isLocal = node => !node || node === localNode;

/** The command line that runs `args` as root on a node. @param {string | null} node @param {string[]} args */
export const commandOn = (node, args) =>
	asRoot(isLocal(node) ? args : [...ssh(node, SHARED), args.map(quote).join(' ')]);

/**
 * The command line that connects to a port of another node.
 * @param {string | null} node
 * @param {string} to ADDRESS:PORT
 */
export const tunnel = (node, to) => asRoot(ssh(node, ['-W', to]));

/**
 * A command's exit status and output. Status 1: not healthy, or refused; null: it could not be run.
 * @typedef {{status: number | null, out: string, err: string}} CommandResult
 */

/**
 * Runs a command on a node, and collects its output. It never rejects.
 * @param {string | null} node
 * @param {string[]} args
 * @param {boolean} [mixed] standard error goes to `out` too
 * @param {string} [input] its standard input
 * @param {AbortSignal} [signal] ends the command
 * @returns {Promise<CommandResult>}
 */
export function run(node, args, mixed = false, input = undefined, signal = undefined) {
	let out = '';
	return new Promise(answer => {
		const process = cockpit.spawn(commandOn(node, args), { err: mixed ? 'out' : 'message' });
		if (input) process.input(input);
		signal?.addEventListener('abort', () => process.close('terminated'));
		process
			.stream(data => {
				out += data;
			})
			.then(
				() => answer({ status: 0, out, err: '' }),
				(/** @type {CockpitProblem} */ e) =>
					answer({ status: e.exit_status, out, err: e.message ?? e.problem ?? '' }),
			);
	});
}

/** A command's output as JSON; null if it is none. @param {{out: string}} answer */
export function parseOutput({ out }) {
	try {
		return JSON.parse(out);
	} catch {
		return null;
	}
}

/**
 * Runs ringctl with --json, and returns the value; null if it prints none.
 * @param {string | null} node
 * @param {string[]} args
 */
export const ringctlJson = async (node, args) => parseOutput(await run(node, ['ringctl', ...args, '--json']));

/**
 * What a command has said last, and whether that is current.
 * @template T
 * @typedef {object} Known
 * @property {T} [value] none before the first answer
 * @property {number} [time] of that answer, in seconds since 1970
 * @property {string} [why] the last try has failed
 */

/**
 * Runs ringctl with --json. If it prints none, or says that it does not know, the earlier value stays.
 * @template T
 * @param {Known<T>} known
 * @param {string | null} node
 * @param {string[]} args
 * @returns {Promise<Known<T>>}
 */
export async function askAgain(known, node, args) {
	const answer = await run(node, ['ringctl', ...args, '--json']);
	const value = parseOutput(answer);
	if (value?.known === false) return { ...known, why: 'Pacemaker does not answer' };
	return value ? { value, time: clusterNow() } : { ...known, why: whyFailed(answer) };
}

/** A failed command's message, without ringctl's marks. @param {CommandResult} answer */
export const whyFailed = ({ err }) => err.trim().replace(/^\w+: error: /gm, '') || 'the node does not answer';

/**
 * Makes a function that takes a stream's chunks, and calls `take` for each complete line.
 * @param {(line: string) => void} take
 * @returns {(data: string) => void}
 */
export function lineSplitter(take) {
	let rest = '';
	return data => {
		const parts = (rest + data).split('\n');
		rest = parts.pop() ?? '';
		parts.forEach(take);
	};
}

/** Splits ringctl's messages into lines, without the hint at --help. @param {string} text */
// eslint-disable-next-line no-restricted-syntax -- this only hides a line
export const messageLines = text => text.split('\n').filter(line => line && !line.startsWith('For help'));
