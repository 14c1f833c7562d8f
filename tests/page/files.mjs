// SPDX-License-Identifier: GPL-3.0-or-later
// The parts of a captured tree that do not depend on the fixture's state, for trees.mjs.
import { createHash } from 'node:crypto';
import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/** @param {string} file @param {string | string[]} text */
export function put(file, text) {
	mkdirSync(dirname(file), { recursive: true });
	writeFileSync(file, Array.isArray(text) ? text.join('\n') + '\n' : text + '\n');
}

/** An id as docs/reference/formats.md derives it. @param {string} name */
export function derive(name) {
	const h = createHash('sha256').update(name).digest('hex');
	const variant = (0x8 | (parseInt(h[16], 16) & 3)).toString(16);
	return `${h.slice(0, 8)}-${h.slice(8, 12)}-8${h.slice(13, 16)}-${variant}${h.slice(17, 20)}-${h.slice(20, 32)}`;
}

/** @param {string} root @param {string} name @param {boolean} carrier @param {number} speed @param {number} mtu */
export function port(root, name, carrier, speed, mtu) {
	const at = join(root, 'sys/class/net', name);
	put(join(at, 'type'), '1');
	put(join(at, 'carrier'), carrier ? '1' : '0');
	put(join(at, 'speed'), String(carrier ? speed : -1));
	put(join(at, 'mtu'), String(mtu));
}

/** @param {string} root @param {string} name @param {string} serial */
export function sysfs(root, name, serial) {
	put(join(root, 'sys/class/block', name, 'size'), '7814037168');
	put(join(root, 'sys/class/block', name, 'queue/logical_block_size'), '512');
	put(join(root, 'sys/class/block', name, 'device/serial'), serial);
}

/** @param {import('./trees.mjs').Fixture} w */
export const profileOf = w => [
	'[cluster]',
	...(w.vlans ?? []).map(vlan => `guest-vlan = ${vlan}`),
	'name = demo',
	'network = 192.0.2.0/24',
	'ssh-key = ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIK0wmN/Cr3JXqmLW7u+g9pTh+wyqDHpSQEIQczXkVx9q admin',
	'[disks]',
	'count = 4',
	...(w.spare ? ['[ha]', `spare = node${w.spare}`] : []),
	...(w.stored ? ['[backup]', 'to = sftp:backup@192.0.2.9:/demo'] : []),
	...(w.notes?.includes('copied') ? ['copy-to = sftp:backup@192.0.2.8:/demo'] : []),
	...(w.stored ? ['[alarm]', 'mail = anna@example.com', 'server = 192.0.2.9'] : []),
	...Array.from({ length: w.nodes }, (_, i) => [`[node node${i + 1}]`, `address = 192.0.2.${i + 1}`]).flat(),
];
