// @ts-check
// The part of the guide that everyone sees: where the outage stands, its caption, and at its end the lessons and figures.
import { TITLES } from "../shared/acts.js";
import { el, setSentence, setText } from "../shared/dom.js";
import { createEnding } from "../shared/ending.js";
import { rooted } from "../shared/root.js";

/** @import { Feed } from "./types.js" */

const ACTS = ["break", "watch", "federate", "repair"];

/** @param {HTMLElement} host */
export function createGuideHead(host) {
  const acts = ACTS.map((act) => el("li", {}, TITLES[act])), title = el("h2", {}, "Connecting"), text = el("p"), ending = createEnding();
  const replay = el("a.button-quiet", { target: "_blank" }, "Replay"), open = el("a.button-quiet", { target: "_blank" }, "Report");
  const links = el(
    "p.guide-links", {}, replay, open), end = el("div.guide-ending", { hidden: true }, ending.lessons, ending.figures, links);
  const steps = el("ol.guide-acts", { "aria-label": "Steps" }, ...acts);
  host.append(steps, title, text, end);

  return {
    /** @param {import("../shared/lessons.js").Lesson} lesson */
    showLesson(lesson) {
      steps.hidden = end.hidden = true;
      setText(title, lesson.headline);
      setSentence(text, lesson.text);
      return null;
    },
    /**
     * Returns the outage that has ended with its report, or null.
     * @param {Feed} feed
     * @param {import("../shared/caption.js").Caption} caption
     * @param {import("../shared/story.js").Story | null} closedStory
     */
    show({ clusters, outage }, caption, closedStory) {
      const incident = clusters.find(({ name }) => name === outage.cluster)?.diagnosis.incident;
      const ended = closedStory?.story ?? (outage.ended && incident ? { cluster: outage.cluster, brokenAt: incident.beganAt } : null);
      const report = ending.show(ended), isOutage = closedStory !== null || incident?.downtime;

      acts.forEach((item, i) => { item.ariaCurrent = ended === null && ACTS[i] === outage.act ? "step" : null; });
      if (ended === null) setText(title, caption.lesson ?? caption.title);
      else setText(title, isOutage ? "The outage is over." : "The failure is over.");
      setSentence(text, caption.text);
      steps.hidden = false;
      end.hidden = ended === null;
      // A lost pod or a network fault teaches something else, which its caption says.
      ending.lessons.hidden = closedStory === null && !incident?.recovery;
      links.hidden = report === null;
      if (report === null) return null;
      replay.href = rooted(`/replay/${report.id}`);
      open.href = rooted(`/report/${report.id}`);
      return { report, cluster: ended?.cluster ?? "" };
    },
  };
}
