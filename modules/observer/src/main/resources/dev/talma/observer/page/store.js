// @ts-check
// What the store keeps: parked work, stored actors and reminders.

import { actionList } from "./actions.js";
import { aged, pending } from "./age.js";
import { askOperator, askReason } from "./dialog.js";
import { jobs } from "./jobs.js";
import { changeAll } from "./mend.js";
import { actor, card, count, duration, list, nothing, number, stackTrace, tag } from "./parts.js";

const { a, article, button, code, div, p, pre, span, strong, wbr } = tag;

/**
 * @typedef {{ actorType: string, label: string | null, count: number }} Group
 * @typedef {{ key: string, message: string, left: number, period: number | null }} Alarm
 * @typedef {{ id: string, actorType: string, receiver: string, sender: string | null, reminder: string | null,
 *   message: string, error: string, attempts: number, isPartlyDone: boolean, age: number, trace: string | null }} Parked
 * @typedef {{ id: string, actorType: string, receiverType: string, isPartlyDone: boolean }} ParkedId
 * @typedef {{ path: string, name: string, label: string | null, summary: string, age: number | null, call?: string | null, callAge?: number | null }} Entry
 * @typedef {{ type: "Failed", reason: string }} Failed
 * @typedef {{ type: "Inventory", groups: Group[], parked: Parked[], hasMoreParked: boolean,
 *   reminders: { path: string, reminder: Alarm }[], actions: import("./actions.js").Action[], jobs: import("./jobs.js").Job[] }} Inventory
 * @typedef {{ type: "Entries", entries: Entry[], hasMore: boolean }} Entries
 * @typedef {{ type: string, hasStore?: boolean, durableTypes?: string[], steps?: Record<string, import("./workflow.js").Running> }} Pulse
 * @typedef {{ view: string, place: string, control: boolean, nodes: Record<string, Pulse>, cluster: { self: string } | null }} State
 * @typedef {"RETRY" | "DISCARD"} Action
 * @typedef {{ refresh: () => Promise<void>, reload: () => Promise<void>, show: () => void, ask: (question: object, node: string) => Promise<any>,
 *   mend: (actorType: string, change: object, reason?: string) => Promise<any>,
 *   intervene: (action: Action, actorType: string, name: string, what: string) => Promise<void> }} Act
 */

const PAGE = 25;
const BATCH = 50;
const MAX_REMINDERS = 20;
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
  /** @type {Group | null} The group whose actors are listed. */
  group: null,
  /** The list begins after the last of these names. The others lead back. */
  after: [""],
  /** @type {Entries | Failed | null} */
  entries: null,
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
  Object.assign(shown, { inventory: null, entries: null });
}

/**
 * Asks for everything that this view shows.
 * @param {State} state
 * @param {Act} act
 */
