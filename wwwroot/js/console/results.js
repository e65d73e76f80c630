// What became of an operation, said where it was started, and how long that holds. Pure.
import { KINDS } from "../shared/acts.js";
import { duration, listOf } from "../shared/format.js";

/** What it is called before and while it is done. */
const VERBS = {
  break: ["Break", "Breaking"], killPods: ["Kill pods of", "Killing pods of"], repair: ["Repair", "Repairing"], federate: ["Federate", "Federating"],
  unfederate: ["Remove the federation of", "Removing the federation of"], route: ["Route", "Routing"], scale: ["Scale", "Scaling"],
  reset: ["Reset", "Resetting"], story: ["Story of", "Playing the story of"],
};
const OBJECTS = { federate: "testdb", unfederate: "testdb", reset: "everything" };

/** What a kind changes: a later operation on the same makes the result of an earlier one history. */
const CHANGES = {
  break: ["database"], killPods: ["database"], repair: ["database"], route: ["route"], scale: ["nodes"], federate: ["federation", "route"],
  unfederate: ["federation", "route"], reset: ["database", "federation", "route"],
};

/** "Break demo-clustera and demo-clusterb", or "Breaking …" while it runs. */
export function operationTitle(operation, running = false) {
  const verb = VERBS[operation.kind]?.[running ? 1 : 0] ?? operation.kind;
  return `${verb} ${OBJECTS[operation.kind] ?? listOf(operation.clusters ?? [])}`.trim();
}

/** How it ended, in the application's words: "Repaired in 3 s." What was taken back is said to be so. */
export function resultSentence(operation, operations) {
  const undo = undoOf(operation, operations);
  if (undo === null) return operation.result ?? `${operationTitle(operation, true)} …`;
  return { running: "Undoing …", succeeded: `Undone in ${duration(undo.seconds * 1000)}.` }[undo.status] ?? `Not undone. ${undo.result}`;
}

/** The operation that takes this one back, or took it back; null: none. */
export function undoOf(operation, operations) {
  return operations.find((other) => other.undoes === operation.id) ?? null;
}

/** Whether an operation is still the last word on what it changed. operations: as on the feed, newest first. */
export function stands(operation, operations) {
  const later = operations.slice(0, Math.max(0, operations.findIndex((other) => other.id === operation.id)));
  // What was done and undone again changed nothing.
  return !later.some((other) => !other.undoes && undoOf(other, operations)?.status !== "succeeded" && meet(other, operation));
}

/** The newest operation of these kinds whose result still holds; null: none. */
export function latestOf(kinds, operations) {
  const newest = operations.find((operation) => kinds.includes(operation.kind) && !operation.undoes);
  return newest && stands(newest, operations) ? newest : null;
}

/** The word on an act's tab. Watch starts no operation: it is done when the outage has been repaired, by whatever means. */
export function markOf(act, operations, now) {
  if (act.now) return "now";
  if (act.reason === null || act.id === "healthy") return "";
  if (act.id === "watch" && now === "repair") return "done";
  return latestOf(KINDS[act.id === "watch" ? "repair" : act.id], operations)?.status === "succeeded" ? "done" : "not yet";
}

function meet(one, other) {
  const both = (CHANGES[one.kind] ?? []).filter((what) => CHANGES[other.kind]?.includes(what));
  const everywhere = [one, other].some((operation) => operation.kind in OBJECTS || (operation.clusters ?? []).length === 0);
  return both.length > 0 && (everywhere || one.clusters.some((name) => other.clusters.includes(name)));
}
