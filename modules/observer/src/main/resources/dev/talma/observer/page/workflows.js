// @ts-check
// Finds workflows, and changes all that match.

import { limits } from "./limits.js";
import { changeAll } from "./mend.js";
import { actor, brief, card, count, duration, list, nothing, tag, ZONE } from "./parts.js";
import { chip, storeNode } from "./store.js";
import { ACTIONS } from "./workflow.js";

const { button, div, input, label, option, p, select, span } = tag;

/**
 * @typedef {import("./store.js").State} State
 * @typedef {import("./store.js").Act} Act
 * @typedef {import("./store.js").Failed} Failed
 * @typedef {import("./store.js").Group} Group
 * @typedef {import("./mend.js").ActorId} ActorId
 * @typedef {{ type: "Workflows", groups: Group[], entries: import("./store.js").Entry[], next: ActorId | null,
 *   limits: import("./limits.js").Limit[] }} Found
 * @typedef {{ actorType: string, phase: string, name: string, since: string, before: string }} Fields
 */

const PHASES = ["RUNNING", "WAITING", "STUCK", "DONE", "FAILED", "CANCELLED", "ABANDONED"];
const MOST_COUNTED_PAGES = 100;
const START = { type: "", name: "" };

/** What this view shows. */
const shown = {
  node: "",
  /** @type {Fields} */
  fields: { actorType: "", phase: "", name: "", since: "", before: "" },
  /** The list begins after the last of these places. The others lead back. */
  after: [START],
  /** @type {Found | Failed | null} The reply for the present filter. */
  found: null,
  /** @type {Found | null} The last good reply, whose counts and limits outlast a change of the filter. */
  outline: null,
};

/** @param {Partial<Fields>} fields */
export function filterWorkflows(fields) {
  Object.assign(shown, { fields: { ...shown.fields, ...fields }, after: [START], found: null });
}

/** @param {Fields} fields */
function filter({ actorType, phase, name, since, before }) {
  const instant = (/** @type {string} */ local) => (local === "" ? null : new Date(local).toISOString());
  return { actorType: actorType || null, phase: phase || null, name, since: instant(since), before: instant(before) };
}

/**
 * @param {State} state
 * @param {Act["ask"]} ask
 */
export async function lookAtWorkflows(state, ask) {
  const { fields, after } = shown;
  const node = storeNode(state);
  /** @type {Found | Failed} */
  const found =
    node === undefined
      ? { type: "Failed", reason: "No node with a store answers." }
      : await ask({ type: "Workflows", filter: filter(fields), after: after.at(-1) }, node);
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
      state.control ? null : "This page only looks. To mend workflows, you need the right of control, or talma-cli",
      filters(act),
      found === null ? nothing("Asking…") : found.type === "Failed" ? p({ class: "error" }, found.reason) : matches(state, act, found),
    ),
    outline === null || outline.limits.length === 0 ? null : limits(state, act, outline.limits),
  );
}

let typed = 0;

/** @param {Act} act */
function filters(act) {
  const { fields, outline } = shown;
  const choose = (/** @type {Partial<Fields>} */ changed) => {
    filterWorkflows(changed);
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
      label(null, "Phase", select(field("phase"), any(), PHASES.map((phase) => option({ value: phase }, phase.toLowerCase())))),
      label(null, "Name begins with", input({ ...field("name"), placeholder: "* stands for any text" })),
      label(null, `Changed since (${ZONE})`, input({ ...field("since"), type: "datetime-local" })),
      label(null, `Changed before (${ZONE})`, input({ ...field("before"), type: "datetime-local" })),
    ),
  ];
}

/**
 * @param {State} state
 * @param {Act} act
 * @param {Found} found
 */
