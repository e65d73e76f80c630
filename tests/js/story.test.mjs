import assert from "node:assert/strict";
import { test } from "node:test";
import { cueOf, finaleOf, linesOf, upcomingCue } from "../../wwwroot/js/console/talk/cues.js";
import { bandsOf } from "../../wwwroot/js/shared/band-data.js";
import { lettersOf } from "../../wwwroot/js/shared/diagram/cluster.js";
import { followCaption } from "../../wwwroot/js/shared/room-caption.js";
import { actPosition, clickerWord, followStory, nextLine } from "../../wwwroot/js/shared/story.js";
import { at, feedOf, iso, record } from "./clusters.mjs";

const told = (change = {}, status = "playing", id = "story-1") => ({
  id, kind: "story", status, steps: ["Healthy", "Break", "Watch"].map((name) => ({ name, detail: null })),
  story: { act: "healthy", next: "break", round: 1, pause: null, repeat: false, nextAt: null, begunAt: null, waitsFor: null, ...change },
});

const AT = "2026-01-01T12:00:08Z", NOW = Date.parse(AT) - 7400;

test("Story_SaysWhereItIsAndWhatComesNext", () => {
  assert.equal(actPosition("healthy", told()), "act 1 of 6");
  assert.equal(actPosition("watch", told({ round: 12, repeat: true })), "act 3 of 6, round 12");
  assert.equal(nextLine(told({ pause: 10, nextAt: AT }), NOW), "Break begins in 8 s.");
  assert.equal(nextLine(told(), NOW), "Press forward (→) to start Break.");
  assert.equal(nextLine(told({ begunAt: AT }), NOW), "Press nothing. Breaking the cluster.");
  assert.equal(nextLine(told({ begunAt: AT, hurry: true }), NOW), "Breaking the cluster. The next act is queued.");
  assert.equal(nextLine(told({ pause: 10, begunAt: AT, waitsFor: "b is down." }), NOW), "Waiting to break: b is down.");
  assert.equal(nextLine(told({}, "paused"), NOW), "Paused. Forward starts Break.");
  assert.match(nextLine(told({ next: "watch", begunAt: AT }, "paused"), NOW), /^Paused. The pods do not wait/);
  assert.equal(nextLine(told({ holdUntil: AT }), NOW), "Press nothing. Let the room see this first.");
});

test("Talk_DuringARepairByHand_AnnouncesNoFailover", () => {
  const story = told({ act: "watch", next: "federate", position: "repair" });
  assert.equal(nextLine(story, NOW), "Press nothing. Repairing the database.");
});

test("Cue_AfterTheRepair_AnnouncesTheTakeawaysAndTheReset", () => {
  const repaired = { act: "repair", next: "reset", position: "repair" };
  assert.equal(nextLine(told(repaired), NOW), "Press forward (→) for the takeaways. That also resets everything.");
  assert.equal(nextLine(told(repaired, "paused"), NOW), "Paused. Forward shows the takeaways, and also resets everything.");
});

test("Finale_HasThisOutagesTakeaways_AndClaimsOnlyALessonThatWentAsAnnounced", () => {
  const notes = { cues: [{ say: [{ text: "of the lab" }] }], lessons: [{ id: "pod", playing: "now", result: "routine" }] };
  const lesson = { id: "pod", title: "Pod", headline: "seen", text: "why", finishedAt: AT };
  const linesAt = (shown, waits = "") => finaleOf(notes, { takeaways: ["a", "b"], waits, lesson: shown }).lines;
  assert.deepEqual(linesAt(null), ["**a**", "**b**"]);
  assert.deepEqual(linesAt(null, "waited"), ["**a**", "**b**", "waited"]);
  assert.deepEqual(linesAt({ ...lesson, finishedAt: null }), ["now"]);
  assert.deepEqual(linesAt({ ...lesson, asAnnounced: true }), ["**seen**", "routine"]);
  assert.deepEqual(linesAt({ ...lesson, asAnnounced: false }), ["**seen**", "why"]);
});

test("Clicker_BeforeTheActHasShownItsOutcome_WaitsUnlessThePausesAreTimed", () => {
  const forward = (change, status) => clickerWord({ key: "PageDown" }, told(change, status), false, NOW);
  assert.deepEqual([{ nextAt: AT }, { begunAt: AT }, { act: "break", next: "watch", nextAt: AT }].map((change) => forward(change)),
    ["wait", "wait", "wait"]);
  assert.equal(forward({ act: "watch", next: "federate" }), "next");
  assert.equal(forward({ begunAt: AT, pause: 10 }), "next");
  assert.equal(forward({ begunAt: AT }, "paused"), "resume");
  assert.equal(forward({ holdUntil: AT }), "wait");
  assert.equal(forward({ holdUntil: new Date(NOW).toISOString() }), "next");
});

