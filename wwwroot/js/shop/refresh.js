// Refreshes the open shop page in place, and loads the fail page when the shop is down. Typed quantities survive both, unsent.
import { afterRefresh, cartVersion } from "./click-guard.js";
import { importFresh, isEdited, morph } from "./morph.js";
import { askForPage, chooseShopAction } from "./network.js";
import { outbox } from "./outbox-view.js";
import { followPage } from "./room-card.js";
import { reloadIfUpgraded, requestReload } from "../shared/root.js";

// Without an outbox, the message is the server's.
const PARTS = ["notice", "served", "writes", "cart", "visits", "orders", ...(outbox ? [] : ["outbox"])];
const BAR = "cart-bar", TYPED = "typed-quantities";
let formAnsweredAt = -Infinity;

/** Calls onFailed when the demo did not respond. Returns whether the page was updated. */
export async function refresh(onFailed) {
  const asked = performance.now(), answer = await askForPage(location.pathname);
  const action = chooseShopAction(answer);
  if (action === "checkNetwork") {
    onFailed();
    return false;
  }
  if (action === "update") {
    if (overlapsForm(asked)) return false;
    const shownVersion = cartVersion();
    exchange(document, answer.page);
    afterRefresh(shownVersion);
    return true;
  }
  if (action === "reload") {
    scrollTo(0, 0);
    // A reload may have to wait, so the fields are read when the page goes.
    addEventListener("pagehide", saveTyped, { once: true });
    requestReload("changed");
  }
  return false;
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
  followPage(fresh);
  const bar = page.getElementById(BAR), freshBar = fresh.getElementById(BAR);
  if (!freshBar) bar?.remove();
  else if (!bar) page.getElementById("dock").append(importFresh(freshBar));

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

const quantityFields = () => Array.from(document.querySelectorAll("#cart .quantity"));

function saveTyped() {
  const typed = quantityFields().filter((field) => field.value !== "" && isEdited(field)).map((field) => [field.name, field.value]);
  withStorage((storage) => storage.setItem(TYPED, new URLSearchParams(typed).toString()));
}

export function restoreTyped() {
  withStorage((storage) => {
    const typed = new URLSearchParams(storage.getItem(TYPED) ?? "");
    storage.removeItem(TYPED);
    for (const field of quantityFields()) {
      if (typed.has(field.name)) field.value = typed.get(field.name);
    }
  });
}

/** @param {(storage: Storage) => void} use */
function withStorage(use) {
  try {
    use(sessionStorage);
  } catch {
    // A browser that blocks storage shows the cart's stored quantities.
  }
}
