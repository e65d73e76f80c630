// @ts-check
// The kubectl lines of the current step. The break's line is the workshop's own, so it stays outside the fold where there is room.
import { el, setText } from "../../shared/dom.js";
import { showCopyLines } from "../common/copy-line.js";
import { kubectlSetupParts } from "../common/kubectl-setup.js";

/** @import { Feed, Guide } from "../../../../tests/checks/types/api.js" */

/** @param {string | undefined} kubeconfig How to point kubectl at the lab, as JSON. */
export function createCommands(kubeconfig) {
  const visible = el("div.copy-lines"), folded = el("div.copy-lines"), summary = el("summary");
  const setup = el("div.copy-lines.small", { hidden: !kubeconfig }, ...kubectlSetupParts(kubeconfig));
  const fold = el("details.fold", {}, summary, setup, folded), element = el("div.commands", { hidden: true }, visible, fold);
  return {
    element,
    /** @param {Feed} feed @param {Guide} guide @param {import("./model.js").GuideModel} model */
    show({ operations, outage }, { next, current }, { mode, isStrip }) {
      const isBreaking = operations.some(({ kind, status }) => kind === "break" && status === "running");
      const isBreak = current === "break" && (isBreaking || next.action?.request.kind === "break");
      const isOutside = isBreak && mode === "desk" && !isStrip;
      const lines = outage.screen === "Live" ? next.kubectl : [];
      const inFold = isOutside ? [] : lines;
      showCopyLines(visible, isOutside ? lines : [], "the kubectl equivalent", 1);
      showCopyLines(folded, inFold, "the command", Infinity);
      setText(summary, inFold.length === 0 ? "Connect kubectl" : "The same with kubectl");
      element.hidden = lines.length === 0 && !kubeconfig;
      fold.hidden = inFold.length === 0 && !kubeconfig;
    },
  };
}
