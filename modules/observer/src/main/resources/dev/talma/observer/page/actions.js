// @ts-check
// What operators have done.

import { date, stackTrace, tag } from "./parts.js";

const { code, div, li, ol, p, span, strong } = tag;

/** A node lists so many actions of one actor. */
const MAX_OF_ONE = 50;

/**
 * @typedef {{ id: string, actor: import("./mend.js").ActorId, time: string, operator: string, verb: string, what: string,
 *   reason: string, before: string, trace: string, outcome: string, refusal: string }} Action
 */

/** @type {Record<string, string>} */
const OUTCOMES = { REFUSED: "refused", UNKNOWN: "unknown whether done" };

/**
 * @param {string} title
 * @param {string} text
 */
const line = (title, text) => (text === "" ? null : div(null, span({ class: "soft" }, `${title} `), span({ class: "cause" }, text)));

/**
 * @param {Action} action
 * @param {unknown} link to its actor
 */
const actionEntry = ({ id, actor, time, operator, verb, what, reason, before, trace, outcome, refusal }, link) =>
  li(
    { key: id, class: "action" },
    strong({ class: "cause" }, what || `${verb} ${actor.type} (erased)`),
    outcome in OUTCOMES ? span({ class: "note error" }, OUTCOMES[outcome]) : null,
    div({ class: "time" }, date(Date.parse(time)), " ", link),
    line("By", operator),
    line("Reason:", reason),
    line("Before:", before),
    line("Refusal:", refusal),
    stackTrace(trace),
  );

/**
 * @param {Action[]} actions
 * @param {(action: Action) => unknown} link
 */
export const actionList = (actions, link) => ol({ class: "chain timeline" }, actions.map((action) => actionEntry(action, link(action))));

/**
 * The actions for one actor or workflow.
 * @param {Action[]} actions
 */
export const actionsOfOne = (actions) => [
  actionList(actions, () => null),
  actions.length < MAX_OF_ONE ? null : p({ class: "soft" }, `These are the last ${MAX_OF_ONE}. `, code(null, "talma-cli actions show"), " lists all."),
];
