// @ts-check
// Chooses what to offer for a cluster, from what was observed in it. The server's plan decides whether it may start. Pure.
import { hasFaults, serves } from "../shared/acts.js";
import { isFailing } from "../shared/incidents.js";
import { isRecovering } from "../shared/pods.js";
import { GROUP, OWN, clusterState, pageState } from "../shared/words.js";

/** @import { Cluster, Feed, OperationRequest } from "./types.js" */
/**
 * @typedef {object} Action
 * @property {string} label
 * @property {OperationRequest} request
 * @property {OperationRequest} [fallback] is used if the request is refused
 */
/**
 * @typedef {object} Offer
 * @property {Action[]} actions
 * @property {string} hint
 * @property {boolean} [isDue] whether the first action is the sensible next step now
 */

/**
 * @param {Cluster} cluster
 * @param {Pick<Feed, "clusters" | "operations">} feed
 * @returns {Offer}
 */
export function nextActions(cluster, { clusters, operations }) {
  const { name } = cluster;
  const running = operations.filter((operation) => operation.status === "running" && operation.clusters.includes(name));
  // A break runs until the pods are back, and the shop can fail over meanwhile.
  const blocking = running.find(({ act }) => act !== "break" || serves(cluster));
  if (blocking) return { actions: [], hint: `${blocking.verbs.title} …` };
  if (!cluster.connected || cluster.database?.tunnelBroken || clusterState(cluster) === "Unknown") return whileUnknown(cluster, clusters);
  if (hasFaults(cluster)) {
    const endFault = { label: "End fault", request: { kind: "endFault", clusters: [name] } };
    return { actions: [endFault], hint: "A network fault needs no repair.", isDue: true };
  }
  return serves(cluster) ? whileServing(cluster) : whileDown(cluster, clusters);
}

/** The route group needs no API server. @param {Cluster} cluster @param {Cluster[]} clusters @returns {Offer} */
function whileUnknown(cluster, clusters) {
  const hint = "Its state is not known right now.";
  if (!isFailing(pageState(cluster)) || cluster.route?.service === GROUP || !clusters.some(serves)) return { actions: [], hint };
  return { actions: [{ label: "Fail over", request: { kind: "route", cluster: cluster.name, service: GROUP } }], hint, isDue: true };
}

/** @param {Cluster} cluster @returns {Offer} */
function whileServing(cluster) {
  if (isRecovering(cluster)) return { actions: [], hint: "The operator is deleting the pods." };
  if (usesOtherRoute(cluster)) {
    const failBack = { label: "Fail back", request: { kind: "route", cluster: cluster.name, service: OWN } };
    return { actions: [failBack], hint: "Returns the shop to its own database." };
  }
  if (!cluster.rec) return { actions: [], hint: "" };
  return { actions: [{ label: "Break", request: { kind: "break", clusters: [cluster.name] } }], hint: "Deletes all its database pods." };
}

/** @param {Cluster} cluster @param {Cluster[]} clusters @returns {Offer} */
function whileDown(cluster, clusters) {
  const { name, needsRepair } = cluster;
  const repair = { label: "Repair", request: { kind: "repair", cluster: name } };
  const failOver = {
    label: "Fail over", request: { kind: "federate", clusters: [name] }, fallback: { kind: "route", cluster: name, service: GROUP },
  };
  const canFailOver = isFailing(pageState(cluster)) && !usesOtherRoute(cluster) && clusters.some(serves);
  if (needsRepair && canFailOver) return { actions: [failOver, repair], hint: "Waiting will not bring it back.", isDue: true };
  if (needsRepair) return { actions: [repair], hint: "Recovers the database with rladmin.", isDue: true };
  const hint = isRecovering(cluster) ? "Watch the pods come back first." : "Act 3, Watch, says what to do.";
  return { actions: canFailOver ? [failOver] : [], hint };
}

/** @param {Cluster} cluster */
function usesOtherRoute({ route }) {
  return (route?.service ?? OWN) !== OWN;
}
