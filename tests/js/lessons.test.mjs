import assert from "node:assert/strict";
import { test } from "node:test";
import { endingFigures } from "../../wwwroot/js/shared/ending-figures.js";
import { createLessonClicker, forwardLine } from "../../wwwroot/js/shared/lessons.js";
import { iso } from "./clusters.mjs";

const LATE = 60_000;

/** @param {"closing" | "playing" | "result" | "cancelled"} screen */
function feedOf(screen, { next = "cut-the-link", story = "story-1", mode = "lab" } = {}) {
  const status = { playing: "running", result: "succeeded", cancelled: "cancelled" }[screen];
  const lesson = { operation: "1", finishedAt: screen === "playing" ? null : iso(5) };
  const lessons = screen === "playing" ? undefined : { next, offers: [{ id: "cut-the-link", title: "Cut the link" }] };
  const shown = { playing: "Lesson", result: "LessonResult" }[screen] ?? "Closing";
  return { mode, operations: [{ id: "1", status, lesson }], outage: { screen: shown, ending: { story }, lessons, lesson: status && "1" } };
}

function press(key, feed, { scrolls = false, after = LATE } = {}) {
  const clicker = createLessonClicker();
  clicker.show(feed);
  return clicker.commandOf({ key, timeStamp: performance.now() + after }, scrolls);
}

test("Forward_InATalk_PlaysTheNextLesson_AndAfterTheLastReturnsToTheClosingScreen", () => {
  assert.deepEqual(["closing", "playing", "result", "cancelled"].map((screen) => press("PageDown", feedOf(screen))),
    ["start", "wait", "start", "start"]);
  assert.deepEqual(["result", "closing"].map((screen) => press("PageDown", feedOf(screen, { next: null }))), ["close", "wait"]);
});

test("Cue_AfterATalk_SaysWhatForwardDoes", () => {
  const feeds = [
    feedOf("closing"), feedOf("playing"), feedOf("result", { next: null }), feedOf("closing", { next: null }),
    feedOf("closing", { mode: "real" }),
  ];
  assert.deepEqual(feeds.map(forwardLine), [
    "Press forward (→) to start Cut the link.", "Press nothing. The lesson ends by itself.", "Press forward (→) for the takeaways.",
    "Take the audience's questions.", "On real clusters, only the button starts a lesson.",
  ]);
});

test("Back_EndsALesson_AndClosesAResult", () => {
  assert.deepEqual(["playing", "result", "closing"].map((screen) => press("PageUp", feedOf(screen), { after: 0 })),
    ["close", "close", "wait"]);
  assert.deepEqual(["playing", "result"].map((screen) => press(".", feedOf(screen))), ["close", null]);
});

test("Forward_PressedForTheScreenBefore_StartsNothing_HoweverLateItIsHandled", (context) => {
  let now = 0;
  context.mock.method(performance, "now", () => now);
  const clicker = createLessonClicker();
  clicker.show(feedOf("closing"));
  now = LATE;
  clicker.show(feedOf("closing"));
  assert.deepEqual([1900, 2100].map((timeStamp) => clicker.commandOf({ key: "ArrowRight", timeStamp }, false)), ["wait", "start"]);
});

test("Key_ThatScrolls_StartsNothing", () => {
  assert.deepEqual(["PageDown", "ArrowDown", " ", "ArrowRight"].map((key) => press(key, feedOf("closing"), { scrolls: true })),
    ["scroll", null, null, "start"]);
});

test("Key_OnRealClustersOrOutsideATalk_StartsNothing", () => {
  for (const setup of [{ mode: "real" }, { story: null }]) {
    for (const screen of ["closing", "result"]) assert.notEqual(press("ArrowRight", feedOf(screen, setup)), "start");
  }
});

test("EndingFigures_LeadWithTheDowntime_AndCountOnlyWhatAttendeesDid", () => {
  const site = { site: "a", requests: { total: 2000, refused500: 200, silent504: 1000 } };
  const report = {
    endedAt: iso(90), sites: [{ site: "b" }, site], headline: { cluster: "a", shopDowntimeSeconds: 84, writesLost: 5 },
    writes: { acknowledged: 1, total: 800, lost: 4, notHere: 1 },
  };
  const figures = (change) =>
    endingFigures({ ...report, ...change }, { cluster: "a", beganAt: iso(10) })?.map(({ text, label }) => `${text} ${label}`);
  assert.deepEqual(figures(), ["1 min 24 s shop downtime", "1,200 of 2,000 requests failed", "4 writes lost, 1 still missing"]);
  assert.deepEqual(figures({ writes: { lost: 0, notHere: 3, uncounted: 2 } }).at(-1), "5 writes still missing");
  const partly = { writes: { lost: 5 }, writeCoverage: { total: 12, checked: 9, unchecked: 3 } };
  assert.equal(figures(partly).at(-1), "5 writes lost, 3 could not be checked");
  assert.equal(figures({ sites: [{ site: "b", times: { stoppedAt: iso(5) } }, site] })[0], "1 min 24 s shop downtime in a");
  const unattended = { headline: { ...report.headline, writesLost: null }, writes: null, sites: [{ site: "a", requests: { total: 0 } }] };
  assert.deepEqual(figures(unattended), ["1 min 24 s shop downtime"]);
  const unchecked = { writes: { total: 3, lost: 0, notHere: 0 }, headline: { ...report.headline, writesLost: null } };
  assert.deepEqual(figures(unchecked), ["1 min 24 s shop downtime", "1,200 of 2,000 requests failed"]);
  assert.equal(figures({ endedAt: iso(9) }), undefined);
  assert.deepEqual(endingFigures(report, { cluster: "a", beganAt: iso(10), story: "story-1" }, true).slice(0, 2),
    [{ text: "1 min 24 s", label: "shop downtime in a, with the talk's pauses" }, { text: "1,200", label: "requests failed" }]);
});
