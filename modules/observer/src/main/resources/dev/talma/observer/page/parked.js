// @ts-check
// Shows parked work, and says why it is parked.

import { askReason } from "./dialog.js";
import { changeOne } from "./mend.js";
import { actor, brief, count, date, sentence, shownPath, stackTrace, tag } from "./parts.js";
import { storeNode } from "./store.js";
import { linkedParkedId, storeAddress } from "./stored.js";
import { ago } from "./times.js";
import { formatted } from "./values.js";

const { a, article, button, code, div, li, p, pre, span, ul } = tag;

/**
 * @typedef {import("./store.js").State} State
 * @typedef {import("./store.js").Act} Act
 * @typedef {import("./store.js").Parked} Parked
 * @typedef {{ type: "ParkedWork", items: Parked[], hasMore: boolean, isPartial: boolean }} ParkedWork
 * @typedef {{ node: string, time: number, now: () => { items: Parked[], trouble: string | null } }} Source Where and when a list was read, and
 *   what it has now.
 */

const PARTLY_DONE = "Partly done: a retry repeats the changes that the actor has stored.";
export const PARTIAL_SEARCH = "The search has read only the first 5,000 parked items. A whole id, or an actor with its type, finds the others.";

/** The causes come from the store, so the page asks for them less often than for the load. */
const PAUSE = 6000;
const MAX_CAUSES = 3;
const MAX_PARKED = 100;

/** The work that was parked first. */
const known = { time: 0, parked: /** @type {import("./store.js").Parked[]} */ ([]) };

/**
 * @param {import("./store.js").State} state
 * @param {import("./store.js").Act} act
 */
export async function lookAtParkedWork(state, act) {
  const node = storeNode(state);
  if (node === undefined || Date.now() - known.time < PAUSE) return;
  const { parked } = await act.ask({ type: "Inventory", parked: MAX_PARKED }, node);
  Object.assign(known, { time: Date.now(), parked: parked ?? known.parked });
}

/**
 * The most frequent errors of the parked work of a type; nothing if the page knows none.
 * @param {string} actorType
 */
export function parkedCauses(actorType) {
  const texts = known.parked.filter(({ receiver }) => receiver.startsWith(`/${actorType}:`)).map(({ error }) => error);
  if (texts.length === 0) return null;
  const counted = [...new Set(texts)].map((text) => ({ text, times: texts.filter((each) => each === text).length }));
  counted.sort((one, other) => other.times - one.times);
  const further = counted.length - MAX_CAUSES;
  return ul(
    { class: "causes" },
    counted.slice(0, MAX_CAUSES).map(({ text, times }) =>
      li({ key: text }, span({ class: "cause error" }, brief(text)), span({ class: "note" }, ` ${times} of ${texts.length} checked`))),
    further > 0 ? li({ class: "soft" }, count(further, "further cause", "further causes")) : null,
  );
}

/**
 * @param {State} state
 * @param {Act} act
 * @param {Parked} work
 * @param {Source} source
 */
export function parkedItem(state, act, work, { node, time, now: current }) {
  const { signal } = work;
  const from = work.sender === null || work.sender === work.receiver ? "" : ` from ${shownPath(work.sender)}`;
  const kind = signal ? `signal ${signal.messageClass} with the id "${signal.id}"` : work.sender === null ? `reminder "${work.reminder}"` : work.isCancellation ? "cancellation" : "message";
  const contents = signal ? formatted(signal.json) : work.isCancellation ? undefined : work.message;
  const change = (/** @type {"Retry" | "Discard"} */ verb, /** @type {string} */ effect) => async () => {
    const what = `${verb} the parked ${kind}${from} for ${shownPath(work.receiver)}`;
    const text = `It was parked at ${date(time - work.age)}. Its error: ${sentence(brief(work.error))}\n${effect}`;
    const now = () => {
      const { items, trouble } = current();
      return { obstacle: trouble ?? (items.some(({ id }) => id === work.id) ? null : "This item is no longer in the list of parked work.") };
    };
    const reason = await askReason(act, { title: `${what}?`, quote: contents, text, now, confirm: verb, isDangerous: verb === "Discard" });
    const question = { type: "Intervene", action: verb.toUpperCase(), actorType: work.actorType, name: work.id, reason };
    if (reason !== null) await changeOne(act, what, () => act.ask(question, storeNode(state, work.actorType)));
  };
  const retry = change("Retry", `It leaves this list for new attempts, and is parked again if they fail.${work.isPartlyDone ? ` ${PARTLY_DONE}` : ""}`);
  const discard = change("Discard", "It is deleted permanently. This cannot be undone.");
  return article(
    { key: work.id, class: work.id === linkedParkedId() ? "parked linked" : "parked" },
    div(
      { class: "about" },
      p(
        null,
        actor(state, node, work.receiver),
        span(
          { class: "note" },
          work.sender === null ? ["reminder ", code(null, work.reminder)] : kind,
          work.sender === null || from === "" ? null : [" from ", actor(state, node, work.sender)],
          " · parked ",
          ago(work.age, time),
          work.attempts === 0 ? null : `, after ${count(work.attempts, "attempt", "attempts")}`,
        ),
      ),
      p({ class: "cause error" }, work.error),
      work.isPartlyDone ? p({ class: "caution" }, PARTLY_DONE) : null,
      stackTrace(work.trace),
      contents === undefined ? null : pre(null, contents),
      p({ class: "soft id" }, work.id),
    ),
    state.control
      ? div({ class: "actions" }, button({ onClick: retry }, "Retry"), button({ class: "danger", onClick: discard }, "Discard"))
      : null,
  );
}

/**
 * The parked work of an actor, or the matches of a search.
 * @param {State} state
 * @param {Act} act
 * @param {ParkedWork} found
 * @param {string} find the filter that lists all of it
 * @param {Source} source
 */
export const parkedList = (state, act, { items, hasMore, isPartial }, find, source) => [
  items.map((work) => parkedItem(state, act, work, source)),
  hasMore ? p(null, a({ class: "link", href: `#${storeAddress({ find })}` }, "Show more parked work")) : null,
  isPartial ? p({ class: "soft" }, PARTIAL_SEARCH) : null,
];
