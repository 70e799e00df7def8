// @ts-check
// Interrupts, stops and kills an actor.

import { askOperator } from "./dialog.js";
import { changeOne } from "./mend.js";
import { shownPath, tag } from "./parts.js";

const { button, div } = tag;

/**
 * @typedef {{ delivery: string | null, interrupt: string, stop: string, kill: string }} Effects
 * @typedef {{ message: string, effects: Effects }} Details
 */

const MAX_QUOTED = 200;

/**
 * A dialog keeps the details of the moment of its click, so an interrupt is for the message that it names.
 * @param {import("./store.js").Act} act
 * @param {{ node: string, path: string }} shown
 * @param {Details} details
 */
export function control(act, { node, path }, { message, effects }) {
  /** @type {(verb: string, text: string, question: object) => Promise<void>} */
  const confirm = async (verb, text, question) => {
    const what = `${verb} ${shownPath(path)} on ${node}`;
    if (await askOperator(act, { title: `${what}?`, text, confirm: verb, isDangerous: true })) await changeOne(act, what, () => act.ask(question, node));
  };
  const quoted = message.length > MAX_QUOTED ? `${message.slice(0, MAX_QUOTED)}…` : message;
  const interrupt = () => confirm("Interrupt", `This interrupts only the message ${quoted}. ${effects.interrupt}`, { type: "Interrupt", path, delivery: effects.delivery });
  const isIdle = effects.delivery === null;
  return div(
    { class: "actions all" },
    button({ disabled: isIdle, title: isIdle ? "The actor's code is in no message" : "Lets the current message fail", onClick: interrupt }, "Interrupt"),
    button({ title: "Ends the actor after its waiting messages", onClick: () => confirm("Stop", effects.stop, { type: "Stop", path, kill: false }) }, "Stop"),
    button({ class: "danger", title: "Ends the actor at once", onClick: () => confirm("Kill", effects.kill, { type: "Stop", path, kill: true }) }, "Kill"),
  );
}
