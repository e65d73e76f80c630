// @ts-check
// What has happened to each cluster since it was last healthy. Captions need it, because one observation does not show a cause. Pure.
import { isRecovering, podsOf } from "./pods.js";
import { OWN, activeFaults, clusterState } from "./words.js";

/**
 * @typedef {object} Incident
 * @property {number} beganAt
 * @property {number | null} endedAt
 * @property {number | null} readyBefore Ready pods before it began. Null if the cluster was never seen healthy.
 * @property {number} lostPods The most pods that were missing at once.
 * @property {boolean} lostQuorum
 * @property {boolean} recovery The operator rebuilt the cluster.
 * @property {boolean} downtime The database stopped serving.
 * @property {string[]} faults The kinds of network fault that were seen.
 * @property {string} routeBefore The shop's route when it began.
 * @property {boolean} wasFederated Whether testdb-federated existed when it began.
 */
/**
 * By cluster name: the ready pods when it was last healthy, and its latest incident.
 * @typedef {Record<string, { ready: number | null, incident: Incident | null }>} Incidents
 */

/** The end of an incident stays on the screen this long. */
export const AFTERMATH_MS = 30_000;

/**
 * @param {Incidents} before
 * @param {any[]} clusters
 * @param {number} at
 * @returns {Incidents}
 */
export function trackIncidents(before, clusters, at) {
  return Object.fromEntries(clusters.map((one) => [one.name, track(before[one.name] ?? { ready: null, incident: null }, one, at)]));
}

/** @param {string} state */
export function isFailing(state) {
  return state === "Down" || state === "Silent";
}

/**
 * Whether the database is known to be waiting for rladmin. After a restart only the stored operations show that.
 * @param {any} cluster
 * @param {Incident | null} incident
 * @param {any[]} operations Newest first.
 */
export function awaitsRepair(cluster, incident, operations) {
  if (!incident || !isFailing(clusterState(cluster)) || isRecovering(cluster) || !podsOf(cluster).quorum) return false;
  if (incident.recovery || incident.readyBefore !== null) return incident.recovery;
  // A running story also remembers a break with kubectl.
  const story = operations.find((operation) => operation.story && !operation.finishedAt)?.story;
  if (story?.cluster === cluster.name && !story.isTentative && ["federate", "repair"].includes(story.next)) return true;
  const last = operations.find((one) => ["Database", "Everything"].includes(one.subject) && one.clusters?.includes(cluster.name));
  return last?.kind === "break";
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
    && ["running", "succeeded"].includes(one.status) && !(Date.parse(one.finishedAt) < incident.beganAt));
  if (!repair) return null;
  const peers = (repair.steps ?? []).map((step) => step.facts?.resyncedFrom).find(Boolean);
  if (!peers?.length) return { source: peers ? "disk" : null, peers: "" };
  return { source: "peers", peers: peers.length > 1 ? "the other clusters" : peers[0] };
}

/** @param {Incidents[string]} known */
function track(known, cluster, at) {
  const { ready, total, quorum } = podsOf(cluster), state = clusterState(cluster), faults = activeFaults(cluster);
  const open = known.incident?.endedAt === null ? known.incident : null;
  const isImpaired = isFailing(state) || isRecovering(cluster) || faults.length > 0 || (quorum !== null && ready < total);
  if (!isImpaired) {
    if (state !== "Serving") return known;
    // A cluster that ends up smaller was scaled down, and has lost nothing.
    const ended = open && { ...open, endedAt: at, lostPods: total < (open.readyBefore ?? 0) ? 0 : open.lostPods };
    return { ready: quorum === null ? known.ready : ready, incident: ended ?? known.incident };
  }
  const readyBefore = open ? open.readyBefore : known.ready;
  const missing = quorum === null ? 0 : Math.min(readyBefore ?? 0, total) - ready;
  const incident = {
    beganAt: open?.beganAt ?? at, endedAt: null, readyBefore,
    lostPods: Math.max(open?.lostPods ?? 0, missing),
    lostQuorum: open?.lostQuorum || quorum === false,
    recovery: open?.recovery || isRecovering(cluster),
    downtime: open?.downtime || isFailing(state),
    faults: [...new Set([...(open?.faults ?? []), ...faults.map((fault) => fault.kind)])],
    routeBefore: open?.routeBefore ?? cluster.route?.service ?? OWN,
    wasFederated: open?.wasFederated ?? Boolean(cluster.federated),
  };
  return { ready: known.ready, incident };
}
