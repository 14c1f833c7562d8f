// SPDX-License-Identifier: GPL-3.0-or-later
// Types for the type checker: Cockpit's API, and ringctl's JSON (docs/reference/formats.md).

interface CockpitProblem {
	problem: string | null;
	exit_status: number | null;
	message: string;
}
interface CockpitProcess extends Promise<string> {
	stream(take: (data: string) => void): CockpitProcess;
	input(data: string | Uint8Array | null, stream?: boolean): CockpitProcess;
	close(problem?: string): void;
}
interface CockpitChannel {
	id: string;
	binary: boolean;
	send(data: string | Uint8Array): void;
	control(options: object): void;
	close(options?: object | string): void;
	addEventListener(type: string, take: (event: Event, data: any) => void): void;
	removeEventListener(type: string, take: (event: Event, data: any) => void): void;
}
interface Cockpit {
	spawn(argv: string[], options?: object): CockpitProcess;
	channel(options: object): CockpitChannel;
	user(): Promise<{ name: string }>;
	logout(reload?: boolean): void;
	transport: { csrf_token: string; uri(suffix?: string): string; wait(then: () => void): void };
	addEventListener(type: string, take: (event: Event) => void): void;
}
declare const cockpit: Cockpit;

interface TaskStep {
	text: string;
	state: string;
	for?: string;
	why?: string;
	seconds?: number;
}

/** What ringctl proposes next: a command, and the words that lead to it. */
interface Remedy {
	lead: string;
	remedy: string[];
}

/** Of `ringctl tasks --json`. */
interface TaskRecord {
	id: string;
	command: string[];
	person: string | null;
	/** "web", "cluster", "local", or the address of whoever has typed it */
	from: string;
	/** running, done, failed, cancelled or cut-off */
	state: string;
	begun: number;
	ended?: number | null;
	status?: number | null;
	percent?: number | null;
	steps?: TaskStep[];
	lines: string[];
	omitted?: number;
	offer?: string;
	remedies?: Remedy[];
	cancellable?: boolean;
	cancelled_by?: string | null;
}

