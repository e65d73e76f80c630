import { readFileSync } from "node:fs";
import { test } from "node:test";
import assert from "node:assert/strict";
import {
  answersAt, captionAt, eventsAt, feedAt, historyOfRun, momentOf, momentsOf, spanOf, stopsOf,
} from "../../wwwroot/js/report/replay-state.js";
import { clockOf } from "../../wwwroot/js/shared/format.js";
import { sitesOf } from "../../wwwroot/js/shared/diagram/model.js";
import { refreshWords } from "../../wwwroot/js/shared/audience.js";
import { START, iso as time, reportOf } from "./clusters.mjs";

const began = START / 1000;
const report = {
  ...reportOf("by-buttons"), endedAt: time(60),
  seconds: {
    step: 1, at: [began - 15, began, began + 3, began + 4],
    sites: [{ site: "a", ok: [3, 2, 0, 0], refused: [0, 0, 1, 2], silent: [0, 0, 0, 0], busy: [0, 0, 0, 0], other: [0, 0, 0, 0] }],
  },
};
const history = historyOfRun(report);
const siteAt = (offset) => sitesOf(feedAt(report, history, momentOf(report, offset)), momentOf(report, offset), history)[0];

test("Replay_AtAnyMoment_HasTheWordsTheStageHadThen", () => {
  assert.deepEqual([-5, 5, 12, 23, 45].map((offset) => siteAt(offset).shop.state), ["Serving", "Down", "Silent", "Serving", "Serving"]);
  assert.equal(siteAt(5).rec, "RecoveryReset");
  assert.deepEqual([siteAt(23).servedBy, siteAt(23).database.state], [["b"], "Silent"]);
});

test("Replay_Moments_AreTheActsOfTheRunInOrder", () => {
  const moments = momentsOf(report, history).filter(({ act }, i, all) => act !== all[i - 1]?.act);
  assert.deepEqual(moments.map(({ offset, act }) => `${offset} ${act}`),
    ["-15 healthy", "0 break", "10 watch", "21 federate", "24 repair", "27 reset", "29 healthy"]);
  assert.deepEqual(moments[2].states, ["Silent", "Serving"]);
});

test("Replay_OfAState_KnowsHowLongItHasHeld", () => {
  assert.deepEqual([5, 21].map((offset) => siteAt(offset).shop.note[0]), ["for 3 s", "for 11 s"]);
});

/** Returns the stops of a break by kubectl: the pods are gone after 2 s, return one by one, and are all back after 30 s. */
function stopsOfBreak(scenario = "by-kubectl") {
  const run = { ...report, ...reportOf(scenario) }, past = historyOfRun(run);
  return stopsOf(run, past).map((offset) => ({ offset, text: captionAt(run, past, offset).text }));
}

test("Replay_Stops_AreInsideBothTakeaways_AndNotAtAnErrorBesideReadyPods", () => {
  const stops = stopsOfBreak();
  assert.deepEqual(stops.map(({ offset }) => offset), [-15, 8, 16, 30.25, 60]);
  assert.match(stops[1].text, /lost all 3 Redis pods/);
  assert.match(stops[3].text, /database in a waits for a repair/);
});

test("Replay_StopAtTheSecondTakeaway_IsBeforeAQuickRepair", () => {
  const stop = stopsOfBreak("quick-repair")[3];
  assert.equal(stop.offset, 31);
  assert.match(stop.text, /database in a waits for a repair/);
});

/** A story in which the failover, the repair and the reset each begin `gap` seconds after the step before. */
function hurriedStory(gap) {
  return JSON.parse(JSON.stringify({ ...report, endedAt: time(30) }), (key, value) => {
    const offset = /^at$|At$/.test(key) && typeof value === "string" ? (Date.parse(value) - START) / 1000 : 0;
    return offset > 20 ? time(20 + (offset - 20) * gap) : value;
  });
}

function stopsWithCaptions(run) {
  const past = historyOfRun(run);
  return stopsOf(run, past).map((offset) => captionAt(run, past, offset));
}

test("Replay_HoweverShortTheActsWere_StopsAtTheOutcomeOfEach", () => {
  for (const gap of [0.002, 0.02, 0.3, 0.9, 1.1, 7]) {
    const stops = stopsWithCaptions(hurriedStory(gap)), lastOf = (act) => stops.findLast((stop) => stop.act === act)?.text ?? "no stop";
    assert.deepEqual([...new Set(stops.slice(1, -1).map(({ act }) => act))], ["break", "watch", "federate", "repair", "reset"], `${gap} s`);
    assert.match(lastOf("federate"), /its shop works/, `${gap} s`);
    assert.match(lastOf("repair"), /is serving again/, `${gap} s`);
  }
});

test("Sample_HasTheWholeStory_AndStopsAtBothTakeaways", () => {
  const sample = JSON.parse(readFileSync(new URL("../../wwwroot/recordings/story.json", import.meta.url), "utf8"));
  const stops = stopsWithCaptions(sample);
  assert.deepEqual([...new Set(stops.map(({ title }) => title))], ["Healthy", "Break", "Watch", "Fail over", "Repair", "Reset"]);
  assert.match(stops.map(({ text }) => text).join(), /lost all 3 Redis pods.*waits for a repair/);
  assert.match(stops.map(({ text }) => text).join(), /has no endpoint.*has an endpoint/);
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
