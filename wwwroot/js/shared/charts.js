// The live charts of the console. Asks for the seconds that are new once a second, while the page is looked at: the feed stays small for
// the room.
import { el, loadStyle, setText } from "./dom.js";
import { emptyData, extend } from "./chart-data.js";
import { createPlots } from "./chart-plots.js";
import { createChartTable } from "./chart-table.js";
import { rooted } from "./root.js";

const EVERY_MS = 1000, TABLE_EVERY_MS = 5000, LONGEST = 3600;
const MINUTES = [5, 15, 60];
const KEYS = [["ok", "200"], ["refused", "500"], ["silent", "504"], ["other", "429 and other"]];

/** onEvents(events, first): what happened, by the application's own record; first: it is what was before this page. */
export function createCharts({ onEvents = () => {} } = {}) {
  const span = el("select", { id: "chart-span" }, ...MINUTES.map((minutes) => el("option", { value: minutes }, `${minutes} min`)));
  const legend = el("p.legend.small", {}, ...KEYS.map(([key, word]) => el("span.key", { data: { key } }, word)));
  const note = el("p.soft.small", { hidden: true }), room = el("div");
  const table = createChartTable("Requests, latency and replication lag, 10 seconds per row");
  const details = el("details.chart-details", {}, el("summary", {}, "The charts as a table"), table.element);
  const element = el("section.charts", { "aria-labelledby": "charts-title" },
    el("div.charts-head", {}, el("h2", { id: "charts-title" }, "Charts"), el("label.small.soft", {}, "last ", span)),
    legend, note, room, details);
  let data = emptyData, plots = null, uPlot, event = 0, first = true, timer = 0, tabled = 0, range = null;

  async function ask() {
    clearTimeout(timer);
    if (document.visibilityState === "hidden") return;
    const last = data.at.at(-1);
    try {
      const from = last === undefined ? `minutes=${LONGEST / 60}` : `after=${last}`;
      const answer = await fetch(`${rooted("/api/v1/timeline")}?${from}&events=${event}`, { cache: "no-store" });
      if (answer.ok) hear(await answer.json());
    } catch {
      // The head of the page says that the application does not answer; the axis simply has a gap.
    }
    timer = setTimeout(ask, EVERY_MS);
  }

  function hear(answer) {
    if (answer.lastEvent < event) [event, data, first] = [0, emptyData, true];  // another start of the application counts anew
    data = extend(data, answer, LONGEST);
    event = Math.max(event, answer.lastEvent);
    if (answer.events.length > 0 || first) onEvents(answer.events, first);
    first = false;
    const now = Date.parse(answer.at) / 1000;
    range = [now - Number(span.value) * 60, now];
    draw();
  }

  function draw() {
    if (range === null) return;
    if (uPlot && plots === null && data.sites.length > 0) {
      plots = createPlots(uPlot, data.sites.map((site) => site.site));
      room.replaceChildren(plots.element);
    }
    plots?.draw(data, ...range);
    if (details.open && performance.now() - tabled > TABLE_EVERY_MS) showTable();
  }

  function showTable() {
    tabled = performance.now();
    if (range !== null) table.show(data, ...range);
  }

  details.addEventListener("toggle", () => { if (details.open) showTable(); });
  span.addEventListener("change", () => { if (range) range = [range[1] - Number(span.value) * 60, range[1]]; draw(); showTable(); });
  document.addEventListener("visibilitychange", ask);
  inSight(element).then(loadPlots).then((library) => {
    uPlot = library;
    note.hidden = library !== null;
    setText(note, library === null ? "The chart library is missing: npm did not restore it at build time. The table below has the figures." : "");
    legend.hidden = library === null;
    if (library === null) details.open = true;
    draw();
  });
  void ask();
  return { element };
}

/** Resolves when the reader is about to see the element: what draws the charts is the largest part of the console. */
function inSight(element) {
  return new Promise((done) => {
    const observer = new IntersectionObserver((entries) => {
      if (!entries.some((entry) => entry.isIntersecting)) return;
      observer.disconnect();
      done();
    }, { rootMargin: "50%" });
    observer.observe(element);
  });
}

/** uPlot and its style sheet; null where npm was not at hand at build. */
export async function loadPlots() {
  try {
    const { default: uPlot } = await import(rooted("/lib/uPlot.esm.js"));
    await loadStyle(rooted("/lib/uPlot.min.css"));
    return uPlot;
  } catch {
    return null;
  }
}
