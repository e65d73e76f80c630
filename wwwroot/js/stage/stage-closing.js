// @ts-check
// The screens after a story: its takeaways with the outage's figures and timeline, a lesson's result, and where the clicker leads.
import { createBands } from "../shared/bands.js";
import { el, setText } from "../shared/dom.js";
import { createEnding } from "../shared/ending.js";
import { createLessonResult } from "../shared/lesson-result.js";
import { forwardCommand, nextLesson } from "../shared/lessons.js";

/** @import { Feed, Lesson } from "../../../tests/checks/types/api.js" */

/** @param {{ closing: HTMLElement, result: HTMLElement, way: HTMLElement }} hosts */
export function createClosing({ closing: section, result, way }) {
  const ending = createEnding(), timeline = el("div"), bands = createBands(timeline, { marksSteps: true });
  const showResult = createLessonResult(result), cause = el("h2"), back = el("span"), forward = el("strong");

  section.append(ending.takeaways, cause, ending.figures, timeline);
  way.append(back, forward);

  /** @param {Feed} feed @param {boolean} isResult */
  function showWay(feed, isResult) {
    const next = nextLesson(feed), isTalk = Boolean(feed.outage.ending?.story), command = forwardCommand(feed);
    setText(back, isTalk && isResult && next !== null ? "← Takeaways" : "");
    if (next !== null) setText(forward, `Next: ${next.title}${command === "start" ? " →" : ""}`);
    else setText(forward, isTalk && isResult ? "Takeaways →" : "");
  }

  return {
    /**
     * @param {Feed} feed
     * @param {{ closing: boolean, lesson: Lesson | null }} scene
     */
    show(feed, { closing, lesson }) {
      section.hidden = !closing;
      showResult(lesson);
      way.hidden = section.hidden && result.hidden;
      showWay(feed, !result.hidden);
      const report = ending.show(feed.outage.ending?.story ? feed.outage.ending : null);
      setText(cause, closing ? `${feed.outage.ending?.cluster} lost all its database pods` : "");
      timeline.hidden = report === null;
      if (closing && report !== null) bands.showRun(report, feed.outage.ending?.cluster ?? "");
    },
  };
}
