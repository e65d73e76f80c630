// @ts-check
// The strip with the act's command. The server chooses its lines, and stage.css scales them to the strip.
import { el } from "../shared/dom.js";
import { recordText } from "../shared/dom/text.js";

/** @import { Feed } from "../../../tests/checks/types/api.js" */
/** @typedef {NonNullable<Feed["outage"]["command"]>} Lines */

/** @param {HTMLElement} host @param {Lines | null | undefined} lines */
export function showCommand(host, lines) {
  host.hidden = !lines;
  if (!lines || !recordText(host, JSON.stringify(lines))) return;
  const widths = lines.map(({ before, marked, after }) => before.length + marked.length + after.length);
  host.style.setProperty("--columns", String(Math.max(...widths)));
  host.style.setProperty("--rows", String(lines.length));
  host.replaceChildren(el("pre", {}, ...lines.map(drawLine)));
}

/** @param {Lines[number]} line */
function drawLine({ before, marked, after }) {
  return el("span", {}, before, marked ? el("mark", {}, marked) : null, after);
}
