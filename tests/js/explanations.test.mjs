import assert from "node:assert/strict";
import { test } from "node:test";
import { explain, observedFailure, requestedFailure } from "../../wwwroot/js/console/explanations.js";
import { incidentsAt } from "../../wwwroot/js/shared/history.js";
import { STORY, at, fault, feedOf, pods, record } from "./clusters.mjs";

const EXPLANATIONS = [{ failure: "break", title: "full outage", break: { text: "No quorum.", local: "500.", failover: "It works." } }];
const clustersWith = (start) => feedOf(record([], { start }), 1).clusters;

test("RequestedFailure_OfKilledPods_DependsOnTheQuorum", () => {
  const idOf = (count, start) => requestedFailure({ kind: "killPods", cluster: "a", pods: count }, clustersWith(start)).id;
  assert.deepEqual([1, 2, 3].map((count) => idOf(count)), ["killPods.minority", "killPods.majority", "killPods.all"]);
  assert.equal(idOf(2, { Pods: pods("a", ...Array(5).fill("2/2")) }), "killPods.minority");
});

test("ObservedFailure_WhoeverCausedIt_IsNamed", () => {
  const idOf = (changes) => {
    const history = record(changes), { clusters } = feedOf(history, 60);
    return observedFailure(clusters, incidentsAt(history, clusters, at(60)))?.id;
  };
  assert.equal(idOf([]), undefined);
  assert.equal(idOf(STORY.slice(0, 4)), "break");
  assert.equal(idOf([[10, { Pods: pods("a", null, "2/2", "2/2") }]]), "killPods.minority");
  assert.equal(idOf([[10, { Faults: fault("slow") }]]), "fault.slow");
  assert.equal(idOf([[10, { Faults: fault("slow", { blocks: true }), Database: "Silent" }]]), "fault.silent");
  assert.equal(idOf([[10, { Database: "Refused" }]]), "unknown");
});

test("Explanation_FollowsTheRoute_WhileAnotherDatabaseIsLeft", () => {
  const textOf = (clusters, broken) => explain("break", { id: "break", clusters: broken }, clusters, EXPLANATIONS).text;
  const routed = clustersWith().map((cluster) => ({ ...cluster, route: { service: "group" } }));
  assert.equal(textOf(clustersWith(), ["a"]), "No quorum. 500.");
  assert.equal(textOf(routed, ["a"]), "No quorum. It works.");
  assert.equal(textOf(routed, ["a", "b"]), "No quorum. 500.");
});

test("Explanation_OfAnUnknownFailure_IsNone", () => {
  assert.equal(explain("watch", { id: "unknown", clusters: ["a"] }, clustersWith(), EXPLANATIONS), null);
});
