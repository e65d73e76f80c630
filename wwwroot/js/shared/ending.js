// @ts-check
// The end of an outage, on the console and on the stage: the lessons, and the figures from its report.
import { getReport } from "./api.js";
import { closingFigures } from "./closing.js";
import { el } from "./dom.js";

/** @import { Outage } from "./closing.js" */

const LESSONS = ["Ready pods are not a working database.", "Every call needs a timeout.", "The replica has to exist before the outage."];
const POLL_MS = 1000;

export function createEnding() {
  const lessons = el("ol.closing-lessons", {}, ...LESSONS.map((lesson) => el("li", {}, lesson))), figures = el("ul.closing-figures");
  /** @type {Outage | null} */
  let outage = null;
  /** @type {any} */
  let report = null;
  let nextPoll = 0;

  /** A run ends a few seconds after the repair, and its figures can change until then. @param {Outage} asked */
  async function poll(asked) {
    nextPoll = performance.now() + POLL_MS;
    const { ok, body } = await getReport();
    if (asked !== outage) return;
    const measured = ok ? closingFigures(body, asked) : null;
    if (measured === null) return figures.replaceChildren(el("li", {}, "No report of this outage is available."));
    figures.replaceChildren(...measured.map(({ value, label }) => el("li", {}, el("b", {}, value), " ", label)));
    report = body;
    if (report.status === "ended") nextPoll = Infinity;
  }

  return {
    lessons,
    figures,
    /** Returns the outage's report once it has loaded. @param {Outage | null} ended Null while there is no ending. */
    show(ended) {
      if (ended?.brokenAt !== outage?.brokenAt) {
        [outage, report, nextPoll] = [ended, null, 0];
        figures.replaceChildren();
      }
      if (outage !== null && performance.now() >= nextPoll) void poll(outage);
      return report;
    },
  };
}
