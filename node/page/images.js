// SPDX-License-Identifier: GPL-3.0-or-later
// CD and disk images on a volume: which are there, and how one gets there from this computer.
import { stayLoggedIn } from './idle.js';
import { run, there } from './ringctl.js';
import { size } from './words.js';

const PIECE = 64 << 10,
	AHEAD = 64; /* bytes of a message: Cockpit drops longer ones than 128 KiB; messages on the way */
const SPARE = 64 << 20;

/** @param {string} volume */
const folder = volume => `/srv/${volume}/iso`;

/** @param {string | null} node that uses the volume @param {string} volume @returns {Promise<string[]>} paths */
export async function images(node, volume) {
	const { out } = await run(node, ['find', folder(volume), '-maxdepth', '1', '-type', 'f', '!', '-name', '.*']);
	return out.split('\n').filter(Boolean).sort();
}

/** A full volume would pause its guests, so some room stays free. @param {string | null} node @param {string} mount @param {number} bytes */
async function needRoom(node, mount, bytes) {
	const { status, out, err } = await run(node, ['stat', '--file-system', '--format=%a %S', mount]);
	if (status !== 0) throw new Error(err || 'the node does not answer');
	const [blocks, block] = out.split(' ').map(Number);
	if (bytes + SPARE > blocks * block)
		throw new Error(`not enough room on ${mount.split('/').pop() || 'the node'}: ${size(bytes + SPARE)} needed, ${size(blocks * block) || 'nothing'} free`);
}

/** Waits until the other end has taken what was sent. @param {CockpitChannel} channel @param {number} sequence */
const taken = (channel, sequence) =>
	new Promise((/** @type {(value?: unknown) => void} */ go) => {
		const hear = (/** @type {Event} */ _, /** @type {any} */ message) => {
			if (message.command !== 'pong' || message.sequence !== sequence) return;
			channel.removeEventListener('control', /** @type {any} */ (hear));
			go();
		};
		channel.addEventListener('control', hear);
		channel.control({ command: 'ping', sequence });
	});

/**
 * @param {string | null} node @param {string} volume @param {File} file @param {(part: number) => void} progress
 * @returns {{path: Promise<string>, cancel: () => void}} path rejects with an Error
 */
export function upload(node, volume, file, progress) {
	// The name stays, because an OVF, a .vmx or a VMDK finds its other files by theirs.
	const name = file.name.replace(/[\p{Cc}/\\]/gu, '_').replace(/^\.+/, '');
	return uploadAs(node, { folder: folder(volume), name, mount: `/srv/${volume}`, room: file.size }, file, progress);
}

/**
 * @param {string | null} node @param {{folder: string, name: string, mount: string, room: number}} to
 * @param {File} file @param {(part: number) => void} progress
 */
export function uploadAs(node, to, file, progress) {
	const path = `${to.folder}/${to.name}`,
		part = `${to.folder}/.${to.name}.part`;
	/** @type {CockpitChannel | null} */
	let channel = null;
	let cancelled = false;
	async function send() {
		await run(node, ['rm', '-f', part]); // what an earlier attempt has left would count against the room
		await needRoom(node, to.mount, to.room);
		await run(node, ['mkdir', '-p', to.folder]);
		if (cancelled) throw new Error('cancelled');
		const open = (channel = cockpit.channel({
			payload: 'stream',
			binary: true,
			spawn: there(node, ['dd', `of=${part}`, 'bs=1M', 'iflag=fullblock', 'conv=fsync', 'status=none']),
			err: 'message',
		}));
		const closed = new Promise((done, fail) =>
			open.addEventListener('close', (_, how) =>
				how.problem || how['exit-status']
					? fail(new Error(how.message || how.problem || 'the node did not take the file'))
					: done(null),
			),
		);
		closed.catch(() => {});
		for (let at = 0, n = 1; at < file.size; at += PIECE, n++) {
			open.send(new Uint8Array(await file.slice(at, at + PIECE).arrayBuffer()));
			if (n % AHEAD === 0) await Promise.race([taken(open, n), closed]);
			stayLoggedIn();
			progress(Math.min(1, (at + PIECE) / file.size));
		}
		open.control({ command: 'done' });
		await closed;
		const { status, err } = await run(node, ['mv', part, path]);
		if (status !== 0) throw new Error(err);
		return path;
	}
	/** If the page is closed instead, `ringctl care` deletes the part. @param {unknown} error @returns {Promise<never>} */
	async function undo(error) {
		channel?.close('cancelled');
		await run(node, ['rm', '-f', part]);
		throw error;
	}
	return {
		path: send().catch(undo),
		cancel: () => {
			cancelled = true;
			channel?.close('cancelled');
		},
	};
}
