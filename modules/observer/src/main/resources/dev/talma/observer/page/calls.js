// @ts-check
// The calls of one workflow, one line each, on one time axis.

import { actor, brief, count, date, duration, pathOf, phaseOf, tag } from "./parts.js";
import { copyable, value } from "./values.js";

const { a, code, details, div, h3, p, pre, span, strong, summary } = tag;

/**
 * @typedef {import("./workflow.js").Step} Step
 * @typedef {import("./workflow.js").View} View
 * @typedef {{ call: Step, valueEntry: number, other: import("./mend.js").ActorId | null, status: { phase: string, detail: string } | null }} Line
 * @typedef {{ lines: Line[], undone: string[], leftOut: number }} CallList
 * @typedef {{ first: number, last: number, now: number }} Scale
 */

export const UNFINISHED = ["open", "failing", "stuck"];
const WELL = ["ok", "open", "started", "unread"];
const WAITS = ["sleep", "signal", "child", "await", "join"];

/** @type {Record<string, string>} */
const KINDS = { async: "parallel", join: "wait for", await: "wait for", throw: "end as", changed: "change" };

/**
 * The beginning and the end of a step; nothing if it has no times.
 * @param {Step} step
 * @param {number} now
 */
export function period({ begin, millis, outcome }, now) {
  if (!begin) return [];
  const from = Date.parse(begin);
  return [from, UNFINISHED.includes(outcome) ? Math.max(from, now) : from + (millis ?? 0)];
}

/**
 * @param {View} view
 * @param {CallList} calls
 * @param {number} now
 */
export function callLines(view, { lines, leftOut }, now) {
  const times = lines.flatMap(({ call }) => period(call, now));
  const scale = { first: Math.min(...times), last: Math.max(...times), now };
  const whole = scale.last - scale.first;
  const gap = (/** @type {string} */ what) => p({ class: "soft gap" }, `… talma-cli shows ${what}`);
  return [
    h3(null, "Calls", times.length === 0 ? null : span({ class: "note" }, `${duration(whole)} from ${date(scale.first)}`)),
    lines.every(({ call }) => call.begin) ? null : p({ class: "soft" }, "Calls without a bar have no times: an older Talma has stored them, or the store lacks the beginning of their first attempt."),
    div(
      { class: "calls" },
      lines.length === 0 ? p({ class: "soft" }, "The function has made no call.") : null,
      whole > 0 ? div({ class: "axis", "aria-hidden": "true" }, div(null, ["0", duration(whole / 2), duration(whole)].map((tick) => span(null, tick)))) : null,
      lines.flatMap((each, place) => [leftOut > 0 && place === lines.length / 2 ? gap(`the ${count(leftOut, "call", "calls")} in between`) : null, line(view, each, place, scale)]).filter(Boolean),
      view.shown.facts.isWhole ? null : gap("the further calls"),
    ),
  ];
}

/**
 * What has become of a signal that the function has not read.
 * @param {View} view
 * @param {number} entry
 */
function unread({ shown: { facts } }, entry) {
  const id = facts.parkedSignals[entry];
  if (id !== undefined) return a({ class: "link", href: `#store?${new URLSearchParams({ parked: id })}` }, "unread, parked");
  return facts.isOpen ? "unread" : "unread, not parked";
}

/**
 * @param {View} view
 * @param {Line} line
 * @param {number} place
 * @param {Scale} scale
 */
function line(view, { call, valueEntry, other, status }, place, { first, last, now }) {
  const { kind, name, outcome, attempts = 0, key, trace } = call;
  const [from, to] = period(call, now);
  const share = (/** @type {number} */ millis) => `${(99 * millis) / Math.max(1, last - first)}%`;
  const isWell = WELL.includes(outcome) && status?.phase !== "STUCK";
  const tone = !isWell ? "end" : attempts > 1 ? "retried" : WAITS.includes(kind) ? "wait" : kind === "undo" ? "undo" : outcome;
  const isJson = outcome === "ok" || outcome === "unread";
  const isRunning = view.shown.facts.running.some((step) => step.name === name); // an open step may also wait for a limit
  const words = [outcome === "open" ? (WAITS.includes(kind) ? "waiting" : isRunning ? "running" : "open") : outcome === "ok" ? "" : outcome, attempts > 1 ? `${attempts} attempts` : ""];
  const cause = status === null ? (isJson ? "" : brief(call.value)) : status.phase === "STUCK" ? status.detail : "";
  return details(
    { key: `${place} ${kind} ${name}`, class: tone },
    summary(
      null,
      span({ class: "soft" }, KINDS[kind] ?? kind),
      other === null ? strong({ class: "name" }, name) : actor(view.state, view.node, pathOf(other)),
      div({ class: "track", "aria-hidden": "true" }, call.begin ? span({ style: { marginLeft: share(from - first), width: share(to - from) } }) : null),
      span({ class: "number" }, call.begin && (UNFINISHED.includes(outcome) || typeof call.millis === "number") ? duration(to - from) : ""),
      span({ class: isWell ? "soft outcome" : "error outcome" }, outcome === "unread" ? unread(view, valueEntry) : status === null ? words.filter(Boolean).join(", ") : phaseOf(status.phase)),
      cause === "" ? null : span({ class: "cause soft" }, cause),
    ),
    div(
      { class: "inside" },
      call.begin ? p({ class: "soft" }, `Began at ${date(from)}`) : null,
      status?.detail ? p({ class: "cause" }, status.detail) : null,
      call.value === "" ? null : value(view, valueEntry, call.value, isJson, isJson ? "Value" : "Exception"),
      key ? copyable("Idempotency key", () => key, code(null, key)) : null,
      trace ? copyable("Stack trace", () => trace, pre({ class: "stack" }, trace)) : null,
    ),
  );
}
