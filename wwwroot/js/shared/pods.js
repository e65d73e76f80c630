// @ts-check
// The database pods of a cluster and their quorum. Pure.
import { isForbidden } from "./words.js";

/** @typedef {{ name: string, state: "ready" | "starting" | "gone" | "unknown", label: string }} Pod */
/**
 * `quorum` is null when the pods cannot be seen.
 * @typedef {{ pods: Pod[], ready: number, total: number, needed: number, quorum: boolean | null }} Pods
 */

/** Database pods belong to a StatefulSet, so their names end in an ordinal. */
const ORDINAL = /^(.+)-(\d{1,2})$/;
const RECOVERY_STATES = ["RecoveryReset", "RecoveringFirstPod"];

/**
 * Returns one entry for each pod that the cluster should have, including those that are missing.
 * @param {any} cluster A cluster of the feed.
 * @returns {Pods}
 */
export function podsOf(cluster) {
  const listed = databasePods(cluster.pods ?? [], cluster.rec?.name);
  const total = cluster.rec?.nodes ?? listed.length, needed = Math.floor(total / 2) + 1;
  const isHidden = (cluster.pods ?? []).length === 0 && isForbidden(cluster, "pods");
  const isStale = cluster.connected === false || (cluster.stale ?? []).some(({ resource }) => resource === "pods");
  const isVisible = !isStale && !isHidden && total > 0;
  const pods = Array.from({ length: total }, (_, i) => {
    const name = listed[i]?.name ?? `${cluster.rec?.name ?? cluster.name}-${i}`;
    return /** @type {Pod} */ (isVisible ? { name, ...stateOf(listed[i]) } : { name, state: "unknown", label: "unknown" });
  });
  const ready = pods.filter((pod) => pod.state === "ready").length;
  return { pods, ready, total, needed, quorum: isVisible ? ready >= needed : null };
}

/**
 * Returns the database pods indexed by their ordinal. A missing pod leaves a hole.
 * @param {any[]} pods
 * @param {string} [recName]
 */
export function databasePods(pods, recName) {
  const byOrdinal = [];
  for (const pod of pods) {
    const [, set, ordinal] = ORDINAL.exec(pod.name) ?? [];
    if (set !== undefined && set === (recName ?? set)) byOrdinal[Number(ordinal)] = pod;
  }
  return byOrdinal;
}

/** Whether the operator is rebuilding the cluster. Its databases need a manual repair afterwards. */
export function isRecovering(cluster) {
  return cluster.rec?.clusterRecovery === true || RECOVERY_STATES.includes(cluster.rec?.state);
}

function stateOf(pod) {
  if (!pod || pod.status === "Terminating") return { state: "gone", label: "gone" };
  const [ready, containers] = pod.ready.split("/");
  return ready === containers && pod.status === "Running" ? { state: "ready", label: "ready" } : { state: "starting", label: "starting" };
}
