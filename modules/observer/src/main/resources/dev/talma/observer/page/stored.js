// @ts-check
// The stored actors of one type. The address has the type, the beginning of the names, and the page.

import { pending } from "./age.js";
import { actor, card, list, nothing, tag } from "./parts.js";
import { size } from "./store.js";
import { ago } from "./times.js";

const { a, button, code, div, input, label, span, strong } = tag;

/**
 * @typedef {import("./store.js").Group} Group
 * @typedef {import("./store.js").State} State
 * @typedef {import("./store.js").Act} Act
 * @typedef {{ type: string, label: string, name: string, find: string, after: string[] }} Place `find` filters the parked work. The list begins after the last name of `after`. The others lead back.
 */

const PAGE = 25;

const shown = {
  /** The part of the address after its `?`. */
  query: "",
  /** @type {Place} */
  place: { type: "", label: "", name: "", find: "", after: [] },
  node: "",
  /** @type {import("./store.js").Entries | import("./store.js").Failed | null} */
  entries: null,
  time: 0,
};

/**
 * The place of a list in the address.
 * @param {Partial<Place>} place
 */
export function storeAddress({ after = [], ...texts }) {
  const pairs = [...Object.entries(texts).filter(([, text]) => text !== ""), ...after.map((name) => ["after", name])];
  return pairs.length === 0 ? "store" : `store?${new URLSearchParams(pairs)}`;
}

/** @param {string} query the part of the address after its `?` */
export function readStorePlace(query) {
  if (query === shown.query) return;
  const given = new URLSearchParams(query);
  const place = { type: given.get("type") ?? "", label: given.get("label") ?? "", name: given.get("name") ?? "", find: given.get("find") ?? "", after: given.getAll("after") };
  Object.assign(shown, { query, place, entries: null });
}

/** The id of the parked item to which a link has led; null if there is none. */
export const linkedParkedId = () => new URLSearchParams(shown.query).get("parked");

export const parkedFilter = () => shown.place.find;

export function forgetStoredActors() {
  shown.entries = null;
}

/**
 * Without a type in the address, the first group is listed.
 * @param {Group[]} groups
 * @returns {Place}
 */
const chosen = ([first]) => (shown.place.type === "" && first !== undefined ? { ...shown.place, type: first.actorType, label: first.label ?? "" } : shown.place);

/**
 * @param {Act["ask"]} ask
 * @param {string} node
 * @param {Group[]} groups
 */
export async function lookAtStoredActors(ask, node, groups) {
  const { query } = shown;
  const { type: actorType, label: group, name, after } = chosen(groups);
  if (actorType === "") return;
  const page = { actorType, after: after.at(-1) ?? "", count: PAGE };
  const prefix = name.trim();
  const entries = await ask(prefix === "" ? { type: "StoredActors", label: group || null, ...page } : { type: "StoredByName", prefix, ...page }, node);
  if (query === shown.query) Object.assign(shown, { node, entries, time: Date.now() });
}

let typed = 0;

/**
 * Puts what the operator types into the address, without an entry in the history.
 * @param {State} state
 * @param {Act} act
 * @param {Partial<Place>} changed
 */
export function typeInto(state, act, changed) {
  state.place = storeAddress({ ...shown.place, ...changed });
  history.replaceState(null, "", [`#${state.place}`, ...location.hash.split("/").slice(1)].join("/"));
  readStorePlace(state.place.split("?")[1] ?? "");
  clearTimeout(typed);
  typed = setTimeout(act.refresh, 200);
  act.show();
}

/**
 * @param {State} state
 * @param {Act} act
 * @param {Group[]} groups
 * @param {boolean} hasWorkflows
 */
export function storedActors(state, act, groups, hasWorkflows) {
  const place = chosen(groups);
  const goTo = (/** @type {Partial<Place>} */ changed) => () => (location.hash = storeAddress({ ...place, ...changed }));
  const onInput = (/** @type {{ target: HTMLInputElement }} */ { target }) => typeInto(state, act, { ...place, name: target.value, after: [] });
  const chip = (/** @type {Group} */ group) =>
    button(
      {
        key: `${group.actorType} ${group.label}`,
        class: "chip",
        "aria-pressed": group.actorType === place.type && (group.label ?? "") === place.label,
        onClick: goTo({ type: group.actorType, label: group.label ?? "", after: [] }),
      },
      group.actorType,
      group.label === null ? null : span({ class: `state phase ${group.label.toLowerCase()}` }, group.label.toLowerCase()),
      strong(null, size(group)),
    );
  const { entries } = shown;
  const last = entries?.type === "Entries" && entries.hasMore ? entries.entries.at(-1) : undefined;
  const content = card(
    "Stored actors",
    ["whether or not they run", hasWorkflows ? [". ", a({ class: "link", href: "#workflows" }, "Show the workflows")] : null],
    groups.length === 0
      ? nothing(hasWorkflows ? "The store has only workflows." : "The store has no actors.")
      : [div({ class: "chips" }, groups.map(chip)), div({ class: "filters" }, label(null, "Name begins with", input({ name: "prefix", value: place.name, onInput }))), rows(state, place)],
    place.after.length > 0 ? button({ class: "plain", onClick: goTo({ after: place.after.slice(0, -1) }) }, "← Back") : null,
    last === undefined ? null : button({ class: "plain", onClick: goTo({ after: [...place.after, last.name] }) }, "Next →"),
  );
  return div({ class: entries === null ? "stored-actors" : "stored-actors loaded", tabindex: -1 }, content);
}

/**
 * @param {State} state
 * @param {Place} place
 */
function rows(state, { type, name, after }) {
  const { entries } = shown;
  if (entries === null) return pending();
  if (entries.type === "Failed") return nothing(entries.reason);
  if (entries.entries.length > 0) return actorList(state, shown.node, entries.entries, shown.time);
  return nothing(name.trim() === "" || after.length > 0 ? "This list is empty now." : `No stored actor of the type ${type} has a name that begins with “${name.trim()}”. Upper and lower case differ.`);
}

/**
 * @param {State} state
 * @param {string} node
 * @param {import("./store.js").Entry[]} entries
 * @param {number} readAt
 */
export const actorList = (state, node, entries, readAt) =>
  list(
    [["Actor", "main"], ["State", "wide"], ["Changed", "number minor"]],
    entries.map((entry) => ({
      key: entry.path,
      cells: [actor(state, node, entry.path), code(null, entry.summary), entry.age === null ? "" : ago(entry.age, readAt)],
    })),
  );
