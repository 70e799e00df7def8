// @ts-check
// What operators have done.

import { date, stackTrace, tag } from "./parts.js";

const { div, li, ol, span, strong } = tag;

/**
 * @typedef {{ id: string, actor: import("./mend.js").ActorId, time: string, operator: string, verb: string, what: string,
 *   reason: string, before: string, trace: string, outcome: string, refusal: string }} Action
 */

/** @type {Record<string, string>} */
const OUTCOMES = { REFUSED: "refused", UNKNOWN: "not confirmed" };

/**
 * @param {string} title
 * @param {string} text
 */
const line = (title, text) => (text === "" ? null : div(null, span({ class: "soft" }, `${title} `), span({ class: "cause" }, text)));

/** @param {Action} action */
export const actionEntry = ({ id, actor, time, operator, verb, what, reason, before, trace, outcome, refusal }) =>
  li(
    { key: id, class: "action" },
    strong({ class: "cause" }, what || `${verb} ${actor.type} (erased)`),
    outcome in OUTCOMES ? span({ class: "note error" }, OUTCOMES[outcome]) : null,
    div({ class: "time" }, date(Date.parse(time))),
    line("By", operator),
    line("Reason:", reason),
    line("Before:", before),
    line("Refusal:", refusal),
    stackTrace(trace),
  );

/** @param {Action[]} actions */
export const actionList = (actions) => ol({ class: "chain timeline" }, actions.map(actionEntry));
