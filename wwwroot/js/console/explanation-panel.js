// @ts-check
// Shows what the selected act teaches, for a presenter to say or a learner to read.
import { el, setSentence, setText } from "../shared/dom.js";
import { incidentsAt } from "../shared/history.js";
import { liveHistory } from "../shared/live-history.js";
import { explain, observedFailure, requestedFailure } from "./explanations.js";

/** @import { Feed, OperationRequest } from "./types.js" */

/** @param {{ explanations: import("./explanations.js").Explanation[], onSelect: (act: string) => void }} options */
export function createExplanation({ explanations, onSelect }) {
  const title = el("h3"), text = el("p");
  const secondRound = el("button.button-quiet", { type: "button", onclick: () => onSelect("federate") }, "Second round: federate first");
  const element = el("section.act-explanation", { hidden: true }, title, text, secondRound);
  return {
    element,
    /**
     * @param {string} act
     * @param {Feed} feed
     * @param {OperationRequest | null} request What the act Break would start.
     */
    show(act, feed, request) {
      const chosen = requestedFailure(request, feed.clusters);
      const observed = observedFailure(feed.clusters, incidentsAt(liveHistory(feed), feed.clusters, Infinity));
      // Break explains its own button. The later acts explain what is going on.
      const shown = explain(act, act === "break" ? chosen : observed ?? chosen, feed.clusters, explanations);
      element.hidden = shown === null;
      secondRound.hidden = act !== "reset";
      setText(title, shown?.title ?? "");
      setSentence(text, shown?.text ?? "");
    },
  };
}
