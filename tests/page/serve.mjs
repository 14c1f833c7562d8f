// SPDX-License-Identifier: GPL-3.0-or-later
// Serves the page on 127.0.0.1 as Cockpit would, over pretended clusters: serve.mjs [PORT], then /?fixture=dead. What
// ringctl says is what it really said of captured trees (record.mjs); a switch-over is walked by the real ringctl, in
// the pretended cluster of tests/fake.
import { spawn } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { extname, join, normalize, resolve } from 'node:path';
import { events } from './events.mjs';
import { record } from './record.mjs';
import { profileOf } from './files.mjs';
import { stored, usage } from './stored.mjs';
import { fixtures } from './fixtures.mjs';

const here = new URL('.', import.meta.url).pathname;
const top = resolve(here, '../..');
const page = process.env.PAGE ?? join(top, 'node/page');
export const release = (await readFile(join(top, 'VERSION'), 'utf8')).trim();
const isProgram = process.argv[1] === new URL(import.meta.url).pathname;
const TYPES = {
	'.html': 'text/html',
	'.js': 'text/javascript',
	'.css': 'text/css',
	'.png': 'image/png',
	'.svg': 'image/svg+xml',
};
const POLICY =
	"default-src 'self'; connect-src 'self' ws:; img-src 'self' data:; " +
	"style-src 'self'; script-src 'self'; frame-ancestors 'none'";
const BASE = '<base href="/cockpit/@localhost/ringlet/index.html">'; /* cockpit-ws adds it */
/** What the pretended cluster has to be like for a fixture. */
const LIKE = {
	drained: 'echo 1 | put state/attribute/node1.ringlet-drain; bin/render',
	dead: ': >state/offline/node3; bin/render',
	syncing: 'echo Inconsistent | put state/disk/r1.node3; bin/render',
};

const recorded = new Map();
const originals = new Map();
const running = [];
/** By id, the records of tasks, as `ringctl tasks --json` has them. */
export const records = new Map();
const readers = new Set();
/** RECORDED: a folder of record.mjs, which saves the time. */
const load = name =>
	process.env.RECORDED
		? readFile(join(process.env.RECORDED, `${name}.json`), 'utf8').then(JSON.parse, () => record(name))
		: record(name);
const fixture = name => recorded.get(name) ?? recorded.set(name, load(name)).get(name);

/** Changes what ringctl has said on node1 of that fixture. */
export async function rewrite(name, command, from, to) {
	const said = (await fixture(name)).node1[command];
	if (!originals.has(said)) originals.set(said, said.out);
	said.out = said.out.replace(from, to);
}

/** Changes the JSON that ringctl has said on node1 of that fixture. @param {(value: any) => void} change */
export const edit = (name, command, change) =>
	rewrite(name, command, /.*/s, text => {
		const value = JSON.parse(text);
		change(value);
		return JSON.stringify(value);
	});

const successors = new Map();
const present = name => fixture(successors.get(name) ?? name);
/** From now on, ringctl says in that fixture what it has said in the next one. */
export const become = (name, next) => fixture(next).then(() => successors.set(name, next));

/** Commands that get no answer, once. */
export const silent = new Set();

/** A test's own answer to (argv, input, say, gone); null: it has none. gone: resolves when the page hangs up. */
export const first = { answer: () => null };

/** Undoes what a test has told, rewritten and answered. */
export async function reset() {
	await Promise.all(running.splice(0));
	for (const [said, out] of originals) said.out = out;
	records.clear();
	silent.clear();
	successors.clear();
	sandboxes.clear();
	backups = storedBackups();
	snapshots = takenSnapshots();
	attached = null;
	first.answer = () => null;
}

/**
 * Logs a line of a task: "begin COMMAND", its output, or "end STATUS". cases/tasks.mjs has the real records.
 * @param {string} id '': the line is of no task
 * @param {string} text
 * @param {object} [more] fields of its record
 */
