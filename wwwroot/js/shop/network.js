// Whose fault it is when no answer comes: the demo answers always, also with 500 and 504. Whatever lacks its mark is the network's.
import { rooted } from "../shared/root.js";

const MARKER = "X-DemoApp";
const ASK = rooted("/livez");
const PATIENCE_MS = 4000;

/**
 * "here", "offline" (this device says so), "foreign" (something else answered) or "unreached" (nothing did).
 * answer: null when none came.
 */
export function verdict(answer, online) {
  if (answer === null) return online ? "unreached" : "offline";
  return answer.type !== "opaqueredirect" && answer.headers.has(MARKER) ? "here" : "foreign";
}

/** A proxy that replaces a fail page keeps its status, but not the marker. */
const isFailure = (status) => status === 500 || status === 504;

/**
 * Chooses what the open shop does after it has requested its page again.
 * @param {{status: number, isFromDemoApp: boolean, page: Document | null}} response
 * @returns {"checkNetwork" | "update" | "stay" | "reload"}
 */
export function chooseShopAction({ status, isFromDemoApp, page }) {
  if (!isFromDemoApp && !isFailure(status)) return "checkNetwork";
  if (status === 200 && page) return "update";
  // An attendee who is only told to wait keeps the shop that they see.
  if (status === 429 || status === 503) return "stay";
  return "reload";
}

/**
 * Chooses what a fail page does after it has requested the shop again.
 * @param {{status: number, isFromDemoApp: boolean}} response
 * @param {number | undefined} shownStatus
 * @returns {"checkNetwork" | "returnToShop" | "stay" | "reload"}
 */
export function chooseFailPageAction({ status, isFromDemoApp }, shownStatus) {
  if (!isFromDemoApp && !isFailure(status)) return "checkNetwork";
  if (status === 200) return "returnToShop";
  const isOtherFailure = isFailure(status) && status !== shownStatus;
  return isOtherFailure ? "reload" : "stay";
}

/** Does what AbortSignal.timeout does from iOS 16 and Chrome 103 on. */
export function abortAfter(milliseconds) {
  const controller = new AbortController();
  setTimeout(() => controller.abort(), milliseconds);
  return controller.signal;
}

/** Asks the demo whether it is there. A redirect is not followed: the demo's own probe gives none, the sign-in page of a Wi-Fi does. */
export async function ask() {
  try {
    return verdict(await fetch(ASK, { cache: "no-store", redirect: "manual", signal: abortAfter(PATIENCE_MS) }), true);
  } catch {
    return verdict(null, navigator.onLine);
  }
}

const SURE_AFTER = 2;           // one lost answer may be a phone that changes its cell
const AGAIN_MS = 2000;

/**
 * onAway(verdict) when it is the network, again when the reason changes; onBack() when the demo answers again.
 * Returns suspect(): to be called when something failed.
 * Looks by itself when the browser says that it went offline, and then until the demo is back.
 */
export function watchNetwork({ onAway, onBack }) {
  let failures = 0, away = null, asking = false, timer = 0;

  async function look() {
    clearTimeout(timer);
    if (asking) return;
    asking = true;
    const found = await ask();
    asking = false;
    failures = found === "here" ? 0 : failures + 1;
    if (found === "here") {
      if (away !== null) onBack();
      away = null;
      return;
    }
    if (found !== away && (found === "offline" || failures >= SURE_AFTER)) onAway((away = found));
    timer = setTimeout(look, AGAIN_MS / 2 + Math.random() * AGAIN_MS / 2);
  }

  window.addEventListener("offline", look);
  window.addEventListener("online", look);
  document.addEventListener("visibilitychange", () => { if (away !== null && document.visibilityState === "visible") void look(); });
  if (!navigator.onLine) void look();
  return () => void look();
}
