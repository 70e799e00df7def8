// What needs attention, the load, and the busiest actors.

import { connection, noneFound, silentNodes, without } from "./age.js";
import { bounds } from "./bounds.js";
import { h } from "./preact.js";
import { addressOf } from "./filter.js";
import { skipEvent } from "./mend.js";
import { lookAtParkedWork, parkedCauses } from "./parked.js";
import { actor, bytes, card, Chart, count, duration, legend, linked, list, nothing, number, place, shownPath, simple, tag } from "./parts.js";
import { lookAtSummary, summaryRows, summaryTable } from "./summary.js";
import { dated } from "./times.js";
import { types } from "./types.js";
import { isLooking } from "./watch.js";

const { a, article, details, div, h1, p, span, strong, summary } = tag;

const LOOKING = "Looking at the actors…";
/** A node lists so many troubles. */
const MAX_TROUBLES = 50;
const MAX_ROWS = 12;

/** Says no more than a look can know: a loop that reads a socket forever is correct, and looks like one that hangs. */
const WELL = "No problem was found";

const UNSEEN = "A loop that blocks outside of a message may be missing here, and a leak or a hot name need not make a mailbox grow. ";

const isOffline = () => connection.trouble !== null;
const looking = () => (isOffline() ? "The current state is unknown" : LOOKING);

export function overview(state, act) {
  const nodes = state.pulses();
  if (Object.keys(state.nodes).length === 0) return div({ class: "attention" }, h1(null, connection.trouble === null ? LOOKING : "Nothing is known"));
  if (nodes.length === 0) return div(null, attention(state, act, nodes), div({ class: "card" }, div({ class: "facts" }, "The actors, their messages and their crashes are unknown.")));
  return div(
    null,
    attention(state, act, nodes),
    load(state),
    types(nodes, silentNodes(state.nodes, "Pulse")),
    div(
      { class: "columns" },
      card(
        "Longest in one message",
        null,
        work(state, nodes, "longest", (each) => -each.age, isLooking() ? looking() : "No actor is in a message that began over a second ago. The log and the metrics have earlier slow messages.", [
          ["For at least", "number", (each) => duration(each.age, Math.floor)],
          ["Message", "", (each) => simple(each.message ?? "")],
          ["Where", "wide minor", where],
        ]),
      ),
      card(
        "Fullest mailboxes",
        null,
        work(state, nodes, "fullest", (each) => -each.waiting, "No message waits.", [
          ["Waiting", "number", (each) => `${each.isCut ? "at least " : ""}${number(each.waiting)}`],
          ["Growth", "number minor", (each) => (each.isCut ? "unknown" : each.growth === 0 ? "" : `${each.growth > 0 ? "+" : ""}${number(each.growth)}/s`)],
          ["Handles", "minor", (each) => (each.isSkipping ? "skips them in a selective receive" : simple(each.message ?? ""))],
        ]),
      ),
    ),
    bounds(nodes),
  );
}

/** The file and the line that the code has reached, or the actor whose reply it waits for. */
const where = (each) =>
  each.awaits === null
    ? span({ title: each.place }, each.place.replace(/^.*\(|\)$/g, ""))
    : `waits for ${shownPath(each.awaits)}`;

function work(state, nodes, field, order, none, columns) {
  const all = nodes
    .flatMap(([node, pulse]) => pulse[field].map((each) => ({ node, each })))
    .sort((one, other) => order(one.each) - order(other.each));
  const silent = silentNodes(state.nodes, "Pulse");
  const rows = all.length === 0
    ? noneFound(none, none === looking() ? [] : silent)
    : list(
        [["Actor", "main"], ...columns],
        all.slice(0, MAX_ROWS).map(({ node, each }) => ({
          key: `${node} ${each.path}`,
          cells: [
            [actor(state, node, each.path), place(state, node)],
            ...columns.map(([, , cell]) => cell(each)),
          ],
        })),
      );
  return [without(silent), rows, all.length > MAX_ROWS ? nothing(`These are the first ${MAX_ROWS}. The search finds each other actor.`) : null];
}

// --- attention

/** The problems whose causes the view of the store shows. */
const IN_STORE = { parked_work: "Show the parked work", stuck_workflows: "Show the workflows", overdue_reminders: "Show the reminders" };

