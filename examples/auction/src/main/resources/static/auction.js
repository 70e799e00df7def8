// @ts-check
// Shows the views of one lot, and sends the bids of the visitor.

/**
 * @typedef {{ bidder: string, euros: number }} Offer
 * @typedef {{ round: number, phase: "OPEN" | "SETTLING" | "SOLD" | "UNSOLD", end: string, offers: Offer[] }} Auction
 * @typedef {{ auction: Auction, now: string, viewers: number, names: string[], isCounting: boolean }} View
 */

const STEP = 25;
const ATTEMPTS = 10;

/** @param {string} id */
const element = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

/** @param {number} euros */
const money = (euros) => `€${euros.toLocaleString("en")}`;

/** @param {Auction} auction */
const price = (auction) => auction.offers[0]?.euros ?? 0;

const wanted = new URLSearchParams(location.search).get("lot");
const lot = [...document.querySelectorAll("figure")].find((it) => it.id === wanted)?.id ?? "vase";
const user = sessionStorage.getItem("user") ?? `Guest ${Math.floor(1000 + Math.random() * 9000)}`;

/** @type {Auction | undefined} */
let current;

/** The end of the auction, on the clock of this browser. */
let end = 0;

/** EventSource gives up after a 502 or 503, so the page reconnects by itself, after a random pause. */
function connect() {
  const source = new EventSource(`lots/${lot}/views?user=${encodeURIComponent(user)}`);
  source.onmessage = (event) => show(JSON.parse(event.data));
  source.onerror = () => {
    source.close();
    showConnection(false);
    setTimeout(connect, 500 + Math.random() * 2500);
  };
}

/** @param {boolean} isLive */
function showConnection(isLive) {
  element("connection").textContent = isLive ? "Live" : "Reconnecting";
  element("connection").classList.toggle("live", isLive);
  element("bid").toggleAttribute("disabled", !isLive || current?.phase !== "OPEN");
}

/** @param {string[]} texts */
function item(...texts) {
  const line = document.createElement("li");
  line.append(...texts.map((textContent) => Object.assign(document.createElement("span"), { textContent })));
  return line;
}

/** @param {View} view */
function show({ auction, now, viewers, names, isCounting }) {
  current = auction;
  end = Date.now() + Date.parse(auction.end) - Date.parse(now);
  element("round").textContent = `Round ${auction.round} · highest bid`;
  element("price").textContent = money(price(auction));
  element("bid").textContent = `Bid ${money(price(auction) + STEP)} as ${user}`;
  // After a deploy, the other viewers are about to return, so the list must not shrink yet.
  if (!isCounting || viewers > Number(element("viewers").textContent)) {
    element("viewers").textContent = String(viewers);
    const others = viewers > names.length ? [`and ${viewers - names.length} more`] : [];
    element("names").replaceChildren(...[...names, ...others].map((name) => item(name)));
  }
  element("offers").replaceChildren(...auction.offers.map((offer) => item(offer.bidder, money(offer.euros))));
  showConnection(true);
  showTime();
}

function showTime() {
  if (current === undefined) return;
  const seconds = Math.max(0, Math.ceil((end - Date.now()) / 1000));
  element("time").classList.toggle("urgent", current.phase === "OPEN" && seconds <= 10);
  element("time").textContent = {
    OPEN: `Ends in ${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, "0")}`,
    SETTLING: "Closed. The payment is on its way.",
    SOLD: `Sold to ${current.offers[0]?.bidder}. The next round begins soon.`,
    UNSOLD: "Not sold. The next round begins soon.",
  }[current.phase];
}

/**
 * Repeats the bid with the same id until a replica answers.
 * @param {Auction} auction
 * @returns {Promise<string>} the outcome, for the visitor
 */
async function bid(auction) {
  const url = `lots/${lot}/bids/${crypto.randomUUID()}`;
  const body = JSON.stringify({ round: auction.round, bidder: user, euros: price(auction) + STEP });
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    try {
      const response = await fetch(url, { method: "PUT", headers: { "Content-Type": "application/json" }, body });
      if (response.ok) return (await response.json()) ? "Your bid was accepted." : "Your bid came too late.";
      if (response.status < 500) return "Your bid was rejected.";
    } catch {
      // no replica has answered
    }
    await new Promise((resolve) => setTimeout(resolve, 1000));
  }
  return "No answer. Look for your bid in the list.";
}

sessionStorage.setItem("user", user);
element(lot).hidden = false;
document.querySelector(`a[href="?lot=${lot}"]`)?.setAttribute("aria-current", "page");
element("bid").onclick = async () => {
  if (current === undefined) return;
  element("answer").textContent = "Sending your bid…";
  element("answer").textContent = await bid(current);
};
setInterval(showTime, 250);
connect();
