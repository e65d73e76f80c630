// @ts-check
// The end of an outage, on the console and on the stage: the takeaways, and the figures from its report.
import { getReport } from "./api.js";
import { el, keyed } from "./dom.js";
import { endingFigures } from "./ending-figures.js";

/** @import { Ending, Report } from "../../../tests/checks/types/api.js" */

const POLL_MS = 1000;

/** @param {import("./ending-figures.js").Figure} figure */
export function drawFigure({ text, label }) {
  return el("li", {}, el("b", {}, text), " ", label);
}

/** Returns the measured sentence about waits, or "" if this outage has none. @param {Report | null} report @param {Ending} ending */
export function waitSentence(report, ending) {
  const waits = report?.waits;
  return waits?.site === ending.cluster ? waits.timeoutSummary ?? "" : "";
}

export function createEnding({ standsAlone = false } = {}) {
  const takeaways = el("ol.takeaways"), figures = el("ul.closing-figures");
  const missing = el("li", {}, "No report of this outage is available.");
  /** @type {Ending | null} */
  let ending = null;
  /** @type {Report | null} */
  let report = null;
  let nextPoll = 0, misses = 0;

  /** A run ends a few seconds after the repair, and its figures can change until then. @param {Ending} asked */
  async function poll(asked) {
    nextPoll = performance.now() + POLL_MS;
    const { ok, status, body } = await getReport(asked.report ?? "");
    if (asked.beganAt !== ending?.beganAt) return;
    const measured = ok ? endingFigures(body, asked, standsAlone) : null;
    if (!ok || measured === null) {
      // A missing report may still be written, but that gets less likely. A request that failed says nothing about the report.
      if (ok || status === 404) nextPoll = performance.now() + POLL_MS * 2 ** misses++;
      figures.replaceChildren(missing);
      return;
    }
    figures.replaceChildren(...measured.map(drawFigure));
    report = body;
    if (report.status === "ended") nextPoll = Infinity;
  }

  return {
    takeaways,
    figures,
    lacksReport: () => missing.parentElement !== null,
    /** Returns the outage's report once it has loaded. @param {Ending | null} current */
    show(current) {
      if (current?.beganAt !== ending?.beganAt) {
        [report, nextPoll, misses] = [null, 0, 0];
        figures.replaceChildren();
      }
      ending = current;
      keyed(takeaways, ending?.takeaways ?? [], (takeaway) => el("li", {}, takeaway));
      takeaways.hidden = takeaways.childElementCount === 0;
      if (ending !== null && performance.now() >= nextPoll) void poll(ending);
      return report;
    },
  };
}
