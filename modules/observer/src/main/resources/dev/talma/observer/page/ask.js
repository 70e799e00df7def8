// @ts-check
// Sends questions to the program, and tells the three outcomes of a change apart.

/** After this time, the page no longer waits for a reply: the program is paused, or has ended. */
const [PATIENCE, PATIENCE_FOR_LONG_WORK] = [10_000, 40_000];

const CHANGES = ["Mend", "Intervene", "Stop", "Interrupt"];

/** As `Operation.UNCONFIRMED`. */
const UNCONFIRMED = "The change is not confirmed, but may still happen: ";

/** The CSRF token of the application that serves the page, as a field of a form. */
const TOKEN = document.querySelector("meta[name=csrf]")?.getAttribute("content") ?? "";

/** The server has rejected a request before any node has got it. */
class Rejected extends Error {}

/**
 * Whether the reason of a `Failed` says that the change may have happened.
 * @param {string} reason
 */
export const isUnknown = (reason) => reason.startsWith(UNCONFIRMED);

/**
 * @param {{ type: string }} question
 * @param {string} [node] without it, all nodes are asked
 * @returns {Promise<any>}
 */
export async function ask(question, node) {
  const response = await fetch(node === undefined ? "ask" : `ask?node=${encodeURIComponent(node)}`, {
    method: "POST",
    headers: {
      "Content-Type": TOKEN ? "application/x-www-form-urlencoded;charset=UTF-8" : "application/json",
      "X-Requested-With": "XMLHttpRequest",
      // The browser itself may send a request again after its connection has broken.
      ...(CHANGES.includes(question.type) ? { "Talma-Change": crypto.getRandomValues(new Uint32Array(4)).join("-") } : {}),
    },
    body: TOKEN ? `${TOKEN}&question=${encodeURIComponent(JSON.stringify(question))}` : JSON.stringify(question),
    redirect: "manual",
    signal: AbortSignal.timeout(["Mend", "Intervene", "Summarize"].includes(question.type) ? PATIENCE_FOR_LONG_WORK : PATIENCE),
  });
  if (response.ok) return response.json();
  const isOfObserver = response.headers.get("Content-Security-Policy")?.startsWith("default-src 'none'; script-src");
  if (response.type === "opaqueredirect" || response.status === 401 || (response.status === 403 && !isOfObserver)) {
    throw new Rejected("The login has ended, or does not allow this. Reload the page.");
  }
  throw isOfObserver ? new Rejected(await response.text()) : new Error(`The server has answered with the status ${response.status}.`);
}

/**
 * The reply of one node. A change throws no exception: if its answer is lost, the reply says that.
 * @param {{ type: string }} question
 * @param {string | undefined} node
 * @returns {Promise<any>}
 */
export async function askOne(question, node) {
  if (node === undefined) return { type: "Failed", reason: "No node with a store answers" };
  try {
    return (await ask(question, node)).nodes[node] ?? { type: "Failed", reason: `${node} is not here any more` };
  } catch (failure) {
    if (!CHANGES.includes(question.type)) throw failure;
    return { type: "Failed", reason: failure instanceof Rejected ? failure.message : `${UNCONFIRMED}the answer of the program was lost.` };
  }
}
