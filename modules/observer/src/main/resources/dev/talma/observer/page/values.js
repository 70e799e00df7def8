// @ts-check
// Stored values, whole and formatted.

import { tag } from "./parts.js";

const { button, code, div, pre } = tag;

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
 * A value of a workflow. If the node has cut it off, a button fetches the rest.
 * @param {import("./workflow.js").View} view
 * @param {number} number as in the question `Value`; 0 if it has none
 * @param {string} text
 * @param {boolean} isJson
 */
export function value(view, number, text, isJson) {
  const [key, known] = [`${number} ${text}`, fetched];
  const format = isJson ? formatted : String;
  const shown = known.get(key) ?? format(text);
  const onClick = () =>
    whole(view, number)
      .then((all) => known.set(key, format(all)))
      .then(view.act.show, (failure) => alert(`The value cannot be read: ${failure.message}`));
  return div(
    null,
    isJson && (shown.length > ONE_LINE || shown.includes("\n")) ? pre(null, shown) : code(null, shown),
    text.endsWith("…") && number !== 0 && !known.has(key) ? button({ class: "plain more", onClick }, "Show the whole value") : null,
  );
}
