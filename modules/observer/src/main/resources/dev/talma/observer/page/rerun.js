// @ts-check
// Restarts or forks one workflow, after showing which steps run again, and with which keys.

import { changeOne } from "./mend.js";

/**
 * @typedef {import("./store.js").Act} Act
 * @typedef {{ type: "Rerun", workflow: import("./mend.js").ActorId, name: string, step: string, undone: string[],
 *   standing: string[], isPreview: boolean }} Rerun
 */

const QUESTION = /^open question (.+?): (.*)$/gm;

/**
 * Asks the operator about each step whose effect Talma cannot know.
 * @param {Act} act
 * @param {Rerun} change gets the answers
 * @returns {Promise<string | null>} what the change would do; null if the operator gives up
 */
async function preview(act, change) {
  for (;;) {
    const { reason } = await act.mend(change.workflow.type, { ...change, isPreview: true }).catch((failure) => ({ reason: `${failure}` }));
    const [question] = [...reason.matchAll(QUESTION)];
    if (question === undefined) return reason;
    const [, key, facts] = question;
    const answer = prompt(`Talma cannot know this: ${facts}. Look up ${key} at the other service.\n\nType "undone" if its effect is gone, or "standing" if it stands:`);
    if (answer === null) return null;
    const word = answer.trim().toLowerCase();
    if (word === "undone" || word === "standing") change[word].push(key);
  }
}

/**
 * @param {Act} act
 * @param {import("./mend.js").ActorId} workflow
 * @param {string} step the first step that runs again in a fork; the empty text for a restart
 * @param {string} what
 * @param {string} effect
 */
export async function rerun(act, workflow, step, what, effect) {
  /** @type {Rerun} */
  const change = { type: "Rerun", workflow, name: "", step, undone: [], standing: [], isPreview: false };
  const steps = await preview(act, change);
  if (steps === null) return;
  const question = `${what}? ${effect}\n\n${steps}`;
  if (step === "") {
    if (confirm(question)) await changeOne(act, what, () => act.mend(workflow.type, change));
    return;
  }
  const name = prompt(`${question}\n\nThe name of the fork:`, `${workflow.name}-fork`);
  if (name !== null) await changeOne(act, `${what} as ${name}`, () => act.mend(workflow.type, { ...change, name }));
}
