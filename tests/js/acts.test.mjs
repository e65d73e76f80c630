import assert from "node:assert/strict";
import { test } from "node:test";
import { actNext, federateNext, story } from "../../wwwroot/js/shared/acts.js";
import { markOf } from "../../wwwroot/js/console/results.js";

const cluster = (name, change = {}) => ({
  name, connected: true, state: "Serving", rec: { name, state: "Running", clusterRecovery: false },
  database: { name: "testdb", status: "Serving" }, route: { service: "testdb", status: "Serving" }, federated: null, ...change,
});
const broken = (name, change = {}) => cluster(name, {
  state: "Silent", database: { name: "testdb", status: "Silent" }, route: { service: "testdb", status: "Silent" }, ...change,
});
const feed = (...clusters) => ({ clusters, operations: [] });
const closed = (of) => story(of).filter((act) => act.reason !== null).map((act) => act.id);

test("while all serve the console opens on act 1, and there is nothing to watch or repair", () => {
  const healthy = feed(cluster("a"), cluster("b"));
  assert.equal(actNext(healthy), "healthy");
  assert.deepEqual(closed(healthy), ["watch", "repair"]);
});

test("with a page that fails watch comes next, and a repair waits for the rec", () => {
  const recovering = feed(broken("a", { rec: { name: "a", state: "RecoveringFirstPod", clusterRecovery: true } }), cluster("b"));
  assert.equal(actNext(recovering), "watch");
  assert.match(story(recovering).find((act) => act.id === "repair").reason, /RecoveringFirstPod/);
});

test("once another route serves the page federate is open, then repair when the rec runs", () => {
  const away = { route: { service: "testdb-federated", status: "Serving" } };
  assert.equal(actNext(feed(broken("a", { ...away, rec: { name: "a", state: "Initializing", clusterRecovery: true } }), cluster("b"))), "federate");
  assert.equal(actNext(feed(broken("a", { ...away, needsRepair: true }), cluster("b"))), "repair");
});

test("first testdb is federated, then the page that fails is routed there", () => {
  assert.equal(federateNext([]), null);
  assert.deepEqual(federateNext([cluster("a"), broken("b")]), { kind: "federate", page: "b" });
  const federated = { federated: [{ ready: true }] };
  assert.deepEqual(federateNext([cluster("a", federated), broken("b", federated)]), { kind: "route", page: "b" });
  assert.deepEqual(federateNext([cluster("a"), cluster("b", { home: true })]), { kind: "federate", page: "b" });
});

test("all serving but not as at the start asks for a reset", () => {
  assert.equal(actNext(feed(cluster("a", { route: { service: "group", status: "Serving" } }), cluster("b"))), "reset");
  assert.equal(actNext(feed(cluster("a", { federated: [] }), cluster("b"))), "reset");
});

test("with no cluster healthy nothing can be broken", () => {
  assert.match(story(feed(broken("a"))).find((act) => act.id === "break").reason, /No healthy cluster/);
});

test("watch and repair are still to come at first, and done after a repair", () => {
  const marks = (operations) => story(feed(cluster("a"), cluster("b")), "healthy").map((act) => markOf(act, operations));
  assert.deepEqual(marks([]), ["now", "", "not yet", "", "not yet", ""]);
  assert.deepEqual(
    marks([{ id: "1", kind: "repair", act: "repair", status: "succeeded", clusters: ["a"] }]), ["now", "", "done", "", "done", ""]);
});

test("watch is done after a repair by kubectl, which leaves no operation", () => {
  const marks = story(feed(cluster("a"), cluster("b")), "repair").map((act) => markOf(act, [], "repair"));
  assert.deepEqual(marks, ["", "", "done", "", "now", ""]);
});
