// @ts-check
// The controls inside each card of the diagram: the link to the cluster's shop and, for a presenter, its buttons.
import { el, keyed, setText } from "../../shared/dom.js";
import { shopPath } from "../../shared/shop-frame.js";
import { setPress } from "../common/buttons.js";
import { controls } from "../common/connection.js";

/** @import { Action, Cluster, Feed } from "../../../../tests/checks/types/api.js" */

/** Each button keeps its place, and is disabled while the server offers none of its kinds. A reset is in the guide. */
const SLOTS = [
  { name: "Fail over", kinds: ["federate", "route"] },
  { name: "Repair", kinds: ["repair", "endFault"] },
  { name: "Break", kinds: ["break"] },
];

/** @param {Cluster["next"]} next @param {boolean} canFailOver @returns {{ name: string, action: Action | undefined }[]} */
export function buttonsOf(next, canFailOver) {
  const offered = next.action === null ? next.others : [next.action, ...next.others];
  return SLOTS.map(({ name, kinds }) => {
    const action = offered.find(({ request }) => kinds.includes(request.kind));
    return { name: action?.name ?? name, action };
  }).filter(({ name }) => canFailOver || name !== SLOTS[0].name);
}

/** @param {(action: Action) => unknown} onAction */
export function createClusterActions(onAction) {
  const element = el("div.cluster-actions");
  return {
    element,
    /** Lays each cluster's controls over its card. @param {import("../../shared/diagram/layout.js").Layout} layout @param {number} scale */
    align({ kind, places }, scale) {
      element.dataset.layout = kind;
      places.forEach(({ card, name: title }, i) => {
        const lengths = { ...card, title: title.y - card.y };
        for (const [name, units] of Object.entries(lengths)) element.children[i]?.style.setProperty(`--${name}`, `${units * scale}px`);
      });
      element.style.setProperty("--unit", `${scale}px`);
    },
    /** @param {Feed} feed @param {boolean} isPresenter */
    show({ clusters }, isPresenter) {
      keyed(element, clusters.map(({ name }) => name), createGroup).forEach(({ node: group }, i) => {
        const buttons = isPresenter ? buttonsOf(clusters[i].next, clusters.length > 1) : [];
        keyed(group.lastChild, Object.keys(buttons), () => el("button.button-quiet", { type: "button" })).forEach(({ node }, slot) => {
          const { name, action } = buttons[slot];
          setText(node, name);
          setPress(node, action && (() => onAction(action)));
        });
      });
    },
  };
}

/** @param {string} name */
function createGroup(name) {
  const link = el("a.quiet-link", { href: shopPath(name), target: "_blank", "aria-label": "Open shop" }, "Shop");
  return el("div", { role: "group", "aria-label": name }, link, controls("div"));
}
