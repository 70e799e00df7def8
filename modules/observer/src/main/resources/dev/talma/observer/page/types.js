// @ts-check
// The rates and latencies of each type of actors.

import { noneFound, without } from "./age.js";
import { card, list, number, rate as perSecond, shortName, tag } from "./parts.js";

const { span } = tag;

/**
 * @typedef {{ actorType: string, handled: number, asks: number, failed: number, median: number | null,
 *   slowest: number | null, streams: { open: number, slow: number } | null }} Load
 */

/** @param {number} value */
const rate = (value) => (value === 0 ? "–" : perSecond(value));

/** @param {number | null} millis */
function latency(millis) {
  if (millis === null) return "–";
  if (millis >= 1000) return `${(millis / 1000).toFixed(1)} s`;
  return `${millis < 10 ? Number(millis.toPrecision(2)) : Math.round(millis)} ms`;
}

/**
 * Percentiles cannot be added, so the slowest node counts.
 * @param {number | null} one
 * @param {number | null} other
 */
const longer = (one, other) => (one === null || other === null ? (one ?? other) : Math.max(one, other));

/** @param {Load} load */
const open = (load) => load.streams?.open ?? 0;

/** @param {Load} load */
const slow = (load) => load.streams?.slow ?? 0;

/** @param {Load} load */
const weight = (load) => load.handled + load.asks + open(load);

/**
 * @param {Load} one
 * @param {Load} other
 * @returns {Load}
 */
const sum = (one, other) => ({
  actorType: one.actorType,
  handled: one.handled + other.handled,
  asks: one.asks + other.asks,
  failed: one.failed + other.failed,
  median: longer(one.median, other.median),
  slowest: longer(one.slowest, other.slowest),
  streams: { open: open(one) + open(other), slow: slow(one) + slow(other) },
});

/**
 * @param {[string, { loads: Load[] }][]} nodes
 * @param {string[]} silent
 */
export function types(nodes, silent) {
  /** @type {Map<string, Load>} */
  const all = new Map();
  for (const load of nodes.flatMap(([, pulse]) => pulse.loads)) {
    const known = all.get(load.actorType);
    all.set(load.actorType, known === undefined ? load : sum(known, load));
  }
  const busiest = [...all.values()].sort((one, other) => weight(other) - weight(one)).slice(0, 20);
  const hasStreams = busiest.some((load) => open(load) > 0);
  /** @type {[string, string][]} */
  const streamColumns = hasStreams ? [["Open streams", "number"], ["Slow readers", "number minor"]] : [];
  return card(
    "Types of actors",
    `${all.size > busiest.length ? `the ${busiest.length} busiest, ` : ""}in up to 10 s, without the messages of timers${nodes.length > 1 ? "; the times are those of the slowest node" : ""}`,
    without(silent),
    busiest.length === 0
      ? noneFound("No actor has had a message in the last seconds.", silent)
      : list(
          [["Type", "main"], ["Messages/s", "number"], ["Asks/s", "number"], ["Failed asks/s", "number minor"], ["Median ask", "number minor"], ["99 % of asks", "number"], ...streamColumns],
          busiest.map((load) => ({
            key: load.actorType,
            cells: [
              span({ class: "name", title: load.actorType }, shortName(load.actorType)),
              rate(load.handled),
              rate(load.asks),
              span({ class: load.failed > 0 ? "error" : "" }, rate(load.failed)),
              latency(load.median),
              latency(load.slowest),
              ...(hasStreams ? [open(load), slow(load)].map((count) => (count === 0 ? "–" : number(count))) : []),
            ],
          })),
        ),
  );
}
