// @ts-check
// The stored workflows that match the text of the search box.

import { count, tag } from "./parts.js";
import { storeNode } from "./store.js";
import { workflowList } from "./workflows.js";

const { a, div, p } = tag;

/**
 * @typedef {import("./store.js").State & { text: string }} State
 * @typedef {{ type: "Entries", entries: import("./store.js").Entry[], hasMore: boolean } | import("./store.js").Failed} Found
 */

/** A search is repeated only after so many times its duration. */
const REST = 20;

/** @type {{ text: string, node: string, found: Found, restsUntil: number } | null} */
let shown = null;

/**
 * @param {State} state
 * @param {import("./store.js").Act} act
 */
export async function lookUpWorkflows(state, { ask }) {
  const { text } = state;
  const node = storeNode(state);
  const begin = Date.now();
  if (node === undefined || (shown?.text === text && begin < shown.restsUntil)) return;
  const found = await ask({ type: "SearchWorkflows", text }, node);
  if (text === state.text) shown = { text, node, found, restsUntil: begin + REST * (Date.now() - begin) };
}

/** @param {State} state */
export function storedWorkflows(state) {
  if (shown?.text !== state.text) return null;
  const { text, node, found } = shown;
  return div(
    { class: "card lookup" },
    found.type === "Failed"
      ? p({ class: "error" }, `The stored workflows cannot be searched: ${found.reason}`)
      : [
          div({ class: "note" }, `${found.hasMore ? "At least " : ""}${count(found.entries.length, "stored workflow", "stored workflows")} with “${text}” in the name or as a key. Upper and lower case differ.`),
          found.entries.length === 0 ? null : workflowList(state, node, found.entries),
          found.hasMore ? p({ class: "soft" }, "There may be more: the search reads only the first 5,000 names, unless a name begins with the text. The filters of ", a({ href: "#workflows" }, "Workflows"), " find all of them.") : null,
        ],
  );
}
