// @ts-check
// Exact periods, and relative times with their dates.

import { date, duration, tag } from "./parts.js";

const { div, span } = tag;

/** @type {[number, string][]} */
const UNITS = [[86_400_000, "d"], [3_600_000, "h"], [60_000, "min"], [1000, "s"], [1, "ms"]];

/**
 * A period without rounding, such as `2 h 30 min`.
 * @param {number} millis
 */
export const exactly = (millis) =>
  UNITS.map(([size, unit], i) => ({ amount: Math.floor((i === 0 ? millis : millis % UNITS[i - 1][0]) / size), unit }))
    .filter(({ amount }) => amount > 0)
    .map(({ amount, unit }) => `${amount} ${unit === "d" ? (amount === 1 ? "day" : "days") : unit}`)
    .join(" ") || "0 ms";

/**
 * A relative time, whose tooltip has its date.
 * @param {string} words
 * @param {number} time
 */
export const dated = (words, time) => span({ title: date(time) }, words);

/**
 * @param {number} age
 * @param {number} readAt when the age was read
 */
export const ago = (age, readAt) => dated(`${duration(age)} ago`, readAt - age);

/**
 * When a timer, a reminder or a job is due.
 * @param {{ left: number, due?: string | null }} alarm
 * @param {number} readAt when `left` was read
 */
export const due = ({ left, due: time }, readAt) => [
  left < -1000 ? span({ class: "error" }, `${duration(-left)} late`) : `in ${duration(Math.max(0, left))}`,
  div({ class: "time date" }, date(time ? Date.parse(time) : readAt + left)),
];

/**
 * The schedule or the period of a timer or a reminder.
 * @param {{ period: number | null, schedule?: string | null }} alarm
 */
export const repeats = ({ period, schedule }) => schedule ?? (period === null ? "" : exactly(period));
