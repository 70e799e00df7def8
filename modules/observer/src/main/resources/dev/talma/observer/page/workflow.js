// @ts-check
// The timeline of one workflow, and its actions.

import { changeOne } from "./mend.js";
import { clock, count, duration, stackTrace, tag } from "./parts.js";
import { rerun } from "./rerun.js";

const { button, code, div, h3, li, ol, p, pre, section, span, strong } = tag;

/**
 * @typedef {{ number: number, kind: string, name: string, outcome: string, value: string, begin?: string | null,
 *   millis?: number | null, attempts?: number, trace?: string | null }} Step
 * @typedef {{ phase: string, detail: string, until: string | null, isCancelled: boolean }} Status
 * @typedef {{ status: Status, timeline: Step[], hasMore: boolean, result: string | null }} Stored
 * @typedef {{ steps: Step[], open: Step[], progress: string | null, origin: string | null, fork: string | null,
 *   trace: string | null }} Timeline
 * @typedef {{ actorType: string, name: string, stored: Stored, timeline: Timeline | null, now: string | null }} Workflow
 * @typedef {{ first: number, last: number, now: number }} Scale
 * @typedef {import("./store.js").Act} Act
 */

const OPEN = ["RUNNING", "WAITING", "STUCK"];
const UNFINISHED = ["open", "failing", "stuck"];
const FORKABLE = ["step", "ask", "async", "start", "sleep", "receive", "await"];

/** @type {Record<string, string>} */
const KINDS = {
  async: "parallel step",
  join: "wait for",
  late: "too late to cancel",
  dropped: "dropped message",
  "child-pivot": "child has passed a pivot",
  "child-undos": "child leaves effects",
  "child-running": "child leaves open children",
  "child-doubt": "child had other results",
};

/** @type {Record<string, { title: string, effect: string, question?: string }>} */
export const ACTIONS = {
  retry: { title: "Retry now", effect: "Each failed step makes its next attempt now." },
  fork: { title: "Fork", effect: "A new workflow keeps the earlier steps, and goes on in the place of its origin.", question: "Fork from which step?" },
  restart: { title: "Restart", effect: "The journal is cleared, and all steps run again. A retry or a fork is safer." },
  "skip-undo": { title: "Skip undo", effect: "This one undo is given up, and the others run.", question: "Skip which undo?" },
  cancel: { title: "Cancel workflow", effect: "The undos run, unless the code differs from the journal." },
  abandon: { title: "Abandon", effect: "A workflow ends at once, without its undos." },
};

/**
 * @param {import("./store.js").State} state
 * @param {Act} act
 * @param {Workflow} shown
 */
export function workflow(state, act, shown) {
  const { status, hasMore, result } = shown.stored;
  const { timeline } = shown;
  const [steps, open] = timeline === null ? [shown.stored.timeline, []] : [timeline.steps, timeline.open];
  const all = [...steps, ...open];
  const now = shown.now === null ? Date.now() : Date.parse(shown.now);
  const times = all.flatMap((step) => period(step, now));
  const scale = { first: Math.min(...times), last: Math.max(...times), now };
  const canChange = state.control && !timeline?.fork;
  const row = (/** @type {Step} */ step) => entry(step, scale, canChange ? forkButton(act, shown, step) : null);
  return section(
    null,
    canChange ? actions(act, shown, all) : null,
    timeline?.origin ? p(null, "A fork of ", code(null, timeline.origin)) : null,
    timeline?.fork ? p(null, "Goes on as ", code(null, timeline.fork)) : null,
    timeline?.progress ? [h3(null, "Progress"), pre(null, timeline.progress)] : null,
    h3(null, "Timeline", times.length === 0 ? null : span({ class: "note" }, `${duration(scale.last - scale.first)} from ${date(scale.first)}`)),
    all.every((step) => step.begin) ? null : p({ class: "soft" }, "Entries without a bar have no times, because an older Talma has stored them."),
    ol(
      { class: "chain timeline" },
      steps.map(row),
      hasMore ? li({ class: "soft" }, "… talma-cli shows the further entries") : null,
      open.map(row),
      li(
        { class: `now ${status.phase.toLowerCase()}` },
        strong(null, status.phase.toLowerCase()),
        OPEN.includes(status.phase) && status.isCancelled ? span({ class: "note" }, "asked to cancel") : null,
        status.until === null ? null : span({ class: "note" }, `${status.phase === "STUCK" ? "next try" : "goes on"} within ${duration(Math.max(0, Date.parse(status.until) - now))}`),
        div({ class: "cause" }, status.detail),
        stackTrace(timeline?.trace),
      ),
    ),
    result === null ? null : pre(null, result),
  );
}