test("Cues_BelongToTheHeadingsAct_AndClaimAnOutcomeOnlyOnceItWasObserved", () => {
  const cues = ["healthy", "break", "watch", "watch", "federate", "reset"].map((act, i) => ({ act, say: [`${i}a`, `${i}b`] }));
  const cuesAt = (act, change) => [cueOf(cues, act, told(change)).say.join(), upcomingCue(cues, act, told(change))?.say[0]];
  assert.deepEqual(cuesAt("healthy", {}), ["0a,0b", undefined]);
  assert.deepEqual(cuesAt("break", { begunAt: AT }), ["1a", undefined]);
  assert.deepEqual(cuesAt("break", { act: "break", next: "watch", begunAt: AT }), ["1a,1b", "2a"]);
  assert.deepEqual(cuesAt("watch", { act: "break", next: "watch", begunAt: AT }), ["2a,2b", "3a"]);
  assert.deepEqual(cuesAt("watch", { act: "watch", next: "federate" }), ["3a,3b", undefined]);
  assert.deepEqual(cuesAt("reset", { act: "federate", next: "reset", begunAt: AT }), ["5a", undefined]);
});

test("Lines_FitThePhonesAndTheNumberOfClusters", () => {
  const texts = { WithPhones: "scan", WithoutPhones: "look", SeveralClusters: "{clusters} clusters", OneCluster: "alone", Any: "always" };
  const cue = { say: Object.entries(texts).map(([when, text]) => ({ when, text })) };
  assert.deepEqual(linesOf(cue, { hasPhones: true, clusters: 3 }), ["scan", "3 clusters", "always"]);
  assert.deepEqual(linesOf(cue, { hasPhones: false, clusters: 1 }), ["look", "alone", "always"]);
});

test("Lines_SayOnlyHowTheDatabaseFailsNow", () => {
  const cue = { say: [{ when: "WhileItRefuses", text: "500" }, { when: "WhileItIsSilent", text: "504" }] };
  assert.deepEqual([true, false].map((refuses) => linesOf(cue, { hasPhones: true, clusters: 2, refuses })), [["500"], ["504"]]);
});

test("Headline_IsTheTakeawayOfWhatWasObserved", () => {
  const history = record("story");
  const headlineAt = (second) => followCaption()(feedOf(history, second), at(second)).caption.headline;
  assert.deepEqual([5, 12, 35, 55].map(headlineAt), [
    "The shop depends on its database.", "No pod, no quorum, no database.", "The pods are back. The database is not.",
    "A replica brings the shop back.",
  ]);
});

test("Clusters_WhoseNamesDifferInOneLetter_ShowThatLetter", () => {
  assert.deepEqual(lettersOf(["demo-clustera", "demo-clusterb"]), ["A", "B"]);
  assert.deepEqual(lettersOf(["east", "west"]), ["", ""]);
});

test("Bands_OfATalk_LeaveOutTheOutageOfItsRehearsal", () => {
  const history = record("story"), rehearsal = { ...told({ rehearsal: true }, "succeeded"), startedAt: iso(9), finishedAt: iso(91) };
  const statesAt = (second, ...operations) =>
    bandsOf(feedOf(history, second, operations), at(second), history).database.map(({ state }) => state);
  assert.deepEqual(statesAt(100), ["Serving", "Down", "Silent", "Serving"]);
  assert.deepEqual(statesAt(80, { ...rehearsal, finishedAt: null }), ["Serving", "Down", "Silent", "Serving"]);
  assert.deepEqual(statesAt(100, rehearsal), ["Serving"]);
  assert.deepEqual(statesAt(100, { ...told(), startedAt: iso(95) }, rehearsal), ["Serving"]);
});

test("Band_StatesItsWholeDuration_OrNone", () => {
  const feed = feedOf(record("story"), 100), span = (state, from, to) => ({ state, from: at(from), to: at(to) });
  const lastedAt = (second, ...shop) => {
    const history = { frames: [{ at: at(0) }], samples: [], bands: [{ site: feed.outage.cluster, shop, database: [] }] };
    const calm = { ...feed, clusters: feed.clusters.map((cluster) => ({ ...cluster, diagnosis: {} })) };
    return bandsOf(calm, at(second), history).shop.filter(({ state }) => state === "Silent").map(({ lastedMs }) => lastedMs);
  };
  // The window of two minutes has only the last 58 s of this 504.
  assert.deepEqual(lastedAt(247, span("Down", 0, 20), span("Silent", 20, 185), span("Serving", 185, 247)), [165_000]);
  assert.deepEqual(lastedAt(50, span("Down", 0, 20), span("Silent", 20, 185)), [30_000]);
  assert.deepEqual(lastedAt(50, span("Serving", 0, 20.25), span("Silent", 20.25, 22), span("Serving", 22, 50)), [2000]);
  assert.deepEqual(lastedAt(100, span("Silent", 0, 60), span("Serving", 60, 100)), [null]);
  assert.deepEqual(lastedAt(100, span("Down", 0, 20), span("Silent", 20, 40), span("Silent", 55, 100)), [null, null]);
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
