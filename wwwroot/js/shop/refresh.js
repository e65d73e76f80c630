// Refreshes the open shop page in place, and loads the fail page when the shop is down.
import { afterRefresh, cartVersion } from "./click-guard.js";
import { askForPage, exchange, overlapsForm, PATIENCE_MS } from "./page-parts.js";

let left = -Infinity;

// The outbox cancels the forms that it takes, and those survive a reload.
addEventListener("submit", (event) => { if (!event.defaultPrevented) leave(); });
document.addEventListener("click", (event) => { if (event.target.closest('a:not([href^="#"])')) leave(); });
addEventListener("pageshow", () => { left = -Infinity; });

/** A form is on its way, or a link is followed: for a reload the browser would drop it, and with it what was to go into the cart. */
function leave() {
  left = performance.now();
}

/** Calls onFailed when the demo did not respond. Returns whether the page was updated. */
export async function refresh(onFailed) {
  const asked = performance.now(), answer = await askForPage(location.pathname);
  if (!answer.getResponseHeader("X-DemoApp")) {
    onFailed();
    return false;
  }
  if (answer.status === 200 && answer.responseXML) {
    // One that was asked for before a form was sent may not know of it.
    if (asked <= left || overlapsForm(asked)) return false;
    const shownVersion = cartVersion();
    exchange(document, answer.responseXML);
    afterRefresh(shownVersion);
    return true;
  }
  // Another page than the shop: the browser shows it whole. Who is only told to wait has a shop to look at.
  if (![429, 503].includes(answer.status) && performance.now() - left > PATIENCE_MS) {
    scrollTo(0, 0);
    location.reload();
  }
  return false;
}
