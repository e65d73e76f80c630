// @ts-check
// Draws a row for each team. A row keeps its nodes, so that a link keeps the focus while the clocks run.
import { el, keyed, setText } from "../shared/dom.js";
import { clockOf } from "../shared/format.js";

/** @import { Band, Progress, Team } from "./api.js" */

/** @type {Record<number, string>} */
const SHOP_STATES = { 200: "Serving", 500: "Down", 504: "Silent" };

/**
 * @param {HTMLElement} body
 * @param {Team[]} teams
 * @param {number} scaleSeconds
 */
export function drawRows(body, teams, scaleSeconds) {
  const rows = keyed(body, teams.map((team) => team.name), createRow);
  teams.forEach((team, index) => drawRow(rows[index].node, team, scaleSeconds));
}

/** @param {string} name */
function createRow(name) {
  return el("tr", {},
    el("th", { scope: "row" }, el("a", { target: "_blank", rel: "noopener", title: name }, name)),
    el("td.board-step", {}, el("span.board-pips", { role: "img" }), el("span.board-title")),
    el("td.number.board-time", {}, el("span"), el("span.visually-hidden", {}, " May need help.")),
    el("td", {}, el("span.state")),
    el("td.board-outage", {}, el("div.board-bands", { role: "img" })),
    el("td.number.board-downtime"),
    el("td.board-notes", {}, el("span")),
    el("td.board-message", { colspan: 6 }));
}

/**
 * @param {HTMLTableRowElement} row
 * @param {Team} team
 * @param {number} scaleSeconds
 */
function drawRow(row, team, scaleSeconds) {
  const find = (/** @type {string} */ selector) => /** @type {HTMLElement} */ (row.querySelector(selector));
  find("a").setAttribute("href", team.console);
  row.classList.toggle("board-stuck", team.mayNeedHelp);
  row.classList.toggle("board-gone", !team.reachable);
  if (!team.reachable || !team.progress) {
    setLongText(find(".board-message"), team.message ?? "");
    return;
  }

  const { outage, stepTitle, steps } = team.progress;
  drawPips(find(".board-pips"), steps);
  setText(find(".board-title"), team.startOver?.status === "running" ? "Starting over" : stepTitle);
  setText(find(".board-time span"), clockOf(Math.max(0, team.secondsOnStep ?? 0)));
  find(".state").dataset.state = SHOP_STATES[team.shopStatus ?? 0] ?? "Unknown";
  setText(find(".state"), String(team.shopStatus ?? "Unknown"));
  drawBands(find(".board-bands"), outage?.bands ?? [], scaleSeconds);
  setText(find(".board-downtime"), typeof outage?.downtimeSeconds === "number" ? clockOf(outage.downtimeSeconds) : "");
  setLongText(find(".board-notes span"), [team.message, team.drillSummary].filter(Boolean).join(" "));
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
  const nodes = keyed(pips, steps.map((step) => step.title), (title) => el("i", { title }));
  steps.forEach((step, index) => nodes[index].node.classList.toggle("done", step.isDone));
  pips.setAttribute("aria-label", `${steps.filter((step) => step.isDone).length} of ${steps.length} steps done`);
}

/**
 * @param {HTMLElement} track
 * @param {Band[]} bands
 * @param {number} scaleSeconds
 */
function drawBands(track, bands, scaleSeconds) {
  const nodes = keyed(track, bands.map((_, index) => String(index)), () => el("i"));
  const labels = bands.map((band) => `${band.state} for ${clockOf(band.to - band.from)}`);
  bands.forEach((band, index) => {
    const { node } = nodes[index];
    const from = Math.max(0, band.from);
    node.dataset.state = band.state;
    node.title = labels[index];
    node.style.left = `${(100 * from) / scaleSeconds}%`;
    node.style.width = `${(100 * Math.max(0, band.to - from)) / scaleSeconds}%`;
  });
  track.setAttribute("aria-label", labels.join(", ") || "No outage yet");
}
