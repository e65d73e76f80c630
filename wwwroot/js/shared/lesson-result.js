// @ts-check
// The end of a lesson: its figures, and its timeline below that of the outage, on the same scale.
import { getReport } from "./api.js";
import { bandsOfRun } from "./band-data.js";
import { createBands } from "./bands.js";
import { el } from "./dom.js";

/** @import { Lesson } from "./lessons.js" */

/** @param {HTMLElement} host It is hidden unless a lesson has its figures. */
export function createLessonResult(host) {
  let shownEnd = "";

  /** @param {Lesson} lesson */
  async function draw({ figures, timelines }) {
    const items = figures.map(({ value, label }) => el("li", {}, el("b", {}, value.toLocaleString("en")), " ", label));
    const hosts = timelines.map(() => el("div"));
    host.replaceChildren(el("ul.closing-figures", {}, ...items), ...hosts);
    const answers = await Promise.all(timelines.map(({ report }) => getReport(report)));
    const runs = timelines.flatMap((timeline, i) => (answers[i].ok ? [{ ...timeline, report: answers[i].body, place: hosts[i] }] : []));
    const longest = Math.max(...runs.map(({ report, cluster }) => bandsOfRun(report, cluster)).map(({ from, to }) => to - from));
    for (const { title, report, cluster, place } of runs) createBands(place, { title }).showRun(report, cluster, longest);
  }

  /** @param {Lesson | null} lesson */
  return (lesson) => {
    host.hidden = !lesson?.finishedAt || lesson.figures.length === 0;
    if (!lesson?.finishedAt || lesson.finishedAt === shownEnd) return;
    shownEnd = lesson.finishedAt;
    void draw(lesson);
  };
}
