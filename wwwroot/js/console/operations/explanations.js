// @ts-check
// Selects what an act teaches, for the failure that is chosen or observed and for the shop's route. The server declares the texts. Pure.
import { OWN, serves } from "../../shared/words.js";

/** @import { Cluster, Feed, OperationRequest } from "../../../../tests/checks/types/api.js" */
/**
 * `local` follows `text` if the shop depends on the failing database, and `failover` if its route reaches another one.
 * @typedef {{ text: string, local: string, failover: string }} ActExplanation
 */
/** @typedef {"break" | "watch" | "federate" | "repair"} ExplainedAct */
/** @typedef {{ failure: string, title: string } & Record<ExplainedAct, ActExplanation>} Explanation */
/** @typedef {{ id: string, clusters: string[] }} Failure `id` is the `failure` of an explanation. */

const RESET = "Every shop returns to its own database. For a second round, fail over first, and then break the "
  + "cluster: this time nobody notices.";

/**
 * @param {string} act
 * @param {Failure | null} failure
 * @param {Cluster[]} clusters
 * @param {Explanation[]} explanations
 * @returns {string} Empty if nothing is known to be true.
 */
export function explain(act, failure, clusters, explanations) {
  if (act === "reset") return RESET;
  const explanation = explanations.find((candidate) => candidate.failure === failure?.id);
  const ofAct = explanation?.[/** @type {ExplainedAct} */ (act)];
  if (!failure || !ofAct) return "";
  const affected = clusters.filter(({ name }) => failure.clusters.includes(name));
  const canFailOver = affected.every(isRouted) && clusters.some((cluster) => !affected.includes(cluster) && serves(cluster));
  // Watch has no form, so Break also tells what follows it.
  const parts = act === "break" ? [explanation.break, explanation.watch] : [ofAct];
  return parts.map(({ text, local, failover }) => `${text} ${canFailOver ? failover : local}`.trim()).join(" ");
}

/**
 * Explains an act that is over. The shop's route may have changed since, so this says nothing that depends on it.
 * @param {string} act
 * @param {Failure | null} failure
 * @param {Explanation[]} explanations
 */
export function explainPast(act, failure, explanations) {
  return explanations.find((candidate) => candidate.failure === failure?.id)?.[/** @type {ExplainedAct} */ (act)]?.text ?? "";
}

/**
 * Returns the failure that a request would cause.
 * @param {OperationRequest | null | undefined} request
 * @param {Cluster[]} clusters
 * @returns {Failure | null}
 */
export function requestedFailure(request, clusters) {
  if (!request) return null;
  if (request.kind === "fault") return { id: `fault.${request.fault}`, clusters: request.clusters ?? [] };
  if (request.kind !== "killPods") return { id: request.kind, clusters: request.clusters ?? [] };
  const cluster = clusters.find(({ name }) => name === request.cluster);
  return cluster ? { id: podLoss(cluster, Number(request.pods)), clusters: [cluster.name] } : null;
}

/**
 * Returns the failure that is going on, whoever caused it, or null.
 * @param {Feed} feed
 * @returns {Failure | null}
 */
export function observedFailure({ clusters, outage }) {
  const id = clusters.find(({ name }) => name === outage.cluster)?.diagnosis.failure;
  return id ? { id, clusters: clusters.filter(({ diagnosis }) => diagnosis.failure === id).map(({ name }) => name) } : null;
}

/** @param {Cluster} cluster @param {number} lost */
function podLoss(cluster, lost) {
  const { total, needed } = cluster.diagnosis.nodes;
  if (lost >= total) return "killPods.all";
  return total - lost >= needed ? "killPods.minority" : "killPods.majority";
}

/** @param {Cluster} cluster */
function isRouted(cluster) {
  return (cluster.route?.service ?? OWN) !== OWN;
}
