// @ts-check
// The view of workflows: their summary, and a list that holds still until the operator refreshes it.

import { aged, dimmed, pending } from "./age.js";
import { bulkButtons, countMatches } from "./bulk.js";
import { addressOf, fieldsOf, filter, hasPosition, inWords, isFiltered, local, mistake, NO_EXCEPTION, NONE, START } from "./filter.js";
import { limits } from "./limits.js";
import { aboutStuck, actor, brief, card, clock, duration, list, nothing, number, phaseOf, tag, ZONE } from "./parts.js";
import { OPEN, size, storeNode, unknownTypes } from "./store.js";
import { lookAtSummary, summaryRows, wholeSummary } from "./summary.js";
import { ago, dated } from "./times.js";
import { attempt } from "./workflow.js";

const { a, button, datalist, div, h2, input, label, option, p, section, select, span } = tag;

/**
 * @typedef {import("./store.js").State} State
 * @typedef {import("./store.js").Act} Act
 * @typedef {import("./store.js").Failed} Failed
 * @typedef {import("./store.js").Group} Group
 * @typedef {import("./store.js").Entry} Entry
 * @typedef {import("./mend.js").ActorId} ActorId
 * @typedef {import("./filter.js").Fields} Fields
 * @typedef {{ type: "Workflows", groups: Group[], entries: Entry[], next: ActorId | null,
 *   limits: import("./limits.js").Limit[], isNewestFirst: boolean, below: object | null, phases: string[], actions: string[],
 *   keyedTypes?: string[] }} Found
 * @typedef {{ after: ActorId, below: object | null }} Place
 */

const PAGE = 25;

/** One question reads about 1,000 open workflows, so a rare call may need several. */
const MAX_QUESTIONS = 30;

/** A question that takes longer than `SLOW` milliseconds is repeated only after `REST` times its duration. */
const [SLOW, REST] = [300, 10];

/** What this view shows. */
const shown = {
  node: "",
  fields: NONE,
  showsFilters: false,
  /** @type {Place[]} The list begins after the last of these places. The others lead back. */
  after: [],
  /** Counts the reasons to read the list. The reply to an earlier reading is dropped. */
  wanted: 0,
  asked: -1,
  /** @type {Found | Failed | null} The reply for the present filter. */
  found: null,
  time: 0,
  /** @type {import("./bulk.js").Counts | null | undefined} Undefined while the node counts. */
  counts: undefined,
  /** @type {Found | null} The last good reply, for its counts and limits, which stay live. */
  outline: null,
  outlineTime: 0,
  /** @type {string | null} Why no newer outline has come. */
  outlineTrouble: null,
  restsUntil: 0,
};

/** @param {string} query the part of the address after its `?` */
export function readFilter(query) {
  Object.assign(shown, { fields: fieldsOf(query), after: [{ after: START, below: null }], found: null, counts: undefined });
  expireList();
}

/** Lets the next look read the list again. */
export function expireList() {
  shown.wanted++;
  shown.restsUntil = 0;
}

/** The paths of the workflows in the list. */
export const listed = () => (shown.found?.type === "Workflows" ? shown.found.entries.map(({ path }) => path) : []);

/**
 * @param {Act} act
 * @param {string} node
 * @param {Fields} fields
 * @param {Place | undefined} place
 * @returns {Promise<Found | Failed>}
 */
async function readPage(act, node, fields, place) {
  const ask = (/** @type {Place | undefined} */ from) =>
    act
      .ask({ type: "Workflows", filter: filter(fields), ...from, isNewestFirst: fields.order === "" }, node)
      .catch((failure) => ({ type: "Failed", reason: failure.message }));
  let found = await ask(place);
  for (let asked = 1; hasPosition(fields) && found.next && found.entries.length < PAGE && asked < MAX_QUESTIONS && fields === shown.fields; asked++) {
    const more = await ask({ after: found.next, below: null });
    found = more.type === "Failed" ? more : { ...more, entries: [...found.entries, ...more.entries] };
  }
  return found;
}

/**
 * @param {State} state
 * @param {Act} act
 */
