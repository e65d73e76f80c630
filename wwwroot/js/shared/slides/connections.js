// @ts-check
// Draws where the connections lead: from the phones, through the Service, to a silent and a serving database. The server counts and
// words it. slides.css fits the drawing to its host, which needs a height.
import { el, sentence } from "../dom.js";
import { drawDots } from "./dots.js";

/** @import { Experiment } from "../../../../tests/checks/types/api.js" */
/** @typedef {NonNullable<Experiment["connections"]>} Connections */
/** @typedef {"stuck" | "hedged" | "served"} Kind */

const SVG = "http://www.w3.org/2000/svg";
/** The heights at which each line leaves the phones, crosses the Service and meets a database, in hundredths of the drawing's. */
const LEVELS = { stuck: [17, 44, 23], hedged: [29, 55, 70], served: [72, 66, 82] };
/** A few dots stay in rows of this length, so that their text stands right below them. */
const SHORTEST_ROW = 4;

/** @param {Connections} connections */
export function drawConnections({ service, stuck, served, hedging, silent, serving }) {
  /** @type {Kind[]} */
  const kinds = [];
  if (stuck) kinds.push("stuck");
  if (hedging) kinds.push("hedged");
  if (served) kinds.push("served");
  const hasDatabases = Boolean(silent && serving);
  // Both groups get dots of one size, so that their areas can be compared.
  const places = Math.max(stuck?.dots.length ?? 0, served?.dots.length ?? 0);
  const drawing = el("div.connections", { "data-hedged": Boolean(hedging), "data-ends-at-service": !hasDatabases },
    stuck ? drawPhones(stuck, "stuck", places) : null,
    served ? drawPhones(served, "served", places) : null,
    drawLines("in", kinds, ([phones, crossing]) => curve(phones, crossing)),
    el("p.connections-service", {}, el("b", {}, "Service"), " ", el("code", {}, service)),
    hasDatabases ? drawLines("through", kinds, ([, crossing]) => curve(crossing, crossing)) : null,
    hasDatabases ? drawLines("out", kinds, ([, crossing, database]) => curve(crossing, database)) : null,
    hedging ? el("p.connections-hedging", {}, hedging) : null,
    silent ? drawDatabase(silent, "Silent") : null,
    serving ? drawDatabase(serving, "Serving") : null);
  drawing.style.setProperty("--dot-rows", String(Math.ceil(places / SHORTEST_ROW)));
  return el("div.connections-frame", {}, drawing);
}

/** @param {NonNullable<Connections["stuck"]>} group @param {Kind} kind @param {number} places */
function drawPhones({ dots, text }, kind, places) {
  return el("div.connections-phones", { "data-line": kind }, drawDots(dots, places), el("p", {}, ...sentence(text)));
}

/** @param {NonNullable<Connections["silent"]>} database @param {"Silent" | "Serving"} tone */
function drawDatabase({ cluster, text }, tone) {
  const state = el("b", {}, el("i"), `${tone} database`);
  return el("p.connections-database", { "data-tone": tone }, state, " ", el("code", {}, cluster), " ", el("span", {}, text));
}

/**
 * Each stretch of the lines fills a column of the grid, so the lines meet the boxes at any size without a script.
 * @param {string} stretch
 * @param {Kind[]} kinds
 * @param {(levels: number[]) => string} pathOf
 */
function drawLines(stretch, kinds, pathOf) {
  const svg = createShape("svg", { viewBox: "0 0 100 100", preserveAspectRatio: "none", "aria-hidden": "true", "data-stretch": stretch });
  svg.append(...kinds.map((kind) => createShape("path", { d: pathOf(LEVELS[kind]), "data-line": kind })));
  return svg;
}

/** @param {number} from @param {number} to */
function curve(from, to) {
  return `M0 ${from}C50 ${from} 50 ${to} 100 ${to}`;
}

/** @param {string} tag @param {Record<string, string>} attributes */
function createShape(tag, attributes) {
  const node = document.createElementNS(SVG, tag);
  for (const [name, value] of Object.entries(attributes)) node.setAttribute(name, value);
  return node;
}
