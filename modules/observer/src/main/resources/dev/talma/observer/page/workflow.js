// @ts-check
// The page of one workflow: where it stands, what can be done, and its timeline.

import { actionEntry } from "./actions.js";
import { askReason, changeOne } from "./mend.js";
import { actor, count, date, duration, stackTrace, tag } from "./parts.js";
import { rerun, startOver } from "./rerun.js";
import { value } from "./values.js";

const { a, button, code, details, div, h3, li, ol, p, section, span, strong, summary } = tag;

/**
 * @typedef {{ number: number, kind: string, name: string, outcome: string, value: string, begin?: string | null,
 *   millis?: number | null, attempts?: number, trace?: string | null, key?: string | null }} Step
 * @typedef {{ phase: string, detail: string, until: string | null, isCancelled: boolean }} Status
 * @typedef {{ status: Status, timeline: Step[], hasMore: boolean, result: string | null }} Stored
 * @typedef {{ steps: Step[], open: Step[], progress: string | null, origin: string | null, fork: string | null,
 *   trace: string | null }} Timeline
 * @typedef {{ kind: string, name: string, attempt: number, age: number, isSeen: boolean, key?: string | null }} Running
 * @typedef {{ action: string, step: string, suffix: string }} Remedy
 * @typedef {{ isOpen: boolean, offers: { remedies: Remedy[], forkPoints: number[], canStartOver?: boolean, needsOverride?: boolean }, relatives: Record<string, string[]>,
 *   children: number, running: Running[], leftOut: number, isWhole: boolean, keys?: string[], uncompensated?: string | null }} Facts
 * @typedef {{ actorType: string, name: string, stored: Stored, timeline: Timeline | null, now: string | null, facts: Facts }} Workflow
 * @typedef {{ first: number, last: number, now: number }} Scale
 * @typedef {{ state: import("./store.js").State, act: import("./store.js").Act, node: string, shown: Workflow }} View
 * @typedef {import("./actions.js").Action} Action
 */

const UNFINISHED = ["open", "failing", "stuck"];
const [RESULT, PROGRESS] = [-1, -2];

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
  "child-other-time": "child had another time",
  "child-abandoned": "child was abandoned",
  strict: "follows the rules of",
};

/** @type {Record<string, { title: string, effect: string, question?: string }>} */
export const ACTIONS = {
  retry: { title: "Retry now", effect: "Each failed step makes its next attempt now." },
  "start-over": { title: "Start over", effect: "A failed or cancelled workflow runs again under a new name, with the same input and new keys." },
  fork: { title: "Fork", effect: "A new workflow keeps the earlier steps, and continues in place of its origin.", question: "Fork from which step?" },
  restart: { title: "Restart", effect: "The journal is cleared, and all steps run again. Retrying or starting over is safer." },
  "skip-undo": { title: "Skip undo", effect: "This one undo is given up, and the others run.", question: "Skip which undo?" },
  cancel: { title: "Cancel workflow", effect: "The undos run, unless the code differs from the journal." },
  abandon: { title: "Abandon", effect: "A workflow ends at once, without its undos." },
};

/**
 * @param {View} view
 * @param {Action[]} actions the newest first
 */
export function workflow(view, actions) {
  const { stored, timeline, now: time } = view.shown;
  const [steps, open] = timeline === null ? [stored.timeline, []] : [timeline.steps, timeline.open];
  const all = [...steps, ...open];
  const now = time === null ? Date.now() : Date.parse(time);
  const times = all.flatMap((step) => period(step, now));
  const scale = { first: Math.min(...times), last: Math.max(...times), now };
  const phase = stored.status.phase.toLowerCase();
  return section(
    null,
    head(view, now, actions.find(({ outcome }) => outcome !== "REFUSED")),
    view.state.control ? buttons(view, all) : null,
    view.shown.facts.uncompensated ? [h3(null, "Not compensated"), p(null, view.shown.facts.uncompensated)] : null,
    stored.result === null ? null : [h3(null, "Result"), value(view, RESULT, stored.result, true)],
    timeline?.progress ? [h3(null, "Progress"), value(view, PROGRESS, timeline.progress, true)] : null,
    h3(null, "Timeline", times.length === 0 ? null : span({ class: "note" }, `${duration(scale.last - scale.first)} from ${date(scale.first)}`)),
    all.every((step) => step.begin) ? null : p({ class: "soft" }, "Entries without a bar have no times, because an older Talma has stored them."),
    ol({ class: "chain timeline" }, story(view, steps, open, scale, actions), li({ class: `now ${phase}` }, strong(null, phase))),
  );
}

/** @param {Step | Running} step */
const idempotencyKey = ({ key }) => (key ? div({ class: "idempotency" }, "Idempotency key ", code(null, key)) : null);

// --- the head

/** @param {Running} step */
export const attempt = ({ kind, name, attempt: number, age, isSeen }) =>
  `the ${name === "" ? "first step" : `${kind} "${name}"`}, attempt ${number}, ${isSeen ? "has run" : "runs or is due"} for ${duration(age)}`;

/**
 * @param {View} view
 * @param {number} now
 * @param {Action | undefined} last
 */
