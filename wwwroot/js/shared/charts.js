// @ts-check
// The console's live charts. They poll the timeline only while they are visible.
import { askAudience } from "./audience.js";
import { createPlots } from "./chart-plots.js";
import { createChartTable } from "./chart-table.js";
import { el, loadStyle, setNotice } from "./dom.js";
import { asset } from "./root.js";
import { pollWhileVisible } from "./visible-poll.js";

const POLL_MS = 1000, TABLE_REFRESH_MS = 5000, MIN_SPAN_SECONDS = 60;
const MINUTES = [5, 15, 60];
const LEGEND = { ok: "200", refused: "500", silent: "504", other: "429 and other" };
const LIBRARY = asset("/lib/uPlot.esm.js");

/** @param {ReturnType<typeof import("./timeline-client.js").createTimelineClient>} timeline */
export function createCharts(timeline) {
  const span = el("select", { id: "chart-span" }, ...MINUTES.map((minutes) => el("option", { value: minutes }, `${minutes} min`)));
  const legend = el("p.legend.small", {}, ...Object.entries(LEGEND).map(([key, text]) => el("span.key", { data: { key } }, text)));
  const host = el("div"), table = createChartTable("Requests, latency and replication lag, 10 seconds per row");
  const scope = el("p.soft.small");
  const details = el("details.chart-details", {}, el("summary", {}, "Show as a table"), table.element);
  const element = el("section.charts", { "aria-labelledby": "charts-title" },
    el("div.charts-head", {}, el("h2", { id: "charts-title" }, "Charts"), legend, el("label.small.soft", {}, "Last ", span)),
    el("p.soft.small", {}, "The built-in visitor checks every second what a request to the shop would get. It is not an attendee."),
    scope, host, details);
  /** @type {Awaited<ReturnType<typeof timeline.read>>} */
  let latest = null;
  /** @type {ReturnType<typeof createPlots> | null | undefined} */
  let plots; // This is undefined until the first data arrives, and null without the library.
  let tableShownAt = -Infinity;

  /** @param {boolean} refreshTable */
  function draw(refreshTable) {
    if (latest === null) return;
    // Soon after a start, the axis covers only the time for which there is data.
    const from = Math.max(latest.now - Number(span.value) * 60, Math.min(latest.data.at[0] ?? latest.now, latest.now - MIN_SPAN_SECONDS));
    plots?.draw(latest.data, from, latest.now);
    if (!details.open || !refreshTable) return;
    tableShownAt = performance.now();
    table.show(latest.data, from, latest.now);
  }

  /** uPlot is the largest part of the console, so it loads only when somebody opens the charts. @param {string[]} sites */
  async function createPlotsOrNote(sites) {
    const { uPlot, problem } = await loadPlots();
    plots = uPlot === null ? null : createPlots(uPlot, sites);
    host.replaceChildren(plots?.element ?? el("p.soft.small", {}, `${problem} The table below has the figures.`));
    legend.hidden = plots === null;
    details.open ||= plots === null;
  }

  details.addEventListener("toggle", () => draw(true));
  span.addEventListener("change", () => draw(true));
  pollWhileVisible(element, async () => {
    latest = await timeline.read() ?? latest;
    const replicas = (await askAudience())?.replicas ?? 1;
    setNotice(scope, replicas > 1 ? `These charts cover 1 of ${replicas} replicas. The report has the requests of all.` : "");
    if (plots === undefined && latest !== null) await createPlotsOrNote(latest.data.sites.map(({ site }) => site));
    draw(performance.now() - tableShownAt > TABLE_REFRESH_MS);
  }, POLL_MS);
  return element;
}

/** Loads uPlot and its style sheet. If that fails, uPlot is null and problem says why. */
export async function loadPlots() {
  try {
    const { default: uPlot } = await import(LIBRARY);
    await loadStyle(asset("/lib/uPlot.min.css"));
    return { uPlot, problem: null };
  } catch (error) {
    const isMissing = await fetch(LIBRARY, { method: "HEAD" }).then(({ status }) => status === 404, () => false);
    const problem = isMissing
      ? "The chart library is missing, because npm did not restore it at build time."
      : `The chart library did not load (${error}). Reload the page to try again.`;
    return { uPlot: null, problem };
  }
}
