// @ts-check
// What the store keeps: parked work, stored actors and reminders.

import { actionList } from "./actions.js";
import { aged, pending } from "./age.js";
import { askOperator, askReason, thisPage } from "./dialog.js";
import { jobs } from "./jobs.js";
import { changeAll } from "./mend.js";
import { PARTIAL_SEARCH, parkedItem } from "./parked.js";
import { actor, card, count, list, nothing, number, pathOf, tag } from "./parts.js";
import { forgetStoredActors, linkedParkedId, lookAtStoredActors, parkedFilter, storedActors, typeInto } from "./stored.js";
import { due, repeats } from "./times.js";

const { article, button, code, div, input, label, p, strong, wbr } = tag;

/**
 * @typedef {{ actorType: string, label: string | null, count: number }} Group
 * @typedef {{ key: string, message: string, left: number, period: number | null, due?: string | null, schedule?: string | null }} Alarm
 * @typedef {{ id: string, actorType: string, receiver: string, sender: string | null, reminder: string | null,
 *   message: string, error: string, attempts: number, isPartlyDone: boolean, age: number, trace: string | null,
 *   signal?: { messageClass: string, id: string, json: string } | null, isCancellation?: boolean | null }} Parked
 * @typedef {{ id: string, actorType: string, receiverType: string, isPartlyDone: boolean }} ParkedId
 * @typedef {{ path: string, name: string, label: string | null, summary: string, age: number | null, call?: string | null, callAge?: number | null }} Entry
 * @typedef {{ type: "Failed", reason: string, isFinal?: boolean }} Failed
 * @typedef {{ type: "Inventory", groups: Group[], parked: Parked[], hasMoreParked: boolean,
 *   reminders: { path: string, reminder: Alarm }[], actions: import("./actions.js").Action[], jobs: import("./jobs.js").Job[],
 *   hasMoreReminders: boolean, hasMoreActions: boolean }} Inventory
 * @typedef {{ type: "Entries", entries: Entry[], hasMore: boolean }} Entries
 * @typedef {{ type: string, hasStore?: boolean, durableTypes?: string[], steps?: Record<string, import("./workflow.js").Running> }} Pulse
 * @typedef {{ view: string, place: string, control: boolean, nodes: Record<string, Pulse>, cluster: { self: string } | null }} State
 * @typedef {{ refresh: () => Promise<void>, reload: () => Promise<void>, show: () => void, ask: (question: object, node: string | undefined) => Promise<any>,
 *   mend: (actorType: string, change: object, reason?: string) => Promise<any> }} Act
 */

const PAGE = 25;
const BATCH = 50;
const MAX_ROWS = 1000;
/** A search is repeated only after so many times its duration. */
const REST = 20;
const MOST_COUNTED = 10_000;
export const OPEN = ["RUNNING", "WAITING", "STUCK"];
const ENDED = ["DONE", "FAILED", "CANCELLED", "ABANDONED"];

/** @param {Group} group */
const isOfWorkflows = ({ label }) => [...OPEN, ...ENDED].includes(label ?? "");

/** What this view shows. */
const shown = {
  node: "",
  /** @type {Inventory | Failed | null} */
  inventory: null,
  time: 0,
  /** @type {string | null} Why no newer inventory has come. */
  trouble: null,
  /** @type {{ text: string, count: number, found: import("./parked.js").ParkedWork | Failed, time: number, restsUntil: number } | null} The parked work that matches the filter. */
  matches: null,
  parked: PAGE,
  reminders: PAGE,
  actions: PAGE,
};

/**
 * The node that answers for the store: if possible, one that knows a type, and the node of the page.
 * @param {State} state
 * @param {string} [actorType]
 * @returns {string | undefined}
 */
export function storeNode(state, actorType = "") {
  const rank = (/** @type {string} */ node) =>
    (state.nodes[node].durableTypes?.includes(actorType) ? 2 : 0) + (node === state.cluster?.self ? 1 : 0);
  return Object.keys(state.nodes)
    .filter((node) => state.nodes[node].hasStore)
    .sort((one, other) => rank(other) - rank(one))[0];
}

/** Called when this view is opened. What it showed at the last visit may be long out of date. */
export function forgetStore() {
  shown.inventory = null;
  shown.matches = null;
  forgetStoredActors();
}

/**
 * Asks for everything that this view shows.
 * @param {State} state
 * @param {Act} act
 */
export async function lookAtStore(state, { ask }) {
  const node = storeNode(state);
  const question = { type: "Inventory", parked: shown.parked, reminders: shown.reminders, actions: shown.actions, linked: linkedParkedId() };
  /** @type {Inventory | Failed} */
  const inventory = node === undefined ? { type: "Failed", reason: "No node with a store answers." } : await ask(question, node);
  if (inventory.type === "Failed" && shown.inventory?.type === "Inventory") shown.trouble = `The store cannot be read: ${inventory.reason}`;
  else Object.assign(shown, { node, inventory, time: Date.now(), trouble: null });
  if (inventory.type === "Failed" || node === undefined) return;
  await Promise.all([lookAtStoredActors(ask, node, inventory.groups.filter((group) => !isOfWorkflows(group))), lookAtMatches(ask, node)]);
}

