// What is charted of a site, top down: requests by what they got, latency, and how far the other sites are behind.
import { stacked } from "./chart-data.js";
import { striped } from "./chart-colours.js";
import { drawRanges } from "./chart-drawing.js";

const WHOLE = [1, 2, 5, 10, 20, 50, 100, 200, 500, 1000, 2000, 5000, 10_000];

/** scale, axis(colours) and series(uPlot, colours) as uPlot takes them; data(site): a column a series; more: drawn by our own hand. */
export const CHARTS = [
  {
    title: "Requests a second", height: 120, series: requests, data: (site) => stacked(site).reverse(),
    scale: { range: (_u, _min, max) => [0, Math.max(1, max ?? 1)] }, axis: () => ({ incrs: WHOLE }),
  },
  {
    title: "Latency, from p50 to p99", height: 96, series: unseen, data: (site) => [site.p50, site.p99], more: drawRanges,
    // The same for every site, so that they compare: a tenth of a millisecond to ten seconds.
    scale: { distr: 3, range: () => [0.1, 10_000] }, axis: decades,
  },
  {
    title: "Replication lag of the other sites", height: 72, series: line, data: (site) => [site.lagMs],
    scale: { range: (_u, _min, max) => [0, Math.max(10, (max ?? 0) * 1.1)] }, axis: () => ({ values: (_u, all) => all.map(time) }),
    none: "Unknown: this database does not report it.",
  },
];

function requests(uPlot, c) {
  const area = (fill) => ({ fill, stroke: "transparent", width: 0, points: { show: false }, paths: uPlot.paths.stepped({ align: 1 }) });
  return [area(c.ok), area(c.other), area(() => striped(c.silent, c.surface)), area(c.down)];
}

function line(_uPlot, c) {
  return [{ stroke: c.ink, width: 1.5, points: { show: false }, spanGaps: false }];
}

/** Two series that have a scale and are drawn by the chart's own hand. */
function unseen() {
  return [{ paths: () => null, points: { show: false } }, { paths: () => null, points: { show: false } }];
}

/** On a scale of powers the lines between them only fill the room. */
function decades(colours) {
  const filter = (_u, splits) => splits.map((value) => (Math.abs(Math.log10(value) % 1) < 1e-9 ? value : null));
  return { filter, grid: { stroke: colours.hairline, width: 1, filter }, values: (_u, all) => all.map(time) };
}

function time(ms) {
  if (ms === null) return "";
  return ms >= 1000 ? `${ms / 1000} s` : `${ms >= 1 ? Math.round(ms) : ms} ms`;
}
