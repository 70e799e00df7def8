// @ts-check
// The cron jobs.

import { askReason } from "./dialog.js";
import { changeOne } from "./mend.js";
import { crashesOf } from "./failures.js";
import { brief, card, date, list, number, tag } from "./parts.js";
import { due } from "./times.js";

const { button, code, div, span } = tag;

/** @typedef {{ name: string, schedule: string, isPaused: boolean, left: number, due?: string | null, requested: number, parked?: string | null }} Job */

/**
 * @param {Job} job
 * @param {number} readAt
 */
function nextRun({ isPaused, left, due: time }, readAt) {
  if (isPaused) return left > 0 ? "none missed" : "at the resume";
  return due({ left, due: time }, readAt);
}

/**
 * The store has the parked runs, and the nodes remember the last failed attempt.
 * @param {import("./store.js").State} state
 * @param {Job} job
 */
function failures(state, { name, parked }) {
  /** @type {{ crash: { path: string, time: number, cause: string } }[]} */
  const crashes = crashesOf(state);
  const last = crashes.find(({ crash }) => crash.path === `/${name}:job`)?.crash;
  return [
    last ? div({ class: "cause error" }, `Last failure at ${date(last.time)}: ${brief(last.cause.split("\n")[0])}`) : null,
    parked ? div({ class: "cause error" }, `A run is parked: ${brief(parked)}`) : null,
  ];
}

/**
 * @param {import("./store.js").State} state
 * @param {import("./store.js").Act} act
 * @param {Job[]} all
 * @param {number} readAt
 */
export function jobs(state, act, all, readAt) {
  /** @param {Job} job */
  function buttons({ name, isPaused }) {
    const offer = (/** @type {string} */ label, /** @type {string} */ type, /** @type {string} */ what, /** @type {string} */ note) => {
      const onClick = async () => {
        const reason = await askReason(act, { title: `${what}?`, text: note, confirm: label });
        return reason !== null && changeOne(act, what, () => act.mend(name, { type, job: name }, reason));
      };
      return button({ title: what, onClick }, label);
    };
    return div(
      { class: "actions" },
      isPaused
        ? offer("Resume", "ResumeJob", `Resume the job ${name}`, "If it has missed runs, the first of them comes now.")
        : offer("Pause", "PauseJob", `Pause the job ${name}`, "A run that has begun finishes."),
      offer("Run now", "RunJob", `Run the job ${name} now`, "This is an additional run."),
    );
  }
  if (all.length === 0) return null;
  return card(
    "Cron jobs",
    null,
    list(
      [["Job", "words"], ["Schedule", "words minor"], ["Status", "words"], ["Next run", "number"], ["Requested runs", "number minor"], ["", "whole"]],
      all.map((job) => ({
        key: job.name,
        cells: [
          job.name,
          code(null, job.schedule),
          [job.isPaused ? span({ class: "caution" }, "paused") : "active", failures(state, job)],
          nextRun(job, readAt),
          number(job.requested),
          state.control ? buttons(job) : "",
        ],
      })),
      "stacked",
    ),
  );
}
