// @ts-check
// Allows for a phone's browser, which may be old, and which freezes the pages that it does not show.

/** Whether it is about iOS 15 or Chrome 90 or newer. An older one keeps the plain forms; most of them cannot even parse the modules. */
export const isSupported = "replaceChildren" in Element.prototype && CSS.supports("aspect-ratio: 1");

const RETRY_MS = 2000;

/** After location.reload(), WebKit revalidates even immutable files unless they came by https. */
export const loadAgain = () => location.replace(location.pathname + location.search);

/**
 * Marks the page as unchecked while nobody sees it, which hides what it claims. When it returns, it is checked first.
 * That includes Back, where Safari restores even a no-store page.
 * @param {() => Promise<boolean>} check Brings the page up to date, and returns whether it could.
 */
export function checkOnReturn(check) {
  const { classList } = document.body;
  let isChecking = false;

  async function wake() {
    if (isChecking || document.hidden || !classList.contains("unchecked")) return;
    isChecking = true;
    const isCurrent = await check();
    isChecking = false;
    if (!isCurrent) setTimeout(wake, RETRY_MS * (0.5 + Math.random()));
    else if (!document.hidden) classList.remove("unchecked");
  }

  const sleep = () => classList.add("unchecked");
  addEventListener("pagehide", sleep);
  addEventListener("pageshow", wake);
  document.addEventListener("visibilitychange", () => (document.hidden ? sleep() : void wake()));
  if (document.hidden || isFromHttpCache()) sleep();
  void wake();
}

function isFromHttpCache() {
  const [navigation] = /** @type {PerformanceNavigationTiming[]} */ (performance.getEntriesByType("navigation"));
  return navigation?.type === "back_forward" && !navigation.transferSize;
}
