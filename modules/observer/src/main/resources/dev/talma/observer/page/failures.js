// Crashes with their causes, and dead letters.

import { actor, brief, card, clock, count, list, nothing, number, place, shownPath, simple, tag } from "./parts.js";

const { code, details, div, li, ol, pre, span, strong, summary } = tag;

const REASONS = {
  NO_PROCESS: "the actor had ended before the send",
  STOPPED: "the actor stopped before it handled the message",
  CRASHED: "the actor crashed",
  OVERFLOW: "the mailbox was full",
  ABANDONED: "the asker had stopped waiting",
  NOT_UNDERSTOOD: "the actor does not know such messages",
  NODE_LOST: "the node of the actor was lost",
};

export function failures(state) {
  const nodes = state.pulses();
  const crashes = nodes
    .flatMap(([node, pulse]) => pulse.crashed.map((crash) => ({ node, crash })))
    .sort((one, other) => other.crash.time - one.crash.time);
  const letters = nodes
    .flatMap(([node, pulse]) => pulse.letters.map((letter) => ({ node, letter })))
    .sort((one, other) => other.letter.time - one.letter.time);
  const before = nodes.reduce((all, [, pulse]) => all + pulse.crashes, 0) - crashes.length;
  return div(
    null,
    card(
      "Crashes",
      before > 0 ? `${count(before, "earlier crash is", "earlier crashes are")} only in the log` : null,
      crashes.length === 0
        ? nothing("No actor has crashed.")
        : div({ class: "crashes" }, crashes.slice(0, 100).map(({ node, crash }) => crashed(state, node, crash))),
    ),
    card(
      "Dead letters",
      null,
      totals(nodes),
      letters.length === 0
        ? nothing("No message has become a dead letter since somebody opened this page.")
        : list(
            [["Actor", "main"], ["Message", ""], ["Count", "number"], ["Why", "wide"], ["Last", "number minor"]],
            letters.slice(0, 100).map(({ node, letter }) => ({
              key: `${node} ${letter.reason} ${letter.target} ${letter.message}`,
              cells: [
                [actor(state, node, letter.target), place(state, node)],
                simple(letter.message),
                number(letter.count),
                REASONS[letter.reason] ?? letter.reason,
                clock(letter.time),
              ],
            })),
          ),
    ),
  );
}

function totals(nodes) {
  const sums = {};
  for (const [, pulse] of nodes) {
    for (const [reason, letters] of Object.entries(pulse.deadLetters)) {
      sums[reason] = (sums[reason] ?? 0) + letters;
    }
  }
  const some = Object.entries(sums).filter(([, letters]) => letters > 0);
  return some.length === 0
    ? null
    : div(
        { class: "facts" },
        span({ class: "soft" }, "Since the start:"),
        some.map(([reason, letters]) => span({ key: reason }, strong(null, number(letters)), ` because ${REASONS[reason] ?? reason}`)),
      );
}

export const crashed = (state, node, crash) =>
  details(
    { key: `${node} ${crash.number}` },
    summary(
      null,
      span({ class: "time" }, clock(crash.time)),
      actor(state, node, crash.path),
      place(state, node),
      span({ class: "cause" }, brief(crash.cause.split("\n")[0])),
      span({ class: "note" }, crash.runs ? "runs now" : "does not run now"),
    ),
    div(
      { class: "inside" },
      strong(null, "How it came to this"),
      ol(
        { class: "chain" },
        crash.history.map((step, i) => li({ key: i }, code(null, step.actor), " handled ", strong(null, simple(step.message)))),
        li(
          { class: "end" },
          code(null, shownPath(crash.path)),
          crash.message === "none" ? " crashed outside of any message" : [" crashed while it handled ", strong(null, simple(crash.message))],
        ),
      ),
      pre(null, crash.stack),
    ),
  );
