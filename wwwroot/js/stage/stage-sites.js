// The sites side by side, each filling its part of the screen with its state: on the stage and in a replay.
import { el, keyed, setText } from "../shared/dom.js";
import { drawnState } from "./stage-shapes.js";

const MOST_ABREAST = 3;

/** Six are three and three, not four and two. */
export function gridOf(count) {
  const rows = count > MOST_ABREAST ? 2 : 1;
  return { rows, columns: Math.ceil(count / rows) };
}

/** sites: [{ name, state, truth, behind, kubectl }] */
export function showSites(root, sites) {
  root.removeAttribute("aria-busy");
  Object.assign(root.dataset, gridOf(sites.length));
  keyed(root, sites.map((site) => site.name), makeSite).forEach(({ node }, i) => showSite(node, sites[i]));
}

function makeSite(name) {
  return el("section.site", { "aria-label": name }, el("h2", {}, name), el("div.site-shape", { "aria-hidden": "true" }),
    el("p.site-word", { role: "status" }), el("p.site-truth"), el("p.site-behind", {}, el("span"), el("code")));
}

function showSite(node, { state, truth, behind, kubectl }) {
  const [, shape, word, sentence, more] = node.children;
  if (node.dataset.state !== state) {
    node.dataset.state = state;
    shape.replaceChildren(drawnState(state));
  }
  setText(word, state);
  setText(sentence, truth);
  setText(more.firstChild, behind);
  setText(more.lastChild, kubectl);
}
