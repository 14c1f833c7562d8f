// SPDX-License-Identifier: GPL-3.0-or-later
// Seven played nodes in /run/scale, with the files that the rows need.
import { execFileSync } from 'node:child_process';
import {
	closeSync,
	existsSync,
	ftruncateSync,
	mkdirSync,
	openSync,
	readFileSync,
	rmSync,
	symlinkSync,
	writeFileSync,
	writeSync,
} from 'node:fs';
import { profileOf, put } from '../page/files.mjs';
import { counters } from '../page/guests.mjs';
import { writeTrees } from '../page/trees.mjs';
import { below, bytes, hex, oneOf, times } from './chance.mjs';
import { cibOf } from './cib.mjs';
import { writeBackups, writeEvents } from './year.mjs';

export const TOP = '/run/scale';
const PROGRAMS = `ssh ringctl ringlet restic cibadmin crm_attribute crm_mon crm_resource crm_simulate attrd_updater
	corosync-quorumtool virsh journalctl systemctl ssh-keygen openssl sh cat grep mkdir rm stat base64`;
const PICTURE = new URL('../../docs/pictures/restore.png', import.meta.url);
const FEWER = 190; /* guests; a cluster with 200 makes no more */
const ROLES = ['web', 'db', 'mail', 'windows-server-2019', 'erp', 'terminal-server', 'dc', 'build.agent', 'files'];

/** A sparse disk with a piece of data in each 50 GB. */
function writeDisk(file, size) {
	const fd = openSync(file, 'w');
	ftruncateSync(fd, size);
	times(size / 5e10, () => writeSync(fd, bytes(65536), 0, 65536, (1 + below(size / 65536 - 2)) * 65536));
	closeSync(fd);
}

/** scale 1: the usual size. Returns the words for the rows, and a function to call before each row of MAKING. */
export function playCluster(scale, dead) {
	const guests = times(40 * scale, i => ({
		name: `${oneOf(ROLES)}-${hex(6)}`,
		volume: (i % 7) + 1,
		memory: 512 << below(3),
		cpus: 1 << below(3),
		off: i > 7 && below(9) === 0,
	}));
	const w = { nodes: 7, dead, guests, stored: true, memory: times(7, () => 61 * scale) };
	for (const folder of [TOP, '/run/ringlet']) rmSync(folder, { recursive: true, force: true });
	const backups = writeBackups(w, TOP);
	for (const node of writeTrees(w, TOP)) {
		const root = `${TOP}/${node}`;
		const ringctl = (...words) => execFileSync(process.env.RINGCTL, [...words, '--root', root]);
		const here = JSON.parse(ringctl('guest', 'list', '--here', '--json')).guests;
		put(`${root}/etc/ringlet/backup.env`, backups);
		counters(root, here, 0);
		ringctl('load', 'collect');
		counters(root, here, 60);
		for (const volume of new Set(here.map(g => g.volume)))
			times(3 * scale, () => put(`${root}/srv/${volume}/iso/${hex(8)}.img`, hex(4096)));
	}
	writeEvents(w, `${TOP}/node1`);
	put(`${TOP}/demo.conf`, profileOf({ nodes: 7 }));
	put(`${TOP}/cib.xml`, cibOf(w, `${TOP}/demo.conf`));
	writeDisk(`${TOP}/disk.raw`, 1.6e12 * scale);
	put(`${TOP}/wide.ovf`, `<Envelope ${times(9000 * scale, i => `a${i}=""`).join(' ')}/>`);
	mkdirSync(`${TOP}/screens`);
	const screen = readFileSync(PICTURE, 'latin1'); /* no two are equal, or a browser keeps one */
	for (const { name } of guests) writeFileSync(`${TOP}/screens/${name}.png`, screen + name, 'latin1');
	mkdirSync(`${TOP}/bin`);
	for (const name of PROGRAMS.split(/\s+/))
		symlinkSync(new URL('program', import.meta.url).pathname, `${TOP}/bin/${name}`);
	symlinkSync('/usr/bin/qemu-img', `${TOP}/bin/qemu-img`); /* it runs confined, and so cannot be counted */
	const running = guests.slice(7).filter(g => !g.off);
	const words = {
		NEAR: guests[0].name,
		FAR: guests[3].name,
		FIVE: running
			.slice(0, 5)
			.map(g => g.name)
			.join(' '),
		ALL: guests.length,
	};
	const prepareMaking = () => {
		const gone = guests.splice(FEWER); /* their folders too, or the next command would adopt them */
		const folders = gone.map(g => `${TOP}/node${g.volume}/srv/r${g.volume}/guests/${g.name}`);
		for (const folder of folders) rmSync(folder, { recursive: true, force: true });
		if (gone.length) put(`${TOP}/cib.xml`, cibOf(w, `${TOP}/demo.conf`));
		const big = `${TOP}/node1/srv/r1/guests/big/domain.xml`; /* a copy looks for its disks without --root */
		if (existsSync(big)) put(big, readFileSync(big, 'utf8').replace(/(["'])\/srv\//g, `$1${TOP}/node1/srv/`));
	};
	return { words, prepareMaking };
}
