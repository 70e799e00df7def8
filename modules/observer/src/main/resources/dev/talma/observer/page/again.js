// @ts-check
// Runs one workflow again under a new name: from its input, or as a fork from one of its steps.

import { askOperator, REASON, thisPage } from "./dialog.js";
import { changeOne } from "./mend.js";

/** @typedef {import("./store.js").Act} Act */

const OLD_KEYS = "The steps that run again keep their idempotency keys, so a service may treat a step with other data as a repeat.";

/**
 * Lets a workflow start over. If steps may have left a side effect, the operator has to confirm their list.
 * @param {Act} act
 * @param {import("./mend.js").ActorId} workflow
 * @param {string} effect
 */
export async function startOver(act, workflow, effect) {
  const field = { name: "name", label: "The name of the new workflow", value: `${workflow.name}-again`, isRequired: true };
  const given = await askOperator(act, { title: `Start ${workflow.type}:${workflow.name} over?`, text: effect, fields: [field, REASON], confirm: "Start over" });
  if (given === null) return undefined;
  const [name, reason] = [given.name.trim(), given.reason];
  const what = `Start ${workflow.type}:${workflow.name} over as ${name}`;
  const ask = (/** @type {boolean} */ isConfirmed) => act.mend(workflow.type, { type: "NewStart", workflow, name, isConfirmed }, reason);
  const isHere = thisPage();
  return changeOne(act, what, async () => {
    const reply = await ask(false);
    const needsConfirmation = reply.type === "Failed" && reply.reason.endsWith("with a confirmation");
    const question = { title: "Start over nevertheless?", text: `${reply.reason}.`, confirm: "Start over", isDangerous: true };
    return needsConfirmation && isHere() && (await askOperator(act, question)) !== null ? ask(true) : reply;
  });
}

/**
 * Forks a workflow. The operator's confirmation is the override.
 * @param {Act} act
 * @param {import("./mend.js").ActorId} workflow
 * @param {string} step `#` and the number of the first step that runs again
 * @param {string} title the name of that step
 * @param {string} effect
 */
export async function fork(act, workflow, step, title, effect) {
  const what = `Fork ${workflow.type}:${workflow.name} from "${title}"`;
  const field = { name: "name", label: "The name of the fork", value: `${workflow.name}-fork`, isRequired: true };
  const given = await askOperator(act, { title: `${what}?`, text: `${effect} ${OLD_KEYS}`, fields: [field, REASON], confirm: "Override and fork", isDangerous: true });
  if (given === null) return undefined;
  const change = { type: "Rerun", workflow, name: given.name.trim(), step, isOverride: true };
  return changeOne(act, `${what} as ${change.name}`, () => act.mend(workflow.type, change, given.reason));
}
