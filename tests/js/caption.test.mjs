import assert from "node:assert/strict";
import { test } from "node:test";
import { followActs } from "../../wwwroot/js/shared/act-now.js";
import { captionOf } from "../../wwwroot/js/shared/caption.js";
import { allReady, at, fault, feedOf, iso, pods, record, STORY } from "./clusters.mjs";

/** The headline and caption of a stage that has been open from the start. */
function caption(history, second, operations = []) {
  const follow = followActs();
  const act = history.frames.filter((frame) => frame.at <= at(second)).map(({ clusters }) => follow({ clusters, operations: [] })).at(-1);
  const { title, text } = captionOf(feedOf(history, second, operations), at(second), act, history);
  return `${title}: ${text}`;
}

const repair = (resyncedFrom) =>
  ({ kind: "repair", status: "succeeded", clusters: ["a"], finishedAt: iso(70), steps: [{ facts: { resyncedFrom } }] });

test("A story told by kubectl alone is captioned from observations", () => {
  assert.deepEqual([5, 10, 15, 35, 45, 55, 75].map((second) => caption(record(STORY), second)), [
    "Healthy: Every page view reads and writes the Redis database in the shop's own cluster.",
    "Break: Cluster recovery has started in a: the operator deletes all its Redis pods.",
    "Break: a lost all 3 Redis pods. Without a quorum there is no database. The shop fails with 500.",
    "Watch: The pods in a are back, but the database is not: it needs a manual repair. The shop times out with 504.",
    "Federate: testdb-federated now reaches the other clusters, but the shop in a does not use it yet.",
    "Federate: The database in a is out, but its shop works: testdb-federated sends the requests to b.",
    "Repair: The database in a was repaired and is serving again.",
  ]);
  assert.match(caption(record(STORY), 95), /^Healthy: Every page view/);
});

test("A repair names the source of the data that its operation reported", () => {
  assert.match(caption(record(STORY), 75, [repair(["b"])]), /^Repair: .* Its data was resynced from b\.$/);
  assert.match(caption(record(STORY), 75, [repair(["b", "c"])]), /resynced from the other clusters\.$/);
  assert.match(caption(record(STORY), 75, [repair([])]), /^Repair: .* Its data was restored from disk\.$/);
});

test("The repair of an earlier outage says nothing about this one", () => {
  assert.doesNotMatch(caption(record(STORY), 75, [{ ...repair([]), finishedAt: iso(2) }]), /disk/);
});

test("One killed pod teaches the quorum, and is never called a repair", () => {
  const history = record([
    [10, { Pods: pods("a", null, "2/2", "2/2"), Database: "Refused" }], [12, { Database: "Serving" }], [20, { Pods: allReady("a") }],
  ]);
  assert.deepEqual([11, 15, 25].map((second) => caption(history, second)), [
    "Pod lost: a lost 1 of 3 Redis pods but keeps its quorum. The database is failing over to another pod.",
    "Pod lost: a lost 1 of 3 Redis pods. The other 2 keep the quorum, so the database is serving.",
    "Recovered: Kubernetes replaced the lost pod in a. The quorum held, so nothing had to be repaired.",
  ]);
  assert.match(caption(history, 60), /^Healthy/);
});

test("Two killed pods lose the quorum", () => {
  const history = record([
    [10, { Pods: pods("a", null, null, "2/2"), Database: "Refused" }], [20, { Pods: allReady("a"), Database: "Serving" }],
  ]);
  assert.match(caption(history, 15), /^Break: a lost 2 of 3 Redis pods\. Without a quorum/);
  assert.match(caption(history, 25), /^Recovered: a has its pods and its quorum back/);
});

test("Each network fault is named, and ends without a repair", () => {
  const cases = [
    [{ Faults: fault("silent"), Database: "Silent" }, /^Network fault: A network partition cuts off .* Its pods are fine\./],
    [{ Faults: fault("slow", { latencyMs: 2000, blocks: true }), Database: "Silent" }, /^Network fault: A network delay of 2.0 s holds up/],
    [{ Faults: fault("slow", { caption: "The server's caption." }) }, /^Network fault: The server's caption/],
  ];
  for (const [values, expected] of cases) {
    const history = record([[10, values], [20, { Faults: "none" }], [21, { Database: "Serving" }]]);
    assert.match(caption(history, 15), expected);
    assert.equal(caption(history, 25), "Recovered: The network fault in a has ended. Nothing had to be repaired.");
  }
});

test("A cause that was not observed is not guessed", () => {
  assert.equal(caption(record([[10, { Database: "Silent" }]]), 15),
    "Break: The database in a accepts connections but does not respond. The shop times out with 504.");
});

test("After a restart, the stored break explains the outage", () => {
  const operations = [{ kind: "break", subject: "Database", status: "succeeded", clusters: ["a"], finishedAt: iso(-60) }];
  assert.match(caption(record([], { start: { Database: "Silent" } }), 5, operations), /^Watch: .* needs a manual repair/);
  const early = record([], { start: { Database: "Refused", Rec: "RecoveringFirstPod", Pods: pods("a", "1/2") } });
  assert.match(caption(early, 5), /^Break: a has 0 of 3 Redis pods ready/);
});

test("A cluster that finishes starting has not recovered from anything", () => {
  const history = record([[5, { Pods: allReady("a"), Database: "Serving" }]], { start: { Database: "Refused", Pods: pods("a", "1/2") } });
  assert.match(caption(history, 6), /^Healthy: Every page view/);
});

test("Pods that are added were not lost", () => {
  assert.match(caption(record([[10, { Pods: pods("a", "2/2", "2/2", "2/2", "0/2") }]]), 15), /^Pods starting: 3 of 5/);
});

test("Pods that a scale-down removed were not lost", () => {
  const ready = (count) => pods("a", ...Array(count).fill("2/2"));
  const changes = [[10, { Pods: ready(4), health: "Healthy" }], [12, { Pods: ready(3), health: "Healthy" }]];
  assert.match(caption(record(changes, { start: { Pods: ready(5) } }), 15), /^Healthy/);
});

test("A second outage is named too", () => {
  assert.match(caption(record([...STORY.slice(0, 2), [12, { Database: "Refused" }, "b"]]), 15), /^Break: a lost .* Also failing: b\.$/);
});

test("The headline never contradicts the diagram, whatever the act was before a restart", () => {
  const titleOf = (second, act) => captionOf(feedOf(record(STORY), second), at(second), act, record(STORY)).title;
  assert.deepEqual([titleOf(15, "healthy"), titleOf(15, "watch"), titleOf(35, "healthy"), titleOf(5, "break")],
    ["Break", "Break", "Watch", "Healthy"]);
});

const FEDERATED = { Federated: "a-0 Serving\nb/b-0 Serving" };

test("Caption_InTheSecondRound_TellsBothLessons", () => {
  const history = record(STORY.slice(0, 4), { start: { ...FEDERATED, Route: "testdb-federated" } });
  assert.deepEqual([15, 35].map((second) => caption(history, second)), [
    "Break: a lost all 3 Redis pods. Without a quorum there is no database. The shop works via b.",
    "Watch: The pods in a are back, but the database is not: it needs a manual repair. The shop works via b.",
  ]);
});

test("Caption_FederatedBeforeTheBreakButNotRouted_TellsBothLessons", () => {
  const history = record(STORY.slice(0, 4), { start: FEDERATED });
  assert.match(caption(history, 15), /Without a quorum there is no database\. The shop fails with 500\.$/);
  assert.match(caption(history, 35), /needs a manual repair\. The shop times out with 504\.$/);
});
