// SPDX-License-Identifier: GPL-3.0-or-later
// Polls the status, guests and load of all nodes while the browser's tab is visible. A poll starts several programs, so
// it runs when a journal reports a change, and seldom otherwise.
import { clusterNow } from './format.js';
import { askAgain, ringctlJson, setLocalNode } from './ringctl.js';

/** @import { Known } from './ringctl.js' */

/* ms between a result and the next poll */
const DEBOUNCE = 200; /* the minimum, since changes come in bursts */
const UNHEALTHY = 4000; /* a copy makes progress, and a node comes back, without a line in a journal */
const HEALTHY = 30000;
const LOAD = 10000; /* no journal reports the load */
const STALE = 75000; /* ms until a status is too old; the next poll may hang for minutes */
/* ms between two pings of this node, and until one counts as missed */
const HEARTBEAT = 2000;
const MISSED = 8000;

/** Resolves after this many milliseconds. @param {number} ms */
export const sleep = ms =>
	new Promise(resolve => {
		setTimeout(resolve, ms);
	});

/** Makes polls that rest while the browser's tab is hidden. pollNow triggers all of them, as does the tab's return. */
export function createPoller() {
	const triggers = new EventTarget();
	const pollNow = () => {
		if (!document.hidden) triggers.dispatchEvent(new Event('poll'));
	};
	/**
	 * Polls forever. A trigger during a poll causes another poll.
	 * @param {() => Promise<number>} once resolves to the ms until the next poll
	 */
	async function repeat(once) {
		for (;;) {
			let wake = () => {};
			const woken = new Promise(resolve => {
				wake = () => resolve(null);
			});
			triggers.addEventListener('poll', wake);
			const begun = Date.now();
			const pause = await once();
			const rest = sleep(Math.min(Date.now() - begun, pause, UNHEALTHY)); /* spares a busy node */
			sleep(pause).then(() => {
				if (!document.hidden) wake();
			});
			await woken;
			triggers.removeEventListener('poll', wake);
			await Promise.all([sleep(DEBOUNCE), rest]);
		}
	}
	document.addEventListener('visibilitychange', pollNow);
	return { repeat, pollNow };
}

/**
 * @typedef {object} PollState
 * @property {string | null} self the node that serves the page
 * @property {Map<string, Status>} status by node; without those that do not answer
 * @property {Set<string>} stale nodes whose status is too old
 * @property {Map<string, LastStatus>} last by node, however old
 * @property {Map<string, Load>} load by node; without those that do not answer
 * @property {Known<{guests: ListedGuest[]}>} list
 * @property {boolean} lost this node does not answer any more
 * @property {boolean} ended the connection is closed for good, so the silence of a node means nothing
 */

/**
 * Starts to poll, and calls `changed` after each result.
 * @param {(state: PollState) => void} changed
 * @returns {{state: PollState, pollNow: () => void}} pollNow: triggers a poll
 */
export function startPolling(changed) {
	/** @type {PollState} */
	const state = {
		self: null,
		status: new Map(),
		stale: new Set(),
		last: new Map(),
		load: new Map(),
		list: {},
		lost: false,
		ended: false,
	};
	const { repeat, pollNow } = createPoller();
	/** @param {() => Promise<boolean>} once true: healthy */
	const follow = once =>
		repeat(async () => {
			const healthy = await once();
			changed(state);
			return healthy ? HEALTHY : UNHEALTHY;
		});
	/** @type {Map<string, number>} */
	const expiry = new Map();
	/** Keeps a node's status, and marks it when it has grown old. @param {string | null} node null: this one */
	async function refresh(node) {
		const asked = Date.now();
		const time = clusterNow();
		/** @type {Status | null} */
		const status = await ringctlJson(node, ['status']);
		const left = asked + STALE - Date.now();
		if (!status) return null;
		const expire = () => {
			state.stale.add(status.node);
			changed(state);
		};
		state.status.set(status.node, status);
		state.last.set(status.node, { status, time });
		if (left > 0) state.stale.delete(status.node);
		else state.stale.add(status.node);
		clearTimeout(expiry.get(status.node));
		expiry.set(status.node, setTimeout(expire, left));
		return status;
	}
	/** @param {string} node */
	async function pollPeer(node) {
		const status = await refresh(node);
		if (!status) state.status.delete(node);
		return Boolean(status?.healthy);
	}
	/** @param {string} node */
	async function pollLoad(node) {
		for (;;) {
			if (!document.hidden) {
				const begun = Date.now();
				const load = await ringctlJson(node, ['load']);
				if (load) state.load.set(node, load);
				else state.load.delete(node);
				changed(state);
				await sleep(LOAD + 4 * Math.min(Date.now() - begun, LOAD)); /* longer on a node that is busy */
			} else {
				await sleep(HEARTBEAT);
			}
		}
	}
	async function pollGuests() {
		state.list = await askAgain(state.list, null, ['guest', 'list']);
		return !state.list.why;
	}
	/** The nodes that are polled. The ring may grow. @type {Set<string>} */
	const watched = new Set();
	async function pollSelf() {
		const status = await refresh(null);
		state.lost = !status;
		if (status && !state.self) {
			state.self = status.node;
			setLocalNode(status.node);
			follow(pollGuests);
		}
		for (const { name, self } of status?.nodes.filter(n => !watched.has(n.name)) ?? []) {
			watched.add(name);
			pollLoad(name);
			if (!self) follow(() => pollPeer(name));
		}
		if (!status && state.self) state.stale.add(state.self);
		return Boolean(status?.healthy);
	}
	/** Pings this node, because the connection to a node without power stays open for a minute. */
	async function heartbeat() {
		for (;;) {
			await sleep(HEARTBEAT);
			if (document.hidden) continue;
			const answer = await fetch('/ping', { cache: 'no-store', signal: AbortSignal.timeout(MISSED) }).catch(
				() => null,
			);
			if (answer && state.lost) pollNow();
			if (answer) continue;
			state.lost = true;
			changed(state);
		}
	}
	/* Once the login has ended, Cockpit leaves every request unanswered, while the node still answers pings. */
	cockpit.channel({ payload: 'null' }).addEventListener('close', () => {
		state.ended = true;
		changed(state);
	});
	follow(pollSelf);
	heartbeat();
	return { state, pollNow };
}
