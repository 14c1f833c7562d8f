// SPDX-License-Identifier: GPL-3.0-or-later
// Writes a pretended cluster as captured trees, one for each living node, for `ringctl --root`. A fixture says only
// what is special about it; everything else is healthy.
import { mkdirSync, rmSync, symlinkSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { derive, port, profileOf, put, sysfs } from './files.mjs';
import { define } from './guests.mjs';

const CLUSTER = '00000000-0000-4000-8000-000000000001';

/**
 * @typedef {object} Fixture
 * @property {number} nodes
 * @property {number[]} [dead] nodes that are off
 * @property {number[]} [drained]
 * @property {Record<string, {percent: number, left: string}>} [syncing] volumes whose copy is being filled: r1
 * @property {number[]} [unplugged] cables without a carrier
 * @property {Record<string, number>} [away] volumes that another node than their home uses
 * @property {number[]} [missing] nodes without their disk 2, and with a new one
 * @property {number[]} [faulty] nodes whose disk 2 has failed, and is still there
 * @property {string[]} [vlans] of guests, as in the profile
 * @property {number} [free] GiB on each volume
 * @property {number[]} [hung] nodes whose root file system hangs, and so does their status
 * @property {Record<number, string[][]>} [faults] by node: code, subject, remedy and text of what its services have
 *     found
 * @property {string[]} [muted] ids of findings
 * @property {boolean} [stored] it has backups and alarms
 * @property {number} [hoursAgo] since the last backups
 * @property {string[]} [notes] further attributes about its backups
 * @property {string} [rehearsed] the outcome of a rehearsal three days ago
 * @property {boolean} [unsaved] only the nodes have the last change of profile and secrets
 * @property {boolean} [first] the cluster is new, and starts for the first time
 * @property {boolean} [split] this node hears nobody
 * @property {number} [spare] that node
 * @property {number[]} [memory] GiB that the guests of each node can have; default: 61
 * @property {{name: string, volume: number, off?: boolean, failed?: boolean, starting?: boolean, memory: number,
 *     cpus: number, priority?: string, lacks?: number}[]} [guests] lacks: it waits for these bytes of memory
 */

/** @param {number} node @param {string} name */
const uuid = (node, name) => derive(`${CLUSTER}/node${node}/${name}`);

/** @param {Fixture} w @param {number} k */
const after = (w, k) => (k % w.nodes) + 1;
/** @param {Fixture} w @param {number} k */
const before = (w, k) => ((k + w.nodes - 2) % w.nodes) + 1;

/** @param {Fixture} w */
const backupNotes = w => (w.stored ? ['verified', ...(w.notes ?? []), ...w.guests.map(g => `stored-${g.name}`)] : []);

/** The backup of web lacks its disk 2. @param {Fixture} w @param {string} note */
const lastNight = ({ hoursAgo = 9 }, note) =>
	`${Math.floor(Date.now() / 1000) - hoursAgo * 3600}${note === 'stored-web' ? ' 2' : ''}`;

/** @param {Fixture} w @param {number} k */
const alive = (w, k) => !(w.dead ?? []).includes(k);

/** The records of boot tests: one guest had no memory, and the others have booted. @param {Fixture} w */
const bootTests = w =>
	(w.stored ? w.guests : []).map(({ name }, i) => {
		const time = Math.floor(Date.now() / 1000) - 8 * 3600 - i * 24 * 3600;
		const rest =
			i === 1
				? '0 0 none 0 0 node2 node2: has too little spare memory'
				: `${time - 3600} ${time} ${i % 2 ? 'button' : 'agent'} ${20 + i} 0 node1`;
		return `<attribute name="ringlet-tested-${name}" value="${time} ${time} ${rest}"/>`;
	});

/** The node that uses volume rK; 0: none. @param {Fixture} w @param {number} k */
function user(w, k) {
	const on = w.away?.[`r${k}`] ?? k;
	return alive(w, on) && !w.split ? on : alive(w, before(w, k)) && !w.split ? before(w, k) : 0;
}

/** The attributes of the guests that wait for memory on a node. @param {Fixture} w @param {number} k */
const waiting = (w, k) =>
	(w.guests ?? [])
		.filter(g => g.lacks && user(w, g.volume) === k)
		.map(g => `<attribute name="ringlet-lacks-${g.name}" value="${g.lacks}"/>`);

/** @param {Fixture} w @param {string} root @param {number} k */
function network(w, root, k) {
	const lines = [];
	const routes = [];
	port(root, 'lan0', !w.split, 1000, 1500);
	mkdirSync(join(root, 'sys/class/net/br0/brif/lan0'), { recursive: true });
	lines.push(
		`port lan0 mac=52:54:00:00:0${k}:01 path=/devices/pci0000:00/0000:00:03.0 ` +
			'speed=1000 carrier role=lan0 gateway ' +
			'carrier-since=20.0 listened=180.0',
	);
	for (const [i, cable, other] of [
		[0, k, after(w, k)],
		[1, before(w, k), before(w, k)],
	]) {
		const name = (w.nodes === 2 && cable === 2 ? 'to2-node' : 'to-node') + other;
		const plugged = alive(w, other) && !w.split && !(w.unplugged ?? []).includes(cable);
		port(root, name, plugged, 10000, 9000);
		const carrier = plugged ? 'speed=10000 carrier' : 'no-carrier';
		lines.push(
			`port ${name} mac=52:54:00:00:0${k}:0${i + 2} ` +
				`path=/devices/pci0000:00/0000:00:0${i + 4}.0 ${carrier} role=${name} ` +
				'carrier-since=20.0 listened=180.0',
		);
		if (plugged)
			lines.push(
				`heard ${name} member node=${other} mac=52:54:00:00:0${other}:0${3 - i} ` +
					`port=to-node${k} cable=${w.nodes === 2 ? cable : 1} ` +
					'direct group two-way speed=10000 mtu=9000 since=21.0 last=200.0',
			);
	}
	for (let other = 1; other <= w.nodes; other++) {
		if (other === k) continue;
		const up = (other - k + w.nodes) % w.nodes <= w.nodes / 2;
		const open = !(w.unplugged ?? []).includes(up ? k : before(w, k));
		const forth = up === open; // the other way round if that cable is out
		const gate = forth ? 2 * (k - 1) + 1 : 2 * (before(w, k) - 1);
		const dev = forth ? `to-node${after(w, k)}` : `${w.nodes === 2 ? 'to2' : 'to'}-node${before(w, k)}`;
		routes.push(
			`10.254.254.${16 + other} via 10.254.254.${gate} dev ${dev} src 10.254.254.${16 + k} uid 0`,
			'    cache',
		);
	}
	put(join(root, 'run/ringlet/ports'), lines);
	put(join(root, 'captured/ip'), routes);
}

/** @param {Fixture} w @param {string} root @param {number} k */
function disks(w, root, k) {
	const hurt = (w.missing ?? []).includes(k);
	const faulty = (w.faulty ?? []).includes(k);
	const letters = ['a', 'b', 'c', 'd'];
	const seen = [];
	const known = [];
	/** @type {[string, string, string, number, number][]} */
	const arrays = [
		['boot', 'md127', 'raid1', 2, 536870912],
		['root', 'md126', 'raid10', 3, 3221225472],
		['own', 'md125', 'raid10', 4, 1800e9],
		['copy', 'md124', 'raid10', 5, 1800e9],
	];
	for (const [name, device, level, part] of arrays) {
		const md = join(root, 'sys/block', device, 'md');
		mkdirSync(join(root, 'dev/md'), { recursive: true });
		symlinkSync(`../${device}`, join(root, 'dev/md', name));
		put(join(md, 'level'), level);
		put(join(md, 'raid_disks'), '4');
		put(join(md, 'degraded'), hurt || faulty ? '1' : '0');
		put(join(md, 'sync_action'), 'idle');
		letters.forEach((letter, slot) => {
			if (hurt && slot === 1) return;
			put(join(md, `dev-sd${letter}${part}/state`), faulty && slot === 1 ? 'faulty' : 'in_sync');
			put(join(md, `dev-sd${letter}${part}/slot`), faulty && slot === 1 ? 'none' : String(slot));
		});
	}
	for (const [slot, letter] of letters.entries()) {
		const words =
			`size=4000787030016 model="ST4000NM000A" serial=ZC1${k}${slot}7QX ` +
			`transport=sata path=pci-0000:00:1f.2-ata-${slot + 1}`;
		known.push(`disk ${slot + 1} ${words} mark=sealed`);
		if (hurt && slot === 1) continue;
		sysfs(root, `sd${letter}`, `ZC1${k}${slot}7QX`);
		seen.push(
			`disk sd${letter} ${words} mark=sealed`,
			`  "whole disk" gpt size=4000787030016 uuid=${uuid(k, `disk/${slot + 1}`)}`,
		);
		let at = 68157440;
		for (const [name, , , part, size] of arrays) {
			seen.push(
				`  sd${letter}${part} linux_raid_member start=${at} size=${size} uuid=${uuid(k, `array/${name}`)}`,
			);
			at += size;
		}
	}
	if (hurt) {
		sysfs(root, 'sde', 'ZC1NEW44');
		seen.push(
			'disk sde size=4000787030016 model="ST4000NM000A" ' +
				'serial=ZC1NEW44 transport=sata path=pci-0000:00:1f.2-ata-2',
		);
	}
	put(join(root, 'captured/disks'), seen);
	put(join(root, 'var/lib/ringlet/disks'), known);
}

/** One drive is silent, and one is behind a RAID controller. @param {string} root @param {number} k */
function machine(root, k) {
	put(join(root, 'sys/class/dmi/id/sys_vendor'), 'Dell Inc.');
	put(join(root, 'sys/class/dmi/id/product_name'), 'PowerEdge R640');
	mkdirSync(join(root, 'boot'));
	put(join(root, 'proc/sys/kernel/osrelease'), '6.12.57+deb13-amd64');
	const drive = (serial, ssd, wear, hours, errors = null) => ({ serial, ssd, wear, hours, errors });
	const smart = [
		drive(`ZC1${k}07QX`, false, null, 31000, '2 reallocated sectors'),
		drive(`ZC1${k}17QX`, true, 0, 30),
		drive(`ZC1${k}27QX`, true, null, null),
		drive('S4EVNX0N', true, 41, 9000),
	];
	put(join(root, 'var/lib/ringlet/hardware'), JSON.stringify({ smart }));
}

/** The line of one half in /proc/drbd. @param {Fixture} w @param {number} k @param {number} v @param {number} minor */
function half(w, k, v, minor) {
	const peer = k === v ? before(w, v) : v;
	const there = alive(w, peer) && !w.split;
	const sync = w.syncing?.[`r${v}`];
	const used = user(w, v);
	const source = used === k;
	const role = used === k ? 'Primary' : 'Secondary';
	const zeros = '    ns:353 nr:0 dw:2962 dr:793 al:12 bm:0 lo:0 pe:0 ua:0 ap:0 ep:1 wo:f oos:0';
	if (!there) return [` ${minor}: cs:WFConnection ro:${role}/Unknown ds:UpToDate/DUnknown C r-----`, zeros];
	const peerRole = used === peer ? 'Primary' : 'Secondary';
	if (!sync) return [` ${minor}: cs:Connected ro:${role}/${peerRole} ds:UpToDate/UpToDate C r-----`, zeros];
	return [
		` ${minor}: cs:${source ? 'SyncSource' : 'SyncTarget'} ro:${role}/${peerRole} ` +
			`ds:${source ? 'UpToDate/Inconsistent' : 'Inconsistent/UpToDate'} C r-----`,
		zeros,
		`\t[========>...........] sync'ed: ${sync.percent}% (58712/104304)K`,
		`\tfinish: ${sync.left} speed: 106,652 (106,652) K/sec`,
	];
}

/** @param {Fixture} w @param {string} root @param {number} k */
function volumes(w, root, k) {
	put(join(root, 'proc/drbd'), [
		'version: 8.4.11 (api:1/proto:86-101)',
		...half(w, k, k, 0),
		...half(w, k, after(w, k), 1),
	]);
	const mounts = ['/dev/md126 / ext4 rw 0 0'];
	for (const [minor, v] of [k, after(w, k)].entries())
		if (user(w, v) === k) mounts.push(`/dev/drbd${minor} /srv/r${v} ext4 rw,relatime 0 0`);
	put(join(root, 'proc/self/mounts'), mounts);
	mkdirSync(join(root, 'run/libvirt/qemu'), { recursive: true });
	for (const guest of w.guests ?? []) {
		if (user(w, guest.volume) !== k) continue;
		const at = join(root, `srv/r${guest.volume}/guests`, guest.name);
		define(root, guest);
		put(join(at, 'guest.conf'), [
			`autostart = ${guest.off ? 'no' : 'yes'}`,
			'protected = yes',
			`priority = ${guest.priority ?? 'normal'}`,
		]);
		const pid = join(root, 'run/libvirt/qemu', `${guest.name}.pid`);
		const since = Date.now() / 1000 - 86400 * (9 + guest.volume);
		if (guest.off || guest.failed || guest.starting || guest.lacks) continue;
		const number = 1000 + w.guests.indexOf(guest);
		put(pid, `${number}`);
		put(join(root, `proc/${number}/cmdline`), `guest=${guest.name},/srv/r${guest.volume}/guests/${guest.name}/`);
		utimesSync(pid, since, since);
	}
}

/** @param {Fixture} w @param {number} k */
function crmMon(w, k) {
	const all = Array.from({ length: w.nodes }, (_, i) => i + 1);
	const online = all.filter(o => (w.split ? o === k : alive(w, o)));
	const lines = [
		`<pacemaker-result><summary><current_dc present="true" with_quorum="${!w.split}"/>`,
		'<cluster_options stonith-enabled="true" maintenance-mode="false"/></summary><nodes>',
	];
	for (const o of all)
		lines.push(`<node name="node${o}" id="${o}" online="${online.includes(o)}" pending="false" unclean="false"/>`);
	lines.push('</nodes><resources>');
	for (const v of all) {
		const on = user(w, v);
		const other = on === v ? before(w, v) : v;
		lines.push(`<clone id="r${v}-clone" multi_state="true">`);
		if (on)
			lines.push(
				`<resource id="r${v}-drbd" role="Promoted" active="true" managed="true">` +
					`<node name="node${on}"/></resource>`,
			);
		if (online.includes(other))
			lines.push(
				`<resource id="r${v}-drbd" role="Unpromoted" active="true" managed="true">` +
					`<node name="node${other}"/></resource>`,
			);
		lines.push(
			`</clone><resource id="r${v}-fs" role="${on ? 'Started' : 'Stopped'}" active="${!!on}" managed="true">` +
				`${on ? `<node name="node${on}"/>` : ''}</resource>`,
		);
	}
	for (const g of w.guests ?? []) {
		const on = g.off || g.failed || g.starting ? 0 : user(w, g.volume);
		lines.push(
			`<resource id="vm-${g.name}" role="${on ? 'Started' : 'Stopped'}" managed="true" failed="${!!g.failed}">` +
				`${on ? `<node name="node${on}"/>` : ''}</resource>`,
		);
	}
	lines.push('</resources><node_attributes>');
	for (const o of online) {
		lines.push(`<node name="node${o}">`);
		for (const note of backupNotes(w))
			lines.push(`<attribute name="ringlet-${note}" value="${lastNight(w, note)}"/>`);
		lines.push(...bootTests(w), ...waiting(w, o));
		if ((w.drained ?? []).includes(o)) lines.push('<attribute name="ringlet-drain" value="1"/>');
		for (const v of [o, after(w, o)])
			if (!w.syncing?.[`r${v}`] || user(w, v) === o)
				lines.push(`<attribute name="master-r${v}-drbd" value="10000"/>`);
		lines.push('</node>');
	}
	lines.push('</node_attributes><status code="0" message="OK"/></pacemaker-result>');
	return lines;
}

/** @param {Fixture} w @param {string} root @param {number} k */
function cluster(w, root, k) {
	const members = Array.from({ length: w.nodes }, (_, i) => i + 1).filter(o => (w.split ? o === k : alive(w, o)));
	put(join(root, 'proc/net/unix'), [
		'Num       RefCount Protocol Flags    Type St Inode Path',
		'0000000000000000: 00000002 00000000 00010000 0001 01  9021 @quorum@@@@@@@@@@@@@',
		'0000000000000000: 00000002 00000000 00010000 0001 01  9022 @crmd',
	]);
	put(join(root, 'captured/corosync-quorumtool'), [
		'Quorum information',
		'------------------',
		`Quorate:          ${members.length * 2 > w.nodes ? 'Yes' : 'No'}`,
		'',
		'Votequorum information',
		'----------------------',
		`Expected votes:   ${w.nodes}`,
		`Total votes:      ${members.length}`,
		'',
		'Membership information',
		'----------------------',
		'    Nodeid      Votes Name',
		...members.map(o => `         ${o}          1 192.0.2.${o}${o === k ? ' (local)' : ''}`),
	]);
	put(join(root, 'captured/crm_mon'), crmMon(w, k));
	if (w.first) put(join(root, 'run/ringlet/first-start'), '');
	const guests = w.guests ?? [];
	put(join(root, 'var/lib/pacemaker/cib/cib.xml'), [
		'<cib><configuration><crm_config>',
		...(w.muted ?? []).map(
			id =>
				`<cluster_property_set id="ringlet-mute-${derive(`mute/${id}`)}">` +
				`<nvpair value="${Math.floor(Date.now() / 1000) + 7 * 86400}"/></cluster_property_set>`,
		),
		'</crm_config><nodes>',
		...Array.from(
			{ length: w.nodes },
			(_, i) =>
				`<node uname="node${i + 1}"><instance_attributes><nvpair name="ringlet-memory" ` +
				`value="${(w.memory?.[i] ?? 61) * 1024} 10000"/></instance_attributes></node>`,
		),
		'</nodes><resources>',
		...guests.map(
			g =>
				`<primitive id="vm-${g.name}"><instance_attributes><nvpair name="name" value="${g.name}"/>` +
				`</instance_attributes><meta_attributes>` +
				(g.off ? '<nvpair name="target-role" value="Stopped"/>' : '') +
				`<nvpair name="ringlet-needs" value="${g.memory} ${g.priority ?? 'normal'}"/>` +
				'</meta_attributes></primitive>',
		),
		'</resources><constraints>',
		...guests.map(g => `<rsc_colocation id="c-${g.name}" rsc="vm-${g.name}" with-rsc="r${g.volume}-fs"/>`),
		'</constraints></configuration></cib>',
	]);
	put(join(root, 'sys/class/watchdog/watchdog0/identity'), 'i6300ESB timer');
	put(join(root, 'sys/class/watchdog/watchdog0/state'), 'active');
	put(join(root, 'sys/class/watchdog/watchdog0/timeout'), '5');
}

/** The proofs of dead and unreachable nodes are stale. @param {Fixture} w @param {string} root @param {number} k */
function proofs(w, root, k) {
	const heard = (/** @type {number} */ o) => (w.split ? o === k : alive(w, o));
	const works = (/** @type {number} */ c) => heard(c) && heard(after(w, c)) && !(w.unplugged ?? []).includes(c);
	const all = Array.from({ length: w.nodes }, (_, i) => i + 1).map(node => ({
		node,
		age: heard(node) ? 0 : 600,
		release: '0.4.0',
		profile_id: 'same',
		probes: { root: 'passed', own: 'passed', copy: 'passed', libvirt: 'passed' },
		waiting: w.hung?.includes(node) ? { root: 150 } : {},
		cables: [node, before(w, node)].map(cable => ({ cable, state: works(cable) ? 'good' : 'dead' })),
	}));
	put(
		join(root, 'run/ringlet/proofs'),
		JSON.stringify({ proofs: all.filter(proof => !w.first || heard(proof.node)) }),
	);
}

/**
 * @param {Fixture} w
 * @param {string} folder
 * @returns {string[]} the names of the living nodes; each has its tree there
 */
export function writeTrees(w, folder) {
	const living = [];
	for (let k = 1; k <= w.nodes; k++) {
		const root = join(folder, `node${k}`);
		rmSync(root, { recursive: true, force: true });
		if (!alive(w, k) || (w.split && k > 1) || w.hung?.includes(k)) continue;
		living.push(`node${k}`);
		if (w.unsaved) put(join(root, 'var/lib/ringlet/unfetched'), '');
		if (w.rehearsed)
			put(
				join(root, 'var/lib/ringlet/rehearsal/last'),
				`${Math.floor(Date.now() / 1000) - 3 * 86400} ${w.rehearsed}`,
			);
		put(join(root, 'etc/ringlet/profile.conf'), profileOf(w));
		put(join(root, 'etc/ringlet/node.ini'), [
			'[node]',
			`index = ${k}`,
			`name = node${k}`,
			`cluster-id = ${CLUSTER}`,
			'version = 0.1.0',
		]);
		network(w, root, k);
		disks(w, root, k);
		machine(root, k);
		volumes(w, root, k);
		cluster(w, root, k);
		proofs(w, root, k);
		if (w.faults?.[k])
			put(
				join(root, 'run/ringlet/faults/fixture'),
				w.faults[k].map(fields => fields.join('\t')),
			);
	}
	return living;
}
