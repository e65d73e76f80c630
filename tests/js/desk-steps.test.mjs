import assert from "node:assert/strict";
import { test } from "node:test";
import { NO_CHOICES } from "../../wwwroot/js/console/guide/choices.js";
import { guideOf } from "../../wwwroot/js/console/guide/model.js";
import { followCaption } from "../../wwwroot/js/shared/room-caption.js";
import { loadScene } from "./scenes.mjs";

function modelOf(scene, { state = {}, edit = () => {}, isPresenter = true, ...choices } = {}) {
  const { feed, desk: view, now } = loadScene(scene);
  edit(feed);
  const room = { ...followCaption()(feed), ending: feed.outage.screen === "Live" ? null : feed.outage.ending, waits: "", now };
  const desk = { view, sending: null, heldWait: null, takenHome: null, ...state };
  return guideOf(feed, room, { choices: { ...NO_CHOICES, ...choices }, isPresenter, speaker: null, isOnTop: false, desk });
}

for (const [scene, question, experiment, act, filled] of [
  ["start", "pods", undefined, "Break demo-clustera", "next"],
  ["desk-break", "pods", undefined, "Breaking demo-clustera …", "next"],
  ["desk-watch", undefined, "Try a plain client", "Fail over to demo-clusterb", "experiment"],
  ["desk-question", "connections", undefined, "Fail over to demo-clusterb", "next"],
  ["desk-fail-over", undefined, "Open ten connections", "Repair demo-clustera", "experiment"],
  ["desk-ending", undefined, undefined, "Next: Lose one pod", "takeHome"],
  ["plain-redis-silent", undefined, "Try a plain client", undefined, "experiment"],
  ["plain-redis-refused", undefined, undefined, undefined, null],
]) {
  test(`Desk_In_${scene}_HasItsQuestionOrItsExperiment_AboveTheAct`, () => {
    const { desk, controls, layout } = modelOf(scene);
    assert.deepEqual(
      [desk.question?.id, desk.experiment?.label, controls?.button.label, layout.filled], [question, experiment, act, filled]);
  });
}

test("Visitor_GetsNoneOfTheDesk", () => {
  const { desk, words } = modelOf("desk-watch", { isPresenter: false });
  assert.deepEqual([desk, words.prompt], [undefined, undefined]);
});

test("Button_UntilTheDeskHasCaughtUpWithTheFeed_KeepsWaiting", () => {
  const { desk, controls } = modelOf("desk-watch", { state: { heldWait: "Waiting for the pods" } });
  assert.deepEqual([desk.experiment, controls.button], [null, { label: "Waiting for the pods …", press: null }]);
});

test("Slide_IsShownOnlyAfterItsButtonWasPressed_AndOnlyWhileItFits", () => {
  assert.equal(modelOf("desk-watch").desk.slide, null);
  assert.equal(modelOf("desk-watch", { slide: "reconnect" }).desk.slide, null);
  const { desk } = modelOf("desk-watch", { slide: "defaults", state: { sending: "defaults" } });
  assert.deepEqual([desk.slide.experiment.slide, desk.slide.isWaiting, desk.experiment.isWaiting], ["defaults", true, true]);
});

test("TickedAct_WhenSelected_SaysWhatWasFoundInIt", () => {
  const { note } = modelOf("desk-fail-over", { act: "watch" }).entries;
  assert.match(note.text, /^You predicted “works”\. The shop timed out.* With the defaults.* With a short timeout/);
});

test("Ending_OffersItsPageToTakeHome_UntilThatHasBeenOpened", () => {
  const { takeHome } = modelOf("desk-ending").desk;
  const filled = ["an earlier outage", takeHome].map((takenHome) => modelOf("desk-ending", { state: { takenHome } }).layout.filled);
  assert.deepEqual(filled, ["takeHome", "next"]);
});

test("Guide_AroundTheFailover_SaysWhatAFederatedServiceIs", () => {
  assert.match(modelOf("desk-question").words.advice, /a federated Service: one address/);
  assert.match(modelOf("desk-fail-over").words.text, /now uses testdb-federated/);
});

test("Ending_AfterACancelledLesson_SaysSo", () => {
  const edit = (feed) => feed.operations.unshift({
    status: "cancelled", startedAt: new Date(Date.parse(feed.outage.ending.endedAt) + 1000).toISOString(), clusters: [], steps: [],
    lesson: { title: "Cut the link" },
  });
  assert.equal(modelOf("desk-ending").words.advice, "");
  assert.equal(modelOf("desk-ending", { edit }).words.advice, "The lesson “Cut the link” was cancelled, so it has no result.");
});
