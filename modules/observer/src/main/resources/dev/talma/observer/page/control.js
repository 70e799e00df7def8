// @ts-check
// Interrupts, stops and kills an actor.

import { askOperator } from "./dialog.js";
import { changeOne } from "./mend.js";
import { shownPath, tag } from "./parts.js";

const { button, div } = tag;

/**
 * @typedef {{ delivery: string | null, interrupt: string, stop: string, kill: string }} Effects
 * @typedef {{ node: string, path: string }} Shown
 * @typedef {{ shown: Shown | null, details: { effects?: Effects | null } | null, detailsRead: { reason: string | null } }} State
 */

const MAX_QUOTED = 200;

/** As in `PageStrings`. */
export const INITIALIZATION = "its initialization code";

/**
 * The figures of a dialog follow the details while it is open. Only the message of an interrupt is that of the click.
 * @param {State & { shown: Shown }} state
 * @param {import("./store.js").Act} act
 * @param {{ message: string, effects: Effects }} details
 */
export function control(state, act, { message, effects }) {
  const { shown } = state;
  const { node, path } = shown;
  /** @type {(verb: string, text: (effects: Effects) => string, question: { type: string } & Record<string, unknown>) => Promise<void>} */
  const confirm = async (verb, text, question) => {
    const what = `${verb} ${shownPath(path)} on ${node}`;
    const now = () => {
      const current = state.shown === shown && shown.node === node ? state.details?.effects : null;
      const { reason } = state.detailsRead;
      if (!current) return { text: "", obstacle: `This actor no longer runs on ${node}.` };
      return { text: text(current), obstacle: reason === null ? null : `These figures are old, because ${node} has not renewed them: ${reason}.` };
    };
    if (!(await askOperator(act, { title: `${what}?`, now, confirm: verb, isDangerous: true }))) return;
    await changeOne(act, what, () => act.ask(question, node), (id) => act.ask({ type: "Outcome", id }, node));
  };
  const quoted = message.length > MAX_QUOTED ? `${message.slice(0, MAX_QUOTED)}…` : message;
  const target = message === INITIALIZATION ? message : `the message ${quoted}`;
  const interrupt = () => confirm("Interrupt", (now) => `This interrupts only ${target}. ${now.interrupt}`, { type: "Interrupt", path, delivery: effects.delivery });
  const isIdle = effects.delivery === null;
  return div(
    { class: "actions all" },
    button({ disabled: isIdle, title: isIdle ? "The actor's code is in no message" : "Lets the current message fail", onClick: interrupt }, "Interrupt"),
    button({ title: "Ends the actor after its waiting messages", onClick: () => confirm("Stop", (now) => now.stop, { type: "Stop", path, kill: false }) }, "Stop"),
    button({ class: "danger", title: "Ends the actor at once", onClick: () => confirm("Kill", (now) => now.kill, { type: "Stop", path, kill: true }) }, "Kill"),
  );
}
