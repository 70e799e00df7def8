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
 *   now?: () => { text?: string, confirm?: string, obstacle?: string | null }, renew?: () => Promise<void>,
 *   submit?: (values: Record<string, string>) => Promise<string | null> }} Question
 *   Without `confirm`, the dialog only tells something. `now` gives the current text and button, and why the action is not
 *   possible now. `renew` reads the figures for `now` again, and throws an exception if it cannot. `submit` returns why it rejects the
 *   values, and the dialog then stays open.
 */

/** @type {Field} */
export const REASON = { name: "reason", label: "Your reason, for the record (optional)" };

/** @typedef {{ question: Question, answer: (values: Record<string, string> | null) => void, key: number, trouble?: string, refusal?: string | null, isSending?: boolean }} Open */

/** @type {Open | null} */
let open = null;
let opened = 0;

/** Between two renewals, a dialog waits `PAUSE` milliseconds, or `REST` times as long as the last one took. */
const [PAUSE, REST] = [2000, 2];

/**
 * Renews the figures of a dialog until it is closed.
 * @param {Act} act
 * @param {Open} own
 * @param {() => Promise<void>} renew
 */
async function keepCurrent(act, own, renew) {
  for (let took = 0; ; ) {
    await new Promise((resume) => setTimeout(resume, Math.max(PAUSE, REST * took)));
    if (open !== own) return;
    if (document.visibilityState === "hidden") continue;
    const begin = Date.now();
    own.trouble = await renew().then(() => undefined, (failure) => `These figures are old, because they cannot be renewed: ${failure.message}`);
    took = own.trouble === undefined ? Date.now() - begin : 0;
    act.show();
  }
}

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
    if (question.renew) void keepCurrent(act, open, question.renew);
    act.show();
  });
}

/**
 * Lets the operator confirm a change. Returns the reason, which may be empty; null if the operator closes the dialog.
 * @param {Act} act
 * @param {Question} question
 */
export const askReason = async (act, question) => (await askOperator(act, { confirm: "Confirm", ...question, fields: [REASON] }))?.reason ?? null;

/** Called when the address changes, because a dialog belongs to its page. */
export function dismissQuestion() {
  open?.answer(null);
  open = null;
}

/** Returns a test whether the page still has its current address. A dialog that opens after a slow answer needs that. */
export function thisPage() {
  const { hash } = location;
  return () => location.hash === hash;
}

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

/**
 * @param {Field} field
 * @param {string} [version] another one replaces what the operator has typed
 */
export const textField = ({ name, label: title, value = "", isRequired = false }, version = "") =>
  label({ key: `${name} ${version}` }, title, input({ name, defaultValue: value, required: isRequired, pattern: isRequired ? ".*\\S.*" : undefined, autocomplete: "off" }));

/** @param {Act} act */
export function questionDialog(act) {
  if (open === null) return null;
  const own = open;
  const { question, answer, key, trouble, refusal, isSending } = own;
  const end = (/** @type {Record<string, string> | null} */ values) => {
    if (open?.key !== key) return;
    open = null;
    closeModal();
    act.show();
    answer(values);
  };
  const onSubmit = async (/** @type {SubmitEvent} */ event) => {
    const values = submitted(event);
    if (question.submit) {
      own.isSending = true;
      act.show();
      own.refusal = await question.submit(values);
      own.isSending = false;
    }
    if (own.refusal) act.show();
    else end(values);
  };
  const now = question.now?.() ?? {};
  const obstacle = question.confirm === undefined ? null : (connection.trouble ?? trouble ?? now.obstacle ?? null);
  return dialog(
    { key, class: "small", ref: showModal, onClose: () => end(null), "aria-label": question.title },
    form(
      { onSubmit },
      h2(null, question.title),
      question.quote === undefined ? null : pre(null, question.quote),
      (now.text ?? question.text ?? "").split("\n").map((text) => p({ class: obstacle === null ? "" : "soft" }, text)),
      obstacle === null ? null : p({ class: "caution", role: "status" }, obstacle),
      div({ class: "filters" }, question.fields?.map((field) => textField(field))),
      refusal ? p({ class: "refusal error", role: "alert" }, refusal) : null,
      div(
        { class: "actions" },
        question.confirm === undefined ? null : button({ type: "submit", disabled: obstacle !== null || isSending, class: question.isDangerous ? "danger" : "primary" }, now.confirm ?? question.confirm),
        // Without a field, the browser would focus the first button, and a stray Enter would confirm.
        button({ type: "button", class: "plain", autofocus: !question.fields?.length, onClick: () => end(null) }, "Close"),
      ),
    ),
  );
}
