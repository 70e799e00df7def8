// @ts-check
// For how long the page has looked at the nodes without a break, and what they have forgotten in a break.

import { clock, tag } from "./parts.js";

const { p } = tag;

/** @typedef {{ type: string, time: number, listensSince: string }} Reply */

/** A node needs 5 s to see that an actor is stuck, and its last look may be 0.9 s old. */
const FOR_STUCK = 5900;

/** A longer time between two replies of a node is a break. A silent node delays each reply by 4 s. */
const MAX_GAP = 10_000;

/** @type {Map<string, { first: number, last: number }>} The unbroken replies of each node, on its own clock. */
const series = new Map();

/** @type {Map<string, { since: string, hasForgotten: boolean }>} */
const listeners = new Map();

/** Called when the tab is hidden, or the program does not answer. */
export const breakWatch = () => series.clear();

/**
 * Called with the replies to each `Pulse`.
 * @param {Record<string, Reply>} nodes
 */
export function watch(nodes) {
  for (const node of series.keys()) if (nodes[node]?.type !== "Pulse") series.delete(node);
  for (const [node, { type, time, listensSince }] of Object.entries(nodes)) {
    if (type !== "Pulse") continue;
    const known = listeners.get(node);
    const isNewAgent = known?.since !== listensSince;
    if (isNewAgent) listeners.set(node, { since: listensSince, hasForgotten: known !== undefined });
    const before = series.get(node);
    series.set(node, { first: before === undefined || isNewAgent || time - before.last > MAX_GAP ? time : before.first, last: time });
  }
}

/** Whether a stuck actor may not have been seen yet. Until then, the page must not say that all is well. */
export const isLooking = () => series.size === 0 || [...series.values()].some(({ first, last }) => last - first < FOR_STUCK);

/**
 * From when on all nodes have listened for dead letters, in words.
 * @param {[string, Reply][]} nodes
 */
export function listeningSince(nodes) {
  const times = nodes.map(([, { listensSince }]) => Date.parse(listensSince));
  return times.length === 0 ? "since the nodes last began to listen" : `since ${clock(Math.max(...times))}`;
}

/**
 * Says which nodes have dropped dead letters that this page may have shown; nothing if none has.
 * @param {[string, Reply][]} nodes
 */
export function forgotten(nodes) {
  const names = nodes.map(([node]) => node).filter((node) => listeners.get(node)?.hasForgotten);
  return names.length === 0
    ? null
    : p({ class: "caution" }, `The earlier dead letters of ${names.join(", ")} are no longer listed. A node forgets them at a restart, and when no page has been visible for half a minute.`);
}
