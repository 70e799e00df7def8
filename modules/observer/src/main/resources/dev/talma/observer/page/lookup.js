// @ts-check
// The stored workflows, actors and parked work that match the text of the search box.

import { parkedList } from "./parked.js";
import { count, tag } from "./parts.js";
import { storeNode } from "./store.js";
import { actorList, storeAddress } from "./stored.js";
import { workflowList } from "./workflows.js";

const { a, div, p } = tag;

/**
 * @typedef {import("./store.js").State & { text: string }} State
 * @typedef {{ type: "Entries", entries: import("./store.js").Entry[], hasMore: boolean } | import("./store.js").Failed} Found
 */

/** A search is repeated only after so many times its duration. */
const REST = 20;

const MAX_REST = 60_000;
const MAX_OF_TYPE = 10;
const MAX_PARKED = 3;

/** @type {{ text: string, node: string, found: Found, actors: Found, parked: import("./parked.js").ParkedWork | import("./store.js").Failed, time: number, restsUntil: number } | null} */
let shown = null;

/**
 * @param {State} state
 * @param {import("./store.js").Act} act
 */
export async function lookUpInStore(state, { ask }) {
  const { text } = state;
  const node = storeNode(state);
  const begin = Date.now();
  if (node === undefined || (shown?.text === text && begin < shown.restsUntil)) return;
  const questions = [{ type: "SearchWorkflows", text }, { type: "StoredByName", prefix: text, after: "", count: MAX_OF_TYPE }, { type: "SearchParked", text, count: MAX_PARKED }];
  const [found, actors, parked] = await Promise.all(questions.map((question) => ask(question, node)));
  // A failure may have waited for a timeout, which says nothing about the cost of the search.
  const hasFailed = [found, actors, parked].some(({ type }) => type === "Failed");
  if (text === state.text) shown = { text, node, found, actors, parked, time: Date.now(), restsUntil: hasFailed ? 0 : begin + Math.min(MAX_REST, REST * (Date.now() - begin)) };
}

/** Called after a change, so that the next look searches again. */
export function expireLookup() {
  if (shown !== null) shown.restsUntil = 0;
}

/**
 * @param {State} state
 * @param {import("./store.js").Act} act
 */
export function parkedWorkFound(state, act) {
  if (shown?.text !== state.text) return null;
  const { text, node, parked, time } = shown;
  if (parked.type === "Failed") return div({ class: "card parked-found" }, p({ class: "error" }, `The parked work cannot be searched: ${parked.reason}`));
  if (parked.items.length === 0 && !parked.isPartial) return null;
  const now = () => ({ items: shown?.parked.type === "ParkedWork" ? shown.parked.items : [], trouble: null });
  return div(
    { class: "card parked-found" },
    div({ class: "note" }, `${parked.hasMore || parked.isPartial ? "At least " : ""}${count(parked.items.length, "parked item", "parked items")} with “${text}” in the id, an actor or the error.`),
    parkedList(state, act, parked, text, { node, time, now }),
  );
}

/** @param {State} state */
export function storedActorsFound(state) {
  if (shown?.text !== state.text) return null;
  const { text, node, actors, time } = shown;
  if (actors.type === "Failed") return div({ class: "card stored" }, p({ class: "error" }, `The stored actors cannot be searched: ${actors.reason}`));
  const types = actors.entries.map(({ path }) => path.slice(1, path.indexOf(":")));
  const cut = actors.hasMore ? [...new Set(types)].filter((type) => types.filter((each) => each === type).length >= MAX_OF_TYPE) : [];
  const nameIn = (/** @type {string} */ type) => (text.replace(/^\//, "").startsWith(`${type}:`) ? text.slice(text.indexOf(":") + 1) : text);
  return div(
    { class: "card stored" },
    div({ class: "note" }, `${actors.hasMore ? "At least " : ""}${count(actors.entries.length, "stored actor", "stored actors")} whose name begins with “${text}”. Upper and lower case differ.`),
    actors.entries.length === 0 ? null : actorList(state, node, actors.entries, time),
    cut.map((type) => p({ key: type }, a({ class: "link", href: `#${storeAddress({ type, name: nameIn(type) })}` }, `Show all matches of the type ${type}`))),
  );
}

/** @param {State} state */
export function storedWorkflows(state) {
  if (shown?.text !== state.text) {
    const isUnknown = storeNode(state) === undefined && Object.values(state.nodes).some(({ type }) => type !== "Pulse");
    return isUnknown ? p({ class: "caution" }, "The store is not searched, because no node with a store answers.") : null;
  }
  const { text, node, found } = shown;
  return div(
    { class: "card lookup" },
    found.type === "Failed"
      ? p({ class: "error" }, `The stored workflows cannot be searched: ${found.reason}`)
      : [
          div({ class: "note" }, `${found.hasMore ? "At least " : ""}${count(found.entries.length, "stored workflow", "stored workflows")} with “${text}” in the name or as a key. Upper and lower case differ.`),
          found.entries.length === 0 ? null : workflowList(state, node, found.entries, shown.time),
          found.hasMore ? p({ class: "soft" }, "There may be more: the search reads only the first 5,000 names, unless a name begins with the text. The filters of ", a({ href: "#workflows" }, "Workflows"), " find all of them.") : null,
        ],
  );
}
