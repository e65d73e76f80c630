// Shows the charts and events below the replay, up to its current position.
import { el, keyed } from "../shared/dom.js";
import { timeOfDay } from "../shared/format.js";
import { emptyData, extend } from "../shared/chart-data.js";
import { createPlots } from "../shared/chart-plots.js";
import { createChartTable } from "../shared/chart-table.js";
import { loadPlots } from "../shared/charts.js";
import { eventsAt } from "./replay-state.js";
import { spoken } from "../shared/timeline.js";

const MOST_EVENTS = 60;
/** The report has UTC, and readers compare the two. */
const IS_UTC = true;

/** Returns show(offset). */
export function createRecord({ charts, events }, { report, span }) {
  const data = extend(emptyData, report, Infinity), began = Date.parse(report.beganAt) / 1000;
  let offset = span.from, plots = null, drawn = null;

  function draw() {
    const second = Math.floor(began + offset);
    if (plots === null || second === drawn) return;
    drawn = second;
    plots.draw(data, began + span.from, began + span.to, began + offset);
  }

  function showEvents() {
    const seen = eventsAt(report, offset).map(spoken).filter(Boolean).slice(0, MOST_EVENTS);
    const byKey = new Map(seen.map((event) => [String(event.sequence), event]));
    keyed(events, [...byKey.keys()], (key) => createRow(byKey.get(key)));
  }

  async function prepare() {
    const uPlot = data.at.length > 0 ? (await loadPlots()).uPlot : null;
    const table = createChartTable("Requests, latency and replication lag of the run", IS_UTC);
    table.show(data, began + span.from, began + span.to);
    const details = el("details.chart-details", { open: uPlot === null }, el("summary", {}, "The whole run as a table"), table.element);
    plots = uPlot === null ? null : createPlots(uPlot, data.sites.map((site) => site.site), IS_UTC);
    charts.replaceChildren(...[plots?.element, details].filter(Boolean));
    draw();
  }

  void prepare();
  return (to) => {
    offset = to;
    draw();
    showEvents();
  };
}

function createRow({ at, cluster, text, state, by }) {
  const words = by ? `${text}, by ${by}` : text;
  return el("li", {}, el("time", { datetime: at }, timeOfDay(at, IS_UTC)), el("code", {}, cluster ?? ""),
    state ? el("span.state", { data: { state } }, words) : el("span", {}, words));
}
