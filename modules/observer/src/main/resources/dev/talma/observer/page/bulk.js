// @ts-check
// Counts and changes all workflows that match a filter.

import { askOperator, askReason, thisPage } from "./dialog.js";
import { filter, inWords, NO_EXCEPTION, START } from "./filter.js";
import { changeAll } from "./mend.js";
import { count, number, tag } from "./parts.js";
import { ACTIONS } from "./workflow.js";

const { button, details, div, summary } = tag;

/**
 * @typedef {import("./store.js").Act} Act
 * @typedef {import("./filter.js").Fields} Fields
 * @typedef {import("./mend.js").ActorId} ActorId
 * @typedef {import("./mend.js").Mended} Mended
 * @typedef {import("./workflow.js").Remedy} Remedy
 * @typedef {{ fields: Fields, node: string, types: string[] }} Selection The types are those that can have a match.
 * @typedef {{ matches: number, byAction: Record<string, number>, isPartial: boolean }} Counts
 */

/** The buttons need only a lower bound of a large number. A confirmation counts further. */
const [MAX_FOR_BUTTONS, MAX_PAGES_FOR_BUTTONS, MAX_PAGES] = [10_000, 20, 100];

/** Only a journal tells whether a workflow takes these actions, and a count reads the journals only among few matches. */
const [NEED_JOURNALS, MAX_JOURNALS] = [["cancel", "start-over"], 100];

/** So many changes share a request. */
const BATCH = 50;

/** The other actions are in a menu. */
const USUAL = ["retry", "start-over", "cancel"];

/** @type {Record<string, string>} */
const SUFFIXES = { "start-over": "-again" };

/**
 * The numbers for the buttons; null if the node cannot count.
 * @param {Act["ask"]} ask
 * @param {Fields} fields
 * @param {string} node
 * @param {() => boolean} isWanted false after the filter has changed
 * @returns {Promise<Counts | null>}
 */
export async function countMatches(ask, fields, node, isWanted) {
  /** @type {Counts} */
  const counts = { matches: 0, byAction: {}, isPartial: true };
  for (let after = START, pages = 0; counts.isPartial && counts.matches < MAX_FOR_BUTTONS && pages < MAX_PAGES_FOR_BUTTONS && isWanted(); pages++) {
    const reply = await ask({ type: "CountByAction", filter: filter(fields), after }, node).catch(() => null);
    if (reply?.type !== "Counted") return null;
    counts.matches += reply.matches;
    for (const [action, more] of Object.entries(reply.byAction)) counts.byAction[action] = (counts.byAction[action] ?? 0) + more;
    counts.isPartial = reply.next !== null;
    after = reply.next;
  }
  return counts;
}

/**
 * A button such as "Retry 300".
 * @param {Act} act
 * @param {Selection} selection
 * @param {string} action
 * @param {string} size
 */
export const bulkButton = (act, selection, action, size) =>
  button(
    { key: action, class: action === "abandon" ? "danger whole" : "whole", title: ACTIONS[action].effect, onClick: () => changeMatches(act, selection, action) },
    `${ACTIONS[action].verb} ${size}`,
  );

/**
 * How many workflows a button would change, as far as that is known: "300", "10,000+", "up to 300" or "all".
 * @param {string} action
 * @param {Counts | null} counts
 */
function sizeOf(action, counts) {
  if (counts === null) return "all";
  const size = number(counts.byAction[action] ?? 0);
  if (NEED_JOURNALS.includes(action) && counts.matches > MAX_JOURNALS) return counts.isPartial ? "all" : `up to ${size}`;
  return counts.isPartial ? `${size}+` : size;
}

/**
 * @param {Act} act
 * @param {Selection} selection
 * @param {string[]} actions those that fit the phase of the filter
 * @param {Counts | null} counts
 */
export function bulkButtons(act, selection, actions, counts) {
  const { at, exception, phase } = selection.fields;
  const canStartOver = ["", "FAILED", "CANCELLED"].includes(phase);
  const all = [...(canStartOver ? ["start-over"] : []), ...actions]
    .filter((action) => action in ACTIONS && action !== "fork") // each fork needs its own override
    .filter((action) => action !== "skip-undo" || at === "" || at.startsWith("undo "))
    .filter((action) => action !== "retry" || exception !== NO_EXCEPTION || ["", "STUCK"].includes(phase))
    .filter((action) => counts === null || counts.isPartial || counts.byAction[action] > 0);
  const offer = (/** @type {string} */ action) => bulkButton(act, selection, action, sizeOf(action, counts));
  const rare = all.filter((action) => !USUAL.includes(action));
  return [
    USUAL.filter((action) => all.includes(action)).map(offer),
    rare.length === 0 ? null : details({ key: "menu", class: "menu" }, summary(null, "More actions"), div({ class: "actions" }, rare.map(offer))),
  ];
}

/**
 * @param {Act} act
 * @param {Selection} selection
 * @param {string} action
 */
