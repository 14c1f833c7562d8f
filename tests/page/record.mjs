// SPDX-License-Identifier: GPL-3.0-or-later
// What the real ringctl says of a pretended cluster: record.mjs FOLDER WORLD... writes FOLDER/WORLD.json.
import { execFile } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { counters, pretend } from './guests.mjs';
import { writeTrees } from './trees.mjs';
import { fixtures } from './fixtures.mjs';

const ringctl = resolve(process.env.RINGCTL ?? 'build/ringctl');

/**
 * @typedef {{status: number, out: string, err: string}} Answer
 * @typedef {Record<string, Record<string, Answer>>} Recording by node, then by the words of the command
 */

/** @param {string[]} words @param {string} root @param {string} [input] @returns {Promise<Answer>} */
export function ask(words, root, input) {
	return new Promise(answer => {
		execFile(ringctl, [...words, '--root', root], { maxBuffer: 1 << 26 }, (error, out, err) =>
			answer({ status: error ? Number(error.code) : 0, out, err: err.replaceAll(root, '') }),
		).stdin.end(input);
	});
}

/** @param {Answer} one @param {Answer} two */
function join2(one, two) {
	const guests = [...JSON.parse(one.out).guests, ...JSON.parse(two.out).guests];
	guests.sort((a, b) => (a.name < b.name ? -1 : 1));
	return { ...one, out: JSON.stringify({ guests }) };
}

/** @param {string} name @returns {Promise<Recording>} */
export async function record(name) {
	const folder = mkdtempSync(join(tmpdir(), 'ringlet-page-'));
	/** @type {Recording} */
	const recording = {};
	const shown = {};
	let guests = { status: 0, out: '{"guests":[]}', err: '' };
	for (const node of writeTrees(fixtures[name], folder)) {
		const root = join(folder, node);
		recording[node] = {};
		for (const words of [
			'status --json',
			'cables --json',
			'disk --json',
			...(fixtures[name].stored ? ['backup status --json'] : []),
		])
			recording[node][words] = await ask(words.split(' '), root);
		const list = await ask(['guest', 'list', '--here', '--json'], root);
		const here = JSON.parse(list.out).guests;
		guests = join2(guests, list);
		counters(root, here, 0);
		await ask(['load', 'collect'], root);
		counters(root, here, 60);
		Object.assign(recording[node], pretend(await ask(['load', '--json'], root), fixtures[name].free));
		for (const { name: guest, volume } of name === 'healthy' ? here : [])
			shown[`guest show ${guest} --json`] = await ask(
				['guest', 'show', guest, '--volume', volume, '--json'],
				root,
			);
	}
	for (const node of Object.keys(recording)) Object.assign(recording[node], shown, { 'guest list --json': guests });
	rmSync(folder, { recursive: true });
	return recording;
}

if (process.argv[1] === new URL(import.meta.url).pathname) {
	const [folder, ...names] = process.argv.slice(2);
	mkdirSync(folder, { recursive: true });
	for (const name of names.length ? names : Object.keys(fixtures))
		writeFileSync(join(folder, `${name}.json`), JSON.stringify(await record(name)));
}
