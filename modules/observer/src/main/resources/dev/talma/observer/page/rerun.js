// @ts-check
// Runs one workflow again. For a restart or a fork, a dialog shows which steps run again, and asks what Talma cannot know.

import { askOperator, REASON, showModal } from "./dialog.js";
import { changeOne } from "./mend.js";
import { count, tag } from "./parts.js";

const { button, code, dialog, div, h2, h3, input, label, li, p, pre, ul } = tag;

/**
 * @typedef {import("./store.js").Act} Act
 * @typedef {{ key: string, text: string, mayBeUndone: boolean }} Question
 * @typedef {{ isPossible: boolean, summary: string, steps: string[], questions: Question[] }} Preview
 * @typedef {{ workflow: import("./mend.js").ActorId, step: string, what: string, effect: string, name: string, reason: string,
 *   questions: Map<string, Question>, answers: Map<string, string>, preview: Preview | null, isAsking: boolean,
 *   needsOverride: boolean, isOverride: boolean }} Form
 */

/** @type {Form | null} */
let open = null;

/**
 * @param {Form} form
 * @param {boolean} isPreview
 */
function change({ workflow, step, name, answers, isOverride }, isPreview) {
  const keys = (/** @type {string} */ word) => [...answers.keys()].filter((key) => answers.get(key) === word);
  return { type: "Rerun", workflow, name: step && name, step, undone: keys("undone"), standing: keys("standing"), isPreview, takesFields: true, isOverride };
}

/**
 * Asks what the change would do with the present answers. An answer can raise further questions.
 * @param {Act} act
 * @param {Form} form
 */
async function look(act, form) {
  const { answers } = form;
  form.isAsking = true;
  act.show();
  /** @type {{ preview?: Preview, reason?: string }} */
  const reply = await act.mend(form.workflow.type, change(form, true)).catch((failure) => ({ reason: `${failure}` }));
  if (answers !== form.answers) return;
  form.preview = reply.preview ?? { isPossible: false, summary: reply.reason ?? "", steps: [], questions: [] };
  const asked = new Map(form.preview.questions.map((each) => [each.key, each]));
  form.questions = new Map([...form.questions, ...asked].filter(([key]) => answers.has(key) || asked.has(key)));
  form.isAsking = false;
  act.show();
}

/**
 * @param {Act} act
 * @param {import("./mend.js").ActorId} workflow
 * @param {string} step the first step that runs again in a fork; the empty text for a restart
 * @param {string} what
 * @param {string} effect
 * @param {boolean} needsOverride whether the workflow is strict
 */
export function rerun(act, workflow, step, what, effect, needsOverride) {
  open = { workflow, step, what, effect, name: `${workflow.name}-fork`, reason: "", questions: new Map(), answers: new Map(), preview: null, isAsking: true, needsOverride, isOverride: false };
  return look(act, open);
}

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
  const { name, reason } = given;
  const what = `Start ${workflow.type}:${workflow.name} over as ${name}`;
  const ask = (/** @type {boolean} */ isConfirmed) => act.mend(workflow.type, { type: "NewStart", workflow, name, isConfirmed }, reason);
  return changeOne(act, what, async () => {
    const reply = await ask(false);
    const needsConfirmation = reply.type === "Failed" && reply.reason.endsWith("with a confirmation");
    const question = { title: "Start over nevertheless?", text: `${reply.reason}.`, confirm: "Start over", isDangerous: true };
    return needsConfirmation && (await askOperator(act, question)) !== null ? ask(true) : reply;
  });
}

/**
 * @param {Act} act
 * @param {Form} form
 * @param {Question} question
 */
function asking(act, form, { key, text, mayBeUndone }) {
  const choice = (/** @type {string} */ word) => {
    const onChange = () => {
      form.answers = new Map(form.answers).set(key, word);
      return look(act, form);
    };
    return label(null, input({ type: "radio", name: key, checked: form.answers.get(key) === word, onChange }), word);
  };
  return li({ key }, div({ class: "cause" }, text), div({ class: "actions" }, code({ class: "soft" }, key), choice("standing"), mayBeUndone ? choice("undone") : null));
}

/** @param {Act} act */
export function rerunDialog(act) {
  const form = open;
  if (form === null) return null;
  const { workflow, step, what, preview, questions } = form;
  const close = () => {
    open = null;
    act.show();
  };
  const go = () => {
    close();
    return changeOne(act, step === "" ? what : `${what} as ${form.name}`, () => act.mend(workflow.type, change(form, false), form.reason));
  };
  const field = (/** @type {"name" | "reason"} */ name) =>
    input({ name, value: form[name], onInput: (/** @type {{ target: HTMLInputElement }} */ event) => (form[name] = event.target.value) });
  const override = () => {
    Object.assign(form, { isOverride: !form.isOverride, answers: new Map(form.answers) }); // so an earlier preview is dropped
    return look(act, form);
  };
  const left = preview?.questions.length ?? 0;
  return dialog(
    { ref: showModal, onClose: close, "aria-label": what },
    h2(null, what),
    p({ class: "soft" }, form.effect),
    form.needsOverride
      ? label(null, input({ type: "checkbox", name: "override", checked: form.isOverride, onChange: override }), "Override: this workflow is strict, and the laws of workflows do not cover a restart or a fork")
      : null,
    questions.size === 0
      ? null
      : [
          h3(null, "What Talma cannot know"),
          p({ class: "soft" }, "Look up each key at the external service. Does the side effect remain, or was it undone?"),
          ul({ class: "questions" }, [...questions.values()].map((each) => asking(act, form, each))),
        ],
    h3({ class: preview?.isPossible === false ? "error" : "" }, left > 0 ? `${count(left, "question is", "questions are")} open` : (preview?.summary ?? "Asking…")),
    preview?.steps.length ? pre(null, preview.steps.join("\n")) : null,
    div({ class: "filters" }, step === "" ? null : label(null, "The name of the fork", field("name")), label(null, "Your reason, for the record (optional)", field("reason"))),
    div({ class: "actions" }, button({ disabled: form.isAsking || !preview?.isPossible, onClick: go }, step === "" ? "Restart" : "Fork"), button({ class: "plain", onClick: close }, "Close")),
  );
}
