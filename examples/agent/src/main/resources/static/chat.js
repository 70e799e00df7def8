// @ts-check
const element = (/** @type {string} */ id) => /** @type {HTMLInputElement} */ (document.getElementById(id));
const [log, draft, problem, input] = ["log", "draft", "problem", "text"].map(element);
location.hash ||= crypto.randomUUID();
const session = `sessions/${location.hash.slice(1)}`;
let turn = "";

/**
 * Repeats a request for up to a minute while no replica can serve it. Each request is idempotent.
 * @param {string} path
 * @param {string} [body]
 */
async function put(path, body, type = "text/plain;charset=utf-8") {
  for (let attempt = 1; ; attempt++) {
    const request = { method: "PUT", body, headers: { "Content-Type": type } };
    const response = await fetch(`${session}/turns/${path}`, request).catch(() => Response.error());
    problem.textContent = response.ok ? "" : ((await response.json().catch(() => ({}))).detail ?? "No connection");
    if ((response.status > 0 && response.status < 500) || attempt === 60) return response.ok;
    await new Promise((resolve) => setTimeout(resolve, 1000));
  }
}

/** @param {{kind: string, id: string, text: string}} event */
function show({ kind, id, text }) {
  draft.textContent = kind === "tokens" ? draft.textContent + text : ""; // all other events end the draft
  if (kind === "tokens" || kind === "void") return;
  if (kind === "user") turn = id;
  log.querySelectorAll("button").forEach((button) => button.remove());
  element("send").disabled = kind !== "end";
  element("stop").disabled = kind === "end";
  const line = Object.assign(document.createElement("p"), { className: kind, textContent: text });
  for (const label of kind === "approval" ? ["Approve", "Deny"] : []) {
    const decision = JSON.stringify({ call: id, isGranted: label === "Approve" });
    const onclick = () => put(`${turn}/approval`, decision, "application/json");
    line.append(Object.assign(document.createElement("button"), { textContent: label, onclick }));
  }
  if (kind !== "end" || !text.startsWith("DONE")) log.append(line);
}

// The browser reconnects by itself, with Last-Event-ID. After an HTTP error, it gives up.
function connect() {
  log.textContent = draft.textContent = "";
  const events = new EventSource(`${session}/events`);
  events.onmessage = (event) => {
    show(JSON.parse(event.data));
    input.scrollIntoView({ block: "nearest" });
  };
  events.onerror = () => events.readyState === EventSource.CLOSED && setTimeout(connect, 1000);
}

element("form").onsubmit = async (event) => {
  event.preventDefault();
  if (await put(crypto.randomUUID(), input.value)) input.value = "";
};
element("stop").onclick = () => put(`${turn}/stop`);
connect();
