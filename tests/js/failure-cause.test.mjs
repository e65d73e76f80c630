import assert from "node:assert/strict";
import test from "node:test";
import { causeOf } from "../../wwwroot/js/shop/failure-cause.js";
import { feedOf, record } from "./clusters.mjs";

const PODS_BACK = "The pods are back, but the database is not: a person has to repair it.";

function causeAt(scenario, second, operations = [], more = {}) {
  return causeOf("a", { ...feedOf(record(scenario), second, operations), ...more });
}

test("the fail page tells both lessons of a break by kubectl", () => {
  assert.equal(causeAt("story", 15), "Without a quorum there is no database.");
  assert.equal(causeAt("story", 35), PODS_BACK);
});

test("a database that returns by itself is not said to need a person", () => {
  for (const scenario of ["two-pods", "stall"]) assert.equal(causeAt(scenario, 19), "The pods are ready, but the database does not answer.");
  assert.match(causeAt("partition", 15), /^A network fault/);
});

test("a repair that is running is named", () => {
  assert.equal(causeAt("story", 35, [{ kind: "repair", status: "running", clusters: ["a"] }]), "The database is being repaired.");
});

test("during a drill the fail page names no cause", () => {
  assert.equal(causeAt("story", 15, [], { hiddenMode: true }), "");
  assert.equal(causeAt("story", 35, [], { hiddenMode: true }), "");
});
