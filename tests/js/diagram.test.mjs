import assert from "node:assert/strict";
import { test } from "node:test";
import { bandsOf, bandsOfRun, ticksOf } from "../../wwwroot/js/shared/band-data.js";
import { withoutDiagnosis } from "../../wwwroot/js/shared/conceal.js";
import { layoutOf, wayOf } from "../../wwwroot/js/shared/diagram/layout.js";
import { describeSite, serversOf, sitesOf, staleSite } from "../../wwwroot/js/shared/diagram/model.js";
import { historyOf, trimHistory } from "../../wwwroot/js/shared/history.js";
import { at, feedOf, record, reportOf, START } from "./clusters.mjs";

const sitesAt = (history, second) => sitesOf(feedOf(history, second), at(second), history);
const story = record("story");

test("The text alternative tells the chain from the shop to the pods", () => {
  assert.equal(describeSite(sitesAt(story, 23)[0]), "a: the shop returns 500 Error via testdb. Database: down for 12 s. "
    + "0 of 3 pods ready, no quorum. Redis Enterprise cluster (rec): RecoveringFirstPod. Replication: paused.");
  const [failedOver] = sitesAt(story, 55);
  failedOver.service.endpoints = 2;
  assert.equal(describeSite(failedOver), "a: the shop returns 200 OK via testdb-federated, served by the database in b. "
    + "The Service has 2 endpoints. Database: silent, needs repair. 3 of 3 pods ready, quorum. "
    + "Redis Enterprise cluster (rec): Running. Replication: paused.");
});

test("The line moves to the other cluster at the failover, and back at the reset", () => {
  assert.deepEqual([5, 35, 55, 75, 95].map((second) => sitesAt(story, second)[0].servedBy), [["a"], [], ["b"], ["a", "b"], ["a"]]);
});

test("Service_AfterTheFailover_LeadsToTheSilentDatabase_OnlyIfThatIsOneOfItsReadyEndpoints", () => {
  const feed = feedOf(story, 55), [a, b] = feed.clusters, silent = { ready: true, isLocal: true, status: "Silent" };
  const leadsThere = ({ endpoint, route, hiddenMode }) => {
    const clusters = [{ ...a, route: { ...a.route, ...route }, federated: [{ ...silent, ...endpoint }] }, b];
    return sitesOf({ ...feed, clusters, hiddenMode }, at(55), story)[0].leadsToSilent;
  };
  const others = [
    { endpoint: { ready: false } }, { endpoint: { isLocal: false } }, { endpoint: { status: "Unknown" } }, { route: { service: "group" } },
    { hiddenMode: true },
  ];
  assert.deepEqual([{}, ...others].map(leadsThere), [true, false, false, false, false, false]);
});

test("The group route leads where the client is connected, even after the local database is back", () => {
  const [a, b] = feedOf(story, 5).clusters, away = { ...a, route: { service: "group", status: "Serving", servedBy: "b" } };
  assert.deepEqual(serversOf(away, [away, b]), ["b"]);
});

test("Missing pods keep their places, and other pods are left out", () => {
  assert.deepEqual(sitesAt(record("two-pods"), 15)[0].pods.pods.map(({ state }) => state), ["gone", "gone", "ready"]);
});

test("Replication shows its lag, and is not drawn between databases that have no peers", () => {
  const textOf = (lagMs) => sitesAt(record("healthy", { lagMs }), 5)[0].replication?.text;
  assert.deepEqual([3, 12_000, 135_000, null].map(textOf), ["lag 3 ms", "lag 12 s", "lag 2 min", undefined]);
});

test("Replication_RightAfterARepair_DoesNotShowTheOutageAsLag", () => {
  const history = record("story", { lagMs: 49_000 });
  assert.deepEqual([72, 76].map((second) => sitesAt(history, second)[1].replication.text), ["active", "lag 49 s"]);
});

test("A fault is drawn where it acts", () => {
  const [silent] = sitesAt(record("partition"), 14);
  assert.deepEqual([silent.fault.kind, silent.replication.state, silent.database.status[0]], ["silent", "active", "silent for 4 s"]);
  const history = record("link-cut"), feed = feedOf(history, 5);
  const cut = sitesOf({ ...feed, clusters: [...feed.clusters, { ...feed.clusters[1], name: "c" }] }, at(5), history);
  assert.deepEqual(cut.map((site) => [site.fault, site.replication.state]), [[null, "cut"], [null, "cut"], [null, "active"]]);
});

test("A stale site claims nothing about the present", () => {
  const site = staleSite(sitesAt(story, 5)[0]);
  assert.deepEqual([site.shop.state, site.shop.note, site.database.state, site.pods.quorum], ["Unknown", ["was 200 OK"], "Unknown", null]);
});

test("Every layout keeps its cards apart, inside the picture and readable", () => {
  for (const [width, height] of [[1824, 690], [900, 500], [700, 300], [358, 0], [288, 0]]) {
    for (let count = 1; count <= 8; count++) {
      const layout = layoutOf(count, width, height, 1.15), cards = layout.places.map(({ card }) => card), where = `${count} in ${width}`;
      assert.equal(cards.length, count, where);
      assert.ok(width / layout.width >= 0.449, where);
      assert.ok(cards.every((c) => c.x >= -1 && c.x + c.width <= layout.width + 1), where);
      assert.ok(cards.every((c) => c.y >= -1 && c.y + c.height <= layout.height + 1), where);
      assert.ok(cards.slice(1).every((c, i) => c.x >= cards[i].x + cards[i].width || c.y >= cards[i].y + cards[i].height), where);
      assert.equal(new Set([null, 0, count - 1].map((to) => wayOf(layout, 0, to).length)).size, 1, where);
    }
  }
});

