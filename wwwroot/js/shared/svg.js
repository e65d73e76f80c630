// @ts-check
// Describes SVG as plain data and patches it into the page. Nodes are reused, so CSS transitions and animations keep running.
import { setText } from "./dom/text.js";
import { afterFontsLoad } from "./fonts.js";

/** @typedef {{ tag: string, attributes: Record<string, string | number>, children: (Shape | null)[] | string }} Shape */
/** @typedef {{ x: number, y: number, width: number, height: number }} Box */

const NAMESPACE = "http://www.w3.org/2000/svg";
/** A label shrinks this far to fit before it is shortened. */
const MIN_SHRINK = 0.72;
/** @type {CanvasRenderingContext2D | null} */
let ruler = null;

/**
 * A null child keeps its position, so that its siblings keep their nodes when it comes and goes.
 * @param {string} selector The tag and its classes: "rect.card".
 * @param {Shape["attributes"]} attributes
 * @param {...(Shape | null)} children
 * @returns {Shape}
 */
export function shape(selector, attributes = {}, ...children) {
  const [tag, ...classes] = selector.split(".");
  return { tag, attributes: classes.length > 0 ? { class: classes.join(" "), ...attributes } : attributes, children };
}

/**
 * Returns the first wording that fits `width`. The last one is shrunk, and then shortened in the middle, where names differ least.
 * @param {string | string[]} wordings Longest first.
 * @param {{ x: number, y: number, size: number, width?: number, anchor?: string, style?: string }} place `y` is the line's middle.
 * @returns {Shape}
 */
export function label(wordings, { x, y, size, width = Infinity, anchor = "start", style = "" }) {
  const all = [wordings].flat(), measure = (/** @type {string} */ text) => textWidth(text, size, style);
  const whole = all.find((one) => measure(one) <= width) ?? all[all.length - 1];
  const shrink = Math.max(MIN_SHRINK, Math.min(1, width / measure(whole)));
  let text = whole;
  for (let kept = whole.length - 2; kept > 1 && measure(text) * shrink > width + 1; kept--) {
    text = `${whole.slice(0, Math.ceil(kept / 2))}…${whole.slice(-Math.floor(kept / 2))}`;
  }
  const attributes = { class: style, x, y: y + 0.35 * size * shrink, "font-size": size * shrink, "text-anchor": anchor };
  return { tag: "text", attributes, children: text };
}

/**
 * A canvas cannot measure tabular figures, so a label must not have them in Inter, where they are wider.
 * @param {string} text
 * @param {number} size
 * @param {string} style The label's classes. "bold" and "code" change its width.
 */
export function textWidth(text, size, style = "") {
  ruler ??= /** @type {CanvasRenderingContext2D} */ (document.createElement("canvas").getContext("2d"));
  // The family is read each time, because a label that is measured in another font than the page's covers its neighbour.
  const family = getComputedStyle(document.documentElement).getPropertyValue(style.includes("code") ? "--mono" : "--font");
  ruler.font = `${style.includes("bold") ? 700 : 400} 100px ${family}`;
  return (ruler.measureText(text).width * size) / 100;
}

/**
 * Adds an SVG that fills `host`, and returns the function that draws into it. Screen readers get the sentences instead.
 * @param {HTMLElement} host
 * @param {string} name The class of the host.
 * @param {() => void} redraw It is called when the host is resized, and when the fonts have loaded.
 * @returns {(viewBox: string, shapes: (Shape | null)[], sentences: string[]) => void}
 */
export function createCanvas(host, name, redraw) {
  const svg = document.createElementNS(NAMESPACE, "svg"), list = document.createElement("ul");
  list.className = `${name}-text visually-hidden`;
  host.classList.add(name);
  host.append(svg, list);
  // Drawing may change the host's height, which must not happen inside the observer's callback.
  new ResizeObserver(() => requestAnimationFrame(redraw)).observe(host);
  afterFontsLoad(redraw);
  return (viewBox, shapes, sentences) => {
    patch(svg, shape("svg", { viewBox, "aria-hidden": "true" }, ...shapes));
    patch(list, { tag: "ul", attributes: { class: list.className }, children: sentences.map(listItem) });
  };
}

/** @param {string} sentence @returns {Shape} */
function listItem(sentence) {
  return { tag: "li", attributes: {}, children: sentence };
}

/**
 * @param {Element} node
 * @param {Shape} wanted
 */
function patch(node, { attributes, children }) {
  for (const name of node.getAttributeNames()) if (!(name in attributes)) node.removeAttribute(name);
  for (const [name, value] of Object.entries(attributes)) {
    const text = typeof value === "number" ? String(Math.round(value * 10) / 10) : value;
    if (node.getAttribute(name) !== text) node.setAttribute(name, text);
  }
  if (typeof children === "string") {
    setText(node, children);
    return;
  }
  while (node.children.length > children.length) node.lastElementChild?.remove();
  children.map((child) => child ?? shape("g")).forEach((child, i) => {
    const old = node.children[i], next = old?.localName === child.tag ? old : document.createElementNS(node.namespaceURI, child.tag);
    patch(next, child);
    if (!old) node.append(next);
    else if (old !== next) old.replaceWith(next);
  });
}