/**
 * @param {Act["ask"]} ask
 * @param {string} node
 */
async function lookAtMatches(ask, node) {
  const [text, count, begin] = [parkedFilter().trim(), shown.parked, Date.now()];
  if (text === "" || (shown.matches?.text === text && shown.matches.count === count && begin < shown.matches.restsUntil)) return;
  const found = await ask({ type: "SearchParked", text, count }, node);
  const time = Date.now();
  if (text === parkedFilter().trim()) shown.matches = { text, count, found, time, restsUntil: found.type === "Failed" ? 0 : begin + REST * (time - begin) };
}

/** Called after a change, so that the next look searches again. */
export function expireMatches() {
  if (shown.matches !== null) shown.matches.restsUntil = 0;
}

/**
 * Continues a list that is cut; nothing if it is whole.
 * @param {Act} act
 * @param {"parked" | "reminders" | "actions"} name
 * @param {boolean | null | undefined} hasMore
 */
function more(act, name, hasMore) {
  const onClick = () => {
    shown[name] += PAGE;
    return act.refresh();
  };
  if (!hasMore) return null;
  return shown[name] < MAX_ROWS ? button({ class: "plain", onClick }, "Show more") : p({ class: "soft" }, `These are the first ${number(MAX_ROWS)}. talma-cli lists more.`);
}

/**
 * @param {State} state
 * @param {Act} act
 */
export function store(state, act) {
  const { inventory } = shown;
  if (inventory === null) return card("Store", null, pending());
  if (inventory.type === "Failed") {
    return article({ class: "trouble bad" }, p(null, strong(null, "The store cannot be read")), p(null, inventory.reason));
  }
  const link = (/** @type {import("./actions.js").Action} */ action) => (action.what === "" || action.verb === "release-retries" ? null : actor(state, shown.node, pathOf(action.actor)));
  const actions = inventory.actions.length === 0 ? null : card("Last actions of operators", null, actionList(inventory.actions, link), more(act, "actions", inventory.hasMoreActions));
  const { groups } = inventory;
  return aged(
    shown.trouble === null ? null : { reason: shown.trouble, time: shown.time },
    parkedWork(state, act, inventory),
    storedActors(state, act, groups.filter((group) => !isOfWorkflows(group)), groups.some(isOfWorkflows)),
    unknownTypes(state, groups),
    jobs(state, act, inventory.jobs, shown.time),
    reminders(state, act, inventory),
    actions,
  );
}

// --- parked work

/**
 * @param {State} state
 * @param {Act} act
 * @param {Inventory} inventory
 */
function parkedWork(state, act, { parked, hasMoreParked }) {
  const receivers = [...new Set(parked.map(({ receiver }) => receiver.slice(1, receiver.indexOf(":"))))];
  const retry = (/** @type {string} */ type) => {
    const what = `Retry all parked work${type && ` for ${type}`}`;
    const onClick = async () => {
      const isHere = thisPage();
      const all = await allParked(act, type).catch((failure) => (isHere() ? askOperator(act, { title: "The parked work cannot be listed", text: failure.message }) : null));
      if (!Array.isArray(all) || !isHere()) return;
      let left = all;
      const renew = async () => {
        const ids = new Set((await allParked(act, type)).map(({ id }) => id));
        left = all.filter(({ id }) => ids.has(id));
      };
      const now = () => {
        const items = left.filter((work) => !work.isPartlyDone).length;
        const text = `This retries ${count(items, "item", "items")}. Partly done work stays parked, and so does work that was parked after this dialog opened.`;
        return { text, confirm: `Retry ${number(items)}`, obstacle: items === 0 ? "No item is left that this action can retry." : null };
      };
      const reason = await askReason(act, { title: `${what}?`, now, renew });
      if (reason !== null) await changeAll(act, what, retries(act, left, reason));
    };
    const listed = parked.filter((work) => !work.isPartlyDone && (type === "" || work.receiver.startsWith(`/${type}:`))).length;
    return button({ onClick }, `Retry all ${number(listed)}${hasMoreParked ? "+" : ""}${type && ` for ${type}`}`);
  };
  const isFiltered = parkedFilter().trim() !== "";
  const onInput = (/** @type {{ target: HTMLInputElement }} */ { target }) => typeInto(state, act, { find: target.value });
  const now = () => ({ items: shown.inventory?.type === "Inventory" ? shown.inventory.parked : [], trouble: shown.trouble });
  const all = () => [
    parked.length > 0 && state.control ? div({ class: "actions all" }, retry(""), receivers.length > 1 || hasMoreParked ? receivers.map(retry) : null) : null,
    linkedParkedId() === null || parked.some(({ id }) => id === linkedParkedId()) ? null : p({ class: "caution" }, "The linked item is not in this list. It may have been retried or discarded."),
    parked.length === 0 ? nothing("No message and no reminder is parked.") : parked.map((work) => parkedItem(state, act, work, { node: shown.node, time: shown.time, now })),
    more(act, "parked", hasMoreParked),
  ];
  return card(
    "Parked work",
    parked.length > 0 && !state.control ? "This page only looks. To retry, you need the right of control, or talma-cli" : null,
    parked.length === 0 && parkedFilter() === "" ? null : div({ class: "filters" }, label(null, "Id, actor or error contains", input({ name: "find", value: parkedFilter(), onInput }))),
    isFiltered ? matchingWork(state, act) : all(),
  );
}

