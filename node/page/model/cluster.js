// SPDX-License-Identifier: GPL-3.0-or-later
// Merges the nodes' reports into the one Cluster value that all views show. It does no I/O.
import { aboutNode, findingsOf, healthOf, needsAttention, toleranceOf } from './findings.js';

/** @import { Finding, Health, Tolerance } from './findings.js' */

/**
 * @typedef {'online' | 'drained' | 'offline' | 'unknown'} NodeState offline: not in the cluster
 *
 * @typedef {object} Node
 * @property {string} name
 * @property {string} address
 * @property {boolean} self
 * @property {NodeState} state
 * @property {boolean} unclean
 * @property {Status | null} status null unless it is fresh
 * @property {LastStatus} [last] also if it is old
 * @property {Load | null} load
 * @property {number} guests how many run on it
 * @property {boolean} hasProblem a finding about it needs attention
 * @property {boolean} awaited it is not installed yet
 * @property {boolean} spare no volume prefers it
 *
 * @typedef {{on: string, good: boolean | null, used: boolean}} Replica one node's copy; good: it is up to date
 * @typedef {{from: string, to: string, percent: number | null, seconds: number | null}} Sync a running resync
 *
 * @typedef {object} Volume a file system that two nodes mirror
 * @property {string} name
 * @property {string} home
 * @property {string} standby
 * @property {string} prefers where it runs while all is well, which the page calls its home
 * @property {string | null} on the node that uses it
 * @property {[Replica, Replica]} replicas
 * @property {Sync | null} sync
 * @property {string | null} over the route of its mirror traffic, if that is not its own cable
 *
 * @typedef {{number: number, nodes: [string, string], carrier: boolean | null, mbit: number | null,
 *     volume: Volume | null}} Cable
 *
 * @typedef {object} Guest
 * @property {string} name
 * @property {string | null} volume
 * @property {string | null} on
 * @property {'running' | 'paused' | 'stopped' | 'saved' | 'waiting' | 'failed' | 'changing' | 'unknown'} state
 * @property {string | null} pending
 * @property {boolean} lacksMemory that is what it waits for
 * @property {Priority | null} [priority]
 * @property {number | null} memory as it runs
 * @property {number | null} cpus likewise
 * @property {AtReboot | null} [atReboot]
 * @property {string | null} [revision]
 * @property {number | null} [stored] when it was last backed up, seconds since 1970; null: never
 * @property {number[]} [leftOut] the disks that this backup lacks
 * @property {number | null} started
 * @property {boolean | null} screen
 * @property {string | null} note
 * @property {LoadGuest | null} load
 *
 * @typedef {object} Cluster
 * @property {string} name
 * @property {string} self the node that serves the page
 * @property {Node[]} nodes
 * @property {string[]} ring the nodes' addresses on the ring
 * @property {Cable[]} cables
 * @property {Volume[]} volumes
 * @property {Guest[]} guests
 * @property {Health} health
 * @property {boolean | null} quorate
 * @property {boolean} pacemaker it answers on this node; else guests and their backups may be missing
 * @property {Finding[]} findings
 * @property {Tolerance[]} canLose
 * @property {Capacity | null} capacity
 * @property {StatusUps | null} ups
 * @property {StatusNetwork[]} networks
 * @property {StatusRehearsal | null} rehearsal
 */

/** @param {StatusNode} n @returns {NodeState} */
function nodeState(n) {
	if (n.online === null && n.member !== false) return 'unknown';
	return !n.online || !n.member ? 'offline' : n.drained ? 'drained' : 'online';
}

/** @param {string | null} disk in DRBD's words */
const good = disk => (disk === null || disk === 'DUnknown' ? null : disk === 'UpToDate');

