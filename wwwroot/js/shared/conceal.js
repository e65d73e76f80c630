// @ts-check
// Removes the cause of an outage from what a shared screen shows. The server does that only for browsers that are not signed in. Pure.

/** @import { Feed } from "../../../tests/checks/types/api.js" */
/** @import { Site } from "./diagram/model.js" */

/**
 * @param {Feed} feed
 * @returns {Feed} the feed without operations and faults
 */
export function withoutCause(feed) {
  return { ...feed, operations: [], clusters: feed.clusters.map((cluster) => ({ ...cluster, faults: [] })) };
}

/**
 * Leaves what the shop sees of the database, and drops the diagnosis that the diagram adds to it, such as "needs repair". A refused
 * connection does not tell whether the database is down, or only the way to it.
 * @param {Site} site
 * @returns {Site}
 */
export function withoutDiagnosis(site) {
  if (site.database.rejects) return site;
  const { state } = site.database;
  return { ...site, database: { state, status: [state === "Down" ? "unreachable" : state.toLowerCase()] } };
}
