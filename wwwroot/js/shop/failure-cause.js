// @ts-check
// Says on the fail page what the shop is waiting for. Pure.
import { blockingFault, clusterState, isFailing } from "../shared/words.js";

/**
 * @param {string} site
 * @param {{ clusters: any[], operations: any[], hiddenMode?: boolean }} feed
 * @returns {string} Empty if the cause is unknown, or hidden because the room is to find it.
 */
export function causeOf(site, { clusters, operations, hiddenMode }) {
  const cluster = clusters.find(({ name }) => name === site);
  if (hiddenMode || !cluster || cluster.database?.tunnelBroken || !isFailing(clusterState(cluster))) return "";

  const { nodes: { ready, total, quorum }, inRecovery, repair } = cluster.diagnosis;
  if (operations.some((operation) => operation.kind === "repair" && operation.status === "running" && operation.clusters?.includes(site))) {
    return "The database is being repaired.";
  }
  if (blockingFault(cluster)) return "A network fault is blocking the database. The presenter has to end it.";
  if (repair === "Needed") {
    return `The pods are ${ready === total ? "back" : "coming back"}, but the database is not: a person has to repair it.`;
  }
  if (quorum === false) return "Without a quorum there is no database.";
  if (inRecovery) return "The Redis cluster is in recovery. Its database is out until a person repairs it.";
  return repair === "Unknown" && ready === total ? "The pods are ready, but the database does not answer." : "";
}
