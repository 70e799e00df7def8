// @ts-check
// The limits of workflows.

import { isUnknown } from "./ask.js";
import { askOperator, REASON, thisPage } from "./dialog.js";
import { changeOne } from "./mend.js";
import { card, list, number, tag } from "./parts.js";

const { button, span } = tag;

/**
 * @typedef {{ name: string, bounds: Record<string, string>, declared: Record<string, string>, permits: number,
 *   waiting: number }} Limit
 */

const BOUNDS = Object.entries({ running: "At once", runningPerKey: "At once per key", rate: "Rate", ratePerKey: "Rate per key" });

/**
 * @param {import("./store.js").State} state
 * @param {import("./store.js").Act} act
 * @param {Limit[]} all
 */
export function limits(state, act, all) {
  /**
   * @param {Limit} limit
   * @param {[string, string]} column
   */
  function cell({ name, bounds, declared }, [bound, title]) {
    const what = `Change "${title}" of the limit ${name}`;
    const change = async () => {
      const field = { name: "value", label: `${bound.startsWith("rate") ? "A rate like 100/1m" : "A number (0 pauses)"}, or none`, value: bounds[bound], isRequired: true };
      const isHere = thisPage();
      // After a rejection, the dialog stays open, so that the operator can correct the value.
      const submit = async (/** @type {Record<string, string>} */ { value, reason }) => {
        const reply = await act.mend(name, { type: "Bounds", limit: name, bounds: { [bound]: value } }, reason);
        if (reply.type === "Failed" && !isUnknown(reply.reason) && isHere()) return reply.reason;
        void changeOne(act, `${what} to ${value}`, async () => reply);
        return null;
      };
      await askOperator(act, { title: what, fields: [field, REASON], confirm: "Change", submit });
    };
    return [
      state.control ? button({ title: what, onClick: change }, bounds[bound]) : bounds[bound],
      bounds[bound] === declared[bound] ? null : span({ class: "note" }, `${declared[bound]} in the code`),
    ];
  }
  return card(
    "Limits",
    state.control ? "a click changes a bound" : null,
    list(
      [["Limit", "whole"], ...BOUNDS.map(([, title]) => [title, "whole"]), ["Permits", "number"], ["Waiting", "number"]],
      all.map((limit) => ({
        key: limit.name,
        cells: [limit.name, ...BOUNDS.map((column) => cell(limit, column)), number(limit.permits), number(limit.waiting)],
      })),
      "stacked",
    ),
  );
}
