// @ts-check
// Says what will bring a cluster back, judging by what was observed in it.
import { serves } from "../shared/acts.js";
import { OWN, blockingFault, clusterState, pageState, repairCommand } from "../shared/words.js";

/** @import { Cluster } from "./types.js" */
/** @typedef {{ text: string, command: string | null }} Advice */

const CHECK_SETUP = "Open Setup under the diagram, and run the check.";

/**
 * @param {Cluster} cluster
 * @returns {Advice | null} null if the cluster needs nothing, or if its state is unknown
 */
export function adviceFor(cluster) {
  const { name, rec, faults = [] } = cluster;
  const database = cluster.database?.name ?? OWN;
  const blocking = blockingFault(cluster);
  const deleteCommand = (some) => `${cluster.kubectl} delete networkchaos ${some.map((fault) => fault.name).join(" ")}`;
  if (cluster.database?.tunnelBroken) {
    return { text: `The port-forward to ${name} is broken, which a repair does not fix. ${CHECK_SETUP}`, command: null };
  }
  if (blocking) {
    const text = `A network fault blocks ${database} in ${name}. End the fault in act 5: recovering the database would not help.`;
    return { text, command: deleteCommand([blocking]) };
  }
  if (cluster.needsRepair && cluster.database?.neverAnswered) {
    const text = `${database} in ${name} has not answered since DemoApp started. Repair ${database} in act 5 if it was broken before.`;
    return { text: `${text} Otherwise its address may be wrong. ${CHECK_SETUP}`, command: repairCommand(cluster) };
  }
  if (cluster.needsRepair) {
    const remedy = canFailOver(cluster) ? `Fail over in act 4, or repair ${database} in act 5.` : `Repair ${database} in act 5.`;
    return { text: `The operator restored ${name}, but it does not recover databases. ${remedy}`, command: repairCommand(cluster) };
  }
  if (faults.length > 0 && (serves(cluster) || rec?.state === "Running")) {
    const [fault] = faults;
    const state = fault.phase === "ending" ? `Chaos Mesh has not undone the network fault ${fault.name} in ${name} yet.`
      : fault.active ? `A network fault is active in ${name}. End it in act 5.` : `${fault.caption} End it in act 5.`;
    const text = fault.endNote ? `${state} ${fault.endNote}` : state;
    return { text, command: deleteCommand(faults) };
  }
  if (serves(cluster) || clusterState(cluster) === "Unknown" || !rec) return null;
  if (rec.state === "Error") return { text: `The Redis cluster in ${name} is in the state Error. Reset it in act 6.`, command: null };
  if (cluster.database?.neverAnswered && rec.state === "Running" && !rec.clusterRecovery) {
    return { text: `${database} in ${name} has never answered, so its address may be wrong. ${CHECK_SETUP}`, command: null };
  }
  const waitFor = rec.state === "Running" && !rec.clusterRecovery ? `Wait for the pods in ${name}.` : `The operator is recovering ${name}.`;
  return { text: `${waitFor}${canFailOver(cluster) ? " Meanwhile, fail over in act 4." : ""}`, command: `${cluster.kubectl} get pods -w` };
}

/** @param {Cluster} cluster */
function canFailOver(cluster) {
  return pageState(cluster) !== "Serving" && (cluster.route?.service ?? OWN) === OWN;
}
