import assert from "node:assert/strict";
import { test } from "node:test";
import { nextActions } from "../../wwwroot/js/console/next-actions.js";

const RECOVERING = { rec: { state: "RecoveringFirstPod", clusterRecovery: true } };
const FAILED_OVER = { route: { service: "testdb-federated", status: "Serving" } };

const cluster = (name, status, change = {}) => ({
  name, connected: true, rec: { state: "Running" }, database: { status }, route: { service: "testdb", status }, ...change,
});
const running = (act) => [{ act, status: "running", clusters: ["a"], verbs: { title: act } }];

/** Returns the labels of cluster a's buttons, the filled one in brackets. */
function buttons(status, change, { other = "Serving", operations = [] } = {}) {
  const clusters = [cluster("a", status, change), cluster("b", other)];
  const { actions, isDue } = nextActions(clusters[0], { clusters, operations });
  return actions.map(({ label }, i) => (isDue && i === 0 ? `[${label}]` : label)).join(", ");
}

test("Actions_ThroughAnOutage_LeadBackToTheStart", () => {
  assert.equal(buttons("Serving"), "Break");
  assert.equal(buttons("Serving", RECOVERING), "");
  assert.equal(buttons("Refused", RECOVERING, { operations: running("break") }), "Fail over");
  assert.equal(buttons("Silent", { needsRepair: true }), "[Fail over], Repair");
  assert.equal(buttons("Silent", { needsRepair: true, ...FAILED_OVER }), "[Repair]");
  assert.equal(buttons("Serving", FAILED_OVER), "Fail back");
});

test("Actions_ThatCannotHelp_AreNotOffered", () => {
  assert.equal(buttons("Silent", { needsRepair: true }, { other: "Silent" }), "[Repair]");
  assert.equal(buttons("Silent", { needsRepair: true }, { operations: running("repair") }), "");
  assert.equal(buttons("Silent", { faults: [{ blocks: true }] }), "[End fault]");
  assert.equal(buttons("Serving", {}, { operations: running("break") }), "");
  assert.equal(buttons("Serving", { connected: false }), "");
  assert.equal(buttons("Serving", { rec: null }), "");
});

test("Shop_WithoutItsApiServer_CanStillFailOver", () => {
  assert.equal(buttons("Refused", { connected: false }), "[Fail over]");
  assert.equal(buttons("Refused", { connected: false }, { other: "Silent" }), "");
});
