// @ts-check
// Marks the figures that are no longer live.

import { clock, duration, nothing, tag } from "./parts.js";

const { div, fieldset, p } = tag;

/** @typedef {{ reason: string, time: number }} Old Why no newer figures come, and when these were read. */

export const connection = {
  /** @type {string | null} Why the program's answers have stopped; null while they come. */
  trouble: null,
  /** When the last answer came; 0 before the first one. */
  time: 0,
};

/** @param {Old} old */
export const ageOf = ({ time }) => (time === 0 ? "" : `These figures are from ${clock(time)}, ${duration(Math.max(1000, Date.now() - time))} ago.`);

/** Stands in for an answer that has not come yet. */
export const pending = (words = "Asking…") => nothing(connection.trouble === null ? words : "Unknown, because the program does not answer.");

/**
 * Dims figures, and disables their buttons. The elements stay the same, so that nothing closes that the operator has opened.
 * @param {boolean} isOld
 * @param {unknown[]} content
 */
export const dimmed = (isOld, ...content) => fieldset({ class: isOld ? "figures old" : "figures", disabled: isOld }, ...content);

/**
 * Figures that one node or the store has not renewed, although the program answers.
 * @param {Old | null} old
 * @param {unknown[]} content
 */
export function aged(old, ...content) {
  const shown = connection.trouble === null ? old : null;
  return div(null, shown === null ? null : p({ class: "age", role: "status" }, `${shown.reason.replace(/\.$/, "")}. ${ageOf(shown)}`), dimmed(shown !== null, ...content));
}

/**
 * The nodes that have given no answer of a type.
 * @param {Record<string, { type: string }>} replies
 * @param {string} type
 */
export const silentNodes = (replies, type) => Object.keys(replies).filter((node) => replies[node].type !== type);

/**
 * Says that a list or a sum lacks some nodes; nothing if it lacks none.
 * @param {string[]} nodes
 */
export const without = (nodes) => (nodes.length === 0 ? null : p({ class: "caution" }, `No data from ${nodes.join(", ")}.`));

/**
 * Stands in for an empty list that the nodes fill. It gives no all-clear for a node that has not answered.
 * @param {string} sentence
 * @param {string[]} silent
 */
export const noneFound = (sentence, silent) => nothing(silent.length === 0 ? sentence : `On the nodes that have answered, ${sentence[0].toLowerCase()}${sentence.slice(1)}`);
