// @ts-check
// Asks the operator in a modal dialog.

import { connection } from "./age.js";
import { dropResults } from "./mend.js";
import { tag } from "./parts.js";

const { button, dialog, div, form, h2, input, label, p, pre } = tag;

/**
 * @typedef {import("./store.js").Act} Act
 * @typedef {{ name: string, label: string, value?: string, isRequired?: boolean }} Field
 * @typedef {{ title: string, text?: string, quote?: string, fields?: Field[], confirm?: string, isDangerous?: boolean,
 *   now?: () => { text?: string, obstacle?: string | null } }} Question
 *   Without `confirm`, the dialog only tells something. `now` gives the current text, and why the action is not possible now.
 */

/** @type {Field} */
export const REASON = { name: "reason", label: "Your reason, for the record (optional)" };

/** @type {{ question: Question, answer: (values: Record<string, string> | null) => void, key: number } | null} */
let open = null;
let opened = 0;

/**
 * Returns the values of the fields; null if the operator closes the dialog.
 * @param {Act} act
 * @param {Question} question
 * @returns {Promise<Record<string, string> | null>}
 */
export function askOperator(act, question) {
  open?.answer(null);
  dropResults();
  return new Promise((answer) => {
    open = { question, answer, key: ++opened };
    act.show();
  });
}

/**
 * Lets the operator confirm a change. Returns the reason, which may be empty; null if the operator closes the dialog.
 * @param {Act} act
 * @param {Question} question
 */
export const askReason = async (act, question) => (await askOperator(act, { confirm: "Confirm", ...question, fields: [REASON] }))?.reason ?? null;

/** @param {HTMLDialogElement | null} element */
export const showModal = (element) => {
  if (element?.open === false) element.showModal();
};

/**
 * The values of a form that the operator has submitted.
 * @param {SubmitEvent} event
 */
export function submitted(event) {
  event.preventDefault();
  const data = new FormData(/** @type {HTMLFormElement} */ (event.target));
  return /** @type {Record<string, string>} */ (Object.fromEntries(data));
}

/** Closes the open dialog, so that the browser returns the focus to the button that has opened it. */
export const closeModal = () => document.querySelector("dialog")?.close();

/** @param {Field} field */
export const textField = ({ name, label: title, value = "", isRequired = false }) =>
  label({ key: name }, title, input({ name, defaultValue: value, required: isRequired, pattern: isRequired ? ".*\\S.*" : undefined, autocomplete: "off" }));

/** @param {Act} act */
export function questionDialog(act) {
  if (open === null) return null;
  const { question, answer, key } = open;
  const end = (/** @type {Record<string, string> | null} */ values) => {
    if (open?.key !== key) return;
    open = null;
    closeModal();
    act.show();
    answer(values);
  };
  const now = question.now?.() ?? {};
  const obstacle = question.confirm === undefined ? null : (connection.trouble ?? now.obstacle ?? null);
  return dialog(
    { key, class: "small", ref: showModal, onClose: () => end(null), "aria-label": question.title },
    form(
      { onSubmit: (/** @type {SubmitEvent} */ event) => end(submitted(event)) },
      h2(null, question.title),
      question.quote === undefined ? null : pre(null, question.quote),
      p({ class: obstacle === null ? "" : "soft" }, now.text ?? question.text),
      obstacle === null ? null : p({ class: "caution", role: "status" }, obstacle),
      div({ class: "filters" }, question.fields?.map(textField)),
      div(
        { class: "actions" },
        question.confirm === undefined ? null : button({ type: "submit", disabled: obstacle !== null, class: question.isDangerous ? "danger" : "primary" }, question.confirm),
        button({ type: "button", class: "plain", onClick: () => end(null) }, "Close"),
      ),
    ),
  );
}
