// @ts-check
// Decides the guide's open panel, whether it is a strip, and its one filled button. Pure.

/** @import { Panel } from "./choices.js" */
/**
 * On top, the guide is a strip with only the open entry, until a panel is opened.
 * @typedef {{ panel: Panel | null, isStrip: boolean, filled: Filled | null }} Layout
 * @typedef {"next" | "experiment" | "takeHome" | "form" | "rehearse" | "talk" | "dialog" | "finding" | "signIn"} Filled
 */

/** @type {Record<Panel, Filled | null>} */
const FILLED_IN_PANEL = { more: null, other: "form", present: "rehearse", checklist: "talk", teach: null, test: null };

/**
 * @param {{ hiddenMode?: boolean }} feed
 * @param {import("./model.js").Browser} browser
 * @param {boolean} hasButton
 * @param {Filled} button Which of the guide's buttons is the filled one, unless a panel or a dialog has it.
 * @returns {Layout}
 */
export function layoutOf({ hiddenMode }, { choices, isPresenter, isOnTop }, hasButton, button = "next") {
  if (!isPresenter) return { panel: null, isStrip: isOnTop, filled: hiddenMode ? "finding" : "signIn" };
  const panel = choices.panel === "more" && !isOnTop ? null : choices.panel;
  const filled = (panel && FILLED_IN_PANEL[panel]) ?? (hasButton ? button : null);
  return { panel, isStrip: isOnTop && panel === null, filled: choices.hasDialog ? "dialog" : filled };
}