async function changeMatches(act, selection, action) {
  const { title, verb, effect, question, caveat } = ACTIONS[action];
  const fields = [
    ...(question === undefined ? [] : [{ name: "step", label: question, isRequired: true }]),
    ...(action in SUFFIXES ? [{ name: "suffix", label: "Each new workflow gets the name of its origin, and this suffix", value: SUFFIXES[action], isRequired: true }] : []),
  ];
  const given = fields.length === 0 ? {} : await askOperator(act, { title, text: effect, fields, confirm: "Continue" });
  if (given === null) return;
  const remedy = { action, step: given.step ?? "", suffix: given.suffix?.trimEnd() ?? "" };
  const what = `${title}${remedy.step ? ` "${remedy.step}"` : ""}, for all ${inWords(selection.fields)}`;
  const isHere = thisPage();
  const first = await extent(act, selection, remedy, null);
  if (!isHere()) return;
  if (first.counted?.size === 0) return void askOperator(act, { title: `${what}: nothing to change`, text: first.text });
  let [shown, allowed] = [first, first.counted];
  const renew = async () => {
    const next = await extent(act, selection, remedy, allowed);
    if (allowed !== null && next.counted === null) throw new Error(next.text);
    [shown, allowed] = [next, allowed ?? next.counted];
  };
  const now = () => ({
    text: `${shown.text}${shown.counted === null ? "" : " It changes no other workflow, and none that has stopped matching or rejects the action."} ${effect}`,
    confirm: `${verb} ${shown.size}`,
    obstacle: shown.counted?.size === 0 ? "None of the counted workflows matches any more." : null,
  });
  const reason = await askReason(act, { title: `${what}?`, now, renew, isDangerous: action !== "retry" });
  if (reason === null) return;
  const { counted } = shown;
  await changeAll(act, what, counted === null ? allMatches(act, selection, remedy, reason) : countedMatches(act, selection, remedy, reason, counted), caveat);
}

/** @param {ActorId} workflow */
const keyOf = ({ type, name }) => `${type}:${name}`;

/**
 * Asks for the next workflows that a remedy would change.
 * @param {Act} act
 * @param {Selection} selection
 * @param {Remedy} remedy
 * @param {ActorId} after
 */
const countAfter = (act, { fields, node }, remedy, after) =>
  act.ask({ type: "CountMatches", filter: filter(fields), after, remedy }, node).catch((failure) => ({ type: "Failed", reason: failure.message }));

/**
 * Says how many workflows a remedy would change now. `counted` has their keys; it is null if they are not all known.
 * @param {Act} act
 * @param {Selection} selection
 * @param {Remedy} remedy
 * @param {Set<string> | null} allowed the keys of the first count. A dialog takes no later match, so "Cancel 2" cannot turn
 *   into "Cancel 22" just before the click
 */
async function extent(act, selection, remedy, allowed) {
  let [total, revived, leftOut, later] = [0, 0, 0, 0];
  /** @type {Set<string>} */
  const keys = new Set();
  const sums = () => {
    const cancelled = revived > 0 ? ` Cancelled among them, which would run again: ${later > 0 ? "up to " : ""}${revived}.` : "";
    const newer = later > 0 ? ` Left out, because they have come to match since this dialog opened: ${number(later)}.` : "";
    const unconfirmed = leftOut > 0 ? ` Left out, because each needs a confirmation on its own page: ${number(leftOut)}.` : "";
    const ownWork = remedy.suffix ? " Workflows that this suffix has made are left out; another suffix includes them." : "";
    return `${count(total, "workflow", "workflows")}.${cancelled}${unconfirmed}${newer}${ownWork}`;
  };
  for (let after = START, pages = 0; after; pages++) {
    if (pages === MAX_PAGES) return { size: `${number(total)}+`, text: `This is tried on at least ${sums()}`, counted: null };
    const reply = await countAfter(act, selection, remedy, after);
    if (reply.type === "Failed") return { size: "all", text: `Their number is unknown: ${reply.reason}.`, counted: null };
    /** @type {string[]} */
    const taken = reply.counted.map(keyOf).filter((/** @type {string} */ key) => allowed?.has(key) ?? true);
    for (const key of taken) keys.add(key);
    const newcomers = reply.counted.length - taken.length;
    later += newcomers;
    total += reply.done - newcomers;
    revived += reply.revived;
    leftOut += reply.refusals.length;
    after = reply.next;
  }
  return { size: number(total), text: `This changes ${total > 0 ? "up to " : ""}${sums()}`, counted: keys.size === total ? keys : null };
}

/**
 * Changes the counted workflows that still match. One that has come to match since the count stays as it is.
 * @param {Act} act
 * @param {Selection} selection
 * @param {Remedy} remedy
 * @param {string} reason
 * @param {Set<string>} counted
 * @returns {AsyncIterable<Mended | import("./store.js").Failed>}
 */
async function* countedMatches(act, selection, remedy, reason, counted) {
  const left = new Set(counted);
  for (let after = START; after && left.size > 0; ) {
    const reply = await countAfter(act, selection, remedy, after);
    if (reply.type === "Failed") return yield reply;
    /** @type {ActorId[]} */
    const due = reply.counted.filter((/** @type {ActorId} */ each) => left.delete(keyOf(each)));
    for (const actorType of new Set(due.map((each) => each.type))) {
      const ofType = due.filter((each) => each.type === actorType);
      for (let from = 0; from < ofType.length; from += BATCH) {
        yield await act.mend(actorType, { type: "Listed", workflows: ofType.slice(from, from + BATCH), remedy }, reason);
      }
    }
    after = reply.next;
  }
  yield { type: "Mended", done: 0, refusals: [], next: null, gone: left.size };
}

/**
 * Changes all that match when their turn comes. Goes type by type, because only a node that knows a type can change its workflows.
 * @param {Act} act
 * @param {Selection} selection
 * @param {Remedy} remedy
 * @param {string} reason
 */
async function* allMatches(act, { fields, types }, remedy, reason) {
  for (const actorType of fields.actorType === "" ? types : [fields.actorType]) {
    for (let after = START; after; ) {
      const change = { type: "Matches", filter: filter({ ...fields, actorType }), after, remedy };
      const reply = await act.mend(actorType, change, reason);
      yield reply;
      after = reply.next;
    }
  }
}
