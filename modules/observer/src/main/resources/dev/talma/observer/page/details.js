// Everything about one actor.

import { duration, list, number, simple, tag } from "/parts.js";

const { a, aside, button, code, div, h2, h3, header, p, pre, section, span, strong } = tag;

const part = (title, ...content) => section(null, h3(null, title), ...content);

export function details(state, act) {
  const { node, path } = state.shown;
  const reply = state.details;
  return aside(
    { class: "details", "aria-label": path },
    header(
      null,
      h2(null, path, Object.keys(state.nodes).length > 1 ? span({ class: "node" }, node) : null),
      a({ class: "close", href: `#${state.view}`, "aria-label": "Close", title: "Close (Esc)" }, "×"),
    ),
    reply === null
      ? p({ class: "soft" }, "Asking…")
      : reply.type === "Failed"
        ? p({ class: "soft" }, reply.reason)
        : about(state, act, reply),
  );
}

function about(state, act, { row, work, message, sender, stack, waiting, asks, owed, timers, stored }) {
  return div(
    null,
    row === null
      ? p({ class: "soft" }, "This actor does not run here. The store keeps its data.")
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
          sender === null ? null : p({ class: "soft" }, "from ", code(null, sender)),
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
    state.control && row !== null ? control(act) : null,
  );
}

const requests = (asks) =>
  list(
    [["Actor", "main"], ["Request", ""], ["For", "number"], ["Timeout", "number minor"]],
    asks.map((ask, i) => ({
      key: i,
      cells: [ask.target, simple(ask.request), duration(ask.age), ask.timeout > 1e12 ? "none" : duration(ask.timeout)],
    })),
  );

const alarms = (timers) =>
  list(
    [["In", "number"], ["Key", ""], ["Message", "main"], ["Every", "number minor"]],
    timers.map((timer, i) => ({
      key: i,
      cells: [duration(timer.left), timer.key, timer.message, timer.period === null ? "" : duration(timer.period)],
    })),
  );

function state_(stored) {
  if (stored.failure) return p(null, stored.failure);
  let text = stored.state ?? "There is no state.";
  try {
    text = JSON.stringify(JSON.parse(text), null, 2);
  } catch {
    // the text is no JSON: show it as it is
  }
  return [
    pre(null, text),
    p({ class: "soft" }, `Change ${number(stored.revision)}. ${number(stored.outbox)} messages wait for their receivers.`),
    stored.reminders.length === 0 ? null : alarms(stored.reminders),
  ];
}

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
