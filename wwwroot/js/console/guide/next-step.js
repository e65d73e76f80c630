// @ts-check
// The guide's button, with the clicker's cue and the progress of what the button has started.
import { el, mark, setNotice, setSentence } from "../../shared/dom.js";
import { setFilled, setPress } from "../common/buttons.js";
import { controls } from "../common/connection.js";
import { limitNote, showSteps } from "../operations/operations.js";
import { createResultLine } from "../operations/result-line.js";

/** @import { GuideModel, Press } from "./model.js" */

/** An error is about one press. If DemoApp stays away, the console's banner says so. */
const ERROR_MS = 5000;

/** @param {{ onPress: (press: Press) => unknown }} options */
export function createNextStep({ onPress }) {
  const label = el("span"), button = el("button.guide-button", { type: "button" }, label);
  const again = el("button.button-quiet", { type: "button" }, "Play it again");
  const buttons = controls("div.guide-next", button, again, el("p.talk-offline", {}, "The talk continues when DemoApp is back."));
  const cue = el("p.talk-instruction"), upcoming = el("p.talk-next.small.soft"), error = el("p.act-error", { role: "alert", hidden: true });
  const result = createResultLine(), steps = el("ol.steps"), limit = el("p.small");
  const progress = el("div.guide-progress", {}, steps, result.element);
  const step = el("div.guide-step", {}, buttons, cue, error, upcoming);
  let errorTimer = 0;

  /** @param {GuideModel} model */
  function showProgress({ feed, mode, progress: shown }) {
    const operation = mode === "talk" ? null : shown.result;
    result.show(operation, feed.operations, false);
    showSteps(steps, shown.steps);
    progress.hidden = operation === null && shown.steps.length === 0;
    setSentence(limit, limitNote(shown.limited, feed.operations, feed.stop));
  }

  return {
    elements: [step, progress, limit],
    /** Lights up the cue after a press that came too early. */
    markCue: () => mark(cue),
    /** @param {string} text */
    showError(text) {
      setNotice(error, text);
      clearTimeout(errorTimer);
      errorTimer = setTimeout(() => { error.hidden = true; }, ERROR_MS);
    },
    /** @param {GuideModel} model */
    show(model) {
      const { step: { label: text, press }, again: replay } = model;
      setSentence(label, text);
      button.hidden = text === "";
      setFilled(button, model.filled === "step");
      setPress(button, press && (() => onPress(press)));
      if (press && "command" in press && press.command === "wait") button.ariaDisabled = "true";
      again.hidden = replay === null;
      setPress(again, replay && (() => onPress({ action: replay })));
      buttons.hidden = button.hidden && again.hidden;
      step.hidden = buttons.hidden && model.cue === "";
      setSentence(cue, model.cue);
      setSentence(upcoming, model.script?.upcoming);
      showProgress(model);
    },
  };
}
