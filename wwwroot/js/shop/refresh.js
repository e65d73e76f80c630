// Refreshes the open shop page in place, and loads the fail page when the shop is down.
import { afterRefresh, cartVersion } from "./click-guard.js";
import { morph } from "./morph.js";
import { chooseShopAction } from "./network.js";
import { outbox } from "./outbox-view.js";
import { reloadIfUpgraded } from "../shared/root.js";

// Without an outbox, the message is the server's.
const PARTS = ["notice", "served", "writes", "cart", "visits", "orders", ...(outbox ? [] : ["outbox"])];
const BAR = "cart-bar";
export const PATIENCE_MS = 10_000;
let formAnsweredAt = -Infinity;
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
  const action = chooseShopAction(answer);
  if (action === "checkNetwork") {
    onFailed();
    return false;
  }
  if (action === "update") {
    // One that was asked for before a form was sent may not know of it.
    if (asked <= left || overlapsForm(asked)) return false;
    const shownVersion = cartVersion();
    exchange(document, answer.page);
    afterRefresh(shownVersion);
    return true;
  }
  if (action === "reload" && performance.now() - left > PATIENCE_MS) {
    scrollTo(0, 0);
    location.reload();
  }
  return false;
}

/** Lets the browser parse the response, so that no script runs and no text becomes markup. */
export function askForPage(path) {
  return new Promise((done) => {
    const request = new XMLHttpRequest();
    request.open("GET", path);
    request.responseType = "document";
    request.timeout = PATIENCE_MS;
    request.onloadend = () => done({
      status: request.status,
      isFromDemoApp: request.getResponseHeader("X-DemoApp") !== null,
      page: request.responseXML,
    });
    request.send();
  });
}

export async function duringForm(send) {
  formAnsweredAt = Infinity;
  const result = await send();
  formAnsweredAt = performance.now();
  return result;
}

/** Whether a page asked for at that time raced with a form: it may show the cart before or after the change. */
const overlapsForm = (askedAt) => askedAt <= formAnsweredAt;

/**
 * All parts change together, so the sentence about the writes is true of the cart beside it.
 * @param {Document} page
 * @param {Document} fresh
 */
export function exchange(page, fresh) {
  if (reloadIfUpgraded(fresh.body.dataset.assetVersion)) return;
  const bar = page.getElementById(BAR), freshBar = fresh.getElementById(BAR);
  if (!freshBar) bar?.remove();
  else if (!bar) page.getElementById("dock").append(page.importNode(freshBar, true));

  for (const id of [...PARTS, BAR]) {
    const part = page.getElementById(id), freshPart = fresh.getElementById(id);
    if (!part || !freshPart) continue;
    const hadFocus = part.contains(page.activeElement);
    morph(part, freshPart);
    if (hadFocus && !part.contains(page.activeElement)) {
      // The focused button is gone. Without this, the keyboard would start again at the top of the page.
      part.tabIndex = -1;
      part.focus({ preventScroll: true });
    }
  }
}
