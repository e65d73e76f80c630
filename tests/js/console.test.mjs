import assert from "node:assert/strict";
import { test } from "node:test";
import { adviceFor } from "../../wwwroot/js/console/advice.js";
import { breakRequest, failuresFor } from "../../wwwroot/js/console/break-form.js";
import { brokeOutside } from "../../wwwroot/js/console/outside-break.js";
import { isAbout, latestOf } from "../../wwwroot/js/console/results.js";
import { actNext } from "../../wwwroot/js/shared/acts.js";

const cluster = (name, status = "Serving", change = {}) => ({
  name, kubectl: `kubectl --context ${name}`, connected: true, rec: { name, state: "Running", nodes: 3, clusterRecovery: false },
  database: { name: "testdb", status }, route: { service: "testdb", status }, federated: null, faults: [], faultKinds: [], ...change,
});
const succeeded = (kind, clusters = ["a"]) => ({ id: kind, kind, status: "succeeded", clusters });

test("Advice_ForASilentFault_IsToEndItAndNotToRunRladmin", () => {
  const advice =
    adviceFor(cluster("a", "Silent", { faults: [{ name: "cut", kind: "silent", blocks: true }, { name: "lag", kind: "slow" }] }));
  assert.match(advice.text, /End the fault/);
  assert.equal(advice.command, "kubectl --context a delete networkchaos cut");
});

test("Advice_AfterAClusterRecovery_IsRladmin_EvenWithACutLink", () => {
  for (const faults of [[], [{ name: "link", kind: "linkCut" }]]) {
    assert.equal(
      adviceFor(cluster("a", "Silent", { faults, needsRepair: true })).command, "kubectl --context a exec a-0 -- rladmin recover all");
  }
});

test("Advice_DuringARecovery_SuggestsFailoverUntilTheShopServes", () => {
  const rec = { name: "a", state: "RecoveringFirstPod", clusterRecovery: true };
  assert.equal(adviceFor(cluster("a", "Refused", { rec })).text, "The operator is recovering a. Meanwhile, fail over in act 4.");
  const route = { service: "testdb-federated", status: "Serving" };
  assert.equal(adviceFor(cluster("a", "Refused", { rec, route })).text, "The operator is recovering a.");
});

test("Advice_ForAHealthyOrUnknownCluster_IsNone", () => {
  assert.deepEqual([adviceFor(cluster("a")), adviceFor(cluster("a", "Unknown"))], [null, null]);
});

test("NextAct_WithASlowDatabase_IsRepair", () => {
  assert.equal(actNext({ clusters: [cluster("a", "Serving", { faults: [{ name: "lag", kind: "slow" }] })], operations: [] }), "repair");
});

test("Failures_IncludeOnlyFaultsThatEverySelectedClusterOffers", () => {
  const offers = (...kinds) => cluster("a", "Serving", { faultKinds: kinds.map((kind) => ({ kind, title: kind })) });
  const always = ["recovery", "killPods 1", "killPods 2", "killPods 3"];
  assert.deepEqual([...failuresFor([offers()]).keys()], always);
  assert.deepEqual([...failuresFor([offers("silent", "slow"), offers("slow")]).keys()], [...always, "fault slow"]);
});

test("BreakRequest_HasTheFieldsOfItsKind", () => {
  assert.deepEqual(breakRequest(["a"], "recovery", "repair PT5M"), { kind: "break", clusters: ["a"], timeLimit: "PT5M", then: "repair" });
  assert.deepEqual(breakRequest(["a"], "fault slow", "endFault PT1M"),
    { kind: "fault", clusters: ["a"], fault: "slow", timeLimit: "PT1M" });
  assert.deepEqual(breakRequest(["a"], "killPods 2", "never"), { kind: "killPods", cluster: "a", pods: 2 });
  assert.equal(breakRequest(["a", "b"], "killPods 2", "never"), null);
});

test("Result_OfAnAct_IsItsNewestOperationUnlessThatIsOutdated", () => {
  const broke = { ...succeeded("break"), act: "break" }, repaired = { ...succeeded("repair"), act: "repair" };
  assert.equal(latestOf("break", [repaired, broke]), broke);
  assert.equal(latestOf("break", [{ ...broke, outdated: true }, broke]), null);
  assert.equal(latestOf("repair", [{ ...repaired, undoes: "break" }, broke]), null);
});

test("Advice_ForAFaultThatChaosMeshCannotUndo_SaysSo", () => {
  const faults = [{ name: "link-cut", phase: "ending", active: true }];
  assert.equal(adviceFor(cluster("a", "Serving", { faults })).text, "Chaos Mesh has not undone the network fault link-cut in a yet.");
});

test("Result_OfAnotherClusterOrKind_DoesNotBelongToTheButton", () => {
  assert.equal(isAbout(succeeded("break"), { kind: "break", clusters: ["a"] }), true);
  assert.equal(isAbout(succeeded("break"), { kind: "break", clusters: ["b"] }), false);
  assert.equal(isAbout(succeeded("break"), { kind: "killPods", cluster: "a" }), false);
});

test("Break_CountsAsOutside_IfKubernetesShowsItAndNoOperationExplainsIt", () => {
  const pods = [0, 1, 2].map((n) => ({ name: `a-${n}`, ready: "2/2", status: "Running" })), now = 60_000;
  const feed = (status, change, ...operations) => ({ clusters: [cluster("a", status, { pods, ...change })], operations });
  const healthy = feed("Serving"), slow = { faults: [{ name: "lag", kind: "slow" }] };
  const finished = (ago) => ({ ...succeeded("fault"), act: "break", finishedAt: new Date(now - ago).toISOString() });

  for (const change of [{ rec: { name: "a", nodes: 3, clusterRecovery: true } }, { pods: pods.slice(0, 1) }, slow]) {
    assert.ok(brokeOutside(healthy, feed("Serving", change, finished(30_000)), now));
    assert.ok(!brokeOutside(feed("Serving", change), feed("Silent", change), now));
  }
  assert.ok(!brokeOutside(healthy, feed("Silent"), now));
  assert.ok(!brokeOutside(healthy, feed("Serving", slow, { kind: "fault", status: "running" }), now));
  assert.ok(!brokeOutside(healthy, feed("Serving", slow, finished(200)), now));
});
