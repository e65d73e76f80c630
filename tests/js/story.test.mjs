import assert from "node:assert/strict";
import { test } from "node:test";
import { cueOf, upcomingCue } from "../../wwwroot/js/console/cues.js";
import { bandsOf, storyStart } from "../../wwwroot/js/shared/band-data.js";
import { followCaption } from "../../wwwroot/js/shared/room-caption.js";
import { actLine, clickerWord, followStory, nextLine } from "../../wwwroot/js/shared/story.js";
import { STORY, at, feedOf, iso, record } from "./clusters.mjs";

const told = (change = {}, status = "playing", id = "story-1") => ({
  id, kind: "story", status, steps: ["Healthy", "Break", "Watch"].map((name) => ({ name, detail: null })),
  story: { act: "healthy", next: "break", round: 1, pause: null, repeat: false, nextAt: null, begunAt: null, waitsFor: null, ...change },
});

const AT = "2026-01-01T12:00:08Z", NOW = Date.parse(AT) - 7400;

test("Story_SaysWhereItIsAndWhatComesNext", () => {
  assert.equal(actLine("healthy", told()), "Healthy, act 1 of 6");
  assert.equal(actLine("watch", told({ round: 12, repeat: true })), "Watch, act 3 of 6, round 12");
  assert.equal(nextLine(told({ pause: 10, nextAt: AT }), NOW), "Break begins in 8 s.");
  assert.equal(nextLine(told(), NOW), "Press forward (→) to start Break.");
  assert.equal(nextLine(told({ begunAt: AT }), NOW), "Press nothing. Breaking the cluster.");
  assert.equal(nextLine(told({ begunAt: AT, hurry: true }), NOW), "Breaking the cluster. The next act is queued.");
  assert.equal(nextLine(told({ pause: 10, begunAt: AT, waitsFor: "b is down." }), NOW), "Waiting to break: b is down.");
  assert.equal(nextLine(told({}, "paused"), NOW), "Paused. Forward continues with Break.");
});

test("Clicker_BeforeTheActHasShownItsLesson_WaitsUnlessThePausesAreTimed", () => {
  const forward = (change, status) => clickerWord({ key: "PageDown" }, told(change, status), false);
  assert.deepEqual([{ nextAt: AT }, { begunAt: AT }, { act: "break", next: "watch", nextAt: AT }].map((change) => forward(change)),
    ["wait", "wait", "wait"]);
  assert.equal(forward({ act: "watch", next: "federate" }), "next");
  assert.equal(forward({ begunAt: AT, pause: 10 }), "next");
  assert.equal(forward({ begunAt: AT }, "paused"), "next");
});

test("Cues_ClaimAnOutcome_OnlyOnceItWasObserved", () => {
  const cues = ["healthy", "break", "watch", "watch", "federate", "reset"].map((act, i) => ({ act, say: i }));
  const cuesAt = (act, change) => [cueOf(cues, act, told(change)).say, upcomingCue(cues, act, told(change))?.say];
  assert.deepEqual(cuesAt("healthy", {}), [0, 1]);
  assert.deepEqual(cuesAt("break", { begunAt: AT }), [1, 2]);
  assert.deepEqual(cuesAt("break", { act: "break", next: "watch", begunAt: AT }), [1, 2]);
  assert.deepEqual(cuesAt("watch", { act: "break", next: "watch", begunAt: AT }), [2, 3]);
  assert.deepEqual(cuesAt("watch", { act: "watch", next: "federate" }), [3, 4]);
  assert.deepEqual(cuesAt("reset", { act: "repair", next: "reset", begunAt: AT }), [5, undefined]);
});

test("Room_AfterTheTalk_StaysInTheLastActForItsLines", () => {
  const history = record([]), ended = { ...told({ act: "reset", next: null }, "succeeded"), finishedAt: iso(100) };
  const titleAt = (second, story) => followCaption()(feedOf(history, second, [story]), at(second), history).caption.title;
  assert.deepEqual([titleAt(150, ended), titleAt(161, ended), titleAt(101, { ...ended, status: "cancelled" })],
    ["Reset", "Healthy", "Healthy"]);
});

test("Bands_OfATalk_LeaveOutTheOutageOfItsRehearsal", () => {
  const history = record(STORY), rehearsal = { ...told({ rehearsal: true }, "succeeded"), startedAt: iso(9), finishedAt: iso(91) };
  const statesAt = (second, ...operations) =>
    bandsOf(feedOf(history, second).clusters, at(second), history, at(second), storyStart(operations)).database.map(({ state }) => state);
  assert.deepEqual(statesAt(100), ["Serving", "Down", "Silent", "Serving"]);
  assert.deepEqual(statesAt(80, { ...rehearsal, finishedAt: null }), ["Serving", "Down", "Silent", "Serving"]);
  assert.deepEqual(statesAt(100, rehearsal), ["Serving"]);
  assert.deepEqual(statesAt(100, { ...told(), startedAt: iso(95) }, rehearsal), ["Serving"]);
});

test("Clicker_LeadsAStoryThatPlays_AndNothingElse", () => {
  const words = (status, scrolls = false) => ["PageDown", "ArrowRight", "ArrowDown", "PageUp", "ArrowLeft", ".", "b", "x"].map((key) => clickerWord({ key }, told({}, status), scrolls));
  assert.deepEqual(words("playing"), ["next", "next", "next", "pause", "pause", "pause", "pause", null]);
  assert.deepEqual(words("paused"), ["next", "next", "next", "pause", "pause", "resume", "resume", null]);
  assert.equal(words("playing", true)[2], null);
  assert.ok(words("succeeded").every((word) => word === null));
  assert.equal(clickerWord({ key: "PageDown" }, null, false), null);
});

test("Follow_AStoryThatTheFeedHasForgotten_KeepsIt_UntilItsEndIsTold", () => {
  const follow = followStory(), feed = (...operations) => ({ epoch: "1", operations });
  const running = told(), over = told({}, "succeeded");
  assert.equal(follow(feed()), null);
  assert.equal(follow(feed(running)), running);
  assert.equal(follow(feed({ id: "2", kind: "reset", status: "succeeded" })), running);
  assert.equal(follow(feed(over)), over);
  assert.equal(follow(feed(told({}, "playing", "story-2"), over)).id, "story-2");
  // Another run of the program tells everything anew.
  assert.equal(follow({ epoch: "2", operations: [] }), null);
});
