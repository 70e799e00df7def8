// @ts-check
// Finds workflows, and changes all that match.

import { limits } from "./limits.js";
import { askReason, changeAll } from "./mend.js";
import { actor, brief, card, count, duration, list, nothing, tag, ZONE } from "./parts.js";
import { chip, storeNode, unknownTypes } from "./store.js";
import { ACTIONS, attempt } from "./workflow.js";

const { button, div, input, label, option, p, select, span } = tag;

/**
 * @typedef {import("./store.js").State} State
 * @typedef {import("./store.js").Act} Act
 * @typedef {import("./store.js").Failed} Failed
 * @typedef {import("./store.js").Group} Group
 * @typedef {import("./mend.js").ActorId} ActorId
 * @typedef {{ type: "Workflows", groups: Group[], entries: import("./store.js").Entry[], next: ActorId | null,
 *   limits: import("./limits.js").Limit[], isNewestFirst: boolean, below: object | null, phases: string[], actions: string[],
 *   keyedTypes?: string[] }} Found
 * @typedef {{ actorType: string, phase: string, name: string, key: string, cause: string, since: string, before: string, order: string }} Fields
 * @typedef {{ after: ActorId, below: object | null }} Place
 */

/** @type {Fields} */
const NONE = { actorType: "", phase: "", name: "", key: "", cause: "", since: "", before: "", order: "" };
const MOST_COUNTED_PAGES = 100;
const START = { type: "", name: "" };

/** A search that takes longer than `SLOW` milliseconds is repeated only after `REST` times its duration. */
const [SLOW, REST] = [300, 10];

/** What this view shows. */
const shown = {
  node: "",
  fields: NONE,
  /** @type {Place[]} The list begins after the last of these places. The others lead back. */
  after: [],
  restsUntil: 0,
  /** @type {Found | Failed | null} The reply for the present filter. */
  found: null,
  /** @type {Found | null} The last good reply, whose counts and limits outlast a change of the filter. */
  outline: null,
};

/**
 * The place of this view in the address.
 * @param {Partial<Fields>} fields
 */
export function addressOf(fields) {
  const query = `${new URLSearchParams(Object.entries(fields).filter(([, value]) => value !== ""))}`;
  return query === "" ? "workflows" : `workflows?${query}`;
}

/** @param {string} query the part of the address after its `?` */
export function readFilter(query) {
  const given = new URLSearchParams(query);
  const fields = Object.fromEntries(Object.keys(NONE).map((name) => [name, given.get(name) ?? ""]));
  Object.assign(shown, { fields, after: [{ after: START, below: null }], found: null });
}

/** The paths of the workflows in the list. */
export const listed = () => (shown.found?.type === "Workflows" ? shown.found.entries.map(({ path }) => path) : []);

/** @param {Fields} fields */
function filter({ actorType, phase, name, key, cause, since, before }) {
  const instant = (/** @type {string} */ local) => (local === "" ? null : new Date(local).toISOString());
  return { actorType: actorType || null, phase: phase || null, name, cause: cause || null, since: instant(since), before: instant(before), keys: key ? [key] : [] };
}

/**
 * An older node would ignore the key of a filter, but it rejects a question of this kind.
 * @param {Fields} fields
 * @param {{ type: string } & Record<string, unknown>} question
 * @param {string} field
 */
const guarded = (fields, question, field = "question") => (fields.key === "" ? question : { type: `${question.type}ByKey`, [field]: question });

/**
 * @param {State} state
 * @param {Act["ask"]} ask
 */
export async function lookAtWorkflows(state, ask) {
  const { fields, after } = shown;
  const node = storeNode(state);
  const begin = Date.now();
  if (shown.found !== null && begin < shown.restsUntil) return;
  /** @type {Found | Failed} */
  const found =
    node === undefined
      ? { type: "Failed", reason: "No node with a store answers." }
      : fields.key !== "" && fields.key.indexOf("=") < 1
        ? { type: "Failed", reason: "Write a key as index=key, such as tenant=acme." }
        : await ask(guarded(fields, { type: "Workflows", filter: filter(fields), ...after.at(-1), isNewestFirst: fields.order === "" }), node);
  const took = Date.now() - begin;
  shown.restsUntil = took > SLOW ? begin + REST * took : 0;
  if (after === shown.after) Object.assign(shown, { node, found, outline: found.type === "Failed" ? shown.outline : found });
}

