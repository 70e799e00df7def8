// Small parts that all views use. Preact writes every text as text, so the name of an actor can
// never become HTML.

import { h, Component, createRef } from "./preact.js";
import uPlot from "./uplot.js";

/** Makes elements: `tag.div({ class: "card" }, "text")`. */
/** @type {Record<string, (props: object | null, ...children: unknown[]) => unknown>} */
export const tag = new Proxy({}, {
  get: (_, name) => (props, ...children) => h(name, props, ...children),
});

const { a, details, div, h2, pre, section, span, summary, table, tbody, td, th, thead, tr } = tag;

// --- texts

export const number = (value) => Math.round(value).toLocaleString("en");

/** @param {number} value per second */
export const rate = (value) => (value > 0 && value < 10 ? value.toFixed(1) : number(value));

export const count = (value, one, many) => `${number(value)} ${value === 1 ? one : many}`;

export function bytes(value) {
  const mega = value / 2 ** 20;
  return mega < 1024 ? `${Math.round(mega)} MB` : `${(mega / 1024).toFixed(1)} GB`;
}

/**
 * @param {number} millis
 * @param {(value: number) => number} [round] `Math.floor` for a lower bound
 */
export function duration(millis, round = Math.round) {
  if (millis < 1000) return `${round(millis)} ms`;
  if (millis < 10_000) return `${(round(millis / 100) / 10).toFixed(1)} s`;
  const seconds = millis / 1000;
  if (seconds < 100) return `${round(seconds)} s`;
  const minutes = round(seconds / 60);
  if (minutes < 120) return `${minutes} min`;
  return minutes < 48 * 60 ? `${round(minutes / 60)} h` : `${round(minutes / 60 / 24)} days`;
}

/** @param {string} text which may lack its full stop */
export const sentence = (text) => (/[.!?…]$/.test(text.trim()) ? text.trim() : `${text.trim()}.`);

/** The time zone of the browser, in which the page shows and reads all times. */
export const ZONE = Intl.DateTimeFormat().resolvedOptions().timeZone;

export const clock = (time) => new Date(time).toLocaleTimeString("en-GB", { hour: "2-digit", minute: "2-digit", second: "2-digit", timeZoneName: "short" });

/**
 * A path for people. In a path, the `/` and the `%` of a name are escaped.
 * @param {string} path
 */
export const shownPath = (path) => path.replace(/%2F|%25/g, decodeURIComponent);

/** @param {number} time */
export const date = (time) => `${new Date(time).toLocaleString("sv-SE")} ${clock(time).replace(/^\S+ /, "")}`;

/** The name of a class without its package. */
export const simple = (name) => name.slice(name.lastIndexOf(".") + 1).replaceAll("$", ".");

/**
 * A type of actors for people. It is the name of an `ActorType`, or that of a class.
 * @param {string} type
 */
export const shortName = (type) => (/\.[A-Z]|\$/.test(type) ? simple(type) : type);

/** The text of an exception without the package of its class. */
export const brief = (text) => text.replace(/^(?:[a-z]\w*\.)+(?=[A-Z])/, "");

// --- parts

export const link = (view, node, path) =>
  `#${view}/${encodeURIComponent(node)}/${encodeURIComponent(path)}`;

/** @param {string} path */
export const isNamed = (path) => /^\/[^/]*:[^/]*$/.test(path);

/** @param {{ type: string, name: string }} id of a named actor */
export const pathOf = ({ type, name }) => `/${type}:${name.replace(/[%/]/g, encodeURIComponent)}`;

/** The path of an actor. A click shows its details. */
export function actor(state, node, path) {
  const end = path.lastIndexOf("/") + 1;
  return a(
    { class: "path", href: link(state.place, node, path), title: path },
    span({ class: "way" }, shownPath(path.slice(0, end))),
    shownPath(path.slice(end)),
  );
}

/** A text in which the paths of some actors are links. */
export function linked(state, node, text, paths) {
  const parts = [text];
  for (const path of [...paths].sort((one, other) => other.length - one.length)) {
    for (let i = 0; i < parts.length; i++) {
      if (typeof parts[i] === "string" && parts[i].includes(path)) {
        const rest = parts[i].split(path);
        parts.splice(i, 1, ...rest.flatMap((each, j) => (j === 0 ? [each] : [actor(state, node, path), each])));
      }
    }
  }
  return parts;
}

/** The name of a node, if there are several. */
export const place = (state, node) =>
  Object.keys(state.nodes).length > 1 ? span({ class: "node" }, node) : null;

export const card = (title, note, ...content) =>
  section(
    { class: "card" },
    h2(null, title, note === null ? null : span({ class: "note" }, note)),
    ...content,
  );