const toStuck = (actorType) => ({ href: `#${addressOf({ actorType, phase: "STUCK" })}` });

const RANKS = { OUTAGE: 0, DEGRADED: 1 };

const SIGNS = { OUTAGE: "bad", DEGRADED: "warn", CYCLE: "bad", STUCK: "bad", FLOODED: "warn", CRASHING: "bad" };

/**
 * The actors of a deadlock with their nodes, which are the same in the report of each node.
 * @param {string} node
 * @param {string} detail such as `/stock asks b:/price asks /stock`
 */
const circle = (node, detail) => [...new Set(detail.split(" asks ").map((each) => (each.startsWith("/") ? `${node}:${each}` : each)))].sort().join();

/** The troubles of all nodes, the worst first. A problem that several nodes report is listed once. */
export function troubles(nodes) {
  const all = new Map();
  for (const [node, pulse] of nodes) {
    for (const trouble of pulse.troubles) {
      const { problem, kind, actors, ended } = trouble;
      const own = kind === "CYCLE" ? `${kind} ${circle(node, trouble.detail)} ${ended === null}` : `${node} ${kind} ${actors.join()}`;
      const key = problem === null ? own : `${problem.kind} ${problem.subject} ${ended === null}`;
      all.set(key, { key, node, trouble, nodes: [...(all.get(key)?.nodes ?? []), node] });
    }
  }
  const rank = ({ trouble }) => (trouble.ended === null ? (RANKS[trouble.kind] ?? 2) : 3);
  return [...all.values()].sort((one, other) => rank(one) - rank(other) || one.key.localeCompare(other.key));
}

/** Asks the store for the causes of the present problems. */
export function lookAtCauses(state, act) {
  const kinds = troubles(state.pulses()).filter(({ trouble }) => trouble.ended === null).map(({ trouble }) => trouble.problem?.kind);
  if (kinds.includes("stuck_workflows")) lookAtSummary(state, act);
  return kinds.includes("parked_work") ? lookAtParkedWork(state, act) : null;
}

/** The sentence of a problem names the cause of only one stuck workflow, so the rows of the summary replace it. */
function explanation(state, act, node, { problem, detail, actors }) {
  const kind = problem?.kind;
  const rows = kind === "stuck_workflows" ? summaryRows().filter((row) => row.actorType === problem.subject && row.phase === "STUCK") : [];
  if (rows.length > 0) return summaryTable(state, act, rows);
  return [p(null, linked(state, node, detail, actors)), kind === "parked_work" ? parkedCauses(problem.subject) : null];
}

/** What an actor was, for the kinds whose titles have figures. */
const PAST = { STUCK: "was stuck", FLOODED: "had many waiting messages", CRASHING: "crashed repeatedly" };

/** A trouble that is over. Its sentences are in the present tense, so they are folded away. */
function ended(state, key, node, affected, trouble) {
  const subject = trouble.problem === null ? trouble.actors[0] : `Actors of the type ${trouble.problem.subject}`;
  const title = trouble.kind in PAST ? `${subject} ${PAST[trouble.kind]}` : trouble.title;
  return article(
    { key, class: "trouble over" },
    p(
      null,
      strong(null, "Over: ", linked(state, node, title, trouble.actors)),
      " ",
      trouble.problem?.kind in IN_STORE ? null : affected.map((each) => place(state, each)),
      span({ class: "note" }, dated(` last seen ${duration(trouble.ended)} ago`, connection.time - trouble.ended)),
    ),
    details({ class: "trace" }, summary(null, "What the page said then"), p(null, `${trouble.title}. ${trouble.detail}`)),
  );
}