export async function lookAtWorkflows(state, act) {
  const { fields, wanted } = shown;
  const node = storeNode(state);
  const begin = Date.now();
  if (!isFiltered(fields)) lookAtSummary(state, act);
  const problem = node === undefined ? "No node with a store answers." : mistake(fields);
  if (node === undefined || problem !== null) {
    if (node === undefined) shown.outlineTrouble = problem;
    if (node !== undefined || shown.found === null) shown.found = { type: "Failed", reason: problem ?? "" };
    return;
  }
  const needsList = shown.asked !== wanted || shown.found?.type === "Failed";
  if (shown.asked === wanted && begin < shown.restsUntil) return;
  Object.assign(shown, { asked: wanted, restsUntil: Infinity });
  const found = needsList ? await readPage(act, node, fields, shown.after.at(-1)) : await readPage(act, node, { ...NONE, order: "name" }, { after: START, below: null });
  if (wanted !== shown.wanted) return;
  const took = Date.now() - begin;
  if (found.type !== "Failed") Object.assign(shown, { outline: found, outlineTime: Date.now(), outlineTrouble: null });
  else if (!needsList) shown.outlineTrouble = found.reason;
  shown.restsUntil = took > SLOW && found.type !== "Failed" ? begin + REST * took : 0;
  if (!needsList) return;
  Object.assign(shown, { node, found, time: Date.now() });
  if (found.type !== "Failed" && isFiltered(fields)) {
    countMatches(act.ask, fields, node, () => wanted === shown.wanted).then((counts) => {
      if (wanted === shown.wanted) shown.counts = counts;
      act.show();
    });
  }
}

const types = () => [...new Set(shown.outline?.groups.map((group) => group.actorType))];

/**
 * @param {State} state
 * @param {Act} act
 */
export function workflows(state, act) {
  const { fields, found, outline } = shown;
  if (outline === null && Object.keys(state.nodes).length > 0 && storeNode(state) === undefined) {
    const isKnown = Object.values(state.nodes).every((node) => node.type === "Pulse");
    return card("Workflows", null, nothing(isKnown ? "This program has no store that can be listed, so the page shows no workflows." : "Unknown, because no node with a store answers."));
  }
  const old = shown.outlineTrouble === null || outline === null ? null : { reason: shown.outlineTrouble, time: shown.outlineTime };
  const note = state.control ? null : "This page only looks. To repair workflows, you need the right of control, or talma-cli";
  return div(
    null,
    isFiltered(fields) ? p({ class: "back" }, a({ class: "link", href: "#workflows" }, "← Summary")) : card("Where the open workflows stand", note, wholeSummary(state, act, shown.outlineTrouble), dimmed(old !== null, phases())),
    section(
      { key: "list", class: "card listing" },
      title(isFiltered(fields) ? note : null),
      tools(state, act, old !== null),
      shown.showsFilters ? filters(state, act) : null,
      found === null ? pending() : found.type === "Failed" ? p({ class: "error" }, found.reason) : matches(state, act, found),
    ),
    unknownTypes(state, outline?.groups ?? []),
    outline === null || outline.limits.length === 0 ? null : aged(old, limits(state, act, outline.limits)),
  );
}

/** Links to the phases that the summary does not have. */
function phases() {
  const groups = shown.outline?.groups.filter((group) => summaryRows().length === 0 || !OPEN.includes(group.label ?? "")) ?? [];
  const link = (/** @type {Group} */ group) =>
    a({ class: "link", href: `#${addressOf({ actorType: group.actorType, phase: group.label ?? "" })}` }, `${size(group)} ${group.label?.toLowerCase()}`);
  const ofType = (/** @type {string} */ type) => span({ key: type }, span({ class: "name" }, type), groups.filter((group) => group.actorType === type).map(link));
  return groups.length === 0 ? null : p({ class: "facts phases" }, [...new Set(groups.map((group) => group.actorType))].map(ofType));
}

/** @param {string | null} note */
function title(note) {
  const { fields, found, after } = shown;
  // A complete list is its own count, so the two cannot differ if a workflow changes in between.
  const isComplete = found?.type === "Workflows" && after.length === 1 && found.next === null && found.below === null;
  const counts = isComplete ? { matches: found.entries.length, isPartial: false } : shown.counts;
  const words = inWords(fields);
  const counted = counts ? `${number(counts.matches)}${counts.isPartial ? "+" : ""} ${counts.matches === 1 ? words.replace("workflows", "workflow") : words}` : words[0].toUpperCase() + words.slice(1);
  return h2({ tabindex: -1 }, isFiltered(fields) ? counted : "All workflows", note === null ? null : span({ class: "note" }, note));
}

/**
 * @param {State} state
 * @param {Act} act
 * @param {boolean} isOld whether the store has stopped answering
 */
