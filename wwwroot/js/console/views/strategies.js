// @ts-check
// Shows the server's comparison of the routes to a broken database.
import { getJson } from "../../shared/api.js";
import { el, keyed, setText } from "../../shared/dom.js";
import { duration, latency, timeOfDay } from "../../shared/format.js";
import { pollWhileVisible } from "../../shared/visible-poll.js";

/** @import { Strategies, Strategy } from "../../../../tests/checks/types/api.js" */

const POLL_MS = 1000;
const COLUMNS = ["Served within 1\u00a0s", "Served late", "Failed", "Latency (p50)", "Time to fail (p50)", "Downtime", "Now"];
const EMPTY = "Nothing is measured yet. While a database is down for more than a few seconds, this view compares three kinds of client.";

export function createStrategies() {
  const title = el("h2", { id: "strategies-title" }), bars = el("tbody"), summary = el("p", {}, EMPTY), since = el("th", { scope: "col" });
  const titles = el("tr", {}, since,
    el("th", { scope: "col" }, "mostly got"), el("th", { scope: "col", colspan: 2 }, "median wait"), el("th", { scope: "col" }, "served"));
  const picture = el("table.waits", { hidden: true }, el("thead", {}, titles), bars);
  const body = el("tbody"), about = el("p.soft.small");
  const head = el("tr", {}, el("th", { scope: "col" }, "Route"), ...COLUMNS.map((column) => el("th.number", { scope: "col" }, column)));
  const table = el("details.chart-details", { hidden: true }, el("summary", {}, "All test requests, by route"), about,
    el("div.table-scroll", { tabindex: "0", role: "region", "aria-label": "Routes to testdb, compared" },
      el("table.routes-table", {}, el("thead", {}, head), body)));
  const element = el("section.record", { "aria-labelledby": "strategies-title" }, title, picture, summary, table);

  /** @param {Strategies["waits"]} waits */
  function showWaits(waits) {
    picture.hidden = !waits?.rows.length;
    setText(title, picture.hidden ? "Test clients" : `Test clients, during the outage in ${waits?.site}`);
    setText(summary, waits?.summary ?? EMPTY);
    if (!waits) return;
    setText(since, `test client, from ${timeOfDay(waits.since)}`);
    const longest = Math.max(...waits.rows.map(({ result }) => result.p50Ms));
    bars.replaceChildren(...waits.rows.map(({ client, result }) => el("tr", {},
      el("th", { scope: "row" }, client), el("td", {}, result.got), el("td", {}, result.wait),
      el("td", {}, drawBar(result.p50Ms / longest)), el("td", {}, `${result.served} of ${result.requests}`))));
  }

  showWaits(null);
  pollWhileVisible(element, async () => {
    const comparison = await getJson("/api/v1/strategies");
    if (comparison === null) return; // The last figures stay.
    const { strategies, waits, running } = comparison;
    showWaits(waits);
    table.hidden = strategies.length === 0;
    if (table.hidden) return;
    setText(head.lastChild, running ? "Now" : "At the end");
    setText(about, describe(comparison));
    keyed(body, strategies.map(({ name }) => name), createRow).forEach(({ node }, i) => {
      setText(node.cells[0].lastChild, strategies[i].what);
      cellsOf(strategies[i]).forEach((text, column) => setText(node.cells[column + 1], text));
    });
  }, POLL_MS);
  return element;
}

/** @param {number} share */
function drawBar(share) {
  const bar = el("div");
  bar.style.width = `${share * 100}%`;
  return bar;
}

/** @param {string} name */
function createRow(name) {
  return el("tr", {}, el("th", { scope: "row" }, el("code", {}, name), el("small")), ...COLUMNS.map(() => el("td.number")));
}

/** @param {Strategies} comparison */
function describe({ site, startedAt, endedAt, running }) {
  const period = running ? `since ${timeOfDay(startedAt)}` : `from ${timeOfDay(startedAt)} to ${timeOfDay(endedAt)}`;
  return `These were sent from ${site} ${period}, so they include the time around the outage.`;
}

/**
 * @param {Strategy} strategy
 * @returns {string[]} one text for each column
 */
export function cellsOf({ requests, failed, late, servedP50Ms, failedP50Ms, downtimeMs, down }) {
  if (requests === 0) return COLUMNS.map(() => "");
  const onTime = requests - failed - late;
  // Rounding down keeps a route with one failure from showing 100 %.
  const share = onTime === requests ? "100" : (Math.floor((onTime * 1000) / requests) / 10).toFixed(1);
  return [
    `${share} %`, String(late), `${failed} of ${requests}`, latency(servedP50Ms) || "–", latency(failedP50Ms) || "–",
    downtimeMs === null ? "none" : duration(downtimeMs), down ? "failing" : "serving",
  ];
}
