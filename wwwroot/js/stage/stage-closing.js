// @ts-check
// The screens after a story: its takeaways with the outage's figures and timeline, and a lesson's result with where the clicker leads.
import { createBands } from "../shared/bands.js";
import { el, setText } from "../shared/dom.js";
import { createEnding } from "../shared/ending.js";
import { createLessonResult } from "../shared/lesson-result.js";
import { forwardCommand, isFinale, nextLesson } from "../shared/lessons.js";
import { createTakeHome } from "./stage-take-home.js";

/** @import { Feed, Lesson } from "../../../tests/checks/types/api.js" */

/** @param {{ closing: HTMLElement, result: HTMLElement, way: HTMLElement }} hosts */
export function createClosing({ closing: section, result, way }) {
  const ending = createEnding({ standsAlone: true }), timeline = el("div"), takeHome = createTakeHome();
  const bands = createBands(timeline, { showsSteps: true, hasHeading: false });
  const showResult = createLessonResult(result), back = el("span"), forward = el("strong");

  section.append(el("div.closing-top", {}, ending.takeaways, takeHome.materials), ending.figures, timeline, takeHome.notice);
  way.append(back, forward);

  /** @param {Feed} feed */
  function showWay(feed) {
    const next = nextLesson(feed), isAfterTalk = isFinale(feed), command = forwardCommand(feed);
    setText(back, isAfterTalk && next !== null ? "← Takeaways" : "");
    if (next !== null) setText(forward, `Next: ${next.title}${command === "start" ? " →" : ""}`);
    else setText(forward, isAfterTalk ? "Takeaways →" : "");
  }

  return {
    showTakeHome: takeHome.show,
    /**
     * @param {Feed} feed
     * @param {{ closing: boolean, lesson: Lesson | null }} scene
     */
    show(feed, { closing, lesson }) {
      section.hidden = !closing;
      showResult(lesson);
      way.hidden = result.hidden;
      showWay(feed);
      const report = ending.show(isFinale(feed) ? feed.outage.ending : null);
      // The timeline keeps its place while the report loads, so that the takeaways do not move.
      timeline.hidden = ending.lacksReport();
      timeline.style.visibility = report === null ? "hidden" : "";
      if (closing && report !== null) bands.showRun(report, feed.outage.ending?.cluster ?? "");
    },
  };
}
