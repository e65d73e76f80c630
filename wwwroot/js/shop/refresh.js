// The shop refreshes itself at the rate the server names.
import { askForPage, exchange, overlapsForm, PATIENCE_MS } from "./page-parts.js";
import { rooted } from "../shared/root.js";

const ASK_RATE_MS = 20_000;    // while off: how soon a page hears that it is on
let left = -Infinity;

/** Milliseconds until the next one: a room of phones must not come together. random: a number in [0, 1). */
export function refreshDelay(seconds, random = Math.random) {
  return (seconds > 0 ? seconds * 1000 : ASK_RATE_MS) * (0.75 + random() / 2);
}

/** onFailed() when no answer of the demo came. Returns refresh(), for at once. A page that nobody looks at waits until somebody does. */
export function startRefreshing({ onFailed }) {
  let timer = 0, busy = false;

  function next() {
    clearTimeout(timer);
    if (document.visibilityState === "visible") timer = setTimeout(turn, refreshDelay(rate()));
  }

  async function turn() {
    if (busy) return;
    busy = true;
    try {
      if (rate() > 0) await refresh(onFailed);
      else await askRate(onFailed);
    } finally {
      busy = false;
      next();
    }
  }

  document.addEventListener("visibilitychange", next);
  document.addEventListener("submit", leave);
  document.addEventListener("click", (event) => { if (event.target.closest('a:not([href^="#"])')) leave(); });
  next();
  return () => refresh(onFailed);
}

/** A form is on its way, or a link is followed: for a reload the browser would drop it, and with it what was to go into the cart. */
function leave() {
  left = performance.now();
}

function rate() {
  return Number(document.getElementById("served").dataset.refresh) || 0;
}

async function askRate(onFailed) {
  try {
    const answer = await fetch(rooted("/api/v1/audience/refresh"), { cache: "no-store", signal: AbortSignal.timeout(PATIENCE_MS) });
    document.getElementById("served").dataset.refresh = (await answer.json()).seconds;
  } catch {
    onFailed();
  }
}

async function refresh(onFailed) {
  const asked = performance.now(), answer = await askForPage(location.pathname);
  if (!answer.getResponseHeader("X-DemoApp")) return onFailed();
  if (answer.status === 200 && answer.responseXML) {
    // One that was asked for before a form was sent may not know of it.
    if (asked > left && !overlapsForm(asked)) exchange(document, answer.responseXML);
    return;
  }
  // Another page than the shop: the browser shows it whole. Who is only told to wait has a shop to look at.
  if (![429, 503].includes(answer.status) && performance.now() - left > PATIENCE_MS) location.reload();
}
