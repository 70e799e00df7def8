// @ts-check
// The timeline of one workflow.

import { duration, tag } from "/parts.js";

const { button, code, div, h3, li, ol, p, pre, section, span, strong } = tag;

/**
 * @typedef {{ number: number, kind: string, name: string, outcome: string, value: string }} Event
 * @typedef {{ phase: string, detail: string, until: string | null, isCancelled: boolean }} Status
 * @typedef {{ status: Status, timeline: Event[], hasMore: boolean, result: string | null }} Stored
 * @typedef {{ actorType: string, name: string, stored: Stored }} Workflow
 */

const OPEN = ["RUNNING", "WAITING", "STUCK"];

/**
 * @param {import("./store.js").State} state
 * @param {import("./store.js").Act} act
 * @param {Workflow} workflow
 */
export function workflow(state, act, { actorType, name, stored }) {
  const { status, timeline, hasMore, result } = stored;
  const isOpen = OPEN.includes(status.phase);
  const change = (/** @type {"CANCEL" | "ABANDON"} */ action) => () =>
    act.intervene(action, actorType, name, `the workflow ${actorType}:${name}`);
  const undo = timeline.find(({ outcome }) => outcome === "stuck")?.name;
  const skip = (/** @type {string} */ stuck) => () =>
    act.intervene("DISCARD", actorType, `undo/${encodeURIComponent(stuck)}/${name}`, `the undo "${stuck}" of the workflow ${actorType}:${name}`);
  const isPastPivot = timeline.some(({ kind }) => kind === "pivot");
  return section(
    null,
    h3(null, "Timeline"),
    ol(
      { class: "chain timeline" },
      timeline.map(event),
      hasMore ? li({ class: "soft" }, "… talma-cli shows the further entries") : null,
      li(
        { class: `now ${status.phase.toLowerCase()}` },
        strong(null, status.phase.toLowerCase()),
        isOpen && status.isCancelled ? span({ class: "note" }, "asked to cancel") : null,
        status.until === null ? null : span({ class: "note" }, `${status.phase === "STUCK" ? "next try" : "goes on"} within ${duration(Math.max(0, Date.parse(status.until) - Date.now()))}`),
        div({ class: "cause" }, status.detail),
      ),
    ),
    result === null ? null : pre(null, result),
    state.control && isOpen
      ? [
          p(
            null,
            undo === undefined ? null : [button({ onClick: skip(undo) }, "Skip undo"), " "],
            undo !== undefined || isPastPivot ? null : [button({ onClick: change("CANCEL") }, "Cancel workflow"), " "],
            button({ class: "danger", onClick: change("ABANDON") }, "Abandon"),
          ),
          p({ class: "soft" }, `${advice(undo !== undefined, isPastPivot)} Abandon ends the workflow at once, without undos.`),
        ]
      : null,
  );
}

/**
 * @param {boolean} isAtUndo
 * @param {boolean} isPastPivot
 */
function advice(isAtUndo, isPastPivot) {
  if (isAtUndo) return "Skip undo gives this one undo up, and lets the others run.";
  return isPastPivot ? "The workflow has passed its point of no return." : "Cancel lets the undos run, unless the code differs from the journal.";
}

/** @param {Event} entry */
const event = ({ number, kind, name, outcome, value }) =>
  li(
    { key: number, class: outcome === "ok" ? "" : "end" },
    span({ class: "soft" }, `${kind} `),
    kind === "input" ? null : strong({ class: "cause" }, name),
    outcome === "ok" ? null : span({ class: "note error" }, outcome),
    value === "" ? null : div(null, code(null, value)),
  );
