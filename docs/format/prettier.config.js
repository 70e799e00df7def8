// @ts-check

import { parsers } from "prettier/plugins/markdown";

/**
 * @typedef {object} Node
 * @property {string} type
 * @property {string} [value]
 * @property {Node[]} [children]
 * @property {{ start: { offset: number, column: number }, end: { offset: number } }} position
 */

/**
 * Keeps each table as it is written. Prettier would pad all cells to the width of the widest one.
 *
 * @param {Node} node
 * @param {string} page
 * @returns {Node}
 */
function withPlainTables(node, page) {
  const { start, end } = node.position;
  if (node.type === "table") {
    const rows = page.slice(start.offset, end.offset).split("\n");
    const value = rows.map((row) => row.trimStart()).join("\n");
    return { type: "html", value, position: node.position };
  }
  const children = node.children?.map((child) => withPlainTables(child, page));
  return children ? { ...node, children } : node;
}

/** @type {import("prettier").Parser<Node>} */
const markdown = {
  ...parsers.markdown,
  parse: async (page, options) => withPlainTables(await parsers.markdown.parse(page, options), page),
};

/** @type {import("prettier").Config} */
export default {
  printWidth: 100,
  proseWrap: "always",
  embeddedLanguageFormatting: "off",
  plugins: [{ parsers: { markdown } }],
};
