// @ts-check
// The last screen of a replay. It has the takeaways and the figures, as the stage's closing screen has after a talk.
import { el } from "../shared/dom.js";
import { endingFigures } from "../shared/ending-figures.js";
import { drawFigure } from "../shared/ending.js";

/** @import { Report } from "../../../tests/checks/types/api.js" */

/** @param {HTMLElement} host @param {Report} report @param {string} cluster The cluster that the outage was in. */
export function drawClosing(host, report, cluster) {
  const takeaways = report.takeaways ?? [], figures = endingFigures(report, { cluster, beganAt: report.beganAt }, true) ?? [];
  host.replaceChildren(
    el("ol.takeaways", {}, ...takeaways.map((takeaway) => el("li", {}, takeaway))),
    el("ul.closing-figures", {}, ...figures.map(drawFigure)));
}