export async function lookAtStore(state, { ask }) {
  const node = storeNode(state);
  /** @type {Inventory | Failed} */
  const inventory = node === undefined ? { type: "Failed", reason: "No node with a store answers." } : await ask({ type: "Inventory", parked: shown.parked }, node);
  if (inventory.type === "Failed" && shown.inventory?.type === "Inventory") shown.trouble = `The store cannot be read: ${inventory.reason}`;
  else Object.assign(shown, { node, inventory, time: Date.now(), trouble: null });
  if (inventory.type === "Failed" || node === undefined) return;
  shown.group ??= inventory.groups.find((group) => !isOfWorkflows(group)) ?? null;
  const { group, after } = shown;
  if (group !== null) {
    const question = { type: "StoredActors", actorType: group.actorType, label: group.label, after: after.at(-1), count: PAGE };
    const entries = await ask(question, node);
    if (group === shown.group && after === shown.after) shown.entries = entries;
  }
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
  const actions = inventory.actions.length === 0 ? null : card("Last actions of operators", null, actionList(inventory.actions));
  const { groups } = inventory;
  return aged(
    shown.trouble === null ? null : { reason: shown.trouble, time: shown.time },
    parkedWork(state, act, inventory),
    storedActors(state, act, groups),
    unknownTypes(state, groups),
    jobs(state, act, inventory.jobs),
    reminders(state, inventory),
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
  const more = () => {
    shown.parked += PAGE;
    return act.refresh();
  };
  const receivers = [...new Set(parked.map(({ receiver }) => receiver.slice(1, receiver.indexOf(":"))))];
  const retry = (/** @type {string} */ type) => {
    const what = `Retry all parked work${type && ` for ${type}`}`;
    const onClick = async () => {
      const all = await allParked(act, type).catch((failure) => askOperator(act, { title: "The parked work cannot be listed", text: failure.message }));
      if (!Array.isArray(all)) return;
      const items = all.filter((work) => !work.isPartlyDone).length;
      const text = `This retries ${count(items, "item", "items")}. Partly done work stays parked.`;
      const reason = await askReason(act, { title: `${what}?`, text, confirm: `Retry ${number(items)}` });
      if (reason !== null) await changeAll(act, what, retries(act, all, reason));
    };
    const listed = parked.filter((work) => !work.isPartlyDone && (type === "" || work.receiver.startsWith(`/${type}:`))).length;
    return button({ onClick }, `Retry all ${number(listed)}${hasMoreParked ? "+" : ""}${type && ` for ${type}`}`);
  };
  return card(
    "Parked work",
    parked.length > 0 && !state.control ? "This page only looks. To retry, you need the right of control, or talma-cli" : null,
    parked.length > 0 && state.control ? div({ class: "actions all" }, retry(""), receivers.length > 1 || hasMoreParked ? receivers.map(retry) : null) : null,
    parked.length === 0 ? nothing("No message and no reminder is parked.") : parked.map((work) => parkedItem(state, act, work)),
    hasMoreParked ? button({ class: "plain", onClick: more }, "Show more") : null,
  );
}

/**
 * @param {State} state
 * @param {Act} act
 * @param {Parked} work
 */
function parkedItem(state, act, work) {
  const change = (/** @type {Action} */ action) => () =>
    act.intervene(action, work.actorType, work.id, `the parked work of ${work.receiver}`);
  return article(
    { key: work.id, class: "parked" },
    div(
      { class: "about" },
      p(
        null,
        actor(state, shown.node, work.receiver),
        span(
          { class: "note" },
          work.sender === null ? ["reminder ", code(null, work.reminder)] : ["message from ", actor(state, shown.node, work.sender)],
          ` · parked ${duration(work.age)} ago, after ${work.attempts} ${work.attempts === 1 ? "attempt" : "attempts"}`,
        ),
      ),
      p({ class: "cause error" }, work.error),
      work.isPartlyDone ? p({ class: "caution" }, "Partly done: a retry repeats the changes that the actor has stored.") : null,
      stackTrace(work.trace),
      pre(null, work.message),
      p({ class: "soft id" }, work.id),
    ),
    state.control
      ? div({ class: "actions" }, button({ onClick: change("RETRY") }, "Retry"), button({ class: "danger", onClick: change("DISCARD") }, "Discard"))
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

// --- stored actors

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

/**
 * @param {Group} group
 * @param {boolean} isChosen
 * @param {() => unknown} onClick
 */
const chip = (group, isChosen, onClick) =>
  button(
    { key: `${group.actorType} ${group.label}`, class: "chip", "aria-pressed": isChosen, onClick },
    group.actorType,
    group.label === null ? null : span({ class: `state phase ${group.label.toLowerCase()}` }, group.label.toLowerCase()),
    strong(null, size(group)),
  );

/**
 * @param {State} state
 * @param {Act} act
 * @param {Group[]} groups
 */
function storedActors(state, act, groups) {
  /**
   * @param {Group | null} group
   * @param {string[]} after
   */
  const choose = (group, after) => () => {
    Object.assign(shown, { group, after, entries: null });
    return act.refresh();
  };
  const chips = groups.filter((each) => !isOfWorkflows(each)).map((each) => chip(each, each.actorType === shown.group?.actorType && each.label === shown.group.label, choose(each, [""])));
  const { entries, after, group } = shown;
  const last = entries?.type === "Entries" && entries.hasMore ? entries.entries.at(-1) : undefined;
  return card(
    "Stored actors",
    ["whether or not they run", groups.some(isOfWorkflows) ? [". ", a({ class: "link", href: "#workflows" }, "Show the workflows")] : null],
    chips.length === 0 ? nothing("The store has no actors.") : [div({ class: "chips" }, chips), rows(state)],
    after.length > 1 ? button({ class: "plain", onClick: choose(group, after.slice(0, -1)) }, "← Back") : null,
    last === undefined ? null : button({ class: "plain", onClick: choose(group, [...after, last.name]) }, "Next →"),
  );
}

/** @param {State} state */
function rows(state) {
  const { entries } = shown;
  if (entries === null) return pending();
  if (entries.type === "Failed") return nothing(entries.reason);
  if (entries.entries.length === 0) return nothing("This list is empty now.");
  return list(
    [["Actor", "main"], ["State", "wide"], ["Changed", "number minor"]],
    entries.entries.map((entry) => ({
      key: entry.path,
      cells: [
        actor(state, shown.node, entry.path),
        code(null, entry.summary),
        entry.age === null ? "" : `${duration(entry.age)} ago`,
      ],
    })),
  );
}

// --- reminders

/**
 * JSON whose lines may break after a comma.
 * @param {string} text
 */
export const json = (text) => code(null, text.split(/(?<=,)/).map((part) => [part, wbr(null)]));

/**
 * When a timer or a reminder is due.
 * @param {Alarm} alarm
 */
export const due = ({ left }) => (left < -1000 ? span({ class: "error" }, `${duration(-left)} late`) : `in ${duration(Math.max(0, left))}`);

/**
 * @param {State} state
 * @param {Inventory} inventory
 */
const reminders = (state, inventory) =>
  card(
    "Next reminders",
    inventory.reminders.length >= MAX_REMINDERS ? `the first ${MAX_REMINDERS}` : null,
    inventory.reminders.length === 0
      ? nothing("No actor has a reminder.")
      : list(
          [["Actor", "words"], ["Key", "whole"], ["Message", "words minor"], ["Every", "number minor"], ["Due", "number"]],
          inventory.reminders.map(({ path, reminder }) => ({
            key: `${path} ${reminder.key}`,
            cells: [
              actor(state, shown.node, path),
              code(null, reminder.key),
              json(reminder.message),
              reminder.period === null ? "" : duration(reminder.period),
              inventory.jobs.some((job) => job.isPaused && path === `/${job.name}:job` && reminder.key === job.name) ? "paused" : due(reminder),
            ],
          })),
        ),
  );
