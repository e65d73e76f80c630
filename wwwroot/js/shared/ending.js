// @ts-check
// The end of an outage, on the console and on the stage: the takeaways, and the figures from its report.
import { getReport } from "./api.js";
import { el, keyed, setNotice } from "./dom.js";
import { endingFigures } from "./ending-figures.js";

/** @import { Ending, Report } from "../../../tests/checks/types/api.js" */

const POLL_MS = 1000;
/** The place of the takeaway about calls (Takeaways.cs), which the measured wait belongs to. */
const ABOUT_CALLS = 1;

/** @param {import("./ending-figures.js").Figure} figure */
export function drawFigure({ text, label, isMain }) {
  return el(isMain ? "li.main" : "li", {}, el("b", {}, text), " ", label);
}

export function createEnding() {
  const takeaways = el("ol.takeaways"), figures = el("ul.closing-figures"), wait = el("small.measured");
  /** @type {Ending | null} */
  let ending = null;
  /** @type {Report | null} */
  let report = null;
  let nextPoll = 0;

  /** A run ends a few seconds after the repair, and its figures can change until then. @param {Ending} asked */
  async function poll(asked) {
    nextPoll = performance.now() + POLL_MS;
    const { ok, body } = await getReport(asked.report ?? "");
    if (asked.beganAt !== ending?.beganAt) return;
    const measured = ok ? endingFigures(body, asked) : null;
    if (!ok || measured === null) return figures.replaceChildren(el("li", {}, "No report of this outage is available."));
    figures.replaceChildren(...measured.map(drawFigure));
    report = body;
    if (report.status === "ended") nextPoll = Infinity;
  }

  return {
    takeaways,
    figures,
    /** Returns the outage's report once it has loaded. @param {Ending | null} current */
    show(current) {
      if (current?.beganAt !== ending?.beganAt) {
        [report, nextPoll] = [null, 0];
        figures.replaceChildren();
      }
      ending = current;
      const items = keyed(takeaways, ending?.takeaways ?? [], (takeaway) => el("li", {}, el("span", {}, takeaway)));
      const waits = report?.waits;
      setNotice(wait, waits?.rows?.length && waits.site === ending?.cluster ? waits.summary : "");
      items[ABOUT_CALLS]?.node.firstChild.append(wait);
      takeaways.hidden = takeaways.childElementCount === 0;
      if (ending !== null && performance.now() >= nextPoll) void poll(ending);
      return report;
    },
  };
}
