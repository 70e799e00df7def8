// @ts-check
// The filter of workflows: in the address, in a question, and in words.

import { simple, ZONE } from "./parts.js";

/**
 * @typedef {{ actorType: string, phase: string, name: string, key: string, cause: string, at: string, exception: string, atSince: string,
 *   atBefore: string, since: string, before: string, order: string }} Texts
 * @typedef {Texts & { notAt: string[] }} Fields
 */

/** @type {Fields} */
export const NONE = { actorType: "", phase: "", name: "", key: "", cause: "", at: "", notAt: [], exception: "", atSince: "", atBefore: "", since: "", before: "", order: "" };
export const START = { type: "", name: "" };
export const NO_EXCEPTION = "none";

/** Stands for `workflows` in an address with filters by call. */
export const BY_POSITION = "workflows-at";

/** @param {Fields} fields */
export const hasPosition = ({ at, notAt, exception, atSince, atBefore }) => notAt.length > 0 || (at + exception + atSince + atBefore).trim() !== "";

/** @param {Fields} fields */
export const isFiltered = (fields) => Object.values({ ...fields, order: "" }).flat().join("").trim() !== "";

const TIMES = ["atSince", "atBefore", "since", "before"];

/**
 * A time for the address. It is in UTC, so that it means the same to a reader in another zone.
 * @param {string} time
 */
const universal = (time) => (Number.isNaN(Date.parse(time)) ? time : new Date(time).toISOString().replace(":00.000Z", "Z"));

/**
 * A time of a filter in the zone of the browser, such as `2027-01-31T08:00`.
 * @param {string} time
 */
export function local(time) {
  const at = new Date(time);
  if (Number.isNaN(at.getTime())) return time;
  const [month, day, hour, minute, second] = [at.getMonth() + 1, at.getDate(), at.getHours(), at.getMinutes(), at.getSeconds()].map((part) => `${part}`.padStart(2, "0"));
  return `${`${at.getFullYear()}`.padStart(4, "0")}-${month}-${day}T${hour}:${minute}${second === "00" ? "" : `:${second}`}`;
}

/**
 * The place of a list in the address.
 * @param {Partial<Fields>} fields
 */
export function addressOf(fields) {
  const pairs = Object.entries(fields).flatMap(([name, value]) => [value].flat().map((each) => [name, TIMES.includes(name) ? universal(each) : each]));
  const query = `${new URLSearchParams(pairs.filter(([, value]) => value !== ""))}`;
  return query === "" ? "workflows" : `${hasPosition({ ...NONE, ...fields }) ? BY_POSITION : "workflows"}?${query}`;
}

/**
 * @param {string} query the part of the address after its `?`
 * @returns {Fields}
 */
export function fieldsOf(query) {
  const given = new URLSearchParams(query);
  return { ...NONE, ...Object.fromEntries([...given].filter(([name]) => Object.hasOwn(NONE, name))), notAt: given.getAll("notAt") };
}

/**
 * What is wrong with a filter; null if a node can take it.
 * @param {Fields} fields
 */
export function mistake({ key, at, since, before, atSince, atBefore }) {
  if (key.trim() !== "" && key.indexOf("=") < 1) return "Write a key as index=key, such as tenant=acme.";
  if (at.trim() !== "" && !at.trim().includes(" ")) return "Write a call with its kind, as in the summary, such as: step charge";
  if ([since, before, atSince, atBefore].some((time) => time !== "" && Number.isNaN(Date.parse(time)))) return "Write a time like 2027-01-31T08:00.";
  return Date.parse(since) >= Date.parse(before) || Date.parse(atSince) >= Date.parse(atBefore) ? "The time “since” has to be earlier than the time “before”." : null;
}

/** @param {Fields} fields */
export function filter(fields) {
  const { actorType, phase, name, key, cause, at, notAt, exception, atSince, atBefore, since, before } = fields;
  const instant = (/** @type {string} */ time) => (time === "" ? null : new Date(time).toISOString());
  return {
    actorType: actorType || null,
    phase: phase || null,
    name: name.trim(),
    cause: cause.trim() || null,
    since: instant(since),
    before: instant(before),
    keys: key.trim() ? [key.trim()] : [],
    position: hasPosition(fields) ? { at: at.trim() || null, notAt, exception: exception.trim() || null, since: instant(atSince), before: instant(atBefore) } : null,
  };
}

/**
 * Such as: stuck workflows of the type order at "step charge" with IOException
 * @param {Fields} fields
 */
export const inWords = ({ actorType, phase, name, key, cause, at, notAt, exception, atSince, atBefore, since, before }) =>
  [
    phase.toLowerCase(),
    `workflows of ${actorType ? `the type ${actorType}` : "all types"}`,
    name.trim() && `named ${name.trim()}*`,
    key && `with the key ${key}`,
    at.trim() && `at "${at.trim()}"`,
    notAt.length > 0 && `at other calls than ${notAt.length > 2 ? `the ${notAt.length} most frequent` : notAt.map((call) => `"${call}"`).join(" and ")}`,
    exception && (exception === NO_EXCEPTION ? "without an exception" : `with ${simple(exception)}`),
    cause && `whose cause contains "${cause}"`,
    atSince && `whose call began since ${local(atSince)} ${ZONE}`,
    atBefore && `whose call began before ${local(atBefore)} ${ZONE}`,
    since && `changed since ${local(since)} ${ZONE}`,
    before && `changed before ${local(before)} ${ZONE}`,
  ].filter(Boolean).join(" ");
