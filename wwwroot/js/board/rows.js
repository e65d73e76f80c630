// @ts-check
// Draws a row for each team. A row keeps its nodes, so that a link keeps the focus while the clocks run.
import { el, keyed, setText } from "../shared/dom.js";
import { clockOf } from "../shared/format.js";

/** @import { Band, Outage, Progress, Team } from "./api.js" */

/** @type {Record<number, string>} */
const SHOP_STATES = { 200: "Serving", 500: "Down", 504: "Silent" };

/** The table's head has this key, which is no team's name. */
const HEAD = "";

/**
 * @param {HTMLElement} table
 * @param {Team[]} teams
 * @param {number} scaleSeconds
 */
export function drawRows(table, teams, scaleSeconds) {
  const [, ...rows] = keyed(table, [HEAD, ...teams.map((team) => team.name)], createRow);
  teams.forEach((team, index) => drawRow(rows[index].node, team, scaleSeconds));
}

/**
 * A team has a row group, so that one outline takes in its line of feedback too.
 * @param {string} name
 */
function createRow(name) {
  const figures = el("tr.board-figures", {},
    el("th", { scope: "row" }, el("a", { target: "_blank", rel: "noopener", title: name }, name)),
    el("td.board-step", {}, el("span.board-pips", { role: "img" }), el("span.board-title")),
    el("td.number.board-time", {}, el("span.board-clock"), el("span.visually-hidden", {}, " May need help.")),
    el("td.board-shop", {}, el("span.state")),
    el("td.board-message", {}, el("span")),
    el("td.board-outage", {}, el("div.board-track", { role: "img" }, el("div.board-bands"), el("div.board-annotations"))),
    el("td.number.board-downtime", {}, el("span.board-clock")),
    el("td.board-notes", {}, el("span")));
  return el("tbody", {}, figures, el("tr.board-feedback", {}, el("td"), el("td", { colspan: 6 })));
}

/**
 * @param {HTMLElement} row
 * @param {Team} team
 * @param {number} scaleSeconds
 */
function drawRow(row, team, scaleSeconds) {
  const find = (/** @type {string} */ selector) => /** @type {HTMLElement} */ (row.querySelector(selector));
  find("a").setAttribute("href", team.console);
  row.classList.toggle("board-stuck", team.mayNeedHelp);
  row.classList.toggle("board-gone", team.isGone);
  row.classList.toggle("board-unreachable", !team.reachable);
  row.classList.toggle("board-has-results", team.showsResults);
  row.classList.toggle("board-has-feedback", Boolean(team.feedback));
  setLongText(find(".board-feedback [colspan]"), team.feedback ?? "");
  // The message takes the place of the step, its clock and the shop, and also that of the results if there are none.
  find(".board-message").setAttribute("colspan", team.showsResults ? "3" : "6");
  setLongText(find(".board-message span"), team.reachable ? "" : team.note);
  if (!team.progress) return;

  const outage = team.showsOutage ? team.progress.outage : null;
  drawPips(find(".board-pips"), team.progress.steps);
  setLongText(find(".board-title"), team.stepTitle ?? "");
  setClock(find(".board-time .board-clock"), team.secondsOnStep);
  find(".state").dataset.state = SHOP_STATES[team.shopStatus ?? 0] ?? "Unknown";
  setText(find(".state"), String(team.shopStatus ?? "Unknown"));
  drawOutage(find(".board-track"), outage, scaleSeconds);
  setClock(find(".board-downtime .board-clock"), outage?.downtimeSeconds ?? null);
  setLongText(find(".board-notes span"), team.reachable ? team.note : team.results);
}

/**
 * @param {HTMLElement} cell
 * @param {number | null} seconds
 */
function setClock(cell, seconds) {
  setText(cell, seconds === null ? "" : clockOf(seconds));
}

/**
 * A cell may cut its text off, so the tooltip has all of it.
 * @param {HTMLElement} cell
 * @param {string} text
 */
function setLongText(cell, text) {
  setText(cell, text);
  cell.title = text;
}

/**
 * @param {HTMLElement} pips
 * @param {Progress["steps"]} steps
 */
function drawPips(pips, steps) {
  const nodes = keyed(pips, steps.map((_, index) => String(index)), () => el("i"));
  steps.forEach((step, index) => {
    const { node } = nodes[index];
    node.title = step.title;
    node.classList.toggle("done", step.isDone);
  });
  pips.setAttribute("aria-label", `${steps.filter((step) => step.isDone).length} of ${steps.length} done`);
}

/**
 * @param {HTMLElement} track
 * @param {Outage | null} outage
 * @param {number} scaleSeconds
 */
function drawOutage(track, outage, scaleSeconds) {
  const bands = outage?.bands ?? [];
  const [bandLayer, upperLayer] = /** @type {HTMLElement[]} */ ([...track.children]);
  const labels = [...drawBands(bandLayer, bands, scaleSeconds), ...drawAnnotations(upperLayer, outage, scaleSeconds)];
  track.classList.toggle("board-cut", bands.some((band) => band.to > scaleSeconds));
  track.setAttribute("aria-label", labels.join(", ") || "No outage");
}

/**
 * @param {HTMLElement} layer
 * @param {Band[]} bands
 * @param {number} scaleSeconds
 * @returns {string[]} The bands in words.
 */
function drawBands(layer, bands, scaleSeconds) {
  const nodes = keyed(layer, bands.map((_, index) => String(index)), () => el("i"));
  return bands.map((band, index) => {
    const { node } = nodes[index];
    node.dataset.state = band.state;
    node.title = `${band.state} for ${clockOf(band.to - band.from)}`;
    node.style.left = `${(100 * band.from) / scaleSeconds}%`;
    node.style.width = `${(100 * Math.max(0, band.to - band.from)) / scaleSeconds}%`;
    return node.title;
  });
}

/**
 * @param {HTMLElement} layer
 * @param {Outage | null} outage
 * @param {number} scaleSeconds
 * @returns {string[]} The annotations in words.
 */
function drawAnnotations(layer, outage, scaleSeconds) {
  const annotations = Object.entries({ failover: outage?.failoverSeconds, repair: outage?.repairSeconds })
    .flatMap(([name, seconds]) => (typeof seconds === "number" ? [{ name, seconds }] : []));
  const nodes = keyed(layer, annotations.map(({ name }) => name), (name) => el("b", { "data-annotation": name }));
  return annotations.map(({ name, seconds }, index) => {
    const { node } = nodes[index];
    node.hidden = seconds < 0 || seconds > scaleSeconds;
    node.title = `${name} after ${clockOf(seconds)}`;
    node.style.left = `${(100 * seconds) / scaleSeconds}%`;
    return node.title;
  });
}
