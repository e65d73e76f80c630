// @ts-check
// Reads the server's diagnosis of a cluster. /swagger describes its fields. Pure.

/** @import { Incident, Operation } from "../../../tests/checks/types/api.js" */

/** Returns the milliseconds since the incident ended, and 0 while it goes on. @param {Incident} incident @param {number} now */
export function sinceEnd({ endedAt }, now) {
  return endedAt === null ? 0 : now - Date.parse(endedAt);
}

/**
 * Returns the repair operation that ended an incident, with the source of the data as the operation reported it.
 * @param {string} name The cluster.
 * @param {Incident} incident
 * @param {Operation[]} operations Newest first.
 * @returns {{ source: "peers" | "disk" | null, peers: string } | null} Null if there was none, as after a repair with kubectl.
 */
export function repairOf(name, incident, operations) {
  const repair = operations.find(({ kind, clusters, status, finishedAt }) => kind === "repair" && clusters?.includes(name)
    && (status === "running" || (status === "succeeded" && Date.parse(finishedAt ?? "") >= Date.parse(incident.beganAt))));
  if (!repair) return null;
  const peers = /** @type {string[] | undefined} */ ((repair.steps ?? []).map((step) => step.facts?.resyncedFrom).find(Boolean));
  if (!peers?.length) return { source: peers ? "disk" : null, peers: "" };
  return { source: "peers", peers: peers.length > 1 ? "the other clusters" : peers[0] };
}
