// @ts-check
// Sends a signal that a workflow is missing.

import { connection } from "./age.js";
import { closeModal, REASON, showModal, submitted, textField } from "./dialog.js";
import { changeOne } from "./mend.js";
import { tag } from "./parts.js";
import { formatted } from "./values.js";

const { button, dialog, div, form, h2, label, option, p, select, textarea } = tag;

/**
 * @typedef {import("./store.js").Act} Act
 * @typedef {{ name: string, receivedAs: string, example: string }} Signal
 * @typedef {{ workflow: import("./mend.js").ActorId, signals: Signal[], chosen: Signal, id: string, refusal: string, isSending: boolean }} Form
 */

/** @type {Form | null} */
let open = null;

/**
 * The id is chosen now, so a second try after a lost reply cannot send a second signal.
 * @param {Act} act
 * @param {import("./mend.js").ActorId} workflow
 * @param {Signal[]} signals
 * @param {Signal} chosen
 */
export function askSignal(act, workflow, signals, chosen) {
  const id = `operator-${crypto.getRandomValues(new Uint32Array(1))[0].toString(16)}`;
  open = { workflow, signals, chosen, id, refusal: "", isSending: false };
  act.show();
}

/** @param {Act} act */
export function signalDialog(act) {
  const shown = open;
  if (shown === null) return null;
  const { workflow, signals, chosen } = shown;
  const close = () => {
    if (open !== shown) return;
    open = null;
    closeModal();
    act.show();
  };
  // After a rejection, the dialog stays open, so that the operator can correct the JSON.
  const send = async (/** @type {SubmitEvent} */ event) => {
    const { json, id, reason } = submitted(event);
    Object.assign(shown, { isSending: true, refusal: "" });
    act.show();
    const reply = await act
      .mend(workflow.type, { type: "Signal", workflow, id, messageClass: chosen.name, json }, reason)
      .catch((failure) => ({ type: "Failed", reason: `The signal is not confirmed: ${failure.message}. With the same id, another try is safe.` }));
    Object.assign(shown, { isSending: false, refusal: reply.reason ?? "" });
    if (reply.type !== "Done" && open === shown) return act.show();
    close();
    return changeOne(act, `Send ${chosen.name} to ${workflow.type}:${workflow.name}`, async () => reply);
  };
  const choose = (/** @type {{ target: HTMLSelectElement }} */ event) => {
    Object.assign(shown, { chosen: signals[event.target.selectedIndex], refusal: "" });
    act.show();
  };
  const title = `Send a signal to ${workflow.type}:${workflow.name}`;
  return dialog(
    { class: "small", ref: showModal, onClose: close, "aria-label": title },
    form(
      { onSubmit: send },
      h2(null, title),
      p(null, "The workflow treats it as a message of your application. The record has its class, its id and your reason, but not its contents."),
      div(
        { class: "filters" },
        label(null, "Class", select({ value: chosen.name, onChange: choose }, signals.map(({ name }) => option({ value: name }, name)))),
        label(
          { key: chosen.name },
          "JSON: replace the values of this example",
          textarea({ name: "json", rows: 6, required: true, spellcheck: false, defaultValue: formatted(chosen.example) }),
        ),
        textField({ name: "id", label: "Id: the workflow takes each id once", value: shown.id, isRequired: true }),
        textField(REASON),
      ),
      p({ class: "error refusal", role: "alert" }, shown.refusal),
      div(
        { class: "actions" },
        button({ type: "submit", class: "primary", disabled: shown.isSending || connection.trouble !== null }, "Send"),
        button({ type: "button", class: "plain", onClick: close }, "Close"),
      ),
    ),
  );
}