export function tell(id, text, more = {}) {
	const now = Math.floor(Date.now() / 1000);
	const [, verb, rest] = /^(begin|end) (.*)/.exec(text) ?? [];
	const event = text.startsWith('{"event"') && JSON.parse(text);
	if (verb === 'begin') {
		const begun = { id, node: 'node1', person: 'root', from: 'web', state: 'running', begun: now };
		records.set(id, { ...begun, command: rest.split(' '), steps: [], lines: [] });
	}
	const known = records.get(id) ?? { lines: [] };
	if (verb === 'end')
		Object.assign(known, { ended: now, status: Number(rest), state: Number(rest) ? 'failed' : 'done' });
	if (event.event === 'step') known.steps.splice(event.state === 'begun' ? Infinity : -1, 1, event);
	else if (!verb) known.lines.push(event.text ?? text);
	Object.assign(known, more);
	for (const reader of readers) reader(`${text}\n`);
}

/** The command of a task that the page starts; null if it does something else. @param {string[]} argv */
export const taskIn = argv =>
	argv[0] === 'systemd-run' ? argv.slice(argv.indexOf('--', argv.indexOf('run')) + 1) : null;

/** The real ringctl in the pretended cluster; says each line. Resolves to its exit status. */
export function walk(name, words, say) {
	const script =
		'. tests/fake/cluster.sh; fake_pacemaker; cluster ""; ' +
		`${LIKE[name] ?? ':'}; "$RINGCTL" "$@" --root node1 2>&1`;
	const child = spawn('sh', ['-c', script, 'tests/cli/page', ...words], {
		cwd: top,
		env: { ...process.env, RINGLET_FIELDS: '1', RINGCTL: process.env.RINGCTL ?? 'build/ringctl' },
	});
	child.stdout.on('data', data => say(String(data)));
	return new Promise(end => {
		child.on('close', end);
	});
}