/** @param {StatusVolume} v @param {string} node that has reported it @returns {Volume} */
function volume(v, node) {
	const home = v.home ? node : v.peer;
	const standby = v.home ? v.peer : node;
	const own = { on: node, good: good(v.disk), used: v.on === node };
	const peer = { on: v.peer, good: good(v.peer_disk), used: v.on === v.peer };
	const target = v.disk === 'Inconsistent' || v.connection === 'SyncTarget';
	const syncing = v.connection !== null && /^(Paused)?Sync/.test(v.connection);
	return {
		name: v.name,
		home,
		standby,
		prefers: v.prefers ?? home,
		on: v.on,
		replicas: v.home ? [own, peer] : [peer, own],
		sync: syncing
			? {
					from: target ? v.peer : node,
					to: target ? node : v.peer,
					percent: v.percent,
					seconds: v.seconds_left,
				}
			: null,
		over: v.way === 'ring' ? `through ${v.way_by}` : v.way === 'lan' ? 'over the LAN' : null,
	};
}

/**
 * All volumes. Both nodes of a volume report it, and the node that uses it wins.
 * @param {Status[]} all
 * @param {boolean} alone
 * @returns {Volume[]}
 */
function volumes(all, alone) {
	/** @type {Map<string, Volume>} */
	const found = new Map();
	for (const status of all)
		for (const v of status.volumes)
			if (!found.has(v.name) || v.on === status.node)
				found.set(v.name, volume(alone ? { ...v, peer_disk: 'Diskless' } : v, status.node));
	return [...found.values()].sort((a, b) => (a.name < b.name ? -1 : 1));
}

/** @param {Status} own @param {Status[]} all @param {Volume[]} vols @returns {Cable[]} */
function cables(own, all, vols) {
	const free = new Set(vols);
	return own.cables.map(c => {
		const ends = all.flatMap(s => s.cables.filter(e => e.number === c.number && e.here));
		const carriers = ends.map(e => e.carrier ?? null);
		const mirror =
			[...free]
				.reverse()
				.find(
					v =>
						c.nodes.includes(v.home) &&
						c.nodes.includes(v.standby) &&
						(own.nodes.length > 2 || c.number !== Number(v.name.slice(1))),
				) ?? null;
		if (mirror) free.delete(mirror);
		return {
			number: c.number,
			nodes: c.nodes,
			carrier: carriers.includes(false) ? false : carriers.includes(true) ? true : null,
			mbit: ends.find(e => e.mbit)?.mbit ?? null,
			volume: mirror,
		};
	});
}

const lacksMemory = (/** @type {StatusGuest | ListedGuest | undefined} */ g) => typeof g?.lacks_memory === 'number';

/** @param {StatusGuest | undefined} seen @param {ListedGuest | undefined} listed @returns {Guest['state']} */
function guestState(seen, listed) {
	if (seen?.pending) return 'changing';
	if (seen?.failed || (seen && seen.wanted && !seen.on)) return 'failed';
	if (lacksMemory(seen)) return 'waiting';
	if (seen && !listed) return seen.on ? 'running' : 'stopped';
	return listed?.state ?? 'unknown';
}

/**
 * Marks the guests of an offline node. Pacemaker counts a guest as running until its node is fenced.
 * @param {StatusNode[]} nodes
 * @returns {(guest: Guest) => Guest}
 */
const unlessLost = nodes => guest =>
	nodes.some(n => n.name === guest.on && nodeState(n) === 'offline')
		? { ...guest, state: 'changing', pending: `failed with ${guest.on}` }
		: guest;

/**
 * Shows a guest as starting, not failed, while Pacemaker has yet to start it.
 * @param {Finding[]} findings
 * @returns {(guest: Guest) => Guest}
 */
const unlessStarting = findings => guest =>
	guest.state === 'failed' &&
	findings.some(f => f.code === 'guest-starting' && f.subject === guest.name && f.in_progress)
		? { ...guest, state: 'changing', pending: 'Starting' }
		: guest;

/** @param {Map<string, Load>} loads @returns {(guest: Guest) => Guest} */
const withLoad = loads => guest =>
	['running', 'paused'].includes(guest.state)
		? { ...guest, load: loads.get(guest.on ?? '')?.guests.find(g => g.name === guest.name) ?? null }
		: guest;

