import assert from "node:assert/strict";
import { test } from "node:test";
import { NO_CHOICES, updateChoices } from "../../wwwroot/js/console/guide/choices.js";
import { guideOf } from "../../wwwroot/js/console/guide/model.js";
import { followInvitation } from "../../wwwroot/js/console/talk/invitation.js";
import { forwardCommand } from "../../wwwroot/js/shared/lessons.js";
import { followCaption } from "../../wwwroot/js/shared/room-caption.js";
import { loadScene, SCENES } from "./scenes.mjs";

const cues = ["healthy", "break", "watch", "federate", "repair", "reset"].map((act) => ({ act, sees: act, say: [{ text: act, when: "Any" }] }));
const slideTable = { "ask-connections": { name: "the second question" } };
const speaker = { notes: { cues, slides: [], lessons: [], questions: [] }, slideTable, hasPhones: true };

function modelOf(scene, { isPresenter = true, isOnTop = false, laterMs = 0, mode, ...choices } = {}) {
  const { feed: recorded, now } = loadScene(scene), feed = { ...recorded, mode: mode ?? recorded.mode };
  const ending = feed.outage.screen === "Live" ? null : feed.outage.ending;
  const room = { ...followCaption()(feed), ending, waits: "", now: now + laterMs };
  return { feed, ...guideOf(feed, room, { choices: { ...NO_CHOICES, ...choices }, isPresenter, speaker, isOnTop }) };
}

function choicesAfter(scenes, first = {}, isOnTop = false) {
  const follow = followCaption();
  return scenes.map((scene) => (typeof scene === "string" ? loadScene(scene).feed : scene)).reduce(
    (choices, feed, i) => ({ ...updateChoices(choices, feed, { story: follow(feed).story, isOnTop }), ...(i === 0 ? first : {}) }),
    NO_CHOICES);
}

for (const [scene, mode, label, hasStartOver, filled = "next"] of [
  ["start", "desk", "Break demo-clustera", true],
  ["desk-break", "desk", "Breaking demo-clustera …", true],
  ["desk-watch", "desk", "Fail over to demo-clusterb", true],
  ["desk-fail-over", "desk", "Repair demo-clustera", true],
  ["desk-ending", "desk", "Next: Lose one pod", true, "takeHome"],
  ["talk-watch", "talk", "Next act", true],
  ["talk-takeaways", "finale", "Next: Lose one pod", true],
  ["talk-lesson-1", "finale", "Lose one pod …", true],
  ["talk-lesson-2-result", "finale", "Next: Cut the link", true],
  ["talk-lesson-3-result", "finale", "Back to the takeaways", true],
  ["talk-questions", "finale", "", true],
  ["plain-redis-silent", "plain", "", false],
]) {
  test(`Guide_In_${scene}_HasItsModeAndItsButton`, () => {
    const model = modelOf(scene);
    assert.deepEqual(
      [model.mode, model.controls?.button?.label ?? "", model.layout.filled, Boolean(model.controls?.foot.startOver)],
      [mode, label, label === "" ? null : filled, hasStartOver]);
  });
}

test("Ending_WhileTheLabStarts_IsAboutTheOutage", () => {
  const { feed, now } = loadScene("desk-ending");
  const clusters = feed.clusters.map((cluster) => ({ ...cluster, diagnosis: { ...cluster.diagnosis, phase: "Starting" } }));
  const starting = { ...feed, clusters };
  const room = { ...followCaption()(starting), ending: feed.outage.ending, waits: "", now };

  const { words } = guideOf(starting, room, { choices: NO_CHOICES, isPresenter: true, speaker, isOnTop: false });

  assert.deepEqual([words.headline, words.text], ["The outage is over.", "demo-clustera lost all its database pods."]);
});

test("FilledButton_InATalk_DoesWhatForwardDoes_AndNeverStartsOver", () => {
  const finales = SCENES.map((scene) => modelOf(scene)).filter(({ mode }) => mode === "finale");
  const commands = finales.map(({ controls }) => controls.button?.press)
    .map((press) => ({ lesson: "start", reset: "reset" })[press?.action?.request.kind] ?? (press ? "close" : "wait"));

  assert.deepEqual(commands, finales.map(({ feed }) => forwardCommand(feed)));
  assert.deepEqual(new Set(commands), new Set(["start", "close", "wait"]));
  const presses = ["talk-break", "talk-watch"].map((scene) => modelOf(scene).controls.button.press);
  assert.deepEqual(presses, [{ command: "wait" }, { command: "next" }]);
});

test("Guide_OnASlide_NamesIt_AndOffersBothNeighboursBesideNextAct", () => {
  const { script, slides, button, cue } = modelOf("talk-timeout").controls;
  assert.deepEqual([script.title + script.position, cue, button.press],
    ["Watch, slide 3 of 4", "Press forward (→) to show the second question.", { command: "next" }]);
  assert.deepEqual(slides, { previous: { command: { slide: "defaults" } }, next: { command: { slide: "ask-connections" } } });
  assert.equal(modelOf("rehearsal").controls.slides, undefined);
});

test("FilledButton_OnRealClusters_StartsTheLessonThatForwardDoesNot", () => {
  const { controls, feed } = modelOf("talk-lesson-1-result", { mode: "real" });
  assert.deepEqual([controls.button.press.action.request.kind, forwardCommand(feed)], ["lesson", "close"]);
});

