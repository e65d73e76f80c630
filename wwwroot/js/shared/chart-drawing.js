// What uPlot does not draw: ranges, and the named moments, a line at its second and above the first plot of a site the word.
import { placed } from "./chart-marks.js";

/** Pixels above a plot that the words need. */
export const MARKS_ROOM = 26;
const GAP = 5, SIZE = 11, LEAD = 10;

/** u: the uPlot instance; marks: [{ word, second }], oldest first. */
export function drawMarks(u, colours, marks, withWords) {
  const { ctx, bbox } = u, ratio = globalThis.devicePixelRatio ?? 1;
  ctx.save();
  ctx.strokeStyle = colours.soft;
  ctx.fillStyle = colours.ink;
  ctx.lineWidth = ratio;
  ctx.font = `600 ${SIZE * ratio}px system-ui, sans-serif`;
  ctx.textAlign = "left";
  const places = marks.map(({ second }) => Math.round(u.valToPos(second, "x", true)) + 0.5);
  const widths = marks.map(({ word }) => ctx.measureText(word).width);
  const starts = placed(places, widths, bbox.left + bbox.width, GAP * ratio);
  marks.forEach(({ word }, i) => {
    ctx.beginPath();
    ctx.setLineDash([3 * ratio, 3 * ratio]);
    ctx.moveTo(places[i], bbox.top + bbox.height);
    ctx.lineTo(places[i], bbox.top);
    ctx.stroke();
    if (!withWords) return;
    // A word that had to step aside keeps a line to its moment.
    ctx.beginPath();
    ctx.setLineDash([]);
    ctx.moveTo(places[i], bbox.top);
    ctx.lineTo(Math.max(starts[i], Math.min(places[i], starts[i] + widths[i])), bbox.top - LEAD * ratio);
    ctx.stroke();
    ctx.fillText(word, starts[i], bbox.top - (LEAD + 3) * ratio);
  });
  ctx.restore();
}

/** A bar a second, from the first series to the second one: also a single second is seen. */
export function drawRanges(u, colours) {
  const { ctx, data: [at, low, high] } = u, least = 2 * (globalThis.devicePixelRatio ?? 1);
  ctx.save();
  ctx.fillStyle = colours.soft;
  at.forEach((second, i) => {
    if (low[i] === null || high[i] === null) return;
    const x = u.valToPos(second, "x", true), top = u.valToPos(high[i], "y", true);
    ctx.fillRect(x, top, Math.max(least, u.valToPos(second + 1, "x", true) - x), Math.max(least, u.valToPos(low[i], "y", true) - top));
  });
  ctx.restore();
}
