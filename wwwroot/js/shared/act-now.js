// Derives the current act from the changes between two snapshots of the feed, whoever caused them. It uses no clock and no DOM.
import { hasFaults, isAtStart } from "./acts.js";
import { isRecovering } from "./pods.js";
import { OWN, clusterState, pageState } from "./words.js";

const LATEST_FIRST = ["repair", "federate", "watch", "break"];

/** Returns a function that takes each snapshot of the feed, and returns the act, or null while nothing is known. */
export function followActs() {
  const broken = new Set();  // These clusters need a repair. A lost pod, a network fault and a start-up end without one.
  let act = null, before = null;

  function change(cluster) {
    const old = before.clusters.find(({ name }) => name === cluster.name) ?? cluster;
    const was = clusterState(old), is = clusterState(cluster);
    if (isRecovering(cluster) || (was === "Serving" && fails(is) && !cluster.rec)) broken.add(cluster.name);
    if (fails(was) && is === "Serving" && broken.delete(cluster.name)) return "repair";
    if ((!isFederated(old) && isFederated(cluster)) || (!isElsewhere(old) && isElsewhere(cluster))) return "federate";
    if (pageState(old) === "Down" && pageState(cluster) === "Silent") return "watch";
    // In the second round the shop keeps serving, so only its database shows the next act.
    if (act === "break" && was === "Down" && is === "Silent") return "watch";
    return (was === "Serving" && fails(is)) || (!hasFaults(old) && hasFaults(cluster)) ? "break" : null;
  }

  /** Handles the first snapshot. A failing cluster that is in recovery or has failed over is broken, and not just starting. */
  function first(after) {
    for (const one of after.clusters) if (fails(clusterState(one)) && (isElsewhere(one) || isFederated(one) || isRecovering(one))) broken.add(one.name);
    return actOf(after.clusters) ?? act;
  }

  function next(after) {
    const happened = after.clusters.map(change), last = LATEST_FIRST.find((one) => happened.includes(one));
    // A database that a reset healed may be seen late, which must not count as a repair.
    if (last && !(act === "reset" && last === "repair")) return last;
    // A failure that ended without a repair leaves the clusters in the act that their routes are in.
    if ((act === "break" || act === "watch") && after.clusters.every(isWell)) return actOf(after.clusters) ?? act;
    if (!after.clusters.every(isUntouched)) return act;
    // A repair stays the current act even if it leaves everything in the initial state.
    return act === "repair" && before.clusters.every(isUntouched) ? act : "healthy";
  }

  return (after) => {
    // After a restart of the server, its first snapshot cannot be compared with the previous one.
    const isFirst = act === null || before.epoch !== after.epoch;
    if (after.operations.some((operation) => operation.status === "running" && operation.kind === "reset")) {
      act = "reset";
      broken.clear(); // The reset repairs them, so a later blip is not the end of their outage.
    } else {
      act = isFirst ? first(after) : next(after);
    }
    before = after;
    return act;
  };
}

/** Derives the act from a single snapshot. */
function actOf(clusters) {
  const pages = clusters.map(pageState);
  if (pages.some(fails)) return pages.includes("Silent") ? "watch" : "break";
  if (clusters.some((cluster) => hasFaults(cluster) && !fails(clusterState(cluster)))) return "break";
  if (clusters.some((cluster) => isFederated(cluster) || isElsewhere(cluster))) return "federate";
  return clusters.length > 0 && clusters.every(isUntouched) ? "healthy" : null;
}

function fails(state) {
  return state === "Down" || state === "Silent";
}

function isWell(cluster) {
  return cluster.health !== "Broken" && clusterState(cluster) === "Serving" && !fails(pageState(cluster)) && !hasFaults(cluster);
}

function isUntouched(cluster) {
  return clusterState(cluster) === "Serving" && !hasFaults(cluster) && isAtStart(cluster);
}

function isFederated(cluster) {
  return (cluster.federated ?? []).some((endpoint) => endpoint.ready);
}

function isElsewhere(cluster) {
  return (cluster.route?.service ?? OWN) !== OWN;
}
