// The charts as a table: the same figures in words, for those who do not see the charts or do not have them.
import { el } from "./dom.js";
import { timeOfDay } from "./format.js";
import { binned, toldOf, windowOf, wordsOf } from "./chart-data.js";

const WIDTH = 10;
const HEADS = [
  ["visitor", "built-in visitor"], ["ok", "200"], ["refused", "500"], ["silent", "504"], ["busy", "429"], ["other", "other"],
  ["p50", "p50 ms"], ["p99", "p99 ms"], ["lagMs", "lag ms"], ["backlog", "backlog"],
];

export function createChartTable(label, isUtc = false) {
  const body = el("tbody"), head = el("thead");
  const table = el("table.chart-table", {}, el("caption.visually-hidden", {}, label), head, body);
  const element = el("div.table-scroll.chart-table-room", { tabindex: "0", role: "region", "aria-label": label }, table);
  let named = "";

  function show(data, from, to) {
    const seen = windowOf(data, from, to);
    heads(seen.sites.map((site) => site.site));
    body.replaceChildren(...binned(seen, WIDTH).map((row) => el("tr", {},
      el("th", { scope: "row" }, timeOfDay(new Date(row.from * 1000).toISOString(), isUtc)),
      ...row.sites.flatMap((site) => HEADS.map(([name]) => el("td.number", {}, cell(site[name])))),
      el("td.chart-said", {}, toldOf(data.events, row.from, row.from + WIDTH).map(wordsOf).join("; ")))));
  }

  function heads(sites) {
    if (named === sites.join()) return;
    named = sites.join();
    const columns = sites.flatMap(() => HEADS.map(([, word]) => el("th.number", { scope: "col" }, word)));
    head.replaceChildren(
      el("tr", {}, el("td"), ...sites.map((site) => el("th", { scope: "colgroup", colspan: HEADS.length }, site)), el("td")),
      el("tr", {}, el("th", { scope: "col" }, `${WIDTH} s from`), ...columns, el("th", { scope: "col" }, "events")));
  }

  return { element, show };
}

/** Nothing seen is a dash: a 0 is a figure. */
function cell(value) {
  if (value === null || value === undefined) return "–";
  return Number.isInteger(value) ? String(value) : value.toFixed(1);
}
