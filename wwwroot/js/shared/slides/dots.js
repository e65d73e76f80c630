// @ts-check
// Draws a dot for each outcome, as large as the dots' box allows. A text beside them says the same in words.
import { el } from "../dom.js";
import { dotSizeOf } from "./model.js";

/** @param {string[]} outcomes @param {number} places The dots have the size at which this many would fit. */
export function drawDots(outcomes, places = outcomes.length) {
  const grid = el("div.slide-dots", { "aria-hidden": "true" }, ...outcomes.map((outcome) => el("i", { "data-outcome": outcome })));
  grid.style.setProperty("--dot", dotSizeOf(places));
  return el("div.slide-picture", {}, grid);
}
