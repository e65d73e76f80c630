// @ts-check
// Times the automatic refreshes of the shop and of the fail pages. The server writes the room's rate into the page, as data-refresh.
import { abortAfter } from "./network.js";
import { rooted } from "../shared/root.js";

/** While the refresh is off, a page without the feed polls the rate at this interval. */
const POLL_MS = 20_000;

/** While the refresh is off, a page that waits for missing writes refreshes at this rate. */
const AWAITING_SECONDS = 4;

// A refresh may replace this element, so it is looked up each time.
const data = () => /** @type {HTMLElement} */ (document.querySelector("[data-refresh]")).dataset;

/** Returns the room's rate in seconds; 0 means off. */
export const refreshRate = () => Number(data().refresh) || 0;

/**
 * Returns the milliseconds until the next refresh. The jitter spreads a room of phones.
 * @param {number} seconds The room's rate; 0 means off.
 */
export function refreshDelay(seconds, random = Math.random) {
  return (seconds > 0 ? seconds * 1000 : POLL_MS) * (0.75 + random() / 2);
}

/**
 * Keeps "still missing" true while the room's refresh is off. Only a new page can find that the writes have arrived.
 * @param {() => Promise<unknown>} refresh
 */
export function refreshWhileAwaiting(refresh) {
  setTimeout(async () => {
    const isAwaiting = Number(document.getElementById("writes")?.dataset.awaited) > 0;
    try {
      if (isAwaiting && refreshRate() === 0 && !document.hidden) await refresh();
    } finally {
      refreshWhileAwaiting(refresh);
    }
  }, refreshDelay(AWAITING_SECONDS));
}

/**
 * Calls refresh at the room's rate while the page is visible. onFailed is called when the rate cannot be fetched.
 * @param {{ refresh: () => Promise<unknown>, onFailed: () => void }} handlers
 * @returns {(seconds: number | undefined) => void} Takes the rate from the feed's heartbeat.
 */
export function startRefreshTimer({ refresh, onFailed }) {
  let timer = 0, isBusy = false;

  function schedule() {
    clearTimeout(timer);
    if (document.visibilityState === "visible") timer = setTimeout(run, refreshDelay(refreshRate()));
  }

  async function run() {
    if (isBusy) return;
    isBusy = true;
    try {
      await (refreshRate() > 0 ? refresh() : pollRate());
    } finally {
      isBusy = false;
      schedule();
    }
  }

  async function pollRate() {
    try {
      const response = await fetch(rooted("/api/v1/audience/refresh"), { cache: "no-store", signal: abortAfter(POLL_MS / 2) });
      data().refresh = (await response.json()).seconds;
    } catch {
      onFailed();
    }
  }

  document.addEventListener("visibilitychange", schedule);
  schedule();
  /** @type {number | undefined} */
  let announced;
  return (seconds) => {
    // Only a change counts: the feed may be behind a page that has just been refreshed.
    if (seconds === undefined || seconds === announced) return;
    announced = seconds;
    data().refresh = String(seconds);
    schedule();
  };
}
