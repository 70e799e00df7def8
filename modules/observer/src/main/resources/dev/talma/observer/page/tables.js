// @ts-check
// The types of actors on each node, the busiest actors and the largest actors.

import { noneFound, pending, without } from "./age.js";
import { actor, bar, card, list, number, place, rate, shortName, simple, tag } from "./parts.js";

const { button, div, p, span } = tag;

/**
 * @typedef {{ actorType: string, actors: number, handlers: Record<string, number>, rate: number | null }} OfType
 * @typedef {{ path: string, handler: string, rate: number, inMessage: number, computing: number }} Busy
 * @typedef {{ path: string, handler: string, field: string, size: number, growth: number | null, isShared: boolean }} Large
 * @typedef {{ types: OfType[], hasMoreTypes: boolean, busiest: Busy[] | null, largest: Large[] }} Tables
 * @typedef {{ nodes: Record<string, { tables?: Tables }> }} State
 * @typedef {[string, Tables][]} Known
 */

const [FIRST_TYPES, MAX_ROWS, MAX_OF_NODE] = [12, 8, 20];

/** As in `ActorTables.Busy`. */
const WEIGHT_OF_RATE = 1e-4;

/** @type {Map<string, Map<string, number>>} The number of actors of each type, in the first reply of each node. */
const first = new Map();

let showsAllTypes = false;

/** @type {Set<string>} The tables of actors that show all rows of the nodes. */
const whole = new Set();

/**
 * A node that has not answered has no tables.
 * @param {State} state
 * @returns {Known}
 */
const known = (state) => Object.entries(state.nodes).flatMap(([node, { tables }]) => (tables ? [/** @type {[string, Tables]} */ ([node, tables])] : []));

/** @param {State} state */
const silent = (state) => Object.keys(state.nodes).filter((node) => !state.nodes[node].tables);

/**
 * Called with each reply in each view, so that the growth counts from the opening of the page.
 * @param {State} state
 */
export function rememberTypes(state) {
  for (const [node, { types }] of known(state)) {
    if (!first.has(node)) first.set(node, new Map(types.map((each) => [each.actorType, each.actors])));
  }
}

/** @param {number} value */
const signed = (value) => (Math.round(value) === 0 ? "" : `${value > 0 ? "+" : ""}${number(value)}`);

/**
 * @param {State} state
 * @param {import("./store.js").Act} act
 */
export function tables(state, act) {
  const names = Object.keys(state.nodes);
  if (names.length === 0) return card("Types", null, pending());
  const nodes = known(state);
  const missing = silent(state);
  return div(
    { class: "tables" },
    card("Types", "actors and their messages per second, with those of timers and stashed ones", without(missing), nodes.length === 0 ? null : types(names, nodes, act)),
    div(
      { class: "columns" },
      card("Busiest actors", "in up to 10 s; the shares are sampled", without(missing), nodes.length === 0 ? null : busiest(state, act, nodes)),
      card("Largest actors", "by the elements of one collection", without(missing), nodes.length === 0 ? null : largest(state, act, nodes)),
    ),
  );
}

/**
 * @param {string[]} names all nodes
 * @param {Known} nodes
 * @param {import("./store.js").Act} act
 */
function types(names, nodes, act) {
  const byNode = new Map(nodes.map(([node, { types: rows }]) => [node, new Map(rows.map((row) => [row.actorType, row]))]));
  const isPartial = nodes.length < names.length || nodes.some(([, each]) => each.hasMoreTypes);
  const all = [...new Set([...byNode.values()].flatMap((rows) => [...rows.keys()]))]
    .map((type) => {
      const rows = [...byNode.values()].flatMap((each) => each.get(type) ?? []);
      const actors = rows.reduce((sum, row) => sum + row.actors, 0);
      return { type, rows, actors, growth: actors - nodes.reduce((sum, [node]) => sum + (first.get(node)?.get(type) ?? 0), 0) };
    })
    .sort((one, other) => other.actors - one.actors || one.type.localeCompare(other.type));
  if (all.length === 0) return noneFound("There are no actors.", names.filter((node) => !byNode.has(node)));
  const onNode = (/** @type {string} */ node, /** @type {string} */ type) => {
    const rows = byNode.get(node);
    const row = rows?.get(type);
    if (rows === undefined) return span({ class: "soft" }, "no data");
    if (row === undefined) return "–";
    return [names.length > 1 ? `${number(row.actors)} · ` : null, row.rate === null ? span({ class: "soft" }, "unknown") : `${rate(row.rate)}/s`];
  };
  const showAll = () => {
    showsAllTypes = true;
    act.show();
  };
  const shown = showsAllTypes ? all : all.slice(0, FIRST_TYPES);
  return [
    list(
      [["Type", "words"], [isPartial ? "Actors, at least" : "Actors", "number"], ["Since this page was opened", "number long"], ...names.map((node) => [names.length > 1 ? node : "Messages", "number"]), ["Handlers", "handlers"]],
      shown.map(({ type, rows, actors, growth }) => ({
        key: type,
        cells: [span({ class: "name", title: type }, shortName(type)), number(actors), signed(growth), ...names.map((node) => onNode(node, type)), handlers(rows)],
      })),
    ),
    shown.length < all.length ? button({ class: "plain", onClick: showAll }, `Show all ${all.length} types`) : null,
    nodes.some(([, each]) => each.hasMoreTypes) ? p({ class: "caution" }, "A node has more than 500 types. The further ones are missing.") : null,
  ];
}

