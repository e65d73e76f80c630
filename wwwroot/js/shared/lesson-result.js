// @ts-check
// The end of a lesson: its main figures, and a picture of the same. That is the counts over time, or else the timelines on one scale.
import { getReport } from "./api.js";
import { bandsOfRun } from "./band-data.js";
import { createBands } from "./bands.js";
import { drawCounts } from "./count-chart.js";
import { el } from "./dom.js";
import { drawFigure } from "./ending.js";

/** @import { Lesson } from "../../../tests/checks/types/api.js" */

const RETRY_MS = 2000;

/** @param {HTMLElement} host It is hidden unless a lesson has ended. */
export function createLessonResult(host) {
  let shown = "";

  /** @param {Lesson} lesson */
  function draw(lesson) {
    const picture = el("div.lesson-picture");
    host.replaceChildren(el("ul.closing-figures", {}, ...lesson.figures.filter(({ isMain }) => isMain).map(drawFigure)), picture);
    if (lesson.counts.length > 0) drawCounts(picture.appendChild(el("div")), lesson);
    else void drawTimelines(picture, lesson);
  }

  /** @param {Lesson | null} lesson */
  return (lesson) => {
    host.hidden = !lesson?.finishedAt;
    if (!lesson?.finishedAt || lesson.operation === shown) return;
    shown = lesson.operation;
    draw(lesson);
  };
}

/** A report that is not kept any more has no timeline, and its figure stands alone. @param {HTMLElement} host @param {Lesson} lesson */
async function drawTimelines(host, lesson) {
  const { timelines } = lesson;
  const answers = await Promise.all(timelines.map(({ report }) => getReport(report)));
  if (answers.some(({ status }) => status === 0 || status >= 429) && host.isConnected) {
    setTimeout(() => drawTimelines(host, lesson), RETRY_MS);
    return;
  }
  const runs = timelines.flatMap((timeline, i) => (answers[i].ok ? [{ ...timeline, report: answers[i].body }] : []));
  const longest = Math.max(...runs.map(({ report, cluster }) => bandsOfRun(report, cluster)).map(({ from, to }) => to - from));
  for (const { title, report, cluster } of runs) createBands(host.appendChild(el("div")), { title }).showRun(report, cluster, longest);
}
