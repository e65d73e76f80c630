// @ts-check
// The forms for everything that the guide does not offer. They open only when asked, and start from their defaults each time.
import { TITLES } from "../../shared/acts.js";
import { el, setSentence } from "../../shared/dom.js";
import { createTabs } from "../common/tabs.js";
import { createActPanel } from "./act-panel.js";
import { explain, observedFailure, requestedFailure } from "./explanations.js";

/** @import { Feed } from "../../../../tests/checks/types/api.js" */

const TABS = { break: TITLES.break, federate: TITLES.federate, repair: TITLES.repair, reset: TITLES.reset, healthy: "Scale" };

/** @param {{ explanations: import("./explanations.js").Explanation[] }} options */
export function createOtherActions({ explanations }) {
  const tabs = el("div.tabs", { role: "tablist", "aria-label": "Operations" }, ...Object.entries(TABS).map(([act, title]) =>
    el("button", { type: "button", role: "tab", id: `act-${act}`, name: act }, title)));
  const select = createTabs(tabs, onSelect), body = el("div"), explanation = el("p.small");
  const teaches = el("details.fold", {}, el("summary", {}, "What this teaches"), explanation);
  const panel = el("div.act-body", { role: "tabpanel", onchange: render }, body, teaches);
  const element = el("div.guide-panel.other-actions", { hidden: true }, tabs, panel);
  /** @type {ReturnType<typeof createActPanel> | null} */
  let form = null;
  /** @type {Feed} */
  let feed;
  let selected = "";

  /** @param {string} act */
  function onSelect(act) {
    selected = act;
    form = createActPanel(act);
    body.replaceChildren(form.element);
    panel.setAttribute("aria-labelledby", `act-${act}`);
    render();
  }

  function render() {
    // The controls can be ready before the first snapshot.
    if (form === null || feed === undefined) return;
    form.show(feed);
    // Break explains its own button. The remedies explain what is going on.
    const failure = selected === "break" ? requestedFailure(form.request(), feed.clusters) : observedFailure(feed);
    setSentence(explanation, explain(selected, failure, feed.clusters, explanations));
    teaches.hidden = explanation.textContent === "";
  }

  return {
    element,
    /** @param {boolean} isOpen */
    setOpen(isOpen) {
      if (isOpen === !element.hidden) return;
      element.hidden = !isOpen;
      if (isOpen) return select("break");
      form = null;
      body.replaceChildren();
    },
    /** @param {Feed} next */
    show(next) {
      feed = next;
      render();
    },
  };
}
