import { readFileSync } from "node:fs";
import { test } from "node:test";
import assert from "node:assert/strict";
import {
  answersAt, captionAt, eventsAt, feedAt, hasWholeStory, historyOfRun, momentOf, momentsOf, spanOf, stopsOf,
} from "../../wwwroot/js/report/replay-state.js";
import { clockOf } from "../../wwwroot/js/shared/format.js";
import { sitesOf } from "../../wwwroot/js/shared/diagram/model.js";
import { refreshWords } from "../../wwwroot/js/shared/audience.js";

const began = Date.parse("2026-01-02T03:04:05Z") / 1000;
const time = (offset) => new Date((began + offset) * 1000).toISOString();
const event = (sequence, offset, kind, value, cluster = "a") => ({ sequence, kind, cluster, value, text: `${kind} ${value}`, at: time(offset) });
const well = { Rec: "Running", Database: "Serving", Route: "testdb", Federated: "none" };
const report = {
  beganAt: time(0), endedAt: time(60),
  start: [{ name: "a", values: { ...well, Pods: "a-0 2/2 Running\na-1 2/2 Running" } }, { name: "b", values: well }],
  operations: [{ kind: "reset", startedAt: time(50), finishedAt: time(55) }],
  events: [
    event(1, 0, "Operation", null), event(2, 1, "Rec", "RecoveryReset"), event(3, 2, "Database", "Refused"), event(4, 2, "Pods", "none"),
    event(5, 10, "Database", "Silent"), event(6, 20, "Federated", "b/b-0 Serving"), event(7, 25, "Route", "testdb-federated"),
    event(8, 40, "Rec", "Running"), event(9, 40, "Database", "Serving"), event(10, 50, "Operation", null), event(11, 54.8, "Route", "testdb"),
    event(12, 54.9, "Federated", "none"), event(13, 55, "Operation", null),
  ],
  seconds: {
    step: 1, at: [began - 15, began, began + 3, began + 4],
    sites: [{ site: "a", ok: [3, 2, 0, 0], refused: [0, 0, 1, 2], silent: [0, 0, 0, 0], busy: [0, 0, 0, 0], other: [0, 0, 0, 0] }],
  },
};
const history = historyOfRun(report);
const siteAt = (offset) => sitesOf(feedAt(report, history, momentOf(report, offset)), momentOf(report, offset), history)[0];

test("Replay_AtAnyMoment_HasTheWordsTheStageHadThen", () => {
  assert.deepEqual([-5, 5, 12, 30, 45].map((offset) => siteAt(offset).shop.state), ["Serving", "Down", "Silent", "Serving", "Serving"]);
  assert.equal(siteAt(5).rec, "RecoveryReset");
  assert.deepEqual([siteAt(30).servedBy, siteAt(30).database.state], [["b"], "Silent"]);
});

test("Replay_Moments_AreTheActsOfTheRunInOrder", () => {
  const moments = momentsOf(report, history);
  assert.deepEqual(moments.map(({ offset, act }) => `${offset} ${act}`),
    ["-15 healthy", "2 break", "10 watch", "20 federate", "25 federate", "40 repair", "50 reset", "55 healthy"]);
  assert.deepEqual(moments[2].states, ["Silent", "Serving"]);
});

test("Replay_OfAState_KnowsHowLongItHasHeld", () => {
  assert.deepEqual([5, 22].map((offset) => siteAt(offset).shop.note[0]), ["for 3 s", "for 12 s"]);
});

/** Returns the stops of a break by kubectl: the pods are gone after 2 s, return one by one, and are all back after 30 s. */
function stopsOfBreak(later = [], operations = []) {
  const ready = (count) => Array.from({ length: count }, (_, i) => `a-${i} 2/2 Running`).join("\n");
  const events = [
    event(1, 0, "Rec", "RecoveryReset"), event(2, 0.1, "Database", "Refused"), { ...event(3, 2, "Pods", "none"), lesson: "NoPods" },
    event(4, 10, "Pods", ready(1)), event(5, 10, "Database", "Silent"), event(6, 29, "Pods", ready(3)),
    { ...event(7, 30, "Rec", "Running"), lesson: "PodsBack" }, ...later,
  ];
  const run = { ...report, events, operations }, past = historyOfRun(run), moments = momentsOf(run, past);
  return stopsOf(run, past).map((offset) => ({ offset, text: captionAt(run, past, moments, offset).text }));
}

test("Replay_Stops_AreInsideBothLessons_AndNotAtAnErrorBesideReadyPods", () => {
  const stops = stopsOfBreak([event(8, 30.5, "Database", "Serving")]);
  assert.deepEqual(stops.map(({ offset }) => offset), [-15, 8, 16, 30.49, 60]);
  assert.match(stops[1].text, /Without a quorum there is no database/);
  assert.match(stops[3].text, /The pods in a are back, but the database is not/);
});

