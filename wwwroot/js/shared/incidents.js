// @ts-check
// Reads the server's diagnosis of a cluster. docs/api.md describes its fields. Pure.

/**
 * @typedef {{ beganAt: string, endedAt: string | null, readyBefore: number | null, lostPods: number, lostQuorum: boolean,
 *   recovery: boolean, downtime: boolean, failedOver: boolean, wasFederated: boolean, faults: string[] }} Incident
 */
/** @typedef {{ name: string, state: "ready" | "starting" | "gone" | "unknown" }} Pod */
/** @typedef {{ pods: Pod[], ready: number, total: number, needed: number, quorum: boolean | null }} Nodes */
/** @typedef {{ nodes: Nodes, inRecovery: boolean, repair: string, incident: Incident | null, failure: string | null }} Diagnosis */

/** The end of an incident stays on the screen this long. */
export const AFTERMATH_MS = 30_000;

/** Returns the milliseconds since the incident ended, and 0 while it goes on. @param {Incident} incident @param {number} now */
export function sinceEnd({ endedAt }, now) {
  return endedAt === null ? 0 : now - Date.parse(endedAt);
}

/** Returns whether the operation was still running at that time, or began later. @param {any} operation @param {string} time */
export function endsAfter({ finishedAt }, time) {
  return !finishedAt || Date.parse(finishedAt) >= Date.parse(time);
}

/**
 * Returns the repair operation that ended an incident, with the source of the data as the operation reported it.
 * @param {string} name The cluster.
 * @param {Incident} incident
 * @param {any[]} operations Newest first.
 * @returns {{ source: "peers" | "disk" | null, peers: string } | null} Null if there was none, as after a repair with kubectl.
 */
export function repairOf(name, incident, operations) {
  const repair = operations.find((one) => one.kind === "repair" && one.clusters?.includes(name)
    && ["running", "succeeded"].includes(one.status) && endsAfter(one, incident.beganAt));
  if (!repair) return null;
  const peers = (repair.steps ?? []).map((step) => step.facts?.resyncedFrom).find(Boolean);
  if (!peers?.length) return { source: peers ? "disk" : null, peers: "" };
  return { source: "peers", peers: peers.length > 1 ? "the other clusters" : peers[0] };
}
