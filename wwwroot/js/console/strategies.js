// @ts-check
// Shows the server's comparison of the routes to a broken database.
import { getJson } from "../shared/api.js";
import { el, keyed, setText } from "../shared/dom.js";
import { duration, latency, timeOfDay } from "../shared/format.js";
import { pollWhileVisible } from "../shared/visible-poll.js";

/** @import { Strategies, Strategy } from "../../../tests/checks/types/api.js" */

const POLL_MS = 1000;
const COLUMNS = ["Served within 1\u00a0s", "Served late", "Failed", "Latency (p50)", "Time to fail (p50)", "Downtime", "Now"];
const EMPTY = "No comparison yet. The next break starts one: the same requests via each route, and via a client with default settings.";
const NOTE = "Without failover, testdb and the library defaults lose about the same requests. "
  + "The difference is the wait: the shop's routes fail fast, and the default client queues requests until they time out.";

export function createStrategies() {
  const body = el("tbody"), about = el("p.soft.small", {}, EMPTY);
  const head = el("tr", {}, el("th", { scope: "col" }, "Route"), ...COLUMNS.map((column) => el("th.number", { scope: "col" }, column)));
  const table = el("div.table-scroll", { tabindex: "0", role: "region", "aria-label": "Routes to testdb, compared", hidden: true },
    el("table.routes-table", {}, el("thead", {}, head), body));
  const element = el("section.record", { "aria-labelledby": "strategies-title" },
    el("h2", { id: "strategies-title" }, "Routes compared"), about, table);

  pollWhileVisible(element, async () => {
    const comparison = await getJson("/api/v1/strategies");
    if (comparison === null) return; // The last table stays.
    const { strategies } = comparison;
    table.hidden = strategies.length === 0;
    setText(about, table.hidden ? EMPTY : `${describe(comparison)} ${NOTE}`);
    keyed(body, strategies.map(({ name }) => name), createRow).forEach(({ node }, i) => {
      setText(node.cells[0].lastChild, strategies[i].what);
      cellsOf(strategies[i]).forEach((text, column) => setText(node.cells[column + 1], text));
    });
  }, POLL_MS);
  return element;
}

/** @param {string} name */
function createRow(name) {
  return el("tr", {}, el("th", { scope: "row" }, el("code", {}, name), el("small")), ...COLUMNS.map(() => el("td.number")));
}

/** @param {Strategies} comparison */
function describe({ site, startedAt, endedAt, running }) {
  const period = running ? `since ${timeOfDay(startedAt)}` : `from ${timeOfDay(startedAt)} to ${timeOfDay(endedAt)}`;
  return `Test requests from ${site} ${period}, at the same rate on each route.`;
}

/**
 * @param {Strategy} strategy
 * @returns {string[]} one text for each column
 */
export function cellsOf({ requests, failed, late, servedP50Ms, failedP50Ms, outageMs, down }) {
  if (requests === 0) return COLUMNS.map(() => "");
  const onTime = requests - failed - late;
  // Rounding down keeps a route with one failure from showing 100 %.
  const share = onTime === requests ? "100" : (Math.floor((onTime * 1000) / requests) / 10).toFixed(1);
  return [
    `${share} %`, String(late), `${failed} of ${requests}`, latency(servedP50Ms) || "–", latency(failedP50Ms) || "–",
    outageMs === null ? "none" : duration(outageMs), down ? "failing" : "serving",
  ];
}
