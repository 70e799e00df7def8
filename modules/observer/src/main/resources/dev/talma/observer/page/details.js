// Everything about one actor.

import { actionList } from "./actions.js";
import { crashed } from "./failures.js";
import { count, duration, list, number, shownPath, simple, tag } from "./parts.js";
import { due, json } from "./store.js";
import { formatted } from "./values.js";
import { workflow } from "./workflow.js";

const { a, article, aside, button, code, div, h2, h3, header, p, pre, section, span, strong } = tag;

const part = (title, ...content) => section(null, h3(null, title), ...content);

/** A workflow has the whole page. */
export function workflowPage(state, act) {
  const { node, path } = state.shown;
  const { stored, actions } = state.details;
  return div(
    { key: path },
    p({ class: "back" }, a({ class: "link", href: `#${state.place}`, title: "Esc" }, "← Back")),
    article(
      { class: "card workflow" },
      h2({ tabindex: -1 }, shownPath(path)),
      workflow({ state, act, node, shown: stored.workflow }, actions),
      lastCrashes(state, true),
    ),
  );
}

/** Any other actor has a drawer. */
export function details(state, act) {
  const { node, path } = state.shown;
  const reply = state.details;
  return aside(
    { class: reply === null ? "details asking" : "details", "aria-label": path },
    header(
      null,
      h2(null, shownPath(path), Object.keys(state.nodes).length > 1 && (reply?.row || !isNamed(path)) ? span({ class: "node" }, node) : null),
      a({ class: "close", href: `#${state.place}`, "aria-label": "Close", title: "Close (Esc)" }, "×"),
    ),
    reply === null
      ? p({ class: "soft" }, "Asking…")
      : reply.type === "Failed"
        ? p({ class: "soft" }, reply.reason)
        : about(state, act, reply),
  );
}

function lastCrashes(state, isWorkflow) {
  const { node, path } = state.shown;
  const crashes = state
    .pulses()
    .flatMap(([where, pulse]) => pulse.crashed.map((crash) => ({ where, crash })))
    .filter(({ where, crash }) => (isNamed(path) || where === node) && (crash.path === path || (isWorkflow && crash.path.startsWith(`${path}/`))))
    .slice(0, 3);
  return crashes.length === 0 ? null : part("Last crashes", div({ class: "crashes" }, crashes.map(({ where, crash }) => crashed(state, where, crash))));
}

function about(state, act, { row, work, message, sender, stack, waiting, asks, owed, timers, stored, actions }) {
  const { path } = state.shown;
  return div(
    null,
    row === null
      ? p({ class: "soft" }, absence(path, stored))
      : p(
          { class: "facts" },
          span({ class: `state ${row.state.toLowerCase()}` }, row.state.toLowerCase()),
          span(null, row.style.toLowerCase()),
          span(null, strong(null, number(row.restarts)), " restarts"),
          span(null, strong(null, number(row.children)), " children"),
          span({ class: "soft" }, row.code),
        ),
    message === ""
      ? null
      : part(
          work?.age > 1000 ? `Has been in this message for at least ${duration(work.age)}` : "Handles this message",
          pre(null, message),
          sender === null ? null : p({ class: "soft" }, "from ", code(null, shownPath(sender))),
        ),
    asks.length === 0 ? null : part("Waits for a reply of", requests(asks)),
    owed.length === 0 ? null : part("Will reply later to", requests(owed)),
    stack.length === 0 ? null : part("Its code is here", pre({ class: "stack" }, stack.join("\n"))),
    Object.keys(waiting).length === 0
      ? null
      : part(
          "Waiting messages",
          list(
            [["Message", "main"], ["Count", "number"]],
            Object.entries(waiting)
              .sort(([, one], [, other]) => other - one)
              .map(([type, messages]) => ({ key: type, cells: [simple(type), number(messages)] })),
          ),
        ),
    timers.length === 0 ? null : part("Timers", alarms(timers)),
    stored === null ? null : part("Stored state", state_(stored)),
    actions.length === 0 ? null : part("Actions of operators", actionList(actions)),
    lastCrashes(state, false),
    state.control && row !== null ? control(act) : null,
  );
}

const isNamed = (path) => /^\/[^/]*:[^/]*$/.test(path);

function absence(path, stored) {
  if (!isNamed(path)) return "No actor runs at this path now.";
  return `This actor does not run now. Its next message starts it${stored?.state ? ", with its stored state" : ""}.`;
}

const requests = (asks) =>
  list(
    [["Actor", "main"], ["Request", ""], ["For", "number"], ["Timeout", "number minor"]],
    asks.map((ask, i) => ({
      key: i,
      cells: [shownPath(ask.target), simple(ask.request), duration(ask.age), ask.timeout > 1e12 ? "none" : duration(ask.timeout)],
    })),
  );

const alarms = (timers) =>
  list(
    [["Key", "whole"], ["Message", "words"], ["Every", "number minor"], ["Due", "number"]],
    timers.map((timer, i) => ({
      key: i,
      cells: [timer.key, json(timer.message), timer.period === null ? "" : duration(timer.period), due(timer)],
    })),
  );

function state_(stored) {
  if (stored.failure) return p(null, stored.failure);
  return [
    pre(null, stored.state === null ? "There is no state." : formatted(stored.state)),
    p({ class: "soft" }, `After ${count(stored.revision, "change", "changes")}`, stored.outbox === 0 ? null : ` · ${count(stored.outbox, "message waits for its receiver", "messages wait for their receivers")}`),
    stored.reminders.length === 0 ? null : [h3(null, "Reminders"), alarms(stored.reminders)],
    (stored.maps ?? []).map(firstRows),
  ];
}

/** @param {{ map: string, rows: { key: string, json: string }[], hasMore: boolean }} first the beginning of a stored map */
const firstRows = ({ map, rows, hasMore }) => [
  h3(null, `Rows of ${map}`),
  list(
    [["Key", "whole"], ["Value", "words"]],
    rows.map((row) => ({ key: row.key, cells: [row.key, json(row.json)] })),
  ),
  hasMore ? p({ class: "soft" }, "These are the first rows. ", code(null, "talma-cli state rows"), " lists all.") : null,
];

const control = (act) =>
  part(
    "Control",
    p(
      null,
      button({ onClick: () => act.stop(false) }, "Stop"),
      " ",
      button({ class: "danger", onClick: () => act.stop(true) }, "Kill"),
    ),
    p({ class: "soft" }, "Stop lets the actor handle its waiting messages first. Kill ends it at once."),
  );
