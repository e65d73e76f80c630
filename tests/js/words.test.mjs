import { test } from "node:test";
import assert from "node:assert/strict";
import {
  SHAPES, breakLabel, clusterStaleness, clusterState, connectionLost, linkWords, pageState, refusedRoute, stateWord,
} from "../../wwwroot/js/shared/words.js";
import { duration, kubectlAge, latency } from "../../wwwroot/js/shared/format.js";
import { spoken } from "../../wwwroot/js/shared/timeline.js";

const healthy = {
  name: "demo-clustera", kubectl: "kubectl --context demo-clustera -n redis", home: true, state: "Serving", connected: true,
  rec: { name: "demo-clustera", state: "Running", clusterRecovery: false },
  pods: [{ name: "demo-clustera-0", ready: "2/2", status: "Running", createdAt: "2026-01-01T00:00:00Z" }],
  database: { name: "testdb", status: "Serving", latencyMs: 1.23, endpoints: ["10.244.0.7:11069"] },
};

test("State_EachStatusOfTheApi_HasOneWordWithAShape", () => {
  const words = ["Serving", "Refused", "Silent", "Unknown", undefined].map(stateWord);
  assert.deepEqual(words, ["Serving", "Down", "Silent", "Unknown", "Unknown"]);
  assert.deepEqual(Object.keys(SHAPES).sort(), [...new Set(words)].sort());
  assert.equal(stateWord("Throttled"), "Throttled");
});

test("State_AfterAFailover_DiffersBetweenDatabaseAndShop", () => {
  const recovering = { ...healthy, state: "Recovering", rec: { ...healthy.rec, state: "RecoveringFirstPod" }, database: { name: "testdb", status: "Refused" },
    route: { service: "testdb-federated", status: "Serving" } };
  assert.deepEqual([clusterState(recovering), pageState(recovering)], ["Down", "Serving"]);
});

test("Connection_CutForAMoment_IsNotLostYet", () => {
  const lost = (link, ageMs) => connectionLost({ link, ageMs });
  assert.deepEqual([lost("live", 3_000), lost("reconnecting", 900), lost("reconnecting", 2_000), lost("stale", 5_000), lost("connecting", null)],
    [false, false, true, true, false]);
});

test("Age_AsKubectlPrintsIt", () => {
  const s = 1000, m = 60 * s, h = 60 * m, d = 24 * h;
  const cases = [[0, "0s"], [119 * s, "119s"], [2 * m, "2m"], [200 * s, "3m20s"], [45 * m, "45m"], [5 * h + 12 * m, "5h12m"], [30 * h, "30h"], [3 * d + 4 * h, "3d4h"], [20 * d, "20d"]];
  for (const [ms, text] of cases) assert.equal(kubectlAge(ms), text);
});

test("Duration_ForPeople_SaysItsUnits", () => {
  assert.deepEqual([duration(200), duration(14_000), duration(200_000), duration(7_500_000)], ["0.2 s", "14 s", "3 min 20 s", "2 h 5 min"]);
  assert.deepEqual([latency(1.234), latency(48.4), latency(1400), latency(null)], ["1.2 ms", "48 ms", "1.4 s", ""]);
});

test("Route_Refused_NamesWhatWasAskedForAndWhatStays", () => {
  assert.match(refusedRoute({ service: "testdb", refused: "nowhere" }), /asks for nowhere.*Still using testdb/);
  assert.equal(refusedRoute({ service: "testdb", refused: null }), null);
});

test("Staleness_OlderThanFiveSeconds_SaysItsAge", () => {
  assert.equal(clusterStaleness(healthy, 4_900), null);
  assert.match(clusterStaleness(healthy, 9_000), /for 9 s/);
  assert.match(clusterStaleness({ ...healthy, connected: false }, 1_000), /retrying/);
  const pods = { resource: "pods", syncedAt: "2026-01-01T12:00:00Z", error: "etcd timed out" };
  assert.equal(clusterStaleness({ ...healthy, stale: [pods] }, 35_000), "Stale data, 35 s old. Cannot read pods: etcd timed out.");
  assert.equal(clusterStaleness({ ...healthy, stale: [{ ...pods, syncedAt: null }] }, 500), "Cannot read pods: etcd timed out.");
});

test("Link_EachState_HasWordsAndAge", () => {
  assert.equal(linkWords({ link: "live", transport: "signalr", ageMs: 200 }), "live via SignalR · 0.2 s");
  assert.equal(linkWords({ link: "live", transport: "sse", ageMs: 200 }), "live via SSE · 0.2 s");
  assert.equal(linkWords({ link: "stale", ageMs: 6_000 }), "connection lost 6 s ago");
  assert.equal(linkWords({ link: "connecting", ageMs: null }), "connecting");
});

test("Break_Label_NamesWhatItBreaks", () =>
  assert.deepEqual([[], ["a"], ["a", "b"], ["a", "b", "c"]].map(breakLabel), ["Break a cluster", "Break a", "Break a and b", "Break 3 clusters"]));

test("Timeline_RecordOfTheApplication_SpeaksTheScreensWords", () => {
  assert.equal(spoken({ kind: "State", text: "Serving → Recovering", value: "Recovering" }), null);
  const { text, state } = spoken({ kind: "Database", text: "testdb Refused", label: "testdb Down", value: "Refused" });
  assert.deepEqual([text, state], ["testdb Down", "Down"]);
  assert.equal(spoken({ kind: "Operation", text: "break started" }).text, "break started");
});
