// @ts-check
// The debrief of a drill that is over.
import { showCopyLines } from "../console/common/copy-line.js";
import { el, sentence } from "../shared/dom.js";
import { clockOf } from "../shared/format.js";
import { outcomeOf } from "./drill-words.js";

/** @import { Debrief } from "../../../tests/checks/types/api.js" */

/** @param {string[]} commands */
export function commandList(commands) {
  const list = el("div.copy-lines");
  // The console folds a long list, but a learner needs to see each command.
  for (const command of commands) showCopyLines(list.appendChild(el("div")), [command], "the command");
  return list;
}

/** @param {Debrief} debrief @returns {HTMLElement[]} */
export function debriefParts(debrief) {
  const events = debrief.events.map(({ seconds, kind, cluster, text }) =>
    el("li", { data: { kind } }, el("span.soft", {}, clockOf(seconds)),
      el("span", {}, ...sentence(cluster ? `${cluster}: ${text}` : text))));
  const findings = debrief.findings.map(({ team, verdict, cluster, text }) =>
    el("li", {}, el("b", {}, el("bdi", {}, team), `: ${verdict}. `), `${cluster}, `, el("bdi", {}, text)));
  return [
    part("Outcome", ...outcomeOf(debrief).map(paragraph)),
    part("Cause", paragraph(debrief.cause)),
    part("In production", paragraph(debrief.lesson)),
    part("Shortest fix", commandList(debrief.fix)),
    part("What happened", el("ol.drill-events", {}, ...events)),
    ...(findings.length > 0 ? [part("Findings", el("ul.drill-findings", {}, ...findings))] : []),
  ];
}

/** @param {string} title @param {HTMLElement[]} content */
function part(title, ...content) {
  return el("section", {}, el("h3", {}, title), ...content);
}

/** @param {string} text */
function paragraph(text) {
  return el("p", {}, ...sentence(text));
}
