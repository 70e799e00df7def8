// @ts-check
// Sends a signal that a workflow is missing.

import { connection } from "./age.js";
import { isUnknown } from "./ask.js";
import { closeModal, REASON, showModal, submitted, textField } from "./dialog.js";
import { changeOne, dropResults } from "./mend.js";
import { tag } from "./parts.js";
import { copyable, formatted } from "./values.js";

const { button, dialog, div, form, h2, label, option, p, pre, select, textarea } = tag;

/**
 * @typedef {import("./store.js").Act} Act
 * @typedef {{ name: string, receivedAs: string, example: string }} Signal
 * @typedef {{ workflow: import("./mend.js").ActorId, signals: Signal[], chosen: Signal, id: string, refusal: string, isSending: boolean }} Form
 */

/** @type {Form | null} */
let open = null;

/**
 * The tries whose outcomes are unknown, the oldest first. A dialog offers the id of such a try again, but only for its class.
 * @type {{ workflow: string, name: string, id: string }[]}
 */
let lost = [];

const SAME_ID = "With the same id, another try is safe.";

/** @param {import("./mend.js").ActorId} workflow */
const keyOf = (workflow) => `${workflow.type}:${workflow.name}`;

/**
 * Chooses a class, with the id and the warning that belong to it.
 * @param {import("./mend.js").ActorId} workflow
 * @param {Signal} chosen
 * @param {string} [former] the id of the class that was chosen before
 */
function choice(workflow, chosen, former) {
  const tries = lost.filter((each) => each.workflow === keyOf(workflow));
  const own = tries.findLast(({ name }) => name === chosen.name);
  if (own) return { chosen, id: own.id, refusal: `An earlier ${own.name} may have arrived, and this is its id. ${SAME_ID} For another signal, change the id.` };
  const isFree = former !== undefined && tries.every(({ id }) => id !== former);
  const others = [...new Set(tries.map(({ name }) => name))].join(" or ");
  return {
    chosen,
    id: isFree ? former : `operator-${crypto.getRandomValues(new Uint32Array(1))[0].toString(16)}`,
    refusal: others && `An earlier ${others} may have arrived. Choose its class to get its id. ${SAME_ID}`,
  };
}

/**
 * The id is chosen now, so a second try after a lost reply cannot send a second signal.
 * @param {Act} act
 * @param {import("./mend.js").ActorId} workflow
 * @param {Signal[]} signals
 * @param {Signal} chosen
 */
export function askSignal(act, workflow, signals, chosen) {
  open = { workflow, signals, isSending: false, ...choice(workflow, chosen) };
  dropResults();
  act.show();
}

/** Called when the address changes. */
export function dismissSignal() {
  open = null;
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
    let reply = await act.mend(workflow.type, { type: "Signal", workflow, id, messageClass: chosen.name, json }, reason);
    const isThisTry = (/** @type {(typeof lost)[number]} */ each) => each.workflow === keyOf(workflow) && each.name === chosen.name && each.id === id;
    const arrived = /already has a message with the id .* \(class (\S+)\), /s.exec(reply.reason ?? "")?.[1];
    if (lost.some(isThisTry) && (arrived === chosen.name || arrived === chosen.receivedAs)) {
      reply = { type: "Done", effect: "The earlier try has arrived, with the JSON of that try. Nothing was sent again." };
    } else if (isUnknown(reply.reason ?? "")) {
      lost.push({ workflow: keyOf(workflow), name: chosen.name, id });
      shown.id = id;
      reply.reason += `\n${SAME_ID}`;
    }
    if (reply.type === "Done") lost = lost.filter((each) => !isThisTry(each));
    Object.assign(shown, { isSending: false, refusal: reply.reason ?? "" });
    if (reply.type !== "Done" && open === shown) return act.show();
    close();
    return changeOne(act, `Send ${chosen.name} to ${workflow.type}:${workflow.name}`, async () => reply);
  };
  const choose = (/** @type {{ target: HTMLSelectElement }} */ event) => {
    Object.assign(shown, choice(workflow, signals[event.target.selectedIndex], shown.id));
    act.show();
  };
  const title = `Send a signal to ${workflow.type}:${workflow.name}`;
  return dialog(
    { class: "small", ref: showModal, onClose: close, "aria-label": title },
    form(
      { onSubmit: send },
      h2(null, title),
      p(null, "The workflow treats it as a message of your application. The record has its class, its id and your reason, but not its contents. A signal cannot be taken back."),
      div(
        { class: "filters" },
        label(null, "Class", select({ value: chosen.name, disabled: shown.isSending, onChange: choose }, signals.map(({ name }) => option({ value: name }, name)))),
        div({ class: "sample" }, copyable("Example", () => formatted(chosen.example), pre(null, formatted(chosen.example)))),
        label(
          { key: chosen.name },
          "JSON, in the form of the example",
          textarea({ name: "json", rows: Math.min(14, Math.max(4, formatted(chosen.example).split("\n").length)), required: true, spellcheck: false }),
        ),
        textField({ name: "id", label: "Id: the workflow takes each id once", value: shown.id, isRequired: true }, shown.id),
        textField(REASON),
      ),
      p({ class: `refusal ${shown.refusal.includes(SAME_ID) ? "caution" : "error"}`, role: "alert" }, shown.refusal),
      div(
        { class: "actions" },
        button({ type: "submit", class: "primary", disabled: shown.isSending || connection.trouble !== null }, "Send"),
        button({ type: "button", class: "plain", onClick: close }, "Close"),
      ),
    ),
  );
}
