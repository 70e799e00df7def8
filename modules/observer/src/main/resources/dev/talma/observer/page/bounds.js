// @ts-check
// How much stored work of each type may run, and why.

import { card, list, number, tag } from "./parts.js";

const { span } = tag;

/** The program has asked for a queue with this reason. */
const PLANNED = "the setting withMaxRunning";

const MAX_ROWS = 20;

/** @typedef {{ actorType: string, reason: string, limit: number, running: number, waiting: number }} Bound */

/**
 * Each node counts alone, so each has its own rows. Bounds for which work waits come first.
 * @param {[string, { bounds: Bound[] }][]} nodes
 */
export function bounds(nodes) {
  const all = nodes
    .flatMap(([node, pulse]) => pulse.bounds.map((bound) => ({ node, bound })))
    .sort((one, other) => other.bound.waiting - one.bound.waiting || other.bound.running - one.bound.running);
  if (all.length === 0) return null;
  return card(
    "Concurrency limits of stored work",
    [all.length > MAX_ROWS ? `the first ${MAX_ROWS} of ${all.length}` : "", nodes.length > 1 ? "on each node" : ""].filter(Boolean).join(", ") || null,
    list(
      [["Type", "main"], ["Reason", ""], ["Limit", "number"], ["Running", "number minor"], ["Waiting", "number"]],
      all.slice(0, MAX_ROWS).map(({ node, bound }) => ({
        key: `${node} ${bound.actorType} ${bound.reason}`,
        cells: [
          span({ title: bound.actorType }, nodes.length > 1 ? `${bound.actorType} on ${node}` : bound.actorType),
          bound.reason,
          number(bound.limit),
          number(bound.running),
          span({ class: bound.waiting > 0 && bound.reason !== PLANNED ? "error" : "" }, number(bound.waiting)),
        ],
      })),
    ),
  );
}
