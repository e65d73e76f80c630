// @ts-check
// Keeps the last minutes of the timeline. The diagram and the bands of a page share this one poller.
import { getJson } from "./api.js";
import { emptyHistory, extendHistory, historyOf, trimHistory } from "./history.js";

/** @import { Timeline } from "../../../tests/checks/types/api.js" */

const POLL_MS = 1000, TIMEOUT_MS = 5000, MINUTES = 15, KEPT_MS = MINUTES * 60_000;

let history = emptyHistory, lastEvent = 0, lastSecond = 0, polledAt = -Infinity, isPolling = false;
/** @type {string | null} */
let epoch = null;

/**
 * Returns the history as last fetched, and refreshes it in the background at most once a second.
 * @param {{ epoch: string | null }} feed A new epoch means that the server restarted, and numbers its events anew.
 */
export function liveHistory(feed) {
  if (feed.epoch !== null && feed.epoch !== epoch) [epoch, history, polledAt] = [feed.epoch, emptyHistory, -Infinity];
  // Pages call this on a one-second timer, so the interval is a little shorter than that.
  if (!isPolling && performance.now() - polledAt > 0.8 * POLL_MS && document.visibilityState === "visible") void poll();
  return history;
}

async function poll() {
  const base = history, isFirst = base === emptyHistory;
  [isPolling, polledAt] = [true, performance.now()];
  const query = isFirst ? `minutes=${MINUTES}` : `after=${lastSecond}&events=${lastEvent}`;
  const answer = await getJson(`/api/v1/timeline?${query}`, AbortSignal.timeout(TIMEOUT_MS));
  isPolling = false;
  if (answer !== null && history === base) accept(answer, isFirst);
}

/** @param {Timeline} answer @param {boolean} isFirst */
function accept(answer, isFirst) {
  const now = Date.parse(answer.at), seconds = answer.seconds.at;
  if (isFirst) history = answer.start?.length ? historyOf(answer, Date.parse(answer.startAt ?? "")) : emptyHistory;
  else history = answer.lastEvent < lastEvent ? emptyHistory : trimHistory(extendHistory(history, answer), now - KEPT_MS);
  [lastEvent, lastSecond] = [answer.lastEvent, seconds.at(-1) ?? (isFirst ? now / 1000 - 2 : lastSecond)];
}
