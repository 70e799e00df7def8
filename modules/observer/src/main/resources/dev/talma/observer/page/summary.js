// @ts-check
// The open workflows, by type, phase, open call and exception.

import { aged, pending } from "./age.js";
import { bulkButton } from "./bulk.js";
import { addressOf, inWords, NO_EXCEPTION, NONE } from "./filter.js";
import { aboutStuck, clock, date, duration, list, nothing, number, phaseOf, tag } from "./parts.js";
import { storeNode } from "./store.js";

const { a, div, p, span } = tag;

/**
 * @typedef {import("./store.js").State} State
 * @typedef {import("./store.js").Act} Act
 * @typedef {{ actorType: string, phase: string, call: string | null, notAt: string[], exception: string, count: number,
 *   oldest: string | null, newest: string | null, message: string, isPartial: boolean }} Row
 * @typedef {{ type: "Summarized", rows: Row[], now: string } | import("./store.js").Failed} Reply
 */

/** A summary reads all open workflows. So the page waits `PAUSE` milliseconds, or `REST` times as long as the last one took. */
const [PAUSE, REST] = [5000, 20];
const MAX_PAUSE = 60_000;

const known = { node: "", reply: /** @type {Reply | null} */ (null), restsUntil: 0, isAsking: false, changes: 0,
  /** When the reply was read, and how long that took. */
  time: 0, took: 0,
  /** @type {string | null} Why no newer reply has come. */
  reason: null };

/** A summary is marked as old if the next one takes this time, and three times as long as the last one. */
const LATE = 2000;

const oldness = () => (known.reason === null ? null : { reason: known.reason, time: known.time });

/** Called after a change, so that the next look asks again. */
export function expireSummary() {
  known.restsUntil = 0;
  known.changes++;
}

/**
 * Does not wait for the reply, because the rest of the page must stay live.
 * @param {State} state
 * @param {Act} act
 */
export function lookAtSummary(state, act) {
  const node = storeNode(state);
  const [begin, changes] = [Date.now(), known.changes];
  if (node === undefined) known.reason = "No node with a store answers";
  if (node === undefined || known.isAsking || begin < known.restsUntil) return;
  known.isAsking = true;
  const late = setTimeout(() => {
    known.reason ??= "The store is slow, or does not answer";
    act.show();
  }, Math.max(LATE, 3 * known.took));
  act
    .ask({ type: "Summarize" }, node)
    .catch((failure) => ({ type: "Failed", reason: failure.message }))
    .then((reply) => {
      clearTimeout(late);
      const took = Date.now() - begin;
      const pause = reply.type === "Failed" ? PAUSE : Math.min(MAX_PAUSE, Math.max(PAUSE, REST * took));
      const keeps = reply.type === "Failed" && known.reply?.type === "Summarized";
      Object.assign(known, keeps ? { reason: reply.reason } : { node, reply, time: Date.now(), took, reason: null });
      Object.assign(known, { isAsking: false, restsUntil: changes === known.changes ? Date.now() + pause : 0 });
      act.show();
    });
}

/** The rows of the last summary. */
export const summaryRows = () => (known.reply?.type === "Summarized" ? known.reply.rows : []);

/**
 * The filter that selects exactly the workflows of a row.
 * @param {Row} row
 */
const fieldsOf = ({ actorType, phase, call, notAt, exception }) => ({ ...NONE, actorType, phase, at: call ?? "", notAt, exception: exception || NO_EXCEPTION });

/**
 * @param {State} state
 * @param {Act} act
 * @param {Row[]} rows
 * @param {import("./age.js").Old | null} old
 */
export function summaryTable(state, act, rows, old = oldness()) {
  const now = known.reply?.type === "Summarized" ? Date.parse(known.reply.now) : Date.now();
  const age = (/** @type {string | null} */ time) =>
    time === null ? span({ title: "The store has no time for this" }, "–") : span({ title: date(Date.parse(time)) }, duration(Math.max(0, now - Date.parse(time))));
  const cells = (/** @type {Row} */ row) => {
    const fields = fieldsOf(row);
    const size = `${number(row.count)}${row.isPartial ? "+" : ""}`;
    const canRetry = state.control && (row.phase === "STUCK" || row.exception !== "");
    return [
      span({ class: "name" }, row.actorType),
      phaseOf(row.phase),
      a({ class: "link count", href: `#${addressOf(fields)}`, "aria-label": `${size} ${inWords(fields)}` }, size),
      row.call === null ? span({ class: "soft" }, "other calls") : span({ class: "name" }, row.call),
      span({ class: "cause" }, row.exception && [span({ class: "error", title: row.exception }, row.exception.replace(/^.*[.$]/, "")), " "], span({ class: "soft" }, row.message)),
      age(row.oldest),
      age(row.newest),
      canRetry ? bulkButton(act, { fields, node: known.node, types: [] }, "retry", size) : null,
    ];
  };
  const partial = new Set(rows.filter((row) => row.isPartial).map((row) => `${row.phase.toLowerCase()} workflows of the type ${row.actorType}`));
  const table = div(
    { class: "summary" },
    list(
      [["Type", ""], ["Phase", ""], ["Count", "number"], ["At", ""], ["Cause, with one example", "example"], ["Oldest", "number oldest"], ["Newest", "number minor"], ["", "number"]],
      rows.map((row) => ({ key: addressOf(fieldsOf(row)), cells: cells(row) })),
    ),
    aboutStuck(rows.map((row) => row.phase)),
    [...partial].map((what) => p({ key: what, class: "caution" }, `The summary has only the first 10,000 ${what}, by name. Their counts are lower bounds, and rows may be missing.`)),
  );
  return aged(old, table, known.took * REST > PAUSE ? p({ class: "soft read" }, `as of ${clock(known.time)}`) : null);
}

/**
 * @param {State} state
 * @param {Act} act
 * @param {string | null} trouble why another question to the store has failed; null if none has
 */
export function wholeSummary(state, act, trouble) {
  const { reply } = known;
  const old = oldness() ?? (trouble === null ? null : { reason: trouble, time: known.time });
  if (reply === null) return pending();
  if (reply.type === "Failed") return p({ class: "error" }, `There is no summary: ${reply.reason}`);
  return reply.rows.length === 0 ? aged(old, nothing("No workflow is open.")) : summaryTable(state, act, reply.rows, old);
}