interface StatusNode {
	name: string;
	address: string;
	self: boolean;
	reachable: boolean | null;
	ring_address: string;
	ring_reachable: boolean | null;
	way: string | null;
	way_by: string | null;
	member: boolean | null;
	online: boolean | null;
	unclean: boolean | null;
	drained: boolean | null;
}
interface StatusRehearsal {
	time: number;
	outcome: string;
	text: string;
}
interface StatusLink {
	there: boolean;
	carrier: boolean | null;
	mbit: number | null;
	mtu: number | null;
}
interface StatusCable extends Partial<StatusLink> {
	number: number;
	nodes: [string, string];
	here: boolean;
	port?: string;
}
interface StatusDisk {
	number: number | null;
	name: string | null;
	model: string | null;
	serial: string | null;
	size: number | null;
	path: string | null;
	state: string;
	percent: number | null;
	arrays: string[];
}
interface StatusArray {
	name: string;
	there: boolean;
	level?: string;
	raid_disks?: number;
	degraded?: number;
	action?: string;
	percent?: number | null;
}
interface StatusVolume {
	name: string;
	home: boolean;
	prefers?: string;
	peer: string;
	connection: string | null;
	role: string | null;
	disk: string | null;
	peer_role: string | null;
	peer_disk: string | null;
	percent: number | null;
	seconds_left: number | null;
	way: string | null;
	way_by: string | null;
	mounted: string | null;
	on: string | null;
	scrub?: { text: string };
}
interface StatusGuest {
	name: string;
	volume: string | null;
	on: string | null;
	wanted: boolean | null;
	failed: boolean;
	pending: string | null;
	lacks_memory?: number | null;
	stored: number | null;
	left_out?: number[];
}
interface StatusUps {
	answers: boolean;
	model: string | null;
	on_battery: boolean;
	battery_low: boolean;
	charge: number | null;
	seconds_left: number | null;
	halted: boolean;
}
interface StatusNetwork {
	name: string;
	vlan: number | null;
	bridge: string;
}
type Urgency = 'note' | 'warning' | 'critical';
interface StatusFinding {
	id: string;
	code: string;
	node: string | null;
	subject: string | null;
	state: 'bad' | 'unknown';
	urgency: Urgency;
	since: number | null;
	muted_until: number | null;
	cause: string | null;
	relayed_from?: string | null;
	involves: string[];
	guests?: string[];
	remedy: string[] | null;
	remedy_lead?: string | null;
	run_on: string | null;
	self_healing: boolean;
	in_progress?: boolean;
	percent?: number | null;
	summary: string;
	effect: string | null;
	advice: string | null;
}
interface StatusDrive {
	serial: string;
	ssd: boolean;
	wear: number | null;
	hours: number | null;
	errors: string | null;
}
interface StatusMachine {
	vendor: string | null;
	model: string | null;
	kernel: string | null;
	uptime: number | null;
	smart: StatusDrive[] | null;
}
interface CapacityFailure {
	verdict: 'fits' | 'low-off' | 'short' | 'lost';
	text: string;
	seconds: number;
	restarts: number;
	delayed: string[];
}
interface Capacity {
	known: boolean;
	usable: number;
	used: number;
	nodes: { name: string; failure: CapacityFailure | null }[];
	volumes: { name: string; room: number }[];
	proposed: string;
	estimate: string;
}
interface Status {
	machine: StatusMachine;
	cluster: string;
	node: string;
	version: string;
	timezone: string;
	nodes: StatusNode[];
	lan: StatusLink & { port: string };
	cables: StatusCable[];
	listening: boolean;
	disks: StatusDisk[];
	arrays: StatusArray[];
	volumes: StatusVolume[];
	quorum: { quorate: boolean | null; votes: number | null; expected: number | null; pacemaker: boolean };
	networks: StatusNetwork[];
	guests: StatusGuest[];
	can_lose: { nodes_text?: string; nodes: string[] | null; any_cable: boolean | null; any_disk: boolean | null };
	spare?: string | null;
	capacity?: Capacity | null;
	ups: StatusUps | null;
	rehearsal?: StatusRehearsal | null;
	healthy: boolean;
	findings: StatusFinding[];
}
/** A status that the page has kept, and when it has asked for it. */
interface LastStatus {
	status: Status;
	time: number;
}
interface ClusterEvent {
	time: number;
	node: string | null;
	kind: string;
	code: string | null;
	subject: string | null;
	person: string | null;
	state: string | null;
	urgency: Urgency | null;
	text: string | null;
	cluster_wide: boolean;
}
interface BackupDestination {
	to: string;
	verified: number | null;
	errors: boolean;
	foreign: boolean;
	copied?: number | null;
}
interface BackupStatus extends BackupDestination {
	at: string;
	copy?: BackupDestination | null;
	boot_test?: boolean;
	guests: { name: string; excepted: boolean; stored: number | null; left_out?: number[]; test?: BootTest }[];
}
interface BootTest {
	verdict: 'booted' | 'unclear' | 'failed' | 'not tested';
	text: string;
	hindrance: string | null;
	node: string | null;
	judged: number | null;
	backup: number | null;
	booted: number | null;
	seconds: number | null;
	reduced_mib: number | null;
}
interface AtReboot {
	memory?: { now: number; next: number };
	cpus?: { now: number; next: number };
	boot?: { now: string[]; next: string[] };
}
type Priority = 'high' | 'normal' | 'low';
interface ListedGuest {
	name: string;
	volume: string | null;
	node: string | null;
	state: 'running' | 'paused' | 'stopped' | 'saved' | 'waiting' | 'unknown';
	autostart: boolean | null;
	protected: boolean | null;
	priority?: Priority | null;
	lacks_memory?: number | null;
	memory: number | null;
	cpus: number | null;
	started?: number | null;
	screen?: boolean | null;
	note?: string | null;
	revision?: string | null;
	at_reboot?: AtReboot | null;
}
interface ShownDisk {
	number: number;
	file: string | null;
	bus: string | null;
	size: number | null;
	used: number | null;
}
interface ShownCard {
	number: number;
	mac: string | null;
	model: string | null;
	bridge: string | null;
	plugged: boolean;
}
interface ShownGuest extends ListedGuest {
	/** Set by the page while it asks again, after a task or a failure. */
	stale?: boolean;
	volume: string;
	on_shutdown: string;
	shutdown_timeout: number;
	firmware: string;
	tpm: boolean;
	kernel: boolean;
	serial: boolean;
	disks: ShownDisk[];
	drives: ShownDisk[];
	cards: ShownCard[];
	boot: string[];
	after?: string | null;
	start_delay?: number;
	freeze?: boolean;
	left_out?: number[];
	cloud?: boolean;
	password_waits?: boolean;
	windows?: boolean;
	slow_devices?: Record<string, string>;
	old_devices?: Record<string, string>;
	busy?: string | null;
}
interface Snapshot {
	name: string;
	time: number;
	state: string;
	description?: string | null;
}
interface Snapshots {
	volume: string;
	live: boolean;
	snapshots: Snapshot[];
}

type Figure = 'cpu' | 'memory' | 'read' | 'written' | 'received' | 'sent';
interface LoadGuest extends Record<Figure, number | null> {
	name: string;
	agent: boolean;
	addresses: string[];
	cpu_hour: (number | null)[];
}
interface LoadVolume {
	name: string;
	size: number | null;
	free: number | null;
}
interface Load {
	node: { cpus: number; cpu: number | null; memory: number | null; memory_size: number | null };
	volumes: LoadVolume[];
	guests: LoadGuest[];
}