test("Replay_StopAtTheSecondLesson_IsBeforeAQuickRepair", () => {
  const repair = { kind: "repair", clusters: ["a"], status: "succeeded", startedAt: time(32), finishedAt: time(35) };
  const stop = stopsOfBreak([event(8, 35, "Database", "Serving")], [repair])[3];
  assert.equal(stop.offset, 31.99);
  assert.match(stop.text, /The pods in a are back/);
});

/** A story in which the failover, the repair and the reset each begin `gap` seconds after the step before. */
function hurriedStory(gap, acts = ["federate", "repair", "reset"]) {
  const events = [event(1, 0, "Rec", "RecoveryReset"), event(2, 1, "Database", "Refused"), event(3, 10, "Database", "Silent")];
  const effects = {
    federate: [["Federated", "b/b-0 Serving"], ["Route", "testdb-federated"]],
    repair: [["Rec", "Running"], ["Database", "Serving"]],
    reset: [["Route", "testdb"], ["Federated", "none"], ["Rec", "Running"], ["Database", "Serving"]],
  };
  let offset = 20;
  const operations = acts.map((kind) => {
    const startedAt = time(offset += gap);
    for (const [what, value] of effects[kind]) events.push(event(events.length + 1, offset += gap, what, value));
    events.push(event(events.length + 1, offset += gap, "Operation", null));
    return { kind, clusters: ["a"], status: "succeeded", startedAt, finishedAt: time(offset) };
  });
  return { ...report, start: ["a", "b"].map((name) => ({ name, values: well })), events, operations, endedAt: time(offset + gap) };
}

function stopsWithCaptions(run) {
  const past = historyOfRun(run), moments = momentsOf(run, past);
  return stopsOf(run, past).map((offset) => captionAt(run, past, moments, offset));
}

test("Replay_HoweverShortTheActsWere_StopsAtTheOutcomeOfEach", () => {
  for (const gap of [0.002, 0.02, 0.3, 0.9, 1.1, 7]) {
    const stops = stopsWithCaptions(hurriedStory(gap)), lastOf = (act) => stops.findLast((stop) => stop.act === act)?.text ?? "no stop";
    assert.deepEqual([...new Set(stops.slice(1, -1).map(({ act }) => act))], ["break", "watch", "federate", "repair", "reset"], `${gap} s`);
    assert.match(lastOf("federate"), /its shop works/, `${gap} s`);
    assert.match(lastOf("repair"), /is serving again/, `${gap} s`);
  }
});

test("WholeStory_NeedsTheFailoverAndTheRepair", () => {
  const endings = [["federate", "repair", "reset"], ["reset"], ["federate", "reset"], ["repair"], []];
  assert.deepEqual(endings.map((acts) => hasWholeStory(hurriedStory(0.3, acts))), [true, false, false, false, false]);
});

test("Sample_HasTheWholeStory_AndStopsAtBothLessons", () => {
  const sample = JSON.parse(readFileSync(new URL("../../wwwroot/recordings/story.json", import.meta.url), "utf8"));
  const stops = stopsWithCaptions(sample);
  assert.ok(hasWholeStory(sample));
  assert.deepEqual([...new Set(stops.map(({ title }) => title))], ["Healthy", "Break", "Watch", "Federate", "Repair", "Reset"]);
  assert.match(stops.map(({ text }) => text).join(), /lost all 3 Redis pods.*are back, but the database is not/);
});

test("Replay_Stops_NeverRepeatACaption", () => {
  const texts = stopsOfBreak().map(({ text }) => text);
  assert.deepEqual(texts, [...new Set(texts)]);
});

test("Replay_FirstStop_IsTheBeginningAtWhateverMillisecondTheBreakCame", () => {
  for (let milliseconds = 0; milliseconds < 1000; milliseconds++) {
    const run = { ...report, beganAt: new Date(began * 1000 + milliseconds).toISOString() }, span = spanOf(run);
    assert.equal(stopsOf(run, historyOfRun(run))[0], span.from);
  }
});

test("Replay_Events_AreThoseUntilThenNewestFirst", () => assert.deepEqual(eventsAt(report, 2).map((e) => e.sequence), [4, 3, 2, 1]));

test("Replay_Span_IsFromBeforeTheBreakToTheEnd", () => assert.deepEqual(spanOf(report), { from: -15, to: 60 }));

test("Replay_OfTheRoom_HasTheRefreshesOfTheLastSeconds", () => {
  assert.deepEqual(answersAt(report, 5, 5), ["Refused", "Refused", "Refused", "Ok", "Ok"]);
  assert.equal(refreshWords(answersAt(report, 5, 5), 5), "Last 5 s: 2 got the shop · 3 got 500");
  assert.equal(refreshWords(answersAt(report, 30, 5), 5), "No requests in the last 5 s");
});

test("Clock_IsMinutesAndSecondsFromTheBreak",
  () => assert.deepEqual([-12, 0, 7.9, 125].map(clockOf), ["−0:12", "0:00", "0:07", "2:05"]));
