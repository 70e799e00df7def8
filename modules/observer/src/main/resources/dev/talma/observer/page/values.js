// @ts-check
// Stored values, whole and formatted.

import { askOperator } from "./dialog.js";
import { tag } from "./parts.js";

const { button, code, div, pre, span } = tag;

const ONE_LINE = 60;
const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"?|\{\}|\[\]|[{}[\],:]|\s+/g;

/**
 * Indents JSON whose end may be cut off. `JSON.parse` would round long numbers, and drop the zero of 1.50.
 * @param {string} json
 */
export function formatted(json) {
  let depth = 0;
  const next = () => `\n${"  ".repeat(Math.max(0, depth))}`;
  return json.replace(TOKEN, (token) => {
    if (token === "{" || token === "[") depth++;
    if (token === "}" || token === "]") depth--;
    if (["{", "[", ","].includes(token)) return token + next();
    if (["}", "]"].includes(token)) return next() + token;
    return token === ":" ? ": " : token.trim();
  });
}

/** @type {Map<string, string>} The whole values of the shown workflow, by their numbers and beginnings. */
let fetched = new Map();

export function forgetValues() {
  fetched = new Map();
}

/**
 * @param {import("./workflow.js").View} view
 * @param {number} number
 */
async function whole({ act, node, shown }, number) {
  for (let text = ""; ; ) {
    const reply = await act.ask({ type: "Value", workflow: { type: shown.actorType, name: shown.name }, number, from: text.length }, node);
    if (reply.type === "Failed") throw new Error(reply.reason);
    text += reply.part;
    if (!reply.hasMore) return text;
  }
}

/**
 * The clipboard's interface exists only on secure addresses. Behind a proxy without TLS, the older command still works.
 * @param {string} text
 */
async function copy(text) {
  if (navigator.clipboard) return navigator.clipboard.writeText(text);
  const onCopy = (/** @type {ClipboardEvent} */ event) => {
    event.clipboardData?.setData("text/plain", text);
    event.preventDefault();
  };
  document.addEventListener("copy", onCopy);
  const isDone = document.execCommand("copy");
  document.removeEventListener("copy", onCopy);
  if (!isDone) throw new Error("The browser does not allow it");
}

/**
 * @param {string} what such as `the key`
 * @param {() => string | Promise<string>} text
 */
function copyButton(what, text) {
  const onClick = async (/** @type {{ currentTarget: HTMLElement }} */ { currentTarget: { dataset } }) => {
    dataset.result = await Promise.resolve(text()).then(copy).then(() => "✓", () => "failed");
    setTimeout(() => delete dataset.result, 2000);
  };
  return button({ type: "button", class: "plain copy", "aria-label": `Copy ${what}`, onClick }, "Copy");
}

/**
 * A part of a call, with its title and a button that copies it.
 * @param {string} title
 * @param {() => string | Promise<string>} text
 * @param {unknown[]} content
 */
export const copyable = (title, text, ...content) =>
  div({ class: "copyable" }, div(null, span({ class: "soft" }, title), copyButton(`the ${title.toLowerCase()}`, text)), ...content);

/**
 * A value of a workflow. If the node has cut it off, a button fetches the rest, and so does the button that copies it.
 * @param {import("./workflow.js").View} view
 * @param {number} number as in the question `Value`; 0 if it has none
 * @param {string} text
 * @param {boolean} isJson
 * @param {string} [title] without a title, the value has no button to copy it
 */
export function value(view, number, text, isJson, title) {
  const [key, known] = [`${number} ${text}`, fetched];
  const format = isJson ? formatted : String;
  const shown = known.get(key) ?? format(text);
  const isCut = text.endsWith("…") && number !== 0 && !known.has(key);
  const onClick = () =>
    whole(view, number)
      .then((all) => known.set(key, format(all)))
      .then(view.act.show, (failure) => askOperator(view.act, { title: "The value cannot be read", text: failure.message }));
  const content = [
    isJson && (shown.length > ONE_LINE || shown.includes("\n")) ? pre(null, shown) : code(null, shown),
    isCut ? button({ class: "plain more", onClick }, "Show the whole value") : null,
  ];
  return title === undefined ? div(null, content) : copyable(title, () => (isCut ? whole(view, number).then(format) : shown), content);
}
