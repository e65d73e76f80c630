// @ts-check
// Draws where the connections lead: from the phones, through the Service, to a silent and a serving database. The server counts and
// words it. slides.css fits the drawing to its host, which needs a height.
import { el, sentence } from "../dom.js";
import { drawDots } from "./dots.js";

/** @import { Experiment } from "../../../../tests/checks/types/api.js" */
/** @typedef {NonNullable<Experiment["connections"]>} Connections */

const FEW_DOTS = 20;

/** @param {Connections} connections */
export function drawConnections({ service, stuck, served, silent, serving }) {
  // Both groups get dots of one size, so that their areas can be compared. It stays the same while phones move between them.
  const places = (stuck?.dots.length ?? 0) + (served?.dots.length ?? 0), total = (stuck?.count ?? 0) + (served?.count ?? 0);
  const drawing = el("div.connections", { "data-ends-at-service": !(silent && serving), "data-few": places <= FEW_DOTS },
    ...(stuck ? drawLane(stuck, "stuck", places, total) : []),
    ...(served ? drawLane(served, "served", places, total) : []),
    el("p.connections-service", {}, el("b", {}, "Service"), " ", el("code", {}, service)),
    silent ? drawDatabase(silent, "Silent", "stuck") : null,
    serving ? drawDatabase(serving, "Serving", "served") : null);
  return el("div.connections-frame", {}, drawing);
}

/**
 * Returns a group's dots, the line that begins at them, and their label. The line is as thick as the group's share of the room.
 * @param {NonNullable<Connections["stuck"]>} group @param {"stuck" | "served"} lane @param {number} places @param {number} total
 */
function drawLane({ count, dots, text }, lane, places, total) {
  const line = el("i.connections-line", { "data-lane": lane });
  line.style.setProperty("--share", String(count / total));
  return [
    el("div.connections-phones", { "data-lane": lane }, drawDots(dots, places)),
    line,
    el("p.connections-label", { "data-lane": lane }, ...sentence(text)),
  ];
}

/** @param {NonNullable<Connections["silent"]>} database @param {"Silent" | "Serving"} tone @param {"stuck" | "served"} lane */
function drawDatabase({ cluster, text }, tone, lane) {
  const state = el("b", {}, el("i"), `${tone} database`), attributes = { "data-tone": tone, "data-lane": lane };
  return el("p.connections-database", attributes, state, " ", el("code", {}, cluster), " ", el("span", {}, text));
}
