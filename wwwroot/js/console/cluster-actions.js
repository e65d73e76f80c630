// @ts-check
// Under each cluster of the diagram: the link to its shop and, for a presenter, its next action.
import { el, keyed, setText } from "../shared/dom.js";
import { shopPath } from "../shared/shop-frame.js";
import { isTold } from "../shared/story.js";
import { controls } from "./connection.js";
import { nextActions } from "./next-actions.js";

/** @import { Action } from "./next-actions.js" */

/** @param {HTMLElement} host @param {(action: Action, cluster: string) => void} onAction */
export function createClusterActions(host, onAction) {
  return {
    /** @param {import("./types.js").Feed} feed @param {boolean} isPresenter */
    show(feed, isPresenter) {
      const rows = keyed(host, feed.clusters.map(({ name }) => name), createRow);
      const offers = feed.clusters.map((cluster) => (isPresenter ? nextActions(cluster, feed) : { actions: [], hint: "" }));
      // A screen has one filled button. During a story, that is the story's.
      const due = feed.operations.some(isTold) ? null : offers.find((offer) => offer.isDue)?.actions[0];
      offers.forEach(({ actions, hint }, i) => {
        const row = rows[i].node, labels = actions.map(({ label }) => label);
        const buttons = keyed(row.querySelector(".controls"), labels, (label) =>
          createButton(label, () => onAction(actions[labels.indexOf(label)], feed.clusters[i].name)));
        buttons.forEach(({ node }, n) => { node.className = actions[n] === due ? "button" : "button-quiet"; });
        row.toggleAttribute("data-presenter", isPresenter);
        setText(row.querySelector("p"), hint);
      });
    },
  };
}

/** @param {string} label @param {() => void} onPress */
function createButton(label, onPress) {
  // The next action takes this button's place, so the second click of a double click must not count.
  const onclick = (/** @type {MouseEvent} */ event) => { if (event.detail <= 1) onPress(); };
  return el("button", { type: "button", onclick }, label);
}

/** @param {string} name */
function createRow(name) {
  return el("div", { role: "group", "aria-label": name },
    el("code", { title: name }, name), el("a", { href: shopPath(name), target: "_blank" }, "Open shop"), controls("div"), el("p.soft"));
}
