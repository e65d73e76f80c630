import assert from "node:assert/strict";
import test from "node:test";
import { emptyHistory } from "../../wwwroot/js/shared/history.js";
import { causeOf } from "../../wwwroot/js/shop/failure-cause.js";
import { STORY, allReady, fault, feedOf, pods, record } from "./clusters.mjs";

const PODS_BACK = "The pods are back, but the database is not: a person has to repair it.";

function causeAfter(changes, operations = [], more = {}) {
  const history = record(changes);
  return causeOf("a", { ...feedOf(history, 599, operations), ...more }, history);
}

test("the fail page tells both lessons of a break by kubectl", () => {
  assert.equal(causeAfter(STORY.slice(0, 2)), "Without a quorum there is no database.");
  assert.equal(causeAfter(STORY.slice(0, 4)), PODS_BACK);
});

test("without the timeline, the stored break still tells that a person is needed", () => {
  const feed = feedOf(record(STORY), 35, [{ kind: "break", subject: "Database", clusters: ["a"], status: "succeeded" }]);
  assert.equal(causeOf("a", feed, emptyHistory), PODS_BACK);
});

test("a database that returns by itself is not said to need a person", () => {
  const lostQuorum = [[10, { Pods: pods("a", "2/2"), Database: "Refused" }], [20, { Pods: allReady("a"), Database: "Silent" }]];
  assert.equal(causeAfter(lostQuorum), "");
  assert.match(causeAfter([[10, { Faults: fault("silent"), Database: "Silent" }]]), /^A network fault/);
});

test("a repair that is running is named", () => {
  assert.equal(causeAfter(STORY.slice(0, 4), [{ kind: "repair", status: "running", clusters: ["a"] }]), "The database is being repaired.");
});

test("during a drill the fail page names no cause", () => {
  assert.equal(causeAfter(STORY.slice(0, 2), [], { hiddenMode: true }), "");
  assert.equal(causeAfter(STORY.slice(0, 4), [], { hiddenMode: true }), "");
});

test("Cause_BeforeTheTimelineHasLoaded_IsNotBlank", () => {
  const feed = feedOf(record(STORY), 35);
  feed.clusters[0].needsRepair = true;
  assert.equal(causeOf("a", feed, emptyHistory), "The pods are ready, but the database does not answer.");
});
