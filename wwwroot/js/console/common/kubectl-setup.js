// @ts-check
// How to point kubectl at the lab. The server chooses the steps, in KubectlSetup.cs.
import { el } from "../../shared/dom.js";
import { showCopyLines } from "./copy-line.js";

/** @typedef {{ download: string | null, steps: { text: string, command: string | null }[] }} KubectlSetup */

/**
 * @param {string | undefined} json The page's data attribute, which is empty if the reader gets no steps.
 * @returns {HTMLElement[]}
 */
export function kubectlSetupParts(json) {
  if (!json) return [];
  const { download, steps } = /** @type {KubectlSetup} */ (JSON.parse(json));
  const parts = download ? [el("p", {}, el("a", { href: download }, "Download the kubeconfig"))] : [];
  for (const { text, command } of steps) {
    parts.push(el("p.soft", {}, text));
    if (!command) continue;
    const line = el("div.copy-lines");
    showCopyLines(line, [command], "the command");
    parts.push(line);
  }
  return parts;
}