const types = () => [...new Set(shown.outline?.groups.map((group) => group.actorType))];

/**
 * @param {State} state
 * @param {Act} act
 */
export function workflows(state, act) {
  const { found, outline } = shown;
  return div(
    null,
    card(
      "Workflows",
      state.control ? null : "This page only looks. To repair workflows, you need the right of control, or talma-cli",
      filters(state, act),
      found === null ? nothing("Asking…") : found.type === "Failed" ? p({ class: "error" }, found.reason) : matches(state, act, found),
    ),
    unknownTypes(state, outline?.groups ?? []),
    outline === null || outline.limits.length === 0 ? null : limits(state, act, outline.limits),
  );
}

let typed = 0;

/**
 * @param {State} state
 * @param {Act} act
 */
function filters(state, act) {
  const { fields, outline } = shown;
  const choose = (/** @type {Partial<Fields>} */ changed) => {
    state.place = addressOf({ ...shown.fields, ...changed });
    history.replaceState(null, "", [`#${state.place}`, ...location.hash.split("/").slice(1)].join("/"));
    readFilter(state.place.split("?")[1] ?? "");
    clearTimeout(typed);
    typed = setTimeout(act.refresh, 200);
    act.show();
  };
  const field = (/** @type {keyof Fields} */ name) => ({
    name,
    value: fields[name],
    onInput: (/** @type {{ target: HTMLInputElement }} */ event) => choose({ [name]: event.target.value }),
  });
  const any = () => option({ value: "" }, "any");
  return [
    div(
      { class: "chips" },
      outline?.groups.map((group) =>
        chip(group, group.actorType === fields.actorType && group.label === fields.phase, () => choose({ actorType: group.actorType, phase: group.label ?? "" }))),
    ),
    div(
      { class: "filters" },
      label(null, "Type", select(field("actorType"), any(), types().map((type) => option({ value: type }, type)))),
      label(null, "Phase", select(field("phase"), any(), outline?.phases.map((phase) => option({ value: phase }, phase.toLowerCase())))),
      label(null, "Name begins with", input({ ...field("name"), placeholder: "* matches any string" })),
      label(null, "Key", input({ ...field("key"), placeholder: "tenant=acme" })),
      label(null, "Cause contains", input({ ...field("cause"), placeholder: "a part of the error" })),
      label(null, `Changed since (${ZONE})`, input({ ...field("since"), type: "datetime-local" })),
      label(null, `Changed before (${ZONE})`, input({ ...field("before"), type: "datetime-local" })),
      label(null, "Order", select(field("order"), option({ value: "" }, "newest first"), option({ value: "name" }, "by name"))),
    ),
  ];
}

/**
 * @param {State} state
 * @param {Act} act
 * @param {Found} found
 */
function matches(state, act, { entries, next, below, actions, isNewestFirst }) {
  const hasMore = next !== null || below !== null;
  const isFiltered = addressOf({ ...shown.fields, order: "" }) !== addressOf({});
  const turn = (/** @type {Place[]} */ after) => () => {
    Object.assign(shown, { after, found: null });
    return act.refresh();
  };
  const canStartOver = actions.includes("restart") && (shown.fields.phase === "" || !actions.includes("retry"));
  const all = actions.flatMap((action) => (action === "fork" && canStartOver ? ["start-over", action] : [action])).map((action) =>
    button({ key: action, class: action === "abandon" ? "danger" : "", onClick: () => mendAll(act, action) }, ACTIONS[action].title));
  const none = shown.after.length > 1 ? "No further workflow matches." : "No workflow matches.";
  return [
    isNewestFirst || shown.fields.order !== "" ? null : p({ class: "soft" }, "This store or node sorts only by name."),
    state.control && isFiltered && (entries.length > 0 || hasMore) ? div({ class: "actions all" }, span({ class: "soft" }, "All that match:"), all) : null,
    entries.length === 0
      ? nothing(hasMore ? "No match so far. The next page searches further." : none)
      : workflowList(state, shown.node, entries),
    shown.after.length > 1 ? button({ class: "plain", onClick: turn(shown.after.slice(0, -1)) }, "← Back") : null,
    hasMore ? button({ class: "plain", onClick: turn([...shown.after, { after: next ?? START, below }]) }, "Next →") : null,
  ];
}

