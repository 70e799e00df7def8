// @ts-check
// Makes changes of stored work, and shows their results.

import { askReason } from "./dialog.js";
import { number, tag } from "./parts.js";

const { button, div, li, strong, ul } = tag;

/**
 * @typedef {import("./store.js").Act} Act
 * @typedef {import("./store.js").Failed} Failed
 * @typedef {{ type: string, name: string }} ActorId
 * @typedef {{ type: "Mended", done: number, refusals: string[], next: ActorId | null, gone?: number }} Mended
 * @typedef {{ text: string, reasons: string[], isRunning: boolean }} Notice
 */

const MOST_REASONS = 10;

/** @type {Notice[]} The running changes, and the result of the last one. */
let notices = [];

/**
 * @param {Act} act
 * @param {string} what
 * @param {(notice: Notice) => Promise<void>} work
 */
async function withNotice(act, what, work) {
  /** @type {Notice} */
  const notice = { text: `${what}…`, reasons: [], isRunning: true };
  notices = [...notices.filter((each) => each.isRunning), notice];
  act.show();
  try {
    await work(notice);
  } catch (failure) {
    notice.reasons.push(`Stopped: ${failure instanceof Error ? failure.message : failure}`);
  }
  notice.isRunning = false;
  await act.reload();
}

/**
 * Makes one change.
 * @param {Act} act
 * @param {string} what
 * @param {() => Promise<{ type: "Done" } | Failed>} ask
 */
export const changeOne = (act, what, ask) =>
  withNotice(act, what, async (notice) => {
    const reply = await ask();
    notice.text = `${reply.type === "Done" ? "Done" : "Not done"}: ${what}`;
    notice.reasons = reply.type === "Done" ? [] : [reply.reason];
  });

/**
 * Makes changes batch by batch, until the operator stops it.
 * @param {Act} act
 * @param {string} what
 * @param {AsyncIterable<Mended | Failed>} batches
 */
export const changeAll = (act, what, batches) =>
  withNotice(act, what, async (notice) => {
    let [done, refused, gone] = [0, 0, 0];
    const sums = () => `${what}: ${number(done)} done, ${number(refused)} not done${gone > 0 ? `, ${number(gone)} no longer matched` : ""}`;
    for await (const reply of batches) {
      if (reply.type === "Failed") throw new Error(reply.reason);
      done += reply.done;
      gone += reply.gone ?? 0;
      refused += reply.refusals.length;
      notice.text = `${sums()} so far`;
      notice.reasons = [...notice.reasons, ...reply.refusals].slice(0, MOST_REASONS);
      if (!notice.isRunning) throw new Error("the further matches stay as they are");
      act.show();
    }
    notice.text = `${sums()}.${refused > MOST_REASONS ? " The log has all reasons." : ""}`;
  });

/** @param {Act} act */
export function results(act) {
  const end = (/** @type {Notice} */ notice) => () => {
    if (!notice.isRunning) notices = notices.filter((each) => each !== notice);
    notice.isRunning = false;
    act.show();
  };
  return div(
    { class: "notices", role: "status" },
    notices.map((notice) =>
      div(
        { class: notice.reasons.length > 0 ? "notice bad" : "notice" },
        div(null, strong(null, notice.text), ul(null, notice.reasons.map((reason) => li(null, reason)))),
        button({ onClick: end(notice) }, notice.isRunning ? "Stop" : "Close"),
      )),
  );
}

/**
 * A button for a problem that names the failing event of a projection; else nothing.
 * @param {Act} act
 * @param {string} node
 * @param {{ position: number | null, problem: { kind: string, subject: string } | null }} trouble
 */
export function skipEvent(act, node, { position, problem }) {
  if (problem === null || position === null) return null;
  const what = `Skip the event at position ${position} in the projection ${problem.subject}`;
  const change = { type: "SkipEvent", projection: problem.subject, position };
  const skip = async () => {
    const reason = await askReason(act, { title: `${what}?`, text: "It is never applied.", confirm: "Skip event", isDangerous: true });
    return reason !== null && changeOne(act, what, () => act.ask({ type: "Mend", change, reason }, node));
  };
  return button({ class: "danger", onClick: skip }, "Skip event");
}

addEventListener("beforeunload", (event) => {
  if (notices.some((notice) => notice.isRunning)) event.preventDefault();
});
