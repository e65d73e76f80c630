// @ts-check
// The response to a start and the feed take different ways, so the feed may have the operation much later.

/** @import { Feed } from "../../../../tests/checks/types/api.js" */

export function createArrivals() {
  /** @type {Pick<Feed, "epoch" | "operations"> | null} */
  let latest = null;
  /** @type {Map<string, () => void>} */
  const awaited = new Map();
  const hasArrived = (/** @type {string} */ id) => latest?.operations.some((operation) => operation.id === id);

  return {
    /** Resolves when the feed has the operation. @param {string | null} id @returns {Promise<void>} */
    waitFor(id) {
      if (id === null || hasArrived(id)) return Promise.resolve();
      return new Promise((resolve) => { awaited.set(id, resolve); });
    },
    /** @param {Pick<Feed, "epoch" | "operations">} feed */
    show(feed) {
      // An operation that the first snapshot after a restart lacks will never come.
      const isNewEpoch = feed.epoch !== latest?.epoch;
      latest = feed;
      for (const [id, resolve] of awaited) {
        if (!isNewEpoch && !hasArrived(id)) continue;
        awaited.delete(id);
        resolve();
      }
    },
  };
}