/**
 * @param {State} state
 * @param {Act} act
 */
function matchingWork(state, act) {
  if (shown.matches?.text !== parkedFilter().trim()) return pending("Searching…");
  const { found, time } = shown.matches;
  if (found.type === "Failed") return p({ class: "error" }, `The parked work cannot be searched: ${found.reason}`);
  const now = () => ({ items: shown.matches?.found.type === "ParkedWork" ? shown.matches.found.items : [], trouble: shown.trouble });
  return [
    found.items.length === 0 ? nothing("No parked work matches. Upper and lower case differ.") : found.items.map((work) => parkedItem(state, act, work, { node: shown.node, time, now })),
    found.isPartial ? p({ class: "soft" }, PARTIAL_SEARCH) : null,
    more(act, "parked", found.hasMore),
  ];
}

/**
 * The list is complete before the first retry, because failing work is parked again.
 * @param {Act} act
 * @param {string} receiverType the empty text for all types
 */
async function allParked(act, receiverType) {
  /** @type {Map<string, ParkedId>} */
  const found = new Map();
  for (let after = ""; after !== undefined; ) {
    const reply = await act.ask({ type: "ParkedIds", after }, shown.node);
    if (reply.type === "Failed") throw new Error(reply.reason);
    for (const work of reply.items) found.set(work.id, work);
    after = reply.items.at(-1)?.id;
  }
  return [...found.values()].filter((work) => receiverType === "" || work.receiverType === receiverType);
}

/**
 * @param {Act} act
 * @param {ParkedId[]} all
 * @param {string} reason
 */
async function* retries(act, all, reason) {
  yield { type: "Mended", done: 0, refusals: all.filter((work) => work.isPartlyDone).map(({ id }) => `The work ${id} is partly done. Retry it by itself`) };
  for (const actorType of new Set(all.map((work) => work.actorType))) {
    const ids = all.filter((work) => work.actorType === actorType && !work.isPartlyDone).map(({ id }) => id);
    for (let from = 0; from < ids.length; from += BATCH) {
      yield await act.mend(actorType, { type: "RetryParked", actorType, ids: ids.slice(from, from + BATCH) }, reason);
    }
  }
}

// --- types

/**
 * Names the open workflows whose type no node has registered, as after a rename. A node that does not answer may have the type,
 * and a process without durable types only sends or looks.
 * @param {State} state
 * @param {Group[]} groups
 */
export function unknownTypes(state, groups) {
  const nodes = Object.values(state.nodes);
  const known = new Set(nodes.flatMap((node) => node.durableTypes ?? []));
  const open = groups.filter((group) => !known.has(group.actorType) && OPEN.includes(group.label ?? ""));
  if (open.length === 0 || known.size === 0 || nodes.some((node) => node.durableTypes === undefined)) return null;
  return card(
    "Open workflows of unregistered types",
    "If a type was renamed, register its former name until these workflows have ended. The types of another service need no action",
    list(
      [["Type", "main"], ["Phase", "words"], ["Workflows", "number"]],
      open.map((group) => ({
        key: `${group.actorType} ${group.label}`,
        cells: [group.actorType, group.label?.toLowerCase() ?? "", size(group)],
      })),
    ),
  );
}

/** @param {Group} group */
export const size = (group) => `${number(group.count)}${group.count >= MOST_COUNTED ? "+" : ""}`;

// --- reminders

/**
 * JSON whose lines may break after a comma.
 * @param {string} text
 */
export const json = (text) => code(null, text.split(/(?<=,)/).map((part) => [part, wbr(null)]));

/**
 * @param {State} state
 * @param {Act} act
 * @param {Inventory} inventory
 */
const reminders = (state, act, inventory) =>
  card(
    "Next reminders",
    inventory.hasMoreReminders ? `the first ${inventory.reminders.length}` : null,
    inventory.reminders.length === 0
      ? nothing("No actor has a reminder.")
      : div({ class: "reminders" }, list(
          [["Actor", "words"], ["Key", "whole"], ["Message", "words minor"], ["Every", "words"], ["Due", "number"]],
          inventory.reminders.map(({ path, reminder }) => ({
            key: `${path} ${reminder.key}`,
            cells: [
              actor(state, shown.node, path),
              code(null, reminder.key),
              json(reminder.message),
              repeats(reminder),
              inventory.jobs.some((job) => job.isPaused && path === `/${job.name}:job` && reminder.key === job.name) ? "paused" : due(reminder, shown.time),
            ],
          })),
        )),
    more(act, "reminders", inventory.hasMoreReminders),
  );