/**
 * Unrelated actors can share a type.
 * @param {OfType[]} rows
 */
function handlers(rows) {
  /** @type {Map<string, number>} */
  const sums = new Map();
  for (const [handler, actors] of rows.flatMap((row) => Object.entries(row.handlers))) sums.set(handler, (sums.get(handler) ?? 0) + actors);
  const others = rows.reduce((sum, row) => sum + row.actors, 0) - [...sums.values()].reduce((sum, actors) => sum + actors, 0);
  const sorted = [...sums].sort(([, one], [, other]) => other - one);
  return [
    sorted.map(([handler, actors], i) => [i > 0 ? ", " : null, span({ class: "name", title: handler }, simple(handler), sums.size > 1 ? ` (${number(actors)})` : null)]),
    others > 0 ? `, and ${number(others)} of other classes` : null,
  ];
}

/**
 * @param {State} state
 * @param {string} node
 * @param {{ path: string, handler: string }} row
 */
const who = (state, node, { path, handler }) => [actor(state, node, path), place(state, node), div({ class: "soft handler", title: handler }, simple(handler))];

/** @param {number} share */
const percent = (share) => `${Math.round(share * 100)} %`;

/**
 * Shows the first rows of a table, and a way to the others.
 * @param {import("./store.js").Act} act
 * @param {string} name
 * @param {[string, string][]} columns
 * @param {{ key: string, cells: unknown[] }[]} rows
 */
function firstRows(act, name, columns, rows) {
  const showAll = () => {
    whole.add(name);
    act.show();
  };
  const isCut = rows.length > MAX_ROWS && !whole.has(name);
  return [
    list(columns, isCut ? rows.slice(0, MAX_ROWS) : rows),
    isCut ? button({ class: "plain", onClick: showAll }, `Show ${rows.length - MAX_ROWS} more`) : null,
    !isCut && rows.length >= MAX_OF_NODE ? p({ class: "soft" }, `Each node lists its first ${MAX_OF_NODE}.`) : null,
  ];
}

/**
 * Takes the next row by its time in messages and the next row by its work in turns, so that blocked actors do not push a hot one out.
 * @param {{ node: string, row: Busy }[]} rows
 */
function inOrder(rows) {
  const work = (/** @type {{ row: Busy }} */ { row }) => row.computing + row.rate * WEIGHT_OF_RATE;
  const byWeight = rows.toSorted((one, other) => work(other) + other.row.inMessage - work(one) - one.row.inMessage);
  const byWork = byWeight.toSorted((one, other) => work(other) - work(one));
  /** @type {typeof rows} */
  const sorted = [];
  while (sorted.length < rows.length) sorted.push((sorted.length % 2 === 0 ? byWeight : byWork).filter((each) => !sorted.includes(each))[0]);
  return sorted;
}

/**
 * @param {State} state
 * @param {import("./store.js").Act} act
 * @param {Known} nodes
 */
function busiest(state, act, nodes) {
  const rows = inOrder(nodes.flatMap(([node, each]) => (each.busiest ?? []).map((row) => ({ node, row }))));
  if (nodes.some(([, each]) => each.busiest === null)) return pending("Measuring…");
  if (rows.length === 0) return noneFound("No running actor has had a message in the last seconds.", silent(state));
  return firstRows(
    act,
    "busiest",
    [["Actor", "main"], ["In a message", "whole"], ["Computing", "number minor"], ["Messages/s", "number"]],
    rows.map(({ node, row }) => ({
      key: `${node} ${row.path}`,
      cells: [who(state, node, row), [bar(row.inMessage), percent(row.inMessage)], percent(row.computing), rate(row.rate)],
    })),
  );
}

/**
 * @param {State} state
 * @param {import("./store.js").Act} act
 * @param {Known} nodes
 */
function largest(state, act, nodes) {
  const rows = nodes.flatMap(([node, each]) => each.largest.map((row) => ({ node, row }))).sort((one, other) => other.row.size - one.row.size);
  const growth = (/** @type {Large} */ row) => (row.growth === null ? span({ class: "soft" }, "unknown") : signed(row.growth) && `${signed(row.growth)}/s`);
  return [
    rows.length === 0
      ? noneFound("No collection that this page can see has an element.", silent(state))
      : firstRows(
          act,
          "largest",
          [["Actor", "main"], ["In", ""], ["Elements", "number"], ["Growth", "number minor"]],
          rows.map(({ node, row }) => ({
            key: `${node} ${row.path} ${row.field}`,
            cells: [who(state, node, row), [row.field, row.isShared ? div({ class: "soft handler" }, "shared by several actors") : null], number(row.size), growth(row)],
          })),
        ),
    p(
      { class: "soft limits" },
      "This table sees stashes, and the JDK's plain collections in a state, in a handler's fields, and in their records. ",
      "Unknown are a loop's local variables, the bytes of an element, nested collections, a TreeSet, wrappers, views, subclasses, other objects, and modules that are not open.",
    ),
  ];
}