// --- actions

/**
 * @param {Act} act
 * @param {Workflow} workflow
 * @param {Step[]} steps
 */
function actions(act, { actorType, name, stored: { status } }, steps) {
  const isOpen = OPEN.includes(status.phase);
  const undo = steps.find(({ kind, outcome }) => kind === "undo" && outcome === "stuck")?.name;
  const canGoBack = undo === undefined && !steps.some(({ kind }) => kind === "pivot");
  const offer = (/** @type {string} */ action, step = "") => {
    const { title, effect } = ACTIONS[action];
    const what = `${title}${step ? ` "${step}"` : ""}, for ${actorType}:${name}`;
    const change = { type: "OneWorkflow", workflow: { type: actorType, name }, remedy: { action, step, suffix: "" } };
    const onClick = () =>
      action === "restart"
        ? rerun(act, change.workflow, "", what, effect)
        : confirm(`${what}? ${effect}`) && changeOne(act, what, () => act.mend(actorType, change));
    return button({ class: action === "abandon" ? "danger" : "", title: effect, onClick }, title);
  };
  return div(
    { class: "actions all" },
    isOpen ? offer("retry") : null,
    (canGoBack || undo === "children") && status.phase !== "DONE" ? offer("restart") : null,
    undo === undefined ? null : offer("skip-undo", undo),
    isOpen && canGoBack ? offer("cancel") : null,
    isOpen ? offer("abandon") : null,
  );
}

/**
 * @param {Act} act
 * @param {Workflow} workflow
 * @param {Step} step
 */
function forkButton(act, { actorType, name }, step) {
  const what = `Fork ${actorType}:${name} from "${step.name}"`;
  const onClick = () => rerun(act, { type: actorType, name }, `#${step.number}`, what, ACTIONS.fork.effect);
  return FORKABLE.includes(step.kind) && step.number > 0 ? button({ class: "plain fork", onClick }, "Fork from here") : null;
}

// --- entries

/** @param {number} time */
const date = (time) => new Date(time).toLocaleString("sv-SE") + " " + clock(time).replace(/^\S+ /, "");

/**
 * The begin and the end of a step; nothing if it has no times.
 * @param {Step} step
 * @param {number} now
 */
function period({ begin, millis, outcome }, now) {
  if (!begin) return [];
  const from = Date.parse(begin);
  return [from, UNFINISHED.includes(outcome) ? Math.max(from, now) : from + (millis ?? 0)];
}

/**
 * @param {Step} step
 * @param {Scale} scale
 */
function bar(step, { first, last, now }) {
  const [from, to] = period(step, now);
  const share = (/** @type {number} */ millis) => `${(99 * millis) / Math.max(1, last - first)}%`;
  const took = `${duration(to - from)}${UNFINISHED.includes(step.outcome) ? " so far" : ""}`;
  const facts = [date(from), to > from || step.attempts ? took : "", step.attempts ? count(step.attempts, "attempt", "attempts") : ""];
  return [
    div({ class: "track", "aria-hidden": "true" }, span({ style: { marginLeft: share(from - first), width: share(to - from) } })),
    div({ class: "time" }, facts.filter(Boolean).join(" · ")),
  ];
}

/**
 * @param {Step} step
 * @param {Scale} scale
 * @param {unknown} fork
 */
function entry(step, scale, fork) {
  const { number, kind, name, outcome, value } = step;
  const isWell = outcome === "ok" || outcome === "open";
  return li(
    { key: number || undefined, class: isWell ? outcome : "end" },
    fork,
    span({ class: "soft" }, `${number > 0 ? `#${number} ` : ""}${KINDS[kind] ?? kind} `),
    kind === "input" ? null : strong({ class: "cause" }, name),
    outcome === "ok" ? null : span({ class: isWell ? "note" : "note error" }, outcome),
    step.begin ? bar(step, scale) : null,
    value === "" ? null : div(null, code(null, value)),
    stackTrace(step.trace),
  );
}
