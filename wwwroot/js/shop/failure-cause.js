// @ts-check
// Says on the fail page what the shop is waiting for. It uses the same observations and rules as the stage's caption. Pure.
import { incidentsAt } from "../shared/history.js";
import { awaitsRepair, isFailing } from "../shared/incidents.js";
import { isRecovering, podsOf } from "../shared/pods.js";
import { blockingFault, clusterState } from "../shared/words.js";

/**
 * @param {string} site
 * @param {{ clusters: any[], operations: any[], hiddenMode?: boolean }} feed
 * @param {import("../shared/history.js").History} history
 * @returns {string} Empty if the cause is unknown, or hidden because the room is to find it.
 */
export function causeOf(site, { clusters, operations, hiddenMode }, history) {
  const cluster = clusters.find(({ name }) => name === site);
  if (hiddenMode || !cluster || cluster.database?.tunnelBroken || !isFailing(clusterState(cluster))) return "";

  const { incident } = incidentsAt(history, clusters, Infinity)[site];
  const { ready, total, quorum } = podsOf(cluster);
  if (operations.some((operation) => operation.kind === "repair" && operation.status === "running" && operation.clusters?.includes(site))) {
    return "The database is being repaired.";
  }
  if (blockingFault(cluster)) return "A network fault is blocking the database. The presenter has to end it.";
  if (awaitsRepair(cluster, incident, operations)) {
    return `The pods are ${ready === total ? "back" : "coming back"}, but the database is not: a person has to repair it.`;
  }
  if (quorum === false) return "Without a quorum there is no database.";
  if (isRecovering(cluster)) return "The Redis cluster is in recovery. Its database is out until a person repairs it.";
  // Only the timeline tells whether a person is needed. This much is true before it has loaded.
  return cluster.needsRepair ? "The pods are ready, but the database does not answer." : "";
}
