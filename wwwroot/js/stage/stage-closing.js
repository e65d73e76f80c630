// @ts-check
// The last screen of a story: the three lessons, and this run's figures and timeline.
import { createBands } from "../shared/bands.js";
import { dismissClosing } from "../shared/closing.js";
import { el } from "../shared/dom.js";
import { createEnding } from "../shared/ending.js";

/** @import { Story } from "../shared/story.js" */

/** @param {HTMLElement} section */
export function createClosing(section) {
  const ending = createEnding(), timeline = el("div"), bands = createBands(timeline, { marksSteps: true });
  /** @type {Story | null} */
  let story = null;

  section.append(ending.lessons, el("h2", {}, "This outage, as measured"), ending.figures, timeline);
  document.addEventListener("keydown", ({ key }) => {
    if (key === "Escape" && story !== null) dismissClosing(story);
  });

  return {
    /** @param {Story | null} ended The story to close, or null to hide the screen. */
    show(ended) {
      story = ended;
      section.hidden = story === null;
      const report = ending.show(story?.story ?? null);
      timeline.hidden = report === null;
      if (report !== null) bands.showRun(report, story?.story.cluster ?? "");
    },
  };
}
