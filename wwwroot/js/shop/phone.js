// @ts-check
// Allows for a phone's browser, which may be old, and which freezes the pages that it does not show.
import { setText } from "../shared/dom/text.js";

/** Whether it is about iOS 15 or Chrome 90 or newer. An older one keeps the plain forms; most of them cannot even parse the modules. */
export const isSupported = () => "replaceChildren" in Element.prototype && CSS.supports("aspect-ratio: 1");

const RETRY_MS = 2000;
/** @type {string | null | undefined} */
let announced;

/** Only a change counts, because the feed may be behind a refreshed page. @param {typeof announced} notice */
export function showNotice(notice) {
  if (notice === undefined || notice === announced) return;
  announced = notice;
  setText(/** @type {HTMLElement} */ (document.getElementById("notice")), notice);
}

/**
 * Hides what a page says from its return until it is up to date. That includes Back, where Safari restores even a no-store page.
 * @param {() => Promise<boolean>} check Brings the page up to date, and returns whether it could.
 */
export function checkOnReturn(check) {
  let isChecking = false;
  document.body.classList.add("live");

  async function wake() {
    if (isChecking || document.hidden) return;
    document.body.classList.add("unchecked");
    isChecking = true;
    const isCurrent = await check();
    isChecking = false;
    if (isCurrent) document.body.classList.remove("unchecked");
    else setTimeout(wake, RETRY_MS * (0.5 + Math.random()));
  }

  addEventListener("pageshow", (event) => { if (event.persisted || isFromHttpCache()) void wake(); });
  document.addEventListener("visibilitychange", wake);
}

function isFromHttpCache() {
  const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
  return navigation?.type === "back_forward" && !navigation.transferSize;
}