/**
 * @param {State} state
 * @param {string} node
 * @param {Found["entries"]} entries
 */
export function workflowList(state, node, entries) {
  const steps = Object.assign({}, ...Object.values(state.nodes).map((pulse) => pulse.steps));
  return list(
    [["Workflow", "words"], ["Phase", ""], ["Where it stands", "words minor"], ["Changed", "number minor"]],
    entries.map(({ path, label: phase, summary, age }) => ({
      key: path,
      cells: [
        actor(state, node, path),
        span({ class: `state phase ${phase?.toLowerCase()}` }, phase?.toLowerCase()),
        span({ class: "cause" }, path in steps ? attempt(steps[path]) : brief(summary)),
        age === null || path in steps ? "" : `${duration(age)} ago`,
      ],
    })),
  );
}

/**
 * @param {Act} act
 * @param {string} action
 */
async function mendAll(act, action) {
  const { fields } = shown;
  const { actorType, phase, name, key, cause, since, before } = fields;
  const { title, effect, question } = ACTIONS[action];
  const step = question === undefined ? "" : prompt(question);
  const usual = { fork: "-fork", "start-over": "-again" }[action];
  const suffix = usual !== undefined && step !== null ? prompt("Each new workflow gets the name of its origin, and this suffix:", usual) : "";
  const what = [
    `${title}${step ? ` "${step}"` : ""}, for all`,
    phase.toLowerCase(),
    `workflows of ${actorType ? `the type ${actorType}` : "all types"}`,
    name && `named ${name}*`,
    key && `with the key ${key}`,
    cause && `whose cause contains "${cause}"`,
    since && `changed since ${since} ${ZONE}`,
    before && `changed before ${before} ${ZONE}`,
  ].filter(Boolean).join(" ");
  if (step === null || suffix === null) return;
  const remedy = { action, step, suffix };
  const reason = askReason(`${what}? ${await extent(act, fields, remedy)} ${effect}`);
  if (reason !== null) await changeAll(act, what, batches(act, fields, remedy, reason));
}

/**
 * Says how many workflows a remedy would change now.
 * @param {Act} act
 * @param {Fields} fields
 * @param {{ action: string, step: string, suffix: string }} remedy
 */
async function extent(act, fields, remedy) {
  let [total, revived] = [0, 0];
  const sums = () => {
    const cancelled = Number.isNaN(revived) ? " A restart or a fork lets cancelled ones run again." : revived > 0 ? ` Cancelled among them, which would run again: ${revived}.` : "";
    return `${count(total, "workflow", "workflows")}.${cancelled}`;
  };
  for (let after = START, pages = 0; after; pages++) {
    if (pages === MOST_COUNTED_PAGES) return `This changes at least ${sums()}`;
    const reply = await act
      .ask(guarded(fields, { type: "CountMatches", filter: filter(fields), after, remedy }), shown.node)
      .catch((failure) => ({ type: "Failed", reason: failure.message }));
    if (reply.type === "Failed") return `Their number is unknown: ${reply.reason}.`;
    total += reply.done;
    revived += reply.revived ?? NaN; // an older node does not count them
    after = reply.next;
  }
  return `This changes ${sums()}`;
}

/**
 * Goes type by type, because only a node that knows a type can change its workflows.
 * @param {Act} act
 * @param {Fields} fields
 * @param {{ action: string, step: string, suffix: string }} remedy
 * @param {string} reason
 */
async function* batches(act, fields, remedy, reason) {
  const all = fields.key === "" ? types() : (shown.outline?.keyedTypes ?? []);
  for (const actorType of fields.actorType === "" ? all : [fields.actorType]) {
    for (let after = START; after; ) {
      const change = { type: "Matches", filter: filter({ ...fields, actorType }), after, remedy };
      const reply = await act.mend(actorType, guarded(fields, change, "matches"), reason);
      yield reply;
      after = reply.next;
    }
  }
}