test("OpenForm_HasTheFilledButton_InEveryScene", () => {
  assert.deepEqual(new Set(SCENES.map((scene) => modelOf(scene, { panel: "other" }).layout.filled)), new Set(["form"]));
  const choices = [{ panel: "present" }, { panel: "checklist" }, { panel: "more", isOnTop: true }, { panel: "other", hasDialog: true }];
  assert.deepEqual(choices.map((choice) => modelOf("start", choice).layout.filled), ["rehearse", "talk", "next", "dialog"]);
  assert.deepEqual(["start", "drill"].map((scene) => modelOf(scene, { isPresenter: false }).layout.filled), ["signIn", "finding"]);
});

test("Guide_IsAStrip_OnlyOnTop_AndWithoutAPanel", () => {
  const browsers = [{ isOnTop: true }, { isOnTop: true, panel: "more" }, { panel: "more" }, { isOnTop: true, panel: "other", isPresenter: false }];
  assert.deepEqual(
    browsers.map((browser) => modelOf("start", browser).layout).map(({ isStrip, panel }) => [isStrip, panel]),
    [[true, null], [false, "more"], [false, null], [true, null]]);
});

test("SelectedLesson_IsOfferedAtAnEnding_AndOnlyDescribedBefore", () => {
  const atEnding = modelOf("talk-takeaways", { lesson: "cut-the-link" }), before = modelOf("start", { lesson: "cut-the-link" });
  assert.deepEqual([atEnding.mode, atEnding.entries.open, atEnding.controls.button.label], ["desk", "cut-the-link", "Play this lesson"]);
  assert.deepEqual(
    [before.entries.open, before.entries.note.id, before.controls.button.label], ["break", "cut-the-link", "Break demo-clustera"]);
});

test("Announcement_NamesTheHeadlineAndAFailure_AndDoesNotTick", () => {
  assert.deepEqual(modelOf("desk-watch", { isPresenter: false }).announcement.headline, "The pods are back. The database is not.");
  assert.deepEqual(modelOf("talk-watch").announcement, { headline: "Watch, act 3 of 6. The pods are back. The database is not.", failure: "" });
  assert.match(modelOf("desk-failed-operation").announcement.failure, /demo-clustera: Failed: timed out/);
  for (const scene of SCENES) assert.deepEqual(modelOf(scene, { laterMs: 61_000 }).announcement, modelOf(scene).announcement, scene);
});

test("Choices_EndWhenTheGuideMovesOn_ButAFormStaysOpen", () => {
  const pick = ({ panel, lesson }) => [panel, lesson];
  assert.deepEqual(pick(choicesAfter(["start", "start"], { panel: "more", lesson: "cut-the-link" })), ["more", "cut-the-link"]);
  assert.deepEqual(pick(choicesAfter(["start", "desk-watch"], { panel: "more", lesson: "cut-the-link" })), [null, null]);
  assert.equal(choicesAfter(["start", "talk-healthy"], { panel: "more" }).panel, null);
  assert.equal(choicesAfter(["start", "desk-watch"], { panel: "present" }).panel, null);
  assert.equal(choicesAfter(["start", "desk-watch"], { panel: "other" }).panel, "other");
});

test("Form_OnTop_ClosesWhenAFailureBegins_WhoeverStartsIt", () => {
  const { feed: start } = loadScene("start"), { feed: broken } = loadScene("desk-break");
  const byKubectl = { ...start, clusters: broken.clusters }, survived = { ...start, operations: broken.operations };
  const panelAfter = (scenes, isOnTop) => choicesAfter(scenes, { panel: "other" }, isOnTop).panel;

  assert.deepEqual([byKubectl, survived, "network-fault"].map((failure) => panelAfter([start, failure], true)), [null, null, null]);
  assert.equal(panelAfter([start, broken], false), "other");
  assert.equal(panelAfter([broken, "desk-question", "desk-fail-over", start], true), "other");
});

test("Panel_InATalk_ClosesWithEachNewAct_InEveryWindow", () => {
  const acts = ["talk-healthy", "talk-break", "talk-watch", "talk-fail-over", "talk-repair", "talk-takeaways", "talk-lesson-1"];
  for (const [i, act] of acts.slice(0, -1).entries()) {
    for (const panel of ["more", "other"]) {
      assert.deepEqual([act, acts[i + 1]].map((next) => choicesAfter([act, next], { panel }).panel), [panel, null], `${panel} in ${act}`);
    }
  }
});

test("Strip_HasOneOtherButton_AndMoreHasStartOver", () => {
  const buttonsOf = ({ controls: { foot = {} } = {} }) =>
    [foot.offersStory && "Start the talk", foot.toggle, foot.startOver && "Start over"].filter(Boolean).join(", ");
  const inStrip = (scene) => buttonsOf(modelOf(scene, { isOnTop: true }));

  assert.deepEqual(
    ["start", "desk-watch", "talk-watch", "talk-questions"].map(inStrip), ["Start the talk", "Start over", "pause", "Start over"]);
  assert.deepEqual(SCENES.filter((scene) => inStrip(scene).includes(",")), []);
  assert.equal(buttonsOf(modelOf("talk-watch", { isOnTop: true, panel: "more" })), "Start over");
});

test("Checklist_OpensOnlyInABrowserThatSawTheRehearsal", () => {
  assert.deepEqual([choicesAfter(["rehearsal", "checklist"]).panel, choicesAfter(["checklist"]).panel], ["checklist", null]);
});

test("Invitation_AfterAFailedRequest_IsAskedForAgain", async (t) => {
  const responses = [new Response("", { status: 502 }), Response.json({ startWith: [] })];
  const fetch = t.mock.method(globalThis, "fetch", async () => responses.shift());
  const invitation = followInvitation(), seen = [];

  for (let tick = 0; tick < 3; tick++) {
    await invitation.update("epoch");
    seen.push(invitation.current()?.startWith ?? null);
  }

  assert.deepEqual([seen, fetch.mock.callCount()], [[null, [], []], 2]);
});
