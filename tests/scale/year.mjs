// SPDX-License-Identifier: GPL-3.0-or-later
// What a year leaves on a played cluster: its event log, and the backups that are still kept.
import { Buffer } from 'node:buffer';
import { execFileSync } from 'node:child_process';
import { createCipheriv, createHash } from 'node:crypto';
import { cpSync, utimesSync, writeFileSync } from 'node:fs';
import { put } from '../page/files.mjs';
import { below, bytes, hex, oneOf, times } from './chance.mjs';

const NOW = Math.floor(Date.now() / 1000);
const DAY = 86400;
const SEGMENT = 256 << 10;
const KEPT = [...times(14, i => i), ...times(8, i => 21 + 7 * i)]; /* the ages of a guest's backups, in days */

/** A guest has a backup each night, a command and a login each week, and a finding of all nodes each month. */
function eventsOf({ name: subject, volume: node }, nodes) {
	const some = (count, make) => times(count, () => make(NOW - 60 - below(365 * DAY))).flat();
	const event = (stream, k, time, fields, rest) => ({
		series: `${stream}-${k}`,
		time,
		line: JSON.stringify({ time, ...fields, uptime_us: below(1e13), ...rest, node: `node${k}` }),
	});
	const backup = { kind: 'backup', subject, state: 'ok' };
	return [
		...times(365, day => event('backups', node, NOW - day * DAY - below(DAY), backup, { text: 'is stored' })),
		...some(52, time => {
			const command = { kind: 'command', subject, person: oneOf(['anna', 'ben', 'root']) };
			const rest = { text: `ringctl guest ${oneOf(['start', 'stop', 'snapshot'])} ${subject}`, id: hex(16) };
			return [
				event('changes', node, time, { ...command, state: 'started' }, rest),
				event('changes', node, time + below(60), { ...command, state: 'ok' }, rest),
				event('logins', node, time, { kind: 'login', code: 'web', person: command.person }, { text: 'login' }),
			];
		}),
		...some(6, time =>
			times(2 * nodes, i => {
				const check = { kind: 'check', code: 'guest-failed', subject, state: i < nodes ? 'bad' : 'good' };
				const rest = { urgency: 'critical', text: `guest ${subject} does not run`, cluster_wide: true };
				return event('health', (i % nodes) + 1, time + 4 * i, check, rest);
			}),
		),
	];
}

/** In segments as the nodes write them. Ten times the usual size is a little more than their quotas would keep. */
export function writeEvents(w, root) {
	const events = w.guests.flatMap(g => eventsOf(g, w.nodes)).sort((a, b) => a.time - b.time);
	const series = {};
	for (const { series: name, time, line } of events) {
		series[name] ??= [];
		const segments = series[name];
		if (!(segments.at(-1)?.text.length < SEGMENT)) segments.push({ start: time, text: '' });
		Object.assign(segments.at(-1), { end: time }).text += `${line}\n`;
	}
	for (const [name, segments] of Object.entries(series))
		for (const [i, { start, end, text }] of segments.entries()) {
			const file = `${root}/var/lib/ringlet/events/${name}-${start}-${i}-00000001.jsonl`;
			put(file, text.trimEnd());
			utimesSync(file, end, end);
		}
}

/** A file of a restic repository, by its design document: AES-256-CTR, signed by Poly1305-AES. */
function seal(text, { encrypt, mac }) {
	const number = buffer => BigInt(`0x${Buffer.from(buffer).reverse().toString('hex')}`);
	const nonce = bytes(16);
	const sealed = createCipheriv('aes-256-ctr', Buffer.from(encrypt, 'base64'), nonce).update(text);
	const r = number(Buffer.from(mac.r, 'base64')) & 0x0ffffffc0ffffffc0ffffffc0fffffffn;
	let sum = 0n;
	for (let at = 0; at < sealed.length; at += 16)
		sum = ((sum + number([...sealed.subarray(at, at + 16), 1])) * r) % ((1n << 130n) - 5n);
	sum += number(createCipheriv('aes-128-ecb', Buffer.from(mac.k, 'base64'), null).update(nonce));
	const tag = Buffer.from(sum.toString(16).padStart(32, '0').slice(-32), 'hex').reverse();
	return Buffer.concat([nonce, sealed, tag]);
}

/** restic stores two guests without disks. Thousands of runs would take an hour, so the snapshots are made here. */
export function writeBackups(w, top) {
	const env = { RESTIC_REPOSITORY: `${top}/nas`, RESTIC_PASSWORD: 'pass word;#', RESTIC_CACHE_DIR: `${top}/cache` };
	const restic = (...words) => execFileSync(process.env.RESTIC, words, { env, encoding: 'utf8' });
	const view = '/run/ringlet/backup/guests';
	const domain = name =>
		`<domain type='qemu'><name>${name}</name><memory unit='MiB'>64</memory>` +
		"<os><type machine='pc'>hvm</type></os><devices/></domain>";
	cpSync('/run/empty', env.RESTIC_REPOSITORY, { recursive: true });
	const read = [w.guests[0].name, w.guests.map(g => g.name).sort()[0]]; /* by the restore, and by the check */
	const trees = read.map(name => {
		put(`${view}/${name}/domain.xml`, domain(name));
		restic('backup', '--host=other', `${view}/${name}`);
		return JSON.parse(restic('snapshots', '--json')).at(-1).tree;
	});
	const key = JSON.parse(restic('cat', 'masterkey'));
	for (const { name, volume } of w.guests)
		for (const age of KEPT) {
			const snapshot = {
				time: new Date((NOW - age * DAY - 3600 - below(3600)) * 1000),
				tree: trees[name === read[0] ? 0 : 1],
				paths: [`${view}/${name}`],
				hostname: 'demo',
				tags: [`r${volume}`],
				summary: { total_files_processed: 1, total_bytes_processed: domain(name).length + 1 },
			};
			const file = seal(JSON.stringify(snapshot), key);
			writeFileSync(`${top}/nas/snapshots/${createHash('sha256').update(file).digest('hex')}`, file);
		}
	restic('snapshots', '--latest=1', '--host=other'); /* fills its cache, as each night does */
	return Object.entries(env).map(([name, value]) => `${name}='${value}'`);
}
