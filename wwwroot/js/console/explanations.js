// @ts-check
// Selects what an act teaches, for the failure that is chosen or observed and for the shop's route. The server declares the texts. Pure.
import { TITLES, serves } from "../shared/acts.js";
import { podsOf } from "../shared/pods.js";
import { OWN, activeFaults } from "../shared/words.js";

/** @import { Cluster, OperationRequest } from "./types.js" */
/**
 * `local` follows `text` if the shop depends on the failing database, and `failover` if its route reaches another one.
 * @typedef {{ text: string, local: string, failover: string }} ActExplanation
 */
/** @typedef {{ failure: string, title: string } & Record<"break" | "watch" | "federate" | "repair", ActExplanation>} Explanation */
/** @typedef {{ id: string, clusters: string[] }} Failure `id` is the `failure` of an explanation. */

const HEALTHY = "Each cluster runs a shop and a Redis Enterprise cluster. The database testdb is Active-Active: every cluster accepts "
  + "writes, and replicates them to the others.";
const RESET = "Every shop returns to its own database. For a second round, federate and route the shop first, and then break the "
  + "cluster: this time nobody notices.";

/**
 * @param {string} act
 * @param {Failure | null} failure
 * @param {Cluster[]} clusters
 * @param {Explanation[]} explanations
 * @returns {{ title: string, text: string } | null} Null if nothing is known to be true.
 */
export function explain(act, failure, clusters, explanations) {
  if (act === "reset") return { title: "What Reset shows", text: RESET };
  if (act === "healthy") {
    const routes = clusters.some(isRouted) ? "A routed shop can use any copy." : "Each shop uses only the copy in its own cluster.";
    return { title: "What Healthy shows", text: `${HEALTHY} ${routes}` };
  }
  const explanation = explanations.find((candidate) => candidate.failure === failure?.id);
  if (!failure || !explanation || !(act in TITLES)) return null;

  const affected = clusters.filter(({ name }) => failure.clusters.includes(name));
  const canFailOver = affected.every(isRouted) && clusters.some((cluster) => !affected.includes(cluster) && serves(cluster));
  const { text, local, failover } = explanation[act];
  return { title: `What ${TITLES[act]} shows: ${explanation.title}`, text: `${text} ${canFailOver ? failover : local}`.trim() };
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
 * Returns the failure that is going on, whoever caused it, or null. One that no kind explains has the id "unknown".
 * @param {Cluster[]} clusters
 * @param {import("../shared/incidents.js").Incidents} incidents
 * @returns {Failure | null}
 */
export function observedFailure(clusters, incidents) {
  const failing = clusters.flatMap((cluster) => {
    const { incident } = incidents[cluster.name];
    return incident?.endedAt === null ? [{ cluster, id: failureOf(cluster, incident) }] : [];
  });
  if (failing.length === 0) return null;
  const { id } = failing.find(({ cluster }) => !serves(cluster)) ?? failing[0];
  return { id, clusters: failing.filter((failure) => failure.id === id).map(({ cluster }) => cluster.name) };
}

/** @param {Cluster} cluster @param {import("../shared/incidents.js").Incident} incident */
function failureOf(cluster, incident) {
  const faults = activeFaults(cluster), fault = faults.find(({ blocks }) => blocks) ?? faults[0];
  if (incident.recovery) return "break";
  if (incident.lostPods > 0) return podLoss(cluster, incident.lostPods);
  // A delay that outlasts the timeouts is a silent database, whatever its kind.
  if (fault) return `fault.${fault.blocks ? "silent" : fault.kind}`;
  // The history does not reach back before a restart of DemoApp.
  return cluster.needsRepair && incident.readyBefore === null ? "break" : "unknown";
}

/** @param {Cluster} cluster @param {number} lost */
function podLoss(cluster, lost) {
  const { total, needed } = podsOf(cluster);
  if (lost >= total) return "killPods.all";
  return total - lost >= needed ? "killPods.minority" : "killPods.majority";
}

/** @param {Cluster} cluster */
function isRouted(cluster) {
  return (cluster.route?.service ?? OWN) !== OWN;
}
