// @ts-check
// What the store keeps: parked work, stored actors and reminders.

import { actionList } from "./actions.js";
import { aged, pending } from "./age.js";
import { askOperator, askReason } from "./dialog.js";
import { jobs } from "./jobs.js";
import { changeAll, changeOne } from "./mend.js";
import { actor, brief, card, count, date, list, nothing, number, pathOf, shownPath, stackTrace, tag } from "./parts.js";
import { forgetStoredActors, linkedParkedId, lookAtStoredActors, storedActors } from "./stored.js";
import { ago, due, repeats } from "./times.js";
import { formatted } from "./values.js";

const { article, button, code, div, p, pre, span, strong, wbr } = tag;

/**
 * @typedef {{ actorType: string, label: string | null, count: number }} Group
 * @typedef {{ key: string, message: string, left: number, period: number | null, due?: string | null, schedule?: string | null }} Alarm
 * @typedef {{ id: string, actorType: string, receiver: string, sender: string | null, reminder: string | null,
 *   message: string, error: string, attempts: number, isPartlyDone: boolean, age: number, trace: string | null,
 *   signal?: { messageClass: string, id: string, json: string } | null }} Parked
 * @typedef {{ id: string, actorType: string, receiverType: string, isPartlyDone: boolean }} ParkedId
 * @typedef {{ path: string, name: string, label: string | null, summary: string, age: number | null, call?: string | null, callAge?: number | null }} Entry
 * @typedef {{ type: "Failed", reason: string }} Failed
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
const PARTLY_DONE = "Partly done: a retry repeats the changes that the actor has stored.";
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
  await lookAtStoredActors(ask, node, inventory.groups.filter((group) => !isOfWorkflows(group)));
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
      const all = await allParked(act, type).catch((failure) => askOperator(act, { title: "The parked work cannot be listed", text: failure.message }));
      if (!Array.isArray(all)) return;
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
  return card(
    "Parked work",
    parked.length > 0 && !state.control ? "This page only looks. To retry, you need the right of control, or talma-cli" : null,
    parked.length > 0 && state.control ? div({ class: "actions all" }, retry(""), receivers.length > 1 || hasMoreParked ? receivers.map(retry) : null) : null,
    linkedParkedId() === null || parked.some(({ id }) => id === linkedParkedId()) ? null : p({ class: "caution" }, "The linked item is not in this list. It may have been retried or discarded."),
    parked.length === 0 ? nothing("No message and no reminder is parked.") : parked.map((work) => parkedItem(state, act, work)),
    more(act, "parked", hasMoreParked),
  );
}

/**
 * @param {State} state
 * @param {Act} act
 * @param {Parked} work
 */
function parkedItem(state, act, work) {
  const { signal } = work;
  const from = work.sender === null || work.sender === work.receiver ? "" : ` from ${shownPath(work.sender)}`;
  const kind = signal ? `signal ${signal.messageClass} with the id "${signal.id}"` : work.sender === null ? `reminder "${work.reminder}"` : "message";
  const contents = signal ? formatted(signal.json) : work.message;
  const change = (/** @type {"Retry" | "Discard"} */ verb, /** @type {string} */ effect) => async () => {
    const what = `${verb} the parked ${kind}${from} for ${shownPath(work.receiver)}`;
    const text = `It was parked at ${date(shown.time - work.age)}, after ${brief(work.error).replace(/\.$/, "")}. ${effect}`;
    const isGone = () => shown.inventory?.type === "Inventory" && !shown.inventory.parked.some(({ id }) => id === work.id);
    const now = () => ({ obstacle: shown.trouble ?? (isGone() ? "This item is no longer in the list of parked work." : null) });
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
        actor(state, shown.node, work.receiver),
        span(
          { class: "note" },
          work.sender === null ? ["reminder ", code(null, work.reminder)] : kind,
          work.sender === null || from === "" ? null : [" from ", actor(state, shown.node, work.sender)],
          " · parked ",
          ago(work.age, shown.time),
          work.attempts === 0 ? null : `, after ${count(work.attempts, "attempt", "attempts")}`,
        ),
      ),
      p({ class: "cause error" }, work.error),
      work.isPartlyDone ? p({ class: "caution" }, PARTLY_DONE) : null,
      stackTrace(work.trace),
      pre(null, contents),
      p({ class: "soft id" }, work.id),
    ),
    state.control
      ? div({ class: "actions" }, button({ onClick: retry }, "Retry"), button({ class: "danger", onClick: discard }, "Discard"))
      : null,
  );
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