/** @param {Partial<ListedGuest>} [listed] */
const sizes = ({ memory = null, cpus = null, at_reboot: atReboot } = {}) => ({
	memory: atReboot?.memory?.now ?? memory,
	cpus: atReboot?.cpus?.now ?? cpus,
	atReboot,
});

/** @param {Status} own @param {ListedGuest[]} list @returns {Guest[]} */
function guests(own, list) {
	const names = new Set([...own.guests.map(g => g.name), ...list.map(g => g.name)]);
	return [...names].sort().map(name => {
		const seen = own.guests.find(g => g.name === name);
		const listed = list.find(g => g.name === name);
		return {
			name,
			volume: listed?.volume ?? seen?.volume ?? null,
			on: seen?.on ?? listed?.node ?? null,
			state: guestState(seen, listed),
			pending: seen?.pending ?? null,
			lacksMemory: [seen, listed].some(lacksMemory),
			priority: listed?.priority,
			...sizes(listed),
			revision: listed?.revision,
			stored: own.quorum.pacemaker ? (seen?.stored ?? null) : undefined,
			leftOut: seen?.left_out,
			started: listed?.started ?? null,
			screen: listed?.screen ?? null,
			note: listed?.note ?? null,
			load: null,
		};
	});
}

/**
 * Builds the cluster from each node's status and load, and the list of guests; null without the status of `self`.
 * @param {string} self the node that serves the page
 * @param {Map<string, Status>} seen
 * @param {ListedGuest[] | null} list
 * @param {Map<string, Load>} loads
 * @param {Set<string>} stale nodes whose status is too old to vouch for anything
 * @param {Map<string, LastStatus>} [last] also of the nodes that no longer answer
 * @returns {Cluster | null}
 */
export function clusterOf(self, seen, list, loads, stale, last = new Map()) {
	const own = seen.get(self);
	if (!own) return null;
	const all = [own, ...[...seen.values()].filter(s => s !== own).sort((a, b) => (a.node < b.node ? -1 : 1))];
	const fresh = all.filter(s => !stale.has(s.node));
	const statusOf = (/** @type {string} */ name) => fresh.find(s => s.node === name) ?? null;
	const hasLeft = (/** @type {string} */ name) =>
		fresh.some(s => s.findings.some(f => ['node-down', 'not-mirrored'].includes(f.code) && f.subject === name));
	const silent = own.nodes.map(n => n.name).filter(name => !statusOf(name) && !hasLeft(name));
	const findings = findingsOf(fresh, silent, last);
	const alone = findings.some(f => f.code === 'not-mirrored');
	const vols = volumes(all, alone);
	const running = guests(own, list ?? [])
		.map(unlessStarting(findings))
		.map(unlessLost(own.nodes))
		.map(withLoad(loads));
	return {
		name: own.cluster,
		self,
		nodes: own.nodes.map(n => ({
			name: n.name,
			address: n.address,
			self: n.self,
			state: nodeState(n),
			unclean: n.unclean === true,
			awaited: alone && !n.self,
			spare: n.name === own.spare,
			status: statusOf(n.name),
			last: last.get(n.name),
			load: (seen.has(n.name) && loads.get(n.name)) || null,
			guests: running.filter(g => g.on === n.name && g.state === 'running').length,
			hasProblem: findings.filter(aboutNode(n.name)).some(needsAttention),
		})),
		ring: own.nodes.map(n => n.ring_address),
		cables: cables(own, all, vols),
		volumes: vols,
		guests: running,
		health: healthOf(findings),
		quorate: own.quorum.quorate,
		pacemaker: own.quorum.pacemaker,
		findings,
		canLose: toleranceOf(fresh, silent),
		capacity: fresh.find(s => s.capacity)?.capacity ?? null,
		networks: own.networks,
		ups: all.find(s => s.ups)?.ups ?? null,
		rehearsal: all.flatMap(s => s.rehearsal ?? []).sort((a, b) => b.time - a.time)[0] ?? null,
	};
}
