// @ts-check
// What a team's guide says besides its step: what was predicted and what happened, and what the step still lacks.
import { el, setNotice, setSentence } from "../../shared/dom.js";
import { showCopyLines } from "../common/copy-line.js";

/** @import { TeamControls } from "./team-model.js" */

export function createRecap() {
  const predicted = el("strong"), text = el("span"), command = el("div.copy-lines");
  const element = el("div.team-recap.small", { hidden: true }, el("p", {}, predicted, text), command);
  return {
    element,
    /** @param {TeamControls["recap"]} recap */
    show(recap) {
      element.hidden = !recap;
      if (!recap) return;
      setNotice(predicted, recap.predicted && `You predicted: ${recap.predicted}. `);
      setSentence(text, recap.text);
      showCopyLines(command, recap.command === null ? [] : [recap.command], "the command that asks the database");
    },
  };
}

export function createFeedback() {
  const text = el("span"), sentence = el("p", {}, el("strong", {}, "Not yet. "), text), command = el("div.copy-lines");
  const fold = el("details.fold", {}, el("summary", {}, "Show the fix"), command), box = el("div", { hidden: true }, sentence, fold);
  return {
    // A screen reader announces only what appears in a region that was there before.
    element: el("div.team-feedback", { role: "status" }, box),
    /** @param {TeamControls["feedback"]} feedback */
    show(feedback) {
      box.hidden = !feedback;
      if (!feedback) {
        // The team may want to find the next fix itself.
        fold.removeAttribute("open");
        return;
      }
      setSentence(text, feedback.text);
      fold.hidden = feedback.command === null;
      showCopyLines(command, feedback.command === null ? [] : [feedback.command], "the fix");
    },
  };
}
