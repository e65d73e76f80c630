// @ts-check
// The last screen of a story: the three lessons, which are in the page, and this run's figures from the report.
import { getReport } from "../shared/api.js";
import { closingFigures, dismissClosing } from "../shared/closing.js";
import { el } from "../shared/dom.js";

/** @import { Story } from "../shared/story.js" */

const POLL_MS = 2000;

/** @param {HTMLElement} section */
export function createClosing(section) {
  const list = /** @type {HTMLElement} */ (section.querySelector(".closing-figures"));
  /** @type {Story | null} */
  let story = null;
  let nextPoll = 0;

  document.addEventListener("keydown", ({ key }) => {
    if (key === "Escape" && story !== null) dismissClosing(story);
  });

  /** A run ends a few seconds after the reset, and its figures can change until then. */
  async function poll() {
    nextPoll = performance.now() + POLL_MS;
    const { ok, body: report } = await getReport();
    if (story === null) return;
    const figures = ok ? closingFigures(report, story) : null;
    if (figures === null) return list.replaceChildren(el("li", {}, "No report of this run is available."));
    list.replaceChildren(...figures.map(({ value, label }) => el("li", {}, el("b", {}, value), " ", label)));
    if (report.endedAt) nextPoll = Infinity;
  }

  return {
    /** @param {Story | null} ended The story to close, or null to hide the screen. */
    show(ended) {
      story = ended;
      section.hidden = story === null;
      if (story === null) {
        list.replaceChildren();
        nextPoll = 0;
      } else if (performance.now() >= nextPoll) {
        void poll();
      }
    },
  };
}
