// SPDX-License-Identifier: GPL-3.0-or-later
// One attempt to bring a file from this computer to a node, through a channel of Cockpit.
import { formatSize } from './format.js';
import { lineSplitter, run, commandOn } from './ringctl.js';

const MESSAGE = 64 << 10; /* bytes; Cockpit drops messages above 128 KiB */
const WINDOW = 1 << 20; /* bytes; two of these are on their way, and the page's other questions wait behind them */
const TIMEOUT = 300000; /* ms without a receipt or any other word from the node */
const PIECE = 16 << 20; /* bytes that are on the node's disk before more follow; Cockpit would keep all in its memory */
const RESERVE = 64 << 20;

/** @typedef {(bytes: number, comparing?: boolean) => void} Progress */

/** The error of a transfer that may succeed if it is tried again. */
export class Interrupted extends Error {}

/** @param {{problem?: string, message?: string, 'exit-status'?: number}} how a channel was closed */
function errorOf(how) {
	const text =
		how.message
			?.trim()
			.split('\n')[0]
			.replace(/^.*: error: /, '') || 'the connection was lost';
	return [1, 2].includes(how['exit-status'] ?? 0) ? new Error(text) : new Interrupted(text);
}

/**
 * A command whose standard input and output stay open. Pings cannot serve as receipts, because cockpit.js drops each
 * pong.
 * @param {string[]} spawn
 * @param {AbortSignal} signal
 * @param {'bytes'} [acks] for a command that prints no "got BYTES". Cockpit then confirms what it has, even if only in
 *     memory
 */
function start(spawn, signal, acks) {
	signal.throwIfAborted();
	const decoder = new TextDecoder();
	const channel = cockpit.channel({ payload: 'stream', binary: true, spawn, err: 'message', 'send-acks': acks });
	/** @type {{lines: string[], taken: number, end: Parameters<typeof errorOf>[0] | null}} */
	const received = { lines: [], taken: 0, end: null };
	const split = lineSplitter(line => {
		if (line.startsWith('got ')) received.taken = Number(line.slice(4));
		else received.lines.push(line);
	});
	const close = () => {
		if (!received.end) channel.close('cancelled');
	};
	let wake = () => {};
	channel.addEventListener('message', (_, data) => split(decoder.decode(data, { stream: true })));
	channel.addEventListener('control', (_, { command, bytes }) => {
		if (command === 'ack') received.taken += bytes;
	});
	channel.addEventListener('close', (_, how) => (received.end = how));
	for (const type of ['message', 'control', 'close']) channel.addEventListener(type, () => wake());
	signal.addEventListener('abort', close);
	/** @param {() => unknown} condition */
	async function until(condition) {
		while (!condition()) {
			if (received.end) throw errorOf(received.end);
			const timer = setTimeout(close, TIMEOUT);
			await new Promise(resolve => {
				wake = () => resolve(null);
			});
			clearTimeout(timer);
		}
	}
	return { channel, received, until, close };
}

/** @param {Blob} file @param {number} at @param {number} length */
const read = (file, at, length) =>
	file
		.slice(at, at + length)
		.arrayBuffer()
		.catch(() => Promise.reject(new Error('it has changed on this computer, or cannot be read; choose it again')));

/**
 * Sends the rest, and waits for the command's success.
 * @param {ReturnType<start>} command
 * @param {Blob} file
 * @param {number} from
 * @param {Progress} progress
 */
async function send({ channel, received, until }, file, from, progress) {
	received.taken = from;
	for (let at = from; at < file.size; at += WINDOW) {
		const bytes = new Uint8Array(await read(file, at, WINDOW));
		if (received.end) throw errorOf(received.end);
		for (let i = 0; i < bytes.length; i += MESSAGE) channel.send(bytes.slice(i, i + MESSAGE));
		await until(() => received.taken >= at);
		progress(received.taken);
	}
	if (!received.end) channel.control({ command: 'done' });
	await until(() => received.end?.['exit-status'] === 0);
}

/**
 * Uploads a file to a volume, and resumes where an earlier copy ends or differs. tools/ringctl/storage/transfer.h has
 * the protocol.
 * @param {string} volume
 * @param {string} name
 * @param {File} file
 * @param {Progress} progress
 * @param {AbortSignal} signal
 * @returns {Promise<string | undefined>} the path of the ISO, if the file was a packed one
 */
export async function sendToVolume(volume, name, file, progress, signal) {
	const command = start(
		commandOn(null, ['ringctl', 'storage', 'upload', '--resume', `--size=${file.size}`, '--', volume, name]),
		signal,
	);
	try {
		for (let at = 0; ; ) {
			await command.until(() => command.received.lines.length);
			const [word, number, digest] = (command.received.lines.shift() ?? '').split(' ');
			if (word === 'from') {
				await send(command, file, Number(number), progress);
				return command.received.lines.find(line => line.startsWith('path /'))?.slice('path '.length);
			}
			if (word !== 'has') continue;
			const own = new Uint8Array(await crypto.subtle.digest('SHA-256', await read(file, at, Number(number))));
			const same = digest === [...own].map(byte => byte.toString(16).padStart(2, '0')).join('');
			command.channel.send(new TextEncoder().encode(same ? 'y' : 'n'));
			at += Number(number);
			progress(at, true);
		}
	} finally {
		command.close();
	}
}

/**
 * @typedef {object} Target
 * @property {string} folder
 * @property {string} name
 * @property {string} mount
 * @property {number} room the bytes that have to be free on mount
 */

/**
 * Replaces a file of the node itself, such as the base ISO. It always starts at the first byte, and removes what
 * earlier uploads have left, also those that still run.
 * @param {string | null} node
 * @param {Target} to
 * @param {File} file
 * @param {Progress} progress
 * @param {AbortSignal} signal
 */
export async function sendToNode(node, to, file, progress, signal) {
	const part = `${to.folder}/.${to.name}.${window.crypto.getRandomValues(new Uint32Array(1))[0]}.part`;
	async function must(/** @type {string[]} */ ...args) {
		const { status, out, err } = await run(node, args);
		if (status !== 0) throw new Error(err || 'the node does not answer');
		return out;
	}
	await must('mkdir', '-p', to.folder);
	await must('find', to.folder, '-maxdepth', '1', '-name', `.${to.name}*.part`, '-delete');
	const [blocks, block] = (await must('stat', '--file-system', '--format=%a %S', to.mount)).split(' ').map(Number);
	if (to.room + RESERVE > blocks * block)
		throw new Error(
			`not enough room on the node: ${formatSize(to.room + RESERVE)} needed, ` +
				`${formatSize(blocks * block) || 'nothing'} free`,
		);
	const append = [
		'dd',
		`of=${part}`,
		'bs=1M',
		'iflag=fullblock',
		'oflag=append',
		'conv=notrunc,fsync',
		'status=none',
	];
	try {
		for (let at = 0; at === 0 || at < file.size; at += PIECE) {
			const command = start(commandOn(node, append), signal, 'bytes');
			await send(command, file.slice(at, at + PIECE), 0, bytes => progress(at + bytes)).finally(command.close);
		}
		const arrived = Number(await must('stat', '--format=%s', part));
		if (arrived !== file.size)
			throw new Error(`the node has ${arrived} of ${file.size} bytes; has another upload of this file begun?`);
		await must('mv', part, `${to.folder}/${to.name}`);
	} catch (error) {
		await run(node, ['rm', '-f', part]);
		throw error;
	}
}
