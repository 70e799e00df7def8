// @ts-check
// Makes changes of stored work, and shows their results.

import { isUnknown } from "./ask.js";
import { askReason } from "./dialog.js";
import { number, sentence, tag } from "./parts.js";

const { button, div, li, strong, ul } = tag;

/**
 * @typedef {import("./store.js").Act} Act
 * @typedef {import("./store.js").Failed} Failed
 * @typedef {{ type: string, name: string }} ActorId
 * @typedef {{ type: "Mended", done: number, refusals: string[], next: ActorId | null, gone?: number }} Mended
 * @typedef {{ text: string, reasons: string[], tone: "good" | "bad" | "warn", isRunning: boolean, canStop?: boolean, isFollowed?: boolean }} Notice
 * @typedef {{ type: "Done", effect?: string | null, underWay?: string | null }} Done
 */

const MOST_REASONS = 10;

/** The notice of a change that is done disappears after this time. */
const SHOWN_FOR = 20_000;

/** The page asks so often about an action that is under way. */
const FOLLOW_PAUSE = 1000;
const LOOK_FIRST = "The page shows the current state as soon as it can read it. Check that before you try again.";

/** @type {Notice[]} The running changes, and the result of the last one. */
let notices = [];

/** Called when the address changes, or a dialog opens. An unknown outcome stays until the next change, and an action while it is under way. */
export function dropResults() {
  notices = notices.filter((each) => each.isRunning || each.isFollowed || each.tone === "warn");
}

/**
 * @param {Act} act
 * @param {string} what
 * @param {(notice: Notice) => Promise<void>} work
 */
async function withNotice(act, what, work) {
  /** @type {Notice} */
  const notice = { text: `${what}…`, reasons: [], tone: "good", isRunning: true };
  notices = [...notices.filter((each) => each.isRunning || each.isFollowed), notice];
  act.show();
  await work(notice);
  notice.isRunning = false;
  if (notice.tone === "good") {
    setTimeout(() => {
      notices = notices.filter((each) => each !== notice);
      act.show();
    }, SHOWN_FOR);
  }
  await act.reload();
}

/**
 * @param {Notice} notice
 * @param {string} what
 * @param {Done | Failed} reply
 */
function report(notice, what, reply) {
  if (reply.type === "Done") {
    const isFollowed = Boolean(reply.underWay);
    Object.assign(notice, { text: `${isFollowed ? "Under way" : "Done"}: ${what}`, reasons: reply.effect?.split("\n") ?? [], tone: isFollowed ? "warn" : "good", isFollowed });
  } else if (isUnknown(reply.reason)) {
    Object.assign(notice, { text: `Unknown whether this was done: ${what}`, reasons: [reply.reason, LOOK_FIRST], tone: "warn", isFollowed: false });
  } else {
    Object.assign(notice, { text: `Not done: ${what}`, reasons: [reply.reason], tone: "bad", isFollowed: false });
  }
}

/**
 * Renews the notice of an action until the action is over, or the operator closes the notice.
 * @param {Act} act
 * @param {Notice} notice
 * @param {string} what
 * @param {() => Promise<Done | Failed>} ask
 */
async function follow(act, notice, what, ask) {
  let { reasons } = notice;
  let pause = FOLLOW_PAUSE / 8;
  while (notice.isFollowed && notices.includes(notice)) {
    await new Promise((resume) => setTimeout(resume, pause));
    pause = Math.min(FOLLOW_PAUSE, 2 * pause);
    if (document.visibilityState === "hidden") continue;
    const reply = await ask().catch(() => /** @type {Failed} */ ({ type: "Failed", reason: "The program does not answer" }));
    if (reply.type === "Done" || reply.isFinal || isUnknown(reply.reason)) {
      report(notice, what, reply);
      ({ reasons } = notice);
    } else {
      notice.reasons = [...reasons, `These figures are old. ${sentence(reply.reason)}`];
    }
    act.show();
  }
  await act.reload();
}

/**
 * Makes one change, whose outcome is done, under way, not done or unknown.
 * @param {Act} act
 * @param {string} what
 * @param {() => Promise<Done | Failed>} ask
 * @param {(id: string) => Promise<Done | Failed>} [askAgain] asks about a change that is under way
 */
export const changeOne = (act, what, ask, askAgain) =>
  withNotice(act, what, async (notice) => {
    const reply = await ask();
    report(notice, what, reply);
    const id = reply.type === "Done" ? reply.underWay : null;
    if (id && askAgain) void follow(act, notice, what, () => askAgain(id));
  });

/**
 * Makes changes batch by batch, until the operator stops it, or a batch fails as a whole.
 * @param {Act} act
 * @param {string} what
 * @param {AsyncIterable<Mended | Failed>} batches
 * @param {string} [caveat] what "done" does not say
 */
export const changeAll = (act, what, batches, caveat) =>
  withNotice(act, what, async (notice) => {
    notice.canStop = true;
    let [done, refused, unknown, gone] = [0, 0, 0, 0];
    const sums = () =>
      `${what}: ${number(done)} done, ${number(refused)} not done${unknown > 0 ? `, ${number(unknown)} unknown` : ""}${gone > 0 ? `, ${number(gone)} no longer matched` : ""}`;
    const stop = (/** @type {string} */ reason) => {
      const lost = isUnknown(reason) ? ", and it is unknown what the last batch has changed" : "";
      notice.text = `${sums()}${lost}. The further ones stay as they are.`;
      notice.reasons.push(reason, ...(lost ? [LOOK_FIRST] : []));
      notice.tone = lost || unknown > 0 ? "warn" : "bad";
    };
    for await (const reply of batches) {
      if (reply.type === "Failed") return stop(reply.reason);
      done += reply.done;
      gone += reply.gone ?? 0;
      unknown += reply.refusals.filter(isUnknown).length;
      refused += reply.refusals.filter((reason) => !isUnknown(reason)).length;
      notice.text = `${sums()} so far`;
      notice.reasons = [...notice.reasons, ...reply.refusals].slice(0, MOST_REASONS);
      notice.tone = unknown > 0 ? "warn" : refused > 0 ? "bad" : "good";
      if (!notice.isRunning) return stop("You have stopped the action.");
      act.show();
    }
    notice.text = `${sums()}.${refused + unknown > MOST_REASONS ? ` These are the first ${MOST_REASONS} reasons.` : ""}`;
    if (caveat && done > 0) notice.reasons.push(caveat);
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
        { class: `notice ${notice.tone}` },
        div(null, strong(null, notice.text), ul(null, notice.reasons.map((reason) => li(null, reason)))),
        notice.isRunning && !notice.canStop ? null : button({ onClick: end(notice) }, notice.isRunning ? "Stop" : "Close"),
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
    const reason = await askReason(act, { title: `${what}?`, text: "It is never applied. This cannot be undone.", confirm: "Skip event", isDangerous: true });
    return reason !== null && changeOne(act, what, () => act.ask({ type: "Mend", change, reason }, node));
  };
  return button({ class: "danger", onClick: skip }, "Skip event");
}

addEventListener("beforeunload", (event) => {
  if (notices.some((notice) => notice.isRunning)) event.preventDefault();
});
