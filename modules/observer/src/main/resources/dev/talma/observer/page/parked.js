// @ts-check
// Says why work is parked.

import { brief, count, tag } from "./parts.js";
import { storeNode } from "./store.js";

const { li, span, ul } = tag;

/** The causes come from the store, so the page asks for them less often than for the load. */
const PAUSE = 6000;
const MAX_CAUSES = 3;
const MAX_PARKED = 100;

/** The work that was parked first. */
const known = { time: 0, parked: /** @type {import("./store.js").Parked[]} */ ([]) };

/**
 * @param {import("./store.js").State} state
 * @param {import("./store.js").Act} act
 */
export async function lookAtParkedWork(state, act) {
  const node = storeNode(state);
  if (node === undefined || Date.now() - known.time < PAUSE) return;
  const { parked } = await act.ask({ type: "Inventory", parked: MAX_PARKED }, node);
  Object.assign(known, { time: Date.now(), parked: parked ?? known.parked });
}

/**
 * The most frequent errors of the parked work of a type; nothing if the page knows none.
 * @param {string} actorType
 */
export function parkedCauses(actorType) {
  const texts = known.parked.filter(({ receiver }) => receiver.startsWith(`/${actorType}:`)).map(({ error }) => error);
  if (texts.length === 0) return null;
  const counted = [...new Set(texts)].map((text) => ({ text, times: texts.filter((each) => each === text).length }));
  counted.sort((one, other) => other.times - one.times);
  const further = counted.length - MAX_CAUSES;
  return ul(
    { class: "causes" },
    counted.slice(0, MAX_CAUSES).map(({ text, times }) =>
      li({ key: text }, span({ class: "cause error" }, brief(text)), span({ class: "note" }, ` ${times} of ${texts.length} checked`))),
    further > 0 ? li({ class: "soft" }, count(further, "further cause", "further causes")) : null,
  );
}
