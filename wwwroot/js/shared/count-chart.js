// @ts-check
// Each database's count of visits over time: the lines part while the link is cut, and meet at one total.
import { clockOf, listOf } from "./format.js";
import { createCanvas, label, shape, textWidth } from "./svg.js";

/** @import { Lesson } from "../../../tests/checks/types/api.js" */

/**
 * @param {HTMLElement} host The chart fills it, and uses its font size.
 * @param {Lesson} lesson
 */
export function drawCounts(host, { counts, figures, asAnnounced }) {
  const paint = createCanvas(host, "counts", draw);
  const first = counts[0], last = counts[counts.length - 1], cut = counts.filter(({ isCut }) => isCut);
  // The lesson's text describes this sample too.
  const apart = cut.at(-1) ?? last;
  const names = Object.keys(apart.visits).sort((a, b) => apart.visits[b] - apart.visits[a]);
  const values = counts.flatMap(({ visits }) => Object.values(visits)), low = Math.min(...values), high = Math.max(low + 1, ...values);
  const total = `${figures.find(({ id }) => id === "commonTotal")?.text} in ${names.length === 2 ? "both" : "all"}`;
  const sentence = `While the link was cut, the counts reached ${listOf(names.map((name) => `${apart.visits[name]} in ${name}`))}. `
    + `At the end, there were ${total}.`;

  function draw() {
    const { clientWidth: width, clientHeight: height } = host;
    if (width === 0) return;
    const size = Math.min(parseFloat(getComputedStyle(host).fontSize), width / 24);
    const top = 1.8 * size, bottom = height - 1.5 * size, right = width - size / 2;
    const xOf = (/** @type {number} */ seconds) => ((seconds - first.seconds) / (last.seconds - first.seconds || 1)) * right;
    const yOf = (/** @type {number} */ count) => bottom - ((count - low) / (high - low)) * (bottom - top);
    const lines = names.map((name, i) => shape(i === 0 ? "polyline" : "polyline.second", {
      points: counts.map(({ seconds, visits }) => `${xOf(seconds).toFixed(1)},${yOf(visits[name]).toFixed(1)}`).join(" "),
    }));

    const [cutFrom, cutTo] = [xOf((cut[0] ?? last).seconds), xOf(apart.seconds)];
    const labels = [
      label("link cut", { x: cutFrom + size / 2, y: 0.9 * size, size, style: "bold" }),
      nameLine(names[0], "bold", false),
      nameLine(names[names.length - 1], "bold second", true),
      label(asAnnounced ? total : "", { x: right, y: 0.9 * size, size, anchor: "end", style: "bold" }),
      label(clockOf(0), { x: 0, y: bottom + 0.9 * size, size, style: "soft" }),
      label(clockOf(last.seconds - first.seconds), { x: right, y: bottom + 0.9 * size, size, anchor: "end", style: "soft" }),
    ];
    const frame = [
      shape("rect.cut", { x: cutFrom, y: 0, width: cutTo - cutFrom, height: bottom }),
      shape("path.axis", { d: `M0 ${bottom} H${right}` }),
    ];
    paint(`0 0 ${width} ${height}`, [...frame, ...lines, ...labels], [sentence]);

    /**
     * Names a line at the end of the cut. A label below a rising line has to clear it at the label's left end.
     * @param {string} name
     * @param {string} style
     * @param {boolean} prefersBelow
     */
    function nameLine(name, style, prefersBelow) {
      const text = `${name}: ${apart.visits[name].toLocaleString("en")}`, x = cutTo - size / 2;
      const atLeftEnd = counts.findLast(({ seconds }) => xOf(seconds) <= x - textWidth(text, size, style)) ?? first;
      const below = yOf(atLeftEnd.visits[name]) + 0.8 * size, above = yOf(apart.visits[name]) - 0.8 * size;
      return label(text, { x, y: prefersBelow && below < bottom - size / 2 ? below : above, size, anchor: "end", style });
    }
  }
}
