// @ts-check
// Names a page of the manual. DemoApp does not serve the manual, so there is no link.
import { el } from "../../shared/dom.js";

/** @param {string} file */
export function nameManualPage(file) {
  return el("p.small.soft", {}, "The page ", el("code", {}, `docs/${file}`), " has all that you need.");
}