/** @param {string} phase such as `STUCK` */
export const phaseOf = (phase) => span({ class: `state phase ${phase.toLowerCase()}` }, phase.toLowerCase());

/**
 * Explains the phase "stuck" below a table that has it. The store does not change the phase for an attempt.
 * @param {(string | null | undefined)[]} phases
 */
export const aboutStuck = (phases) =>
  phases.includes("STUCK") ? tag.p({ class: "soft" }, "“Stuck” includes the workflows that are making an automatic attempt now. They keep this phase until they make progress.") : null;

export const nothing = (text) => div({ class: "nothing" }, text);

/** @param {string | null | undefined} trace */
export const stackTrace = (trace) => (trace ? details({ class: "trace" }, summary(null, "Stack trace"), pre({ class: "stack" }, trace)) : null);

/** A table. Each column has a title, and may be `number`, `wide`, `minor`, `whole`, `words` or `example`. With the style `stacked`, a row wraps on a phone. */
export const list = (columns, rows, style = "") =>
  div(
    { class: `scroll ${style}` },
    table(
      null,
      thead(null, tr(null, columns.map(([title, kind]) => th({ class: kind }, title)))),
      tbody(
        null,
        rows.map(({ key, cells }) =>
          tr({ key }, cells.map((cell, i) => td({ class: columns[i][1], "data-title": style && i > 0 ? columns[i][0] : undefined }, cell)))),
      ),
    ),
  );

export const bar = (share) =>
  span(
    { class: "bar", "aria-hidden": "true" },
    span({ style: { width: `${Math.min(100, share * 100)}%` } }),
  );

// --- charts

const COLORS = ["--line-1", "--line-2", "--line-3", "--line-4", "--line-5", "--line-6"];

/** A chart with one line for each node. */
export class Chart extends Component {
  element = createRef();

  componentDidMount() {
    this.resized = new ResizeObserver(() => this.draw());
    this.resized.observe(this.element.current);
    this.media = matchMedia("(prefers-color-scheme: dark)");
    this.redraw = () => this.draw(true);
    this.media.addEventListener("change", this.redraw);
    addEventListener("theme", this.redraw);
  }

  componentWillUnmount() {
    this.resized.disconnect();
    this.media.removeEventListener("change", this.redraw);
    removeEventListener("theme", this.redraw);
    this.plot?.destroy();
  }

  componentDidUpdate() {
    this.draw();
  }

  draw(again) {
    const { times, lines, format } = this.props;
    const width = this.element.current.clientWidth;
    const data = [times, ...lines.map((line) => line.values)];
    const kind = `${width} ${lines.map((line) => line.name).join("\n")}`;
    if (this.plot && kind === this.kind && !again) {
      this.plot.setData(data);
      return;
    }
    this.kind = kind;
    this.plot?.destroy();
    const style = getComputedStyle(this.element.current);
    const color = (name) => style.getPropertyValue(name);
    const axis = {
      stroke: color("--soft"),
      font: `11px ${style.fontFamily}`,
      grid: { stroke: color("--line"), width: 1 },
      ticks: { show: false },
    };
    this.plot = new uPlot(
      {
        width,
        height: 130,
        legend: { show: false },
        cursor: { show: false },
        padding: [8, 16, 0, 0],
        scales: {
          // a single point would get a range of days
          x: { range: () => [this.props.times[0], Math.max(this.props.times.at(-1), this.props.times[0] + 10)] },
          y: { range: (_, _min, max) => [0, Math.max(max * 1.15, this.props.least)] },
        },
        axes: [
          { ...axis, size: 22, grid: { show: false }, space: 70, values: (_, at) => at.map((t) => clock(t * 1000).slice(0, at[1] - at[0] < 60 ? 8 : 5)) },
          { ...axis, size: 52, space: 34, values: (_, at) => at.map(format) },
        ],
        series: [
          {},
          ...lines.map((line, i) => ({
            stroke: color(COLORS[i % COLORS.length]),
            width: 1.6,
            fill: lines.length === 1 ? color("--line-1").replace("rgb(", "rgba(").replace(")", ", 0.12)") : undefined,
            points: { show: false },
          })),
        ],
      },
      data,
      this.element.current,
    );
  }

  render() {
    return div({ class: "chart", ref: this.element });
  }
}

/** Says which line belongs to which node. */
export const legend = (names) =>
  names.length < 2
    ? null
    : div(
        { class: "legend" },
        names.map((name, i) => span({ key: name, class: `key-${(i % COLORS.length) + 1}` }, name)),
      );
