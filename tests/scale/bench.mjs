// SPDX-License-Identifier: GPL-3.0-or-later
// Runs the rows on three played clusters, and prints the table: bench.mjs CHROMIUM [PATTERN]. V=1 names the programs.
import { execFile } from 'node:child_process';
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { setTimeout as pause } from 'node:timers/promises';
import { first } from '../page/serve.mjs';
import { playCluster, TOP } from './cluster.mjs';
import { MAKING, NOT_TIMED, ROWS } from './rows.mjs';

const CLUSTERS = [
	{ scale: 1, dead: [] },
	{ scale: 10, dead: [] },
	{ scale: 1, dead: [3] },
];
const CALLS = '/run/calls'; /* of the present row; see program */
const SCREENS = '/var/lib/ringlet/screens';
const PIECE = 65536; /* characters of output that the page gets at once */
const QUIET = 500; /* ms without a command, after which the page is complete */
/* On a slow host, the nodes' statuses would grow too old meanwhile. */
const NO_LONG_TIMERS = 'setTimeout = (real => (f, ms, ...rest) => ms > 15000 || real(f, ms, ...rest))(setTimeout)';
const rows = ROWS.filter(([name]) => new RegExp(process.argv[3] ?? '').test(name));
const isOfPage = name => /^(#|refresh)/.test(name);
const harness = rows.some(([name]) => isOfPage(name)) && (await import('../page/harness.mjs'));
let cluster, page;
let [begun, ended] = [0, 0]; /* commands of the page */

/** Runs a line of the shell on node1, and notes the processor time of all that it starts. */
function run(line, words = []) {
	const env = { ...process.env, PATH: `${TOP}/bin`, HOST_PATH: process.env.PATH, NODE: 'node1', CALLS };
	const script = `TIMEFORMAT='used %3U %3S'; { time { ${line}; } 2>&3; } 3>&2 2>>${CALLS}`;
	return new Promise(end => {
		const options = { cwd: TOP, env, maxBuffer: 1 << 30 };
		execFile('/bin/bash', ['--norc', '-c', script, 'bash', ...words], options, (error, out, message) =>
			end({ exit: error?.code ?? 0, out, message }),
		).stdin.end();
	});
}

/* The page polls each node by itself, so nothing waits for a dead one. */
async function answer(argv, say) {
	if (cluster.dead.some(k => argv.includes(`root@node${k}-ring`))) return { exit: 255 };
	begun++;
	const { out, ...end } = await run(
		'"$@"',
		argv.map(word => word.replace(SCREENS, `${TOP}/screens`)),
	);
	for (let at = 0; at < out.length; at += PIECE) say(out.slice(at, at + PIECE));
	ended++;
	return end;
}
first.answer = (argv, input, say) => (/ringctl \w|\/screens\//.test(argv.join(' ')) ? answer(argv, say) : null);

/** Goes to an address, or polls all nodes once. Otherwise the page takes itself for hidden, and so does not poll. */
async function visit(address) {
	const hidden = value => `Object.defineProperty(document, 'hidden', { value: ${value}, configurable: true });`;
	const before = (await page?.seconds()) ?? 0;
	if (!page) {
		page = await harness.see('healthy');
		await page.wait(`location.search && (${NO_LONG_TIMERS})`);
		await page.wait("document.title.includes(':')");
	}
	if (address === 'refresh') await pause(4200); /* a poll rests for up to four seconds */
	if (address === 'refresh') await page.ask(`${hidden(false)} document.dispatchEvent(new Event('visibilitychange'))`);
	else await page.go(address);
	await page.ask(hidden(true));
	for (let seen = -1; seen < begun || ended < begun; await pause(QUIET)) {
		seen = ended;
		await page.ask('new Promise(requestAnimationFrame)');
	}
	appendFileSync(CALLS, `used ${(await page.seconds()) - before} 0\n`);
	return { exit: 0, out: await page.ask('document.body.innerText'), message: '' };
}

async function measure(name, pattern) {
	writeFileSync(CALLS, '');
	const { exit, out, message } = await (isOfPage(name) ? visit(name) : run(name));
	const lines = readFileSync(CALLS, 'utf8').split('\n');
	const numbers = lines.filter(line => /^(used|waited) /.test(line)).flatMap(line => line.split(' ').slice(1));
	const programs = lines.filter(line => /^\S+$/.test(line));
	const good = exit <= (pattern ? 1 : 0) && new RegExp(pattern).test(pattern.includes('error:') ? message : out);
	const seconds = good ? numbers.reduce((sum, number) => sum + Number(number), 0) : NaN;
	if (!good || process.env.V)
		console.error(`${seconds.toFixed(2)} s, status ${exit}: ${name}\n  ${programs.join(' ')}`);
	if (!good) console.error(out.slice(0, 1500), message);
	if (!good) process.exitCode = 1;
	return {
		seconds,
		programs: programs.length,
		logins: programs.filter(program => program === 'ssh').length,
	};
}

async function table() {
	const results = rows.map(() => []);
	for (cluster of CLUSTERS) {
		const { words, prepareMaking } = playCluster(cluster.scale, cluster.dead);
		const fill = text => text.replace(/\b[A-Z]{3,}\b/g, word => words[word] ?? word);
		for (const [i, [name, pattern]] of rows.entries()) {
			if (MAKING.some(row => row[0] === name)) prepareMaking();
			results[i].push(await measure(fill(name), fill(pattern)));
		}
		await page?.close();
		page = null;
	}
	console.log('| | 40 guests | 400 | growth | 40, a node dead | programs | ssh logins |');
	console.log(`${'| --- '.repeat(7)}|`);
	for (const [i, all] of results.entries()) {
		const [usual, large, dead] = all.map(result => result.seconds);
		const counts = ['programs', 'logins'].map(key => all.map(result => result[key]).join('; '));
		const cells = [usual.toFixed(2), large.toFixed(2), (large / usual).toFixed(1), dead.toFixed(2), ...counts];
		console.log(`| \`${rows[i][0]}\` | ${cells.join(' | ')} |`);
	}
	console.log(`\nThese need machines: ${NOT_TIMED}`);
}

await (harness ? harness.main(table) : table());