function head({ state, node, shown: { stored, timeline, facts } }, now, last) {
  const { phase, detail, until, isCancelled } = stored.status;
  /** @type {(title: string, role: string, name?: string | null) => unknown} */
  const relatives = (title, role, name) => {
    const links = facts.relatives[role]?.map((path) => [actor(state, node, path), " "]) ?? (name ? [code(null, name)] : []);
    const more = role === "child" && facts.children > links.length ? `and ${facts.children - links.length} more` : null;
    return links.length === 0 ? null : p({ class: "relatives" }, span({ class: "soft" }, `${title} `), links, more);
  };
  return div(
    { class: "head" },
    p(
      null,
      strong({ class: `state phase ${phase.toLowerCase()}` }, phase.toLowerCase()),
      facts.isOpen && isCancelled ? span({ class: "note" }, "asked to cancel") : null,
      until === null ? null : span({ class: "note" }, `${phase === "STUCK" ? "next try" : "continues"} within ${duration(Math.max(0, Date.parse(until) - now))}`),
    ),
    detail === "" ? null : p({ class: "cause" }, detail),
    facts.running.map((step) => [p(null, span({ class: "soft" }, "Now: "), strong({ class: "cause" }, attempt(step))), idempotencyKey(step)]),
    stackTrace(timeline?.trace),
    last === undefined ? null : p({ class: "cause" }, span({ class: "soft" }, "Last action: "), `${last.verb}, by ${last.operator}`, last.reason && `: ${last.reason}`),
    facts.keys?.length
      ? p({ class: "relatives" }, span({ class: "soft" }, "Keys "), facts.keys.map((key) => [a({ class: "path", href: `#workflows?${new URLSearchParams({ key })}` }, key), " "]))
      : null,
    relatives("Parent", "parent"),
    relatives("Children", "child"),
    relatives("Comes from", "origin", timeline?.origin),
    relatives("Goes on as", "fork", timeline?.fork),
  );
}

// --- actions

/**
 * @param {View} view
 * @param {Step[]} steps
 */
function buttons(view, steps) {
  const { act, shown } = view;
  const workflow = { type: shown.actorType, name: shown.name };
  const { remedies, canStartOver, needsOverride = false } = shown.facts.offers;
  const offer = (/** @type {Remedy} */ remedy) => {
    const { action, step } = remedy;
    const { title, effect } = ACTIONS[action];
    const what = `${title}${step ? ` "${step}"` : ""}, for ${workflow.type}:${workflow.name}`;
    const onClick = () => {
      if (action === "fork") return fork(view, step, steps.find(({ number }) => `#${number}` === step)?.name ?? step);
      if (action === "restart") return rerun(act, workflow, "", what, effect, needsOverride);
      if (action === "start-over") return startOver(act, workflow, effect);
      const reason = askReason(`${what}? ${effect}`);
      return reason !== null && changeOne(act, what, () => act.mend(workflow.type, { type: "OneWorkflow", workflow, remedy }, reason));
    };
    return button({ key: action, class: action === "abandon" ? "danger" : "", title: effect, onClick }, title);
  };
  const overrides = remedies.filter(({ action }) => needsOverride && ["fork", "restart"].includes(action));
  return div(
    { class: "actions all" },
    canStartOver ? offer({ action: "start-over", step: "", suffix: "" }) : null,
    remedies.filter((each) => !overrides.includes(each)).map(offer),
    overrides.length === 0 ? null : details({ key: "menu", class: "menu" }, summary(null, "Fork or restart"), div({ class: "actions" }, overrides.map(offer))),
  );
}

/**
 * @param {View} view
 * @param {string} step `#` and its number
 * @param {string} title its name
 */
const fork = ({ act, shown: { actorType, name, facts } }, step, title) =>
  rerun(act, { type: actorType, name }, step, `Fork ${actorType}:${name} from "${title}"`, ACTIONS.fork.effect, facts.offers.needsOverride ?? false);

// --- entries

/**
 * The steps, with each action before the first step that has begun after it.
 * @param {View} view
 * @param {Step[]} steps
 * @param {Step[]} open
 * @param {Scale} scale
 * @param {Action[]} actions
 */
function story(view, steps, open, scale, actions) {
  const { leftOut, isWhole } = view.shown.facts;
  const left = actions.toReversed();
  const gap = (/** @type {string} */ what) => li({ class: "soft" }, `… talma-cli shows ${what}`);
  const rows = [...steps, ...open].flatMap((step, place) => [
    leftOut > 0 && place === steps.length / 2 ? gap(`the ${count(leftOut, "entry", "entries")} in between`) : null,
    ...left.splice(0, left.filter(({ time }) => step.begin && Date.parse(time) < Date.parse(step.begin)).length).map(actionEntry),
    entry(view, step, scale),
    !isWhole && place === steps.length - 1 ? gap("the further entries") : null,
  ]);
  return [...rows.filter(Boolean), ...left.map(actionEntry)];
}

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
 * @param {View} view
 * @param {Step} step
 * @param {Scale} scale
 */
function entry(view, step, scale) {
  const { number, kind, name, outcome } = step;
  const canFork = view.state.control && view.shown.facts.offers.forkPoints.includes(number);
  const isWell = outcome === "ok" || outcome === "open";
  return li(
    { key: number || undefined, class: isWell ? outcome : "end" },
    canFork ? button({ class: "plain fork", onClick: () => fork(view, `#${number}`, name) }, "Fork from here") : null,
    span({ class: "soft" }, `${number > 0 ? `#${number} ` : ""}${KINDS[kind] ?? kind} `),
    kind === "input" ? null : strong({ class: "cause" }, name),
    outcome === "ok" ? null : span({ class: isWell ? "note" : "note error" }, outcome),
    step.begin ? bar(step, scale) : null,
    idempotencyKey(step),
    step.value === "" ? null : value(view, number, step.value, outcome === "ok"),
    stackTrace(step.trace),
  );
}
