// @ts-check
// The entries of a workflow's journal, as they are stored.

import { period, UNFINISHED } from "./calls.js";
import { count, date, duration, stackTrace, tag } from "./parts.js";
import { value } from "./values.js";

const { button, code, details, div, li, ol, span, strong, summary } = tag;

/**
 * @typedef {import("./workflow.js").Step} Step
 * @typedef {import("./workflow.js").View} View
 * @typedef {(step: string, title: string) => unknown} Fork
 */

/** @type {Record<string, string>} */
const KINDS = {
  async: "parallel step",
  join: "wait for",
  late: "too late to cancel",
  dropped: "dropped message",
  "child-pivot": "child has passed a pivot",
  "child-undos": "child leaves effects",
  "child-running": "child leaves open children",
  "child-doubt": "child had other results",
  "child-other-time": "child had another time",
  "child-abandoned": "child was abandoned",
  strict: "follows the five rules",
};

/**
 * @param {View} view
 * @param {Step[]} steps
 * @param {Step[]} open
 * @param {number} now
 * @param {Fork} fork
 */
export function journal(view, steps, open, now, fork) {
  const { leftOut, isWhole, calls } = view.shown.facts;
  const gap = (/** @type {string} */ what) => li({ class: "soft" }, `… talma-cli shows ${what}`);
  const rows = [...steps, ...open].flatMap((step, place) => [
    leftOut > 0 && place === steps.length / 2 ? gap(`the ${count(leftOut, "entry", "entries")} in between`) : null,
    entry(view, step, now, fork),
    !isWhole && place === steps.length - 1 ? gap("the further entries") : null,
  ]);
  // Without a list of calls, the journal is all there is to show.
  return details({ key: "journal", class: "journal", open: !calls }, summary(null, "Journal"), ol({ class: "chain timeline" }, rows.filter(Boolean)));
}

/**
 * @param {Step} step
 * @param {number} now
 */
function times(step, now) {
  const [from, to] = period(step, now);
  const took = `${duration(to - from)}${UNFINISHED.includes(step.outcome) ? " so far" : ""}`;
  const facts = [date(from), to > from || step.attempts ? took : "", step.attempts ? count(step.attempts, "attempt", "attempts") : ""];
  return div({ class: "time" }, facts.filter(Boolean).join(" · "));
}

/**
 * @param {View} view
 * @param {Step} step
 * @param {number} now
 * @param {Fork} fork
 */
function entry(view, step, now, fork) {
  const { number, kind, name, outcome, key } = step;
  const canFork = view.state.control && view.shown.facts.offers.forkPoints.includes(number);
  const isWell = outcome === "ok" || outcome === "open";
  return li(
    { key: number || undefined, class: isWell ? outcome : "end" },
    canFork ? button({ class: "plain fork", onClick: () => fork(`#${number}`, name) }, "Fork from here") : null,
    span({ class: "soft" }, `${number > 0 ? `#${number} ` : ""}${KINDS[kind] ?? kind} `),
    kind === "input" ? null : strong({ class: "cause" }, name),
    outcome === "ok" ? null : span({ class: isWell ? "note" : "note error" }, outcome),
    step.begin ? times(step, now) : null,
    key ? div({ class: "idempotency" }, "Idempotency key ", code(null, key)) : null,
    step.value === "" ? null : value(view, number, step.value, outcome === "ok"),
    stackTrace(step.trace),
  );
}