function matches(state, act, { entries, next }) {
  const turn = (/** @type {ActorId[]} */ after) => () => {
    Object.assign(shown, { after, found: null });
    return act.refresh();
  };
  const all = Object.entries(ACTIONS).map(([action, { title }]) =>
    button({ class: action === "abandon" ? "danger" : "", onClick: () => mendAll(act, action) }, title));
  const none = shown.after.length > 1 ? "No further workflow matches." : "No workflow matches.";
  return [
    state.control && (entries.length > 0 || next !== null) ? div({ class: "actions all" }, span({ class: "soft" }, "All that match:"), all) : null,
    entries.length === 0
      ? nothing(next === null ? none : `No match up to ${next.type}:${next.name}. The next page searches further.`)
      : list(
          [["Workflow", "words"], ["Phase", ""], ["Where it stands", "words minor"], ["Changed", "number minor"]],
          entries.map(({ path, label: phase, summary, age }) => ({
            key: path,
            cells: [
              actor(state, shown.node, path),
              span({ class: `state ${phase?.toLowerCase()}` }, phase?.toLowerCase()),
              span({ class: "cause" }, brief(summary)),
              age === null ? "" : `${duration(age)} ago`,
            ],
          })),
        ),
    shown.after.length > 1 ? button({ class: "plain", onClick: turn(shown.after.slice(0, -1)) }, "← Back") : null,
    next === null ? null : button({ class: "plain", onClick: turn([...shown.after, next]) }, "Next →"),
  ];
}

/**
 * @param {Act} act
 * @param {string} action
 */
async function mendAll(act, action) {
  const { fields } = shown;
  const { actorType, phase, name, since, before } = fields;
  const { title, effect, question } = ACTIONS[action];
  const step = question === undefined ? "" : prompt(question);
  const suffix = action === "fork" && step !== null ? prompt("Each fork gets the name of its origin, and this suffix:", "-fork") : "";
  const what = [
    `${title}${step ? ` "${step}"` : ""}, for all`,
    phase.toLowerCase(),
    `workflows of ${actorType ? `the type ${actorType}` : "all types"}`,
    name && `named ${name}*`,
    since && `changed since ${since} ${ZONE}`,
    before && `changed before ${before} ${ZONE}`,
  ].filter(Boolean).join(" ");
  if (step === null || suffix === null) return;
  const remedy = { action, step, suffix };
  const revives = phase === "" && (action === "restart" || action === "fork");
  const cancelled = revives ? ` Of the cancelled ones, which would run again: ${await extent(act, { ...fields, phase: "CANCELLED" }, remedy)}` : "";
  if (confirm(`${what}? ${await extent(act, fields, remedy)}${cancelled} ${effect}`)) await changeAll(act, what, batches(act, fields, remedy));
}

/**
 * Says how many workflows a remedy would change now.
 * @param {Act} act
 * @param {Fields} fields
 * @param {{ action: string, step: string, suffix: string }} remedy
 */
async function extent(act, fields, remedy) {
  let total = 0;
  for (let after = START, pages = 0; after; pages++) {
    if (pages === MOST_COUNTED_PAGES) return `This changes at least ${count(total, "workflow", "workflows")}.`;
    const reply = await act
      .ask({ type: "CountMatches", filter: filter(fields), after, remedy }, shown.node)
      .catch((failure) => ({ type: "Failed", reason: failure.message }));
    if (reply.type === "Failed") return `Their number is unknown: ${reply.reason}.`;
    total += reply.done;
    after = reply.next;
  }
  return `This changes ${count(total, "workflow", "workflows")}.`;
}

/**
 * Goes type by type, because only a node that knows a type can change its workflows.
 * @param {Act} act
 * @param {Fields} fields
 * @param {{ action: string, step: string, suffix: string }} remedy
 */
async function* batches(act, fields, remedy) {
  for (const actorType of fields.actorType === "" ? types() : [fields.actorType]) {
    for (let after = START; after; ) {
      const reply = await act.mend(actorType, { type: "Matches", filter: filter({ ...fields, actorType }), after, remedy });
      yield reply;
      after = reply.next;
    }
  }
}
