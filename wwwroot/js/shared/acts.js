// The story in six acts, judged by what the feed observed: where we are, what may start, and why the rest cannot yet. Pure.
import { listOf } from "./format.js";
import { OWN, clusterState } from "./words.js";

export const TITLES = { healthy: "Healthy", break: "Break", watch: "Watch", federate: "Federate", repair: "Repair", reset: "Reset" };

/** [{ id, title, now, reason }]: now marks the act the room is in (see act-now.js); reason says why an act cannot start, null when it can. */
export function story(feed, now) {
  return Object.keys(TITLES).map((id) => ({ id, title: TITLES[id], now: id === now, reason: REASONS[id](feed.clusters) }));
}

/** What is worth doing next, the act a presenter finds open. */
export function actNext({ clusters, operations }) {
  if (clusters.length === 0) return "healthy";
  if (operations.some((operation) => operation.status === "running" && operation.kind === "reset")) return "reset";
  const down = clusters.filter((cluster) => !serves(cluster));
  if (down.length === 0 && clusters.some(hasFaults)) return "repair";
  if (down.length === 0) return clusters.every(isAtStart) ? "healthy" : "reset";
  if (down.some((cluster) => cluster.route?.service === OWN || cluster.route?.status !== "Serving")) return "watch";
  return down.some((cluster) => cluster.needsRepair || hasFaults(cluster)) ? "repair" : "federate";
}

export function serves(cluster) {
  return clusterState(cluster) === "Serving";
}

export function hasFaults(cluster) {
  return (cluster.faults ?? []).length > 0;
}

/** Its database does not answer, and its rec has done what it can. */
export function repairable(clusters) {
  return clusters.filter((cluster) => cluster.needsRepair);
}

export function isFederated(clusters) {
  return clusters.length > 0 && clusters.every((cluster) => (cluster.federated ?? []).some((endpoint) => endpoint.ready));
}

/** The step of the act Federate that comes next: { kind, page }, the page being one that needs it. Null while nothing is known. */
export function federateNext(clusters) {
  if (clusters.length === 0) return null;
  const page = clusters.find((cluster) => !serves(cluster)) ?? clusters.find((cluster) => cluster.home) ?? clusters[0];
  return { kind: isFederated(clusters) ? "route" : "federate", page: page.name };
}

export function isAtStart(cluster) {
  return (cluster.route?.service ?? OWN) === OWN && !cluster.federated;
}

const REASONS = {
  healthy: (clusters) => {
    const ill = clusters.filter((cluster) => !serves(cluster));
    return ill.length === 0 ? null : `${names(ill)} ${ill.length === 1 ? "is" : "are"} not serving. Repair or reset first.`;
  },
  break: (clusters) => (clusters.some(serves) ? null : "No healthy cluster is left to break."),
  watch: (clusters) => (clusters.every(isIntact) ? "Nothing is broken at the moment." : null),
  federate: (clusters) => (clusters.every((cluster) => cluster.connected) ? null : `The API server in ${names(clusters.filter((cluster) => !cluster.connected))} is unreachable.`),
  repair: (clusters) => {
    if (repairable(clusters).length > 0 || clusters.some(hasFaults)) return null;
    const waiting = clusters.find((cluster) => !serves(cluster));
    return waiting ? `The Redis cluster in ${waiting.name} is ${waiting.rec?.state ?? "missing"}. You can repair once it is Running.` : "Nothing to repair: every database is serving.";
  },
  reset: () => null,
};

function isIntact(cluster) {
  return serves(cluster) && !hasFaults(cluster) && cluster.health !== "Degraded" && cluster.health !== "Broken";
}

function names(clusters) {
  return listOf(clusters.map((cluster) => cluster.name));
}
