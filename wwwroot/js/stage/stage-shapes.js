// The states as drawings that fill half a screen: one for each word of words.js.

const SVG = "http://www.w3.org/2000/svg";
const DRAWINGS = {
  Serving: ["circle", { cx: 10, cy: 10, r: 8, stroke: "none" }],
  Down: ["rect", { x: 2.5, y: 2.5, width: 15, height: 15, stroke: "none" }],
  Silent: ["path", { d: "M10 2l8 8-8 8-8-8z", fill: "none", "stroke-width": 2 }],
  Unknown: ["circle", { cx: 10, cy: 10, r: 7, fill: "none", "stroke-width": 1.6, "stroke-dasharray": "3 2" }],
};

/** A state this page has never heard of is drawn as unknown. */
export function drawnState(state) {
  const [name, attributes] = DRAWINGS[state] ?? DRAWINGS.Unknown;
  const drawing = make("svg", { viewBox: "0 0 20 20" });
  drawing.append(make(name, attributes));
  return drawing;
}

function make(name, attributes) {
  const node = document.createElementNS(SVG, name);
  for (const [key, value] of Object.entries(attributes)) node.setAttribute(key, value);
  return node;
}