test("On a projector no layout shrinks its text below 28 px", () => {
  for (let count = 1; count <= 8; count++) assert.ok(layoutOf(count, 1824, 690, 1.15).width <= 1824, `${count} clusters`);
});

const spans = (band) => band.map(({ state, from, to }) => `${state} ${(from - START) / 1000}-${(to - START) / 1000}`);
const bandsAt = (history, second, until = second) => bandsOf(feedOf(history, until), at(second), history, at(until));

test("The bands show that the shop was back before its database", () => {
  const { shop, database } = bandsAt(story, 100);
  assert.deepEqual(spans(shop), ["Serving 0-11", "Down 11-30", "Silent 30-50", "Serving 50-100"]);
  assert.deepEqual(spans(database), ["Serving 0-11", "Down 11-30", "Silent 30-70", "Serving 70-100"]);
});

test("The bands follow the cluster with the outage, and widen to hold it", () => {
  const { cluster, from } = bandsAt(record("b-refuses"), 200);
  assert.deepEqual([cluster, at(200) - from], ["b", 240_000]);
});

test("The bands end where the feed went stale", () => assert.deepEqual(spans(bandsAt(story, 9, 4).shop), ["Serving 0-4"]));

test("A trimmed history still knows the state at its start", () => {
  assert.equal(feedOf(trimHistory(story, at(35)), 0).clusters[0].database.status, "Silent");
});

test("The bands of a run mark each step at its time, and count from the break", () => {
  const bands = bandsOfRun({ ...reportOf("by-buttons"), seconds: { at: [], sites: [] } }, "a");
  assert.deepEqual(bands.steps.map((step) => `${step.name} ${(step.at - START) / 1000}`), ["Break 0", "Fail over 22", "Repair 24", "Reset 27"]);
  assert.deepEqual(ticksOf(bands, 4).map(({ text }) => text), ["0:00", "0:15"]);
});

test("The time axis has as many ticks as fit", () => {
  assert.deepEqual(ticksOf({ from: 0, to: 120_000 }, 4).map(({ text }) => text), ["−2:00", "−1:00", "now"]);
  assert.deepEqual(ticksOf({ from: 0, to: 60_000 }, 1).map(({ text }) => text), ["−1:00", "now"]);
});

test("Diagram_OfAFullDatabase_SaysNeitherRefusedNorPaused", () => {
  const history = record("b-refuses"), feed = feedOf(history, 15);
  feed.clusters[1].database.rejects = true;
  const [, full] = sitesOf(feed, at(15), history);
  assert.deepEqual([full.failure[0], full.database.status[0], full.replication.text], ["error reply", "returns errors", "unknown"]);
  assert.deepEqual(sitesAt(story, 23)[0].failure, ["refused"]);
});

test("Diagram_InEveryWording_SaysThatARepairIsNeeded", () => {
  const { status } = sitesAt(story, 35)[0].database;
  assert.ok(status.length > 0 && status.every((wording) => wording.includes("needs repair")), status.join());
});

test("Diagram_OfAServiceWithoutEndpoints_SaysWhatTheShopSees_AlthoughAPodWasReplaced", () => {
  const history = record("b-refuses"), feed = feedOf(history, 15), { diagnosis } = feed.clusters[1];
  feed.clusters[1].diagnosis = { ...diagnosis, obstacle: "NoEndpoint", incident: { ...diagnosis.incident, lostPods: 1 } };
  const [, site] = sitesOf(feed, at(15), history);
  assert.deepEqual([site.failure[0], site.database.status[0], site.replication.text], ["refused", "unreachable", "unknown"]);
});

test("Diagram_OfAHiddenCause_DoesNotCallADatabaseDownThatOnlyRefuses", () => {
  const sites = [sitesAt(record("b-refuses"), 15)[1], sitesAt(story, 23)[0], sitesAt(story, 35)[0], sitesAt(story, 5)[0]];
  assert.deepEqual(sites.map((site) => withoutDiagnosis(site).database.status[0]), ["unreachable", "unreachable", "silent", "serving"]);
});

test("Replication_DuringATakeover_IsPaused", () => assert.equal(sitesAt(record("one-pod"), 11)[0].replication.text, "paused"));

test("Diagram_OfADeletedFederatedService_SaysThatItDoesNotExist", () => {
  const history = record("story"), feed = feedOf(history, 55), [a] = feed.clusters;
  feed.clusters[0] = { ...a, federated: null, diagnosis: { ...a.diagnosis, lacksService: true } };
  assert.match(describeSite(sitesOf(feed, at(55), history)[0]), /served by the database in b\. That Service does not exist\. Database/);
});

test("Replay_OfAFullDatabase_SaysThatItReturnsErrors", () => {
  const report = reportOf("b-refuses");
  for (const { diagnoses } of report.events) if (diagnoses?.b) diagnoses.b.obstacle = "Errors";
  const history = historyOf({ ...report, seconds: { step: 1, at: [], sites: [] } }, START);
  assert.equal(sitesAt(history, 15)[1].database.status[0], "returns errors");
});
