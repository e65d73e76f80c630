// @ts-check
// Reads /api/v1/timeline incrementally. The timeline is not part of the feed, because the feed goes to every phone in the room.
import { getJson } from "./api.js";
import { emptyData, extend } from "./chart-data.js";

/** @import { SiteColumns, TimelineEvent } from "../../../tests/checks/types/api.js" */

const KEPT_SECONDS = 3600, TIMEOUT_MS = 10_000;

export function createTimelineClient() {
  /** @type {{ at: readonly number[], sites: readonly Omit<SiteColumns, "database">[], events: readonly TimelineEvent[] }} */
  let data = emptyData;
  let lastEvent = 0, resets = 0;

  /** Forgets everything. Call it after a restart of the server, which numbers its events anew. */
  function reset() {
    [data, lastEvent] = [emptyData, 0];
    resets++;
  }

  /**
   * Returns the last hour and the server's time in seconds, or null if the request failed.
   * @returns {Promise<{ data: typeof data, now: number } | null>}
   */
  async function read() {
    const lastSecond = data.at.at(-1), resetsBefore = resets;
    const from = lastSecond === undefined ? `minutes=${KEPT_SECONDS / 60}` : `after=${lastSecond}`;
    const body = await getJson(`/api/v1/timeline?${from}&events=${lastEvent}`, AbortSignal.timeout(TIMEOUT_MS));
    if (body === null) return null;
    if (body.lastEvent < lastEvent) reset();
    if (resets !== resetsBefore) return null;
    data = extend(data, body, KEPT_SECONDS);
    lastEvent = body.lastEvent;
    return { data, now: Date.parse(body.at) / 1000 };
  }

  return { read, reset };
}