function attention(state, act, nodes) {
  const all = troubles(nodes);
  const present = all.filter(({ trouble }) => trouble.ended === null).length;
  const silent = Object.entries(state.nodes).filter(([, reply]) => reply.type === "Failed");
  const title =
    present > 0
      ? `${silent.length > 0 || nodes.some(([, pulse]) => pulse.troubles.filter(({ ended }) => ended === null).length >= MAX_TROUBLES) ? "At least " : ""}${count(present, "problem needs", "problems need")} attention${isLooking() && !isOffline() ? ". Looking for more…" : ""}`
      : silent.length > 0
        ? `${count(silent.length, "node does", "nodes do")} not answer`
        : isLooking()
          ? looking()
          : WELL;
  return div(
    { class: "attention" },
    h1({ class: present > 0 ? "bad" : title === WELL ? "good" : "" }, title),
    title === WELL ? p({ class: "soft hint" }, UNSEEN, a({ class: "link", href: "#actors" }, "Show the types, and the busiest and largest actors")) : null,
    all.map(({ key, node, nodes: affected, trouble }) =>
      trouble.ended !== null ? ended(state, key, node, affected, trouble) : article(
        { key, class: `trouble ${SIGNS[trouble.kind]}` },
        p(
          null,
          strong(null, linked(state, node, trouble.title, trouble.actors)),
          " ",
          trouble.problem?.kind in IN_STORE ? null : affected.map((each) => place(state, each)),
        ),
        explanation(state, act, node, trouble),
        p({ class: "advice" }, trouble.advice, " ", trouble.problem?.kind in IN_STORE ? a({ class: "link", ...(trouble.problem.kind === "stuck_workflows" ? toStuck(trouble.problem.subject) : { href: "#store" }) }, IN_STORE[trouble.problem.kind]) : null),
        state.control ? skipEvent(act, node, trouble) : null,
      )),
    silent.map(([node, reply]) =>
      article({ key: node, class: "trouble warn" }, p(null, strong(null, `${node} ${state.cluster?.ready === false ? "cannot be asked" : "does not answer"}`)), p(null, reply.reason))),
  );
}

// --- the load

function load(state) {
  const names = Object.keys(state.history);
  const chart = (title, value, field, format, least) =>
    div(
      { class: "measure" },
      div({ class: "what" }, title),
      div({ class: "value" }, last.length === 0 ? "…" : value),
      h(Chart, {
        times: state.times,
        lines: names.map((name) => ({ name, values: state.history[name].map((point) => point?.[field] ?? null) })),
        format,
        least,
      }),
    );
  const last = names.map((name) => state.history[name].at(-1)).filter(Boolean);
  const sum = (field) => last.reduce((all, point) => all + point[field], 0);
  const silent = silentNodes(state.nodes, "Pulse");
  const isPartial = last.length < Object.keys(state.nodes).length;
  const isWaitingCut = state.pulses().some(([, pulse]) => pulse.isWaitingCut);
  const atLeast = (text, isLowerBound = isPartial) => [isLowerBound ? span({ class: "bound" }, "at least ") : null, text];
  const short = (value) => (value >= 1e6 ? `${value / 1e6}M` : value >= 1e3 ? `${value / 1e3}k` : `${value}`);
  return div(
    { class: "card" },
    div(
      { class: "measures" },
      chart("Messages per second", atLeast(number(sum("handled"))), "handled", short, 10),
      chart("Waiting messages", atLeast(number(sum("waiting")), isPartial || isWaitingCut), "waiting", short, 10),
      chart("CPU", `${Math.round(sum("cpu") / last.length)} %`, "cpu", (value) => `${value} %`, 20),
      chart("Memory", atLeast(bytes(sum("heap"))), "heap", bytes, 2 ** 24),
    ),
    legend(names),
    div({ class: "facts" }, silent.length > 0 ? span(null, "At least:") : null, facts(state)),
    without(silent),
  );
}

function facts(state) {
  const all = state.pulses().map(([, pulse]) => pulse);
  const sum = (value) => all.reduce((total, pulse) => total + value(pulse), 0);
  const letters = sum((pulse) => Object.values(pulse.deadLetters).reduce((one, other) => one + other, 0));
  return [
    [sum((pulse) => pulse.actors), "actor", "actors"],
    [sum((pulse) => pulse.busy), "busy", "busy"],
    [sum((pulse) => pulse.crashes), "crash", "crashes"],
    [sum((pulse) => pulse.restarts), "restart", "restarts"],
    [letters, "dead letter", "dead letters"],
    [sum((pulse) => pulse.rejected), "rejected message", "rejected messages"],
  ].map(([value, one, many]) => span({ key: many }, strong(null, number(value)), ` ${value === 1 ? one : many}`));
}