function tools(state, act, isOld) {
  const { fields, found, counts, node, showsFilters } = shown;
  const fold = () => {
    shown.showsFilters = !showsFilters;
    act.show();
  };
  const canChange = state.control && !isOld && found?.type === "Workflows" && counts !== undefined && (found.entries.length > 0 || found.next !== null || found.below !== null);
  return div(
    { class: "actions all" },
    button({ "aria-expanded": showsFilters, onClick: fold }, "Filters"),
    button({ onClick: act.reload }, "Refresh"),
    found?.type === "Workflows" ? span({ class: "soft read" }, `as of ${clock(shown.time)}`) : null,
    canChange ? div({ class: "actions bulk" }, bulkButtons(act, { fields, node, types: fields.key === "" ? types() : (found.keyedTypes ?? []) }, found.actions, counts)) : null,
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
  const field = (/** @type {keyof import("./filter.js").Texts} */ name) => ({
    name,
    value: fields[name],
    onInput: (/** @type {{ target: HTMLInputElement }} */ event) => choose({ [name]: event.target.value }),
  });
  const any = () => option({ value: "" }, "any");
  const time = (/** @type {string} */ words, /** @type {"atSince" | "atBefore" | "since" | "before"} */ name) =>
    label(null, `${words} (${ZONE})`, input({ ...field(name), value: local(fields[name]), type: "datetime-local" }));
  const hints = (/** @type {string} */ id, /** @type {(string | null)[]} */ values) =>
    datalist({ id }, [...new Set(values)].filter(Boolean).map((value) => option({ value })));
  return div(
    { class: "filters" },
    label(null, "Type", select(field("actorType"), any(), types().map((type) => option({ value: type }, type)))),
    label(null, "Phase", select(field("phase"), any(), outline?.phases.map((phase) => option({ value: phase }, phase.toLowerCase())))),
    label(null, "Name begins with", input({ ...field("name"), placeholder: "* matches any string" })),
    label(null, "Key", input({ ...field("key"), placeholder: "tenant=acme" })),
    label(null, "At the call", input({ ...field("at"), placeholder: "step charge", list: "calls" })),
    label(null, "Exception", input({ ...field("exception"), placeholder: `IOException, or ${NO_EXCEPTION}`, list: "exceptions" })),
    label(null, "Cause contains", input({ ...field("cause"), placeholder: "a part of the error" })),
    time("Call began since", "atSince"),
    time("Call began before", "atBefore"),
    time("Changed since", "since"),
    time("Changed before", "before"),
    hasPosition(fields) ? null : label(null, "Order", select(field("order"), option({ value: "" }, "newest first"), option({ value: "name" }, "by name"))),
    hints("calls", summaryRows().map((row) => row.call)),
    hints("exceptions", summaryRows().map((row) => row.exception)),
  );
}

/**
 * @param {State} state
 * @param {Act} act
 * @param {Found} found
 */
function matches(state, act, { entries, next, below, isNewestFirst }) {
  const hasMore = next !== null || below !== null;
  const turn = (/** @type {Place[]} */ after) => () => {
    Object.assign(shown, { after, found: null });
    expireList();
    return act.refresh();
  };
  const none = shown.after.length > 1 ? "No further workflow matches." : "No workflow matches.";
  return [
    isNewestFirst || shown.fields.order !== "" || hasPosition(shown.fields) ? null : p({ class: "soft" }, "This store or node sorts only by name."),
    entries.length === 0 ? nothing(hasMore ? "No match so far. The next page searches further." : none) : workflowList(state, shown.node, entries, shown.time),
    shown.after.length > 1 ? button({ class: "plain", onClick: turn(shown.after.slice(0, -1)) }, "← Back") : null,
    hasMore ? button({ class: "plain", onClick: turn([...shown.after, { after: next ?? START, below }]) }, "Next →") : null,
  ];
}

/**
 * For how long an open workflow has been at its call. Its last change says little, because each retry is one.
 * @param {Entry} entry
 * @param {number} readAt
 */
function since({ label: phase, age, call, callAge }, readAt) {
  if (call) return typeof callAge === "number" ? dated(`at this call for ${duration(callAge)}`, readAt - callAge) : "–";
  return age === null ? "" : [OPEN.includes(phase ?? "") ? "changed " : "ended ", ago(age, readAt)];
}

/**
 * @param {State} state
 * @param {string} node
 * @param {Entry[]} entries
 * @param {number} readAt
 */
export function workflowList(state, node, entries, readAt) {
  const steps = Object.assign({}, ...Object.values(state.nodes).map((pulse) => pulse.steps));
  const where = (/** @type {Entry} */ { path, label: phase, summary, call }) =>
    phase === "RUNNING" && path in steps ? attempt(steps[path]) : brief(summary) || call;
  return div(
    { class: "rows" },
    list(
      [["Workflow", "words"], ["Phase", ""], ["Where it stands", "example"], ["Since", "number"]],
      entries.map((entry) => ({
        key: entry.path,
        cells: [actor(state, node, entry.path), phaseOf(entry.label ?? ""), span({ class: "cause" }, where(entry)), since(entry, readAt)],
      })),
    ),
    aboutStuck(entries.map((entry) => entry.label)),
  );
}
