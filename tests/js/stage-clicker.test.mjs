import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { createStageActs } from "../../wwwroot/js/stage/stage-acts.js";
import { at, feedOf, iso, record } from "./clusters.mjs";

/** The part of the DOM that the stage's heading uses. */
class Element {
  classList = new Set();
  dataset = {};
  textContent = "";

  setAttribute() {}

  append(...children) {
    this.textContent += children.map((child) => child.textContent ?? child).join("");
  }

  replaceChildren(...children) {
    this.textContent = "";
    this.append(...children);
  }
}

const BREAKING = { begunAt: iso(1) };

/** Opens a stage, and lets the test set the time. `sent` has the stage's commands. */
function openStage(context, { presenter = false, hiddenMode = false } = {}) {
  const sent = [];
  let second = 0;
  context.mock.method(performance, "now", () => second * 1000);
  context.mock.method(globalThis, "fetch", async (url, options) => {
    if (options?.method === "POST") sent.push(url.split("/api/v1/")[1]);
    return Response.json({ presenter });
  });
  globalThis.document = Object.assign(new EventTarget(), { createElement: () => new Element() });
  const head = { headline: new Element(), title: new Element(), text: new Element(), progress: new Element() };
  head.remark = new Element();
  const acts = createStageActs(head), history = record("healthy");

  function captionAt(time, change = {}, status = "playing", ending = undefined) {
    second = time;
    const story = { act: "healthy", next: "break", pause: null, nextAt: null, begunAt: null, waitsFor: null, ...change };
    const feed = feedOf(history, second, [{ id: "story-1", kind: "story", status, steps: [], story }]);
    acts.show({ ...feed, hiddenMode, outage: { ...feed.outage, act: story.position ?? story.act, ending } }, at(second));
    return head.text.textContent;
  }

  async function pressForward() {
    globalThis.document.dispatchEvent(Object.assign(new Event("keydown"), { key: "PageDown" }));
    await setImmediate();
    return head.text.textContent;
  }

  return { captionAt, pressForward, sent, remark: head.remark };
}

/** Opens a stage during a talk, and presses forward on it. */
async function refusedStage(context) {
  const { captionAt, pressForward } = openStage(context);
  captionAt(0);
  assert.match(await pressForward(), /Sign in/);
  return { captionAt, pressForward };
}

test("Preview_AfterATestOfTheClicker_EndsWhenTheTalkStarts", async (context) => {
  const { captionAt, pressForward } = openStage(context);
  const healthy = captionAt(0, {}, "cancelled");
  assert.match(await pressForward(), /^Preview of Break/);
  assert.match(captionAt(1, {}, "cancelled"), /^Preview of Break/);
  assert.equal(captionAt(2), healthy);
});

test("Press_OfAPresenter_IsSentToTheStory", async (context) => {
  const { captionAt, pressForward, sent } = openStage(context, { presenter: true });
  captionAt(0);
  await pressForward();
  assert.deepEqual(sent, ["operations/story-1/next?act=break"]);
});

test("Press_WhileTheCauseIsHidden_TurnsTheSlide_AndShowsNoCaption", async (context) => {
  const { captionAt, pressForward, sent } = openStage(context, { presenter: true, hiddenMode: true });
  captionAt(0, { slides: ["defaults", "timeout"], slide: "defaults" });
  assert.deepEqual([await pressForward(), sent], ["", ["operations/story-1/slides/timeout"]]);
});

test("Press_AfterASignOut_IsNotSent", async (context) => {
  const { captionAt, pressForward, sent } = openStage(context);
  captionAt(0);
  await pressForward();
  assert.deepEqual(sent, []);
});

test("Press_WhoseScreenGoesWhileTheSessionIsChecked_IsNotSent", async (context) => {
  const { captionAt, pressForward, sent } = openStage(context, { presenter: true });
  captionAt(0);
  const press = pressForward();
  captionAt(1, {}, "succeeded", { story: "story-1" });
  await press;
  assert.deepEqual(sent, []);
});

test("Press_WhoseSlideGoesWhileTheSessionIsChecked_IsNotSent", async (context) => {
  const { captionAt, pressForward, sent } = openStage(context, { presenter: true }), slides = ["defaults", "timeout", "ask-connections"];
  captionAt(0, { slides, slide: null });
  await pressForward();
  const press = pressForward();
  captionAt(1, { slides, slide: "ask-connections" });
  await press;
  assert.deepEqual(sent, ["operations/story-1/slides/defaults"]);
});

test("Presses_BeforeTheFeedShowsTheFirst_EachTurnOneSlide", async (context) => {
  const { captionAt, pressForward, sent } = openStage(context, { presenter: true }), slides = ["result-pods", "defaults", "timeout"];
  captionAt(0, { slides, slide: null });
  await Promise.all([pressForward(), pressForward(), pressForward()]);
  await setImmediate();
  assert.deepEqual(sent, slides.map((slide) => `operations/story-1/slides/${slide}`));
});

test("Press_WhileTheSlideOfTheLastOneArrives_IsSent", async (context) => {
  const { captionAt, pressForward, sent } = openStage(context, { presenter: true }), slides = ["result-pods", "defaults", "timeout"];
  captionAt(0, { slides, slide: null });
  await pressForward();
  const press = pressForward();
  captionAt(0.1, { slides, slide: "result-pods" });
  await press;
  await pressForward();
  assert.deepEqual(sent, slides.map((slide) => `operations/story-1/slides/${slide}`));
});

test("Press_AfterAnotherScreenHasTurnedBack_CountsFromThere", async (context) => {
  const { captionAt, pressForward, sent } = openStage(context, { presenter: true }), slides = ["result-pods", "defaults", "timeout"];
  captionAt(0, { slides, slide: "result-pods" });
  await pressForward();
  captionAt(1, { slides, slide: "defaults" });
  captionAt(2, { slides, slide: null });
  await pressForward();
  assert.equal(sent.at(-1), "operations/story-1/slides/result-pods");
});

test("SignInNotice_OnASlide_StandsBelowIt_UntilTheNextSlide", async (context) => {
  const { captionAt, pressForward, remark } = openStage(context), slides = ["defaults", "timeout"];
  captionAt(0, { slides, slide: "defaults" });
  await pressForward();
  assert.match(remark.textContent, /Sign in/);
  captionAt(1, { slides, slide: "timeout" });
  assert.equal(remark.hidden, true);
});

test("SignInNotice_WhileNothingHappens_StaysForSixSeconds", async (context) => {
  const { captionAt } = await refusedStage(context);
  assert.match(captionAt(5.9), /Sign in/);
  assert.doesNotMatch(captionAt(6), /Sign in/);
});

test("SignInNotice_WhenTheNextActBegins_Ends", async (context) => {
  const { captionAt } = await refusedStage(context);
  assert.doesNotMatch(captionAt(1, { position: "break" }), /Sign in/);
});

test("SignInNotice_WhenTheStoryIsPaused_Ends", async (context) => {
  const { captionAt } = await refusedStage(context);
  assert.match(captionAt(1, {}, "paused"), /Paused\.$/);
});

test("EarlyPress_SoonAfterARefusedOne_SaysWhatTheActWaitsFor", async (context) => {
  const { captionAt, pressForward } = await refusedStage(context);
  const starting = { nextAt: iso(1) };
  captionAt(1, starting);
  assert.match(await pressForward(), /Breaking the cluster\.$/);
  assert.match(captionAt(4.9, BREAKING), /Breaking the cluster\.$/);
  assert.doesNotMatch(captionAt(5, BREAKING), /Breaking the cluster/);
});