/** The real ringctl looks at an OVA that it has in place of any file but a VHDX. */
function importPlan(words, say) {
	const script = `samples=$PWD/tests/fuzz/import; . tests/fake/cluster.sh; fake_node; cp "$samples/shop.ovf" .
		sed -i '1a guest-vlan = 20 dmz' root/etc/ringlet/profile.conf
		qemu-img create -q -f vmdk "shop disk.vmdk" 20M; tar -cf shop.ova shop*
		for word; do case $word in *.vhdx) qemu-img create -q -f vhdx "$word" 20M ;; esac; done
		"$ringctl" "$@" --root "$tmp/root" 2>&1`;
	const child = spawn(
		'bash',
		[
			'-c',
			script,
			'tests/cli/page',
			...words.map(word =>
				word.endsWith('.vhdx') ? word.replace(/.*\//, '') : word.startsWith('/') ? 'shop.ova' : word,
			),
		],
		{
			cwd: top,
			env: { ...process.env, RINGLET_FIELDS: '1', RINGCTL: process.env.RINGCTL ?? 'build/ringctl' },
		},
	);
	child.stdout.on('data', data => say(String(data)));
	return new Promise(end => {
		child.on('close', exit => end({ exit }));
	});
}

/** Any other plan about a guest passes. cases/forms.mjs asks the real ringctl. */
const PLAN = {
	afterwards: {
		failover: true,
		text:
			'r1 then has 812.4 GiB free\nnode1 has 43.7 GiB of memory to spare\n' +
			'after a failover, node3 has 27.6 GiB of memory to spare\na failover to node3 fits\n',
	},
};

const LOSSES = { losses: [{ text: 'all that it has written since is lost' }] };

/** What `ringctl guest` and `disk` say when all is well. */
const SAID = {
	start: 'runs',
	stop: 'is off',
	create: 'is created on r1',
	import: 'is created on r1',
	remove: 'is deleted from r1',
	move: 'is now on r2',
};

/** The repository of the fixture "stored", as `ringctl backup list --json` has it (tests/cli/backup.sh). */
const backup = (guest, day) => ({
	guest,
	volume: 'r1',
	time: Date.UTC(2026, 11, day, 1) / 1000,
	at: `2026-12-${day} 01:00`,
	size: 20 * 2 ** 30,
	state: day === 21 ? 'running' : 'frozen',
	left_out: guest === 'shop' || day === 22 ? [2] : [],
});
const storedBackups = () => [backup('shop', 12), ...[17, 18, 19, 20, 21, 22].map(day => backup('web', day))];
let backups = storedBackups();

let attached = null;
/** By node, what it says of its sandbox. */
export const sandboxes = new Map();
const takenSnapshots = () => [{ name: 'installed', time: 1797000000, state: 'stopped' }];
let snapshots = takenSnapshots();

async function task(name, node, unit, words) {
	tell(unit, `begin ${words.join(' ')}`, { node, command: words });
	let status = 0;
	if (['drain', 'undrain', 'home'].includes(words[1])) {
		let rest = '';
		status = await walk(name, words.slice(1), text => {
			const lines = (rest + text).split('\n');
			rest = lines.pop();
			lines.forEach(line => tell(unit, line));
		});
	} else {
		if (words[2] === 'move') tell(unit, `copying ${words[3]} to ${words[4]}: 42 %, 9 min left`, { percent: 42 });
		await new Promise(go => {
			setTimeout(go, 700);
		});
		const description = words.find(word => word.startsWith('--description='))?.slice(14);
		if (words[2] === 'snapshot' && !words.includes('--delete'))
			snapshots.push({ name: words[4], time: Date.now() / 1000, state: 'frozen', description });
		for (const asked of words[2] === 'rename' ? ['guest list --json', 'status --json'] : [])
			await rewrite(name, asked, `"${words[3]}"`, `"${words[4]}"`);
		if (words[2] === 'now') backups.push(backup(words[3], 23));
		if (['attach', 'detach'].includes(words[2])) attached = words[5] ?? null;
		tell(
			unit,
			words[1] === 'guest' && SAID[words[2]]
				? `${words[3]} ${SAID[words[2]]}`
				: `done: ${words.slice(1).join('|')}`,
		);
	}
	tell(unit, `end ${status}`);
}

const screen = () => readFile(process.env.SCREEN ?? `${top}/docs/pictures/restore.png`, 'base64');

const wordsIn = line => line.match(/'[^']*'|\S+/g).map(word => word.replaceAll("'", ''));

/** @returns {Promise<{exit: number, message?: string}>} */
async function answer(name, argv, say, gone) {
	let node = 'node1';
	let words = argv;
	if (argv[0] === 'ssh') {
		node = argv.at(-2).replace(/^root@|-ring$/g, '');
		words = wordsIn(argv.at(-1).replace(/^env \S+ /, ''));
	}
	const recording = await present(name);
	const all = words.join(' ');
	if (!recording[node]) return { exit: 255, message: `ssh: connect to host ${node}-ring port 22: No route to host` };
	if (silent.delete(all)) return { exit: 3, message: 'node1 cannot be reached by ssh over the ring' };
	const known = words[0] === 'ringctl' && recording[node][all.slice(8).replace(' --month', '')];
	if (known) {
		say(known.out);
		return { exit: known.status, message: known.err };
	}
	if (all.startsWith('ringctl storage usage') && recording[node]['load --json']) {
		const room = JSON.parse(recording[node]['load --json'].out).volumes.find(v => v.name === words[3]);
		say(
			usage(
				words[3],
				(fixtures[name].guests ?? []).filter(g => `r${g.volume}` === words[3]),
				room,
			),
		);
	}
	if (words[1] === 'events') return events(fixtures[name], words.slice(1), say);
	if (all.startsWith('ringctl guest import')) return importPlan(words.slice(1), say);
	if (words.includes('--plan') && !['guest', 'restore'].includes(words[1]))
		return { exit: await walk(name, words.slice(1), say) };
	if (words[0] === 'systemd-run') {
		running.push(task(name, node, words.find(w => w.startsWith('--unit=')).slice(7), taskIn(words)));
		return { exit: 0 };
	}
	if (all === 'ringctl tasks --here --json')
		say(JSON.stringify({ time: Date.now() / 1000, tasks: [...records.values()].filter(t => t.node === node) }));
	if (words[0] === 'journalctl' && words.includes('--follow')) {
		if (node !== 'node1') return { exit: 0 }; // a browser keeps only six requests open
		say('any news\n'); // a test may have told some since the page's last poll
		readers.add(say);
		await gone;
		readers.delete(say);
		return { exit: 0 };
	}
	if (all === 'cat /run/ringlet/sandbox/about.json') say(JSON.stringify(sandboxes.get(node) ?? null));
	if (all.endsWith('destroy _sandbox')) sandboxes.delete(node);
	if (all.includes('/ringlet/screens/')) for (let i = 4; i < words.length; i++) say(`${await screen()}\n`);
	return canned(name, words, say);
}

/** Answers that no real program gives here. */
function canned(name, words, say) {
	const all = words.join(' ');
	if (all === 'ringctl backup list --json' && name !== 'stored')
		return {
			exit: 1,
			message: 'backup: error: this cluster has none: its profile says nothing about it in [backup]',
		};
	if (all === 'ringctl backup list --json') say(JSON.stringify({ backups }));
	else if (words.includes('--plan'))
		say(`${JSON.stringify(/rollback|restore/.test(all) ? LOSSES : PLAN, null, 1)}\n`);
	else if (all === 'ringctl --version') say(`ringctl ${release}\n`);
	else if (all === 'ringlet here profile') say(profileOf(fixtures[name]).join('\n'));
	else if (all.startsWith('ringctl backup attached')) say(JSON.stringify({ attached }));
	else if (all.startsWith('ringctl guest snapshots') && name === 'healthy')
		say(JSON.stringify({ volume: 'r1', live: true, snapshots }));
	else if (all.startsWith('ringctl guest show'))
		say(
			`${words[3]}: runs\nfirmware  BIOS\ndisk       /srv/r1/guests/${words[3]}/disk1.raw, ` +
				'20 GiB, 3.1 GiB used\nnetwork    52:54:00:a1:b2:c3\n',
		);
	else if (all.startsWith('ringctl storage list')) say(stored(words[3]));
	else if (words[0] === 'stat') say(name === 'empty' ? '100000 4096\n' : '1000 4096\n');
	else if (words[0] === 'journalctl') say('Dec 23 16:02:11 kernel: ata2: SATA link down (SStatus 0 SControl 300)\n');
	else if (words.includes('vncdisplay')) say('127.0.0.1:3\n\n');
	return { exit: 0 };
}

function fileAt(path) {
	if (path === '/') return join(page, 'index.html');
	if (path.endsWith('/base1/cockpit.js')) return join(here, 'cockpit.js');
	if (path.endsWith('/rfb.js') && !process.env.PAGE) return join(here, 'rfb.js');
	return join(page, normalize(path).replace(/^\/cockpit\/@localhost\/ringlet\//, ''));
}

async function file(path, response) {
	const at = fileAt(path);
	const data = await readFile(at.replace(join(page, 'manual/'), `${top}/`)).catch(() => null);
	response.writeHead(data ? 200 : 404, {
		'content-type': TYPES[extname(at)] ?? 'text/plain',
		'content-security-policy': POLICY,
		'cache-control': isProgram ? 'no-store' : 'max-age=3600',
	});
	response.end(path === '/' ? String(data).replace('<head>', `<head>${BASE}`) : data);
}

/** The command of the last script that the page has sent ahead of a task. */
let script = '';
/** A command as the node runs it in the end. A URL's login may reach the node only by such a script. */
function withScript(argv, input) {
	const line = argv.join(' ');
	if (line.includes('/run/ringlet-command.') && input) script = /^exec (.*)/m.exec(input)[1];
	if (!line.includes('systemd-run')) return argv;
	if (/:\/\/\S*@/.test(line)) return ['false'];
	if (!line.includes(' sh /run/ringlet-command.')) return argv;
	return argv[0] === 'ssh'
		? [...argv.slice(0, -1), argv.at(-1).replace(/sh \S+$/, script)]
		: [...argv.slice(0, -2), ...wordsIn(script)];
}

export const server = createServer(async (request, response) => {
	const url = new URL(request.url, 'http://page');
	const name = url.searchParams.get('fixture') ?? 'healthy';
	if (url.pathname === '/ping') return response.end('{}');
	if (url.pathname !== '/spawn' || !fixtures[name]) return file(url.pathname, response);
	let body = '';
	for await (const part of request) body += part;
	const gone = new Promise(go => {
		response.on('close', go);
	});
	const { argv: sent, input } = JSON.parse(body);
	const argv = withScript(
		sent[0] === 'env' ? sent.slice(2) : sent,
		input,
	); /* the real ringctl gets RINGLET_FIELDS here */
	const say = data => response.write(`${JSON.stringify({ data })}\n`);
	const end = await (first.answer(argv, input, say, gone) ?? answer(name, argv, say, gone));
	response.end(`${JSON.stringify(end)}\n`);
});

if (isProgram)
	server.listen(Number(process.argv[2] ?? 9091), '127.0.0.1', () =>
		console.log(`http://127.0.0.1:${server.address().port}/?fixture=${Object.keys(fixtures).join(' or ')}`),
	);
