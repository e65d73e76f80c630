import assert from "node:assert/strict";
import { test } from "node:test";
import { slideLinesOf } from "../../wwwroot/js/console/talk/cues.js";
import { dotSizeOf, hasPhones, slideOf } from "../../wwwroot/js/shared/slides/model.js";
import { clickerWord, nextLine } from "../../wwwroot/js/shared/story.js";

const NOW = Date.parse("2026-01-01T12:00:00Z"), SOON = "2026-01-01T12:00:02Z";
const answers = [{ id: "works", text: "works" }, { id: "timesOut", text: "times out" }];
const open = { id: "pods", text: "The shop…", answers, state: "open", answered: 1, counts: null, observed: null, result: null };
const decided = {
  ...open, state: "decided", answered: 3000, counts: { works: 2000, timesOut: 1000 }, observed: "timesOut", result: "Late.",
};

const table = {
  "ask-pods": { name: "the first question", asks: "pods", resultOf: null },
  "result-pods": { name: "the first result", asks: null, resultOf: "pods" },
  timeout: { name: "the timeout", asks: null, resultOf: null },
};

const talk = (change = {}, status = "playing") => ({
  id: "story-1", kind: "story", status, steps: [],
  story: {
    act: "watch", next: "federate", pause: null, nextAt: null, begunAt: null, waitsFor: null,
    slides: ["result-pods", "defaults", "timeout"], slide: null, ...change,
  },
});
const press = (key, change, status) => clickerWord({ key }, talk(change, status), true, NOW);

test("Forward_WhileATalkWaits_GoesThroughItsSlides_AndThenStartsTheAct", () => {
  assert.deepEqual([null, "result-pods", "defaults", "timeout"].map((slide) => press("PageDown", { slide })),
    [{ slide: "result-pods" }, { slide: "defaults" }, { slide: "timeout" }, "next"]);
  assert.equal(press("PageDown", { slides: [] }), "next");
});

test("Forward_BeforeTheRoomHasSeenTheOutcome_ShowsNoSlide", () => {
  assert.equal(press("PageDown", { holdUntil: SOON }), "wait");
});

test("Back_OnASlide_ShowsTheOneBefore_ThenTheDiagram_AndThenPauses", () => {
  assert.deepEqual(["timeout", "result-pods", null].map((slide) => press("PageUp", { slide })),
    [{ slide: "defaults" }, { slide: null }, "pause"]);
});

test("Cue_InATalkWithSlides_SaysWhatForwardDoes", () => {
  const stories = [talk(), talk({ slide: "defaults" }, "paused"), talk({ slide: "timeout" })];
  assert.deepEqual(stories.map((story) => nextLine(story, NOW, table)),
    ["Press forward (→) to show the first result.", "Paused. Forward shows the timeout.", "Press forward (→) to start Fail over."]);
  assert.equal(nextLine(talk({ slides: ["of-a-later-release"] }), NOW, table), "Press forward (→) to show the next slide.");
});

test("Room_WithAttendeesOrAReachableAddress_HasPhones", () => {
  const closed = { startWith: ["--room"] };
  const rooms = [[closed, { attendees: 0 }], [closed, { attendees: 3 }], [{ startWith: [] }, null], [null, null]];
  assert.deepEqual(rooms.map((room) => hasPhones(...room)), [false, true, true, false]);
});

test("Question_IsAskedOnThePhones_OrByShowOfHands", () => {
  const question = { kind: "question", headline: "The shop…", answers: ["works", "times out"] };
  assert.deepEqual([true, false].map((withPhones) => slideOf(table, "ask-pods", { predictions: [open] }, withPhones)), [
    { ...question, lead: "Predict, on your phone", foot: "1 has answered" }, { ...question, lead: "Predict, by show of hands", foot: "" },
  ]);
});

test("Result_MarksWhatHappened_OnlyOnceItIsDecided", () => {
  assert.deepEqual(slideOf(table, "result-pods", { predictions: [decided] }, true), {
    kind: "result", lead: "The shop…", headline: "Late.", checks: [], foot: "1,000 of 3,000 predicted that",
    tallies: [
      { text: "works", count: 2000, share: 1, hasHappened: false }, { text: "times out", count: 1000, share: 0.5, hasHappened: true },
    ],
  });
  const closed = slideOf(table, "result-pods", { predictions: [{ ...decided, state: "closed", observed: null, result: null }] }, true);
  assert.deepEqual([closed.headline, closed.foot, closed.tallies.some(({ hasHappened }) => hasHappened)],
    ["The outage is about to show the answer.", "", false]);
});

test("Result_WithAnExplanation_HasItsHeadlineAndItsChecks", () => {
  const explanation = { headline: "Late, although ready.", checks: [{ name: "PING", status: "Silent", text: "gets no reply" }] };
  const { headline, checks } = slideOf(table, "result-pods", { predictions: [{ ...decided, explanation }] }, true);
  assert.deepEqual({ headline, checks }, explanation);
});

test("Slide_WhoseFiguresAreOlderThanItself_IsNotDrawn", () => {
  const experiment = { slide: "defaults" }, audience = { predictions: [open], experiment };
  assert.deepEqual(["defaults", "timeout", "result-pods", "ask-connections"].map((name) => slideOf(table, name, audience, true)),
    [{ kind: "experiment", experiment }, null, null, null]);
  assert.equal(slideOf(table, "ask-pods", null, true), null);
});

test("Dots_GetTheLargestSizeAtWhichSomeNumberOfRowsFits", () => {
  assert.equal(dotSizeOf(5), "max(min(99.9cqw / 5, 100cqh / 1), min(99.9cqw / 3, 100cqh / 2), min(99.9cqw / 2, 100cqh / 3))");
});

test("SlideLines_LeaveOutWhatWasNotObserved", () => {
  const cue = (id, ...lines) => ({ id, say: lines.map(([when, text]) => ({ when, text })) });
  const cues = [
    cue("result-pods", ["Any", "{result}"], ["Any", "{right} of {answered}."], ["Any", "So."]),
    cue("reconnect", ["IfAllReply", "All."], ["IfSomeFail", "Some."]),
  ];
  const linesOn = (slide, predictions, experiment) =>
    slideLinesOf(cues, table, talk({ slide, predictions }), experiment, { hasPhones: true });
  assert.deepEqual([decided, { ...decided, counts: {} }, open].map((prediction) => linesOn("result-pods", [prediction])),
    [["Late.", "1000 of 3000.", "So."], ["Late.", "So."], ["So."]]);
  const served = { slide: "reconnect", failed: 0, dots: ["replied"] };
  const rooms = [{}, { failed: 1 }, { dots: ["failed"] }, { dots: [] }, { slide: "timeout" }].map((change) => ({ ...served, ...change }));
  assert.deepEqual(rooms.map((experiment) => linesOn("reconnect", [], experiment)), [["All."], ["Some."], ["Some."], [], []]);
});

test("SlideLines_WhenNoPhoneTakesPart_SpeakOfTestClients", () => {
  const cues = [{ id: "defaults", say: [{ when: "WithPhones", text: "Your phone." }, { when: "WithoutPhones", text: "Test clients." }] }];
  const linesOf = (areTestClients) =>
    slideLinesOf(cues, table, talk({ slide: "defaults" }), { slide: "defaults", areTestClients, failed: 0, dots: [] }, { hasPhones: true });
  assert.deepEqual([linesOf(true), linesOf(false)], [["Test clients."], ["Your phone."]]);
});
