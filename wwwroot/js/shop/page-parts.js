// Updates the open page from a new response. All parts change together, so the sentence about the writes is true of the cart beside it.
import { morph } from "./morph.js";

const PARTS = ["notice", "served", "writes", "cart", "visits", "orders"];
const BAR = "cart-bar";
export const PATIENCE_MS = 10_000;
let formAnsweredAt = -Infinity;

/** Lets the browser parse the response, so that no script runs and no text becomes markup. Without `fields` it sends a GET. */
export function askForPage(path, fields = null) {
  return new Promise((done) => {
    const request = new XMLHttpRequest();
    request.open(fields === null ? "GET" : "POST", path);
    request.responseType = "document";
    request.timeout = PATIENCE_MS;
    if (fields !== null) formAnsweredAt = Infinity;
    request.onloadend = () => {
      if (fields !== null) formAnsweredAt = performance.now();
      done(request);
    };
    request.send(fields);
  });
}

/** Whether a page asked for at that time raced with a form: it may show the cart before or after the change. */
export const overlapsForm = (askedAt) => askedAt <= formAnsweredAt;

/**
 * @param {Document} page
 * @param {Document} fresh
 */
export function exchange(page, fresh) {
  const bar = page.getElementById(BAR), freshBar = fresh.getElementById(BAR);
  if (!freshBar) bar?.remove();
  else if (!bar) page.getElementById("main").after(page.importNode(freshBar, true));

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
