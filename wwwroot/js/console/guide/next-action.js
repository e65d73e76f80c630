// @ts-check
// The guide's button, with the clicker's cue and the progress of what the button has started.
import { el, highlight, setNotice, setSentence } from "../../shared/dom.js";
import { setFilled, setPress } from "../common/buttons.js";
import { controls } from "../common/connection.js";
import { limitNote, showSteps } from "../operations/operations.js";
import { createResultLine } from "../operations/result-line.js";

/** @import { Controls, Press } from "./controls-model.js" */
/** @import { GuideModel } from "./model.js" */

/** An error is about one press. If DemoApp stays away, the console's banner says so. */
const ERROR_MS = 5000;

/** @param {{ onPress: (press: Press) => unknown, desk: Record<"element" | "error", HTMLElement> }} options */
export function createNextAction({ onPress, desk }) {
  const label = el("span"), button = el("button.guide-button", { type: "button" }, label);
  const again = el("button.button-quiet", { type: "button" }, "Play it again");
  const previousSlide = el("button.button-quiet", { type: "button", "aria-label": "Back one slide" }, "Back");
  const nextSlide = el("button", { type: "button" }, "Next slide");
  const slides = el("div.button-row.guide-slides", {}, previousSlide, nextSlide);
  const buttons = controls("div.guide-next", slides, button, again, el("p.talk-offline", {}, "The talk continues when DemoApp is back."));
  const cue = el("p.talk-instruction"), upcoming = el("p.talk-next.small.soft"), error = el("p.act-error", { role: "alert", hidden: true });
  const result = createResultLine(), steps = el("ol.steps"), limit = el("p.small");
  const progress = el("div.guide-progress", {}, steps, result.element);
  const action = el("div.guide-action", {}, desk.element, buttons, cue, desk.error, error, upcoming);
  let errorTimer = 0;

  /** @param {GuideModel["feed"]} feed @param {Controls["progress"]} shown */
  function showProgress(feed, shown) {
    result.show(shown.result, feed, false);
    showSteps(steps, shown.steps);
    progress.hidden = shown.result === null && shown.steps.length === 0;
    setSentence(limit, limitNote(shown.limited, feed.operations, feed.stop));
  }

  /** @param {HTMLButtonElement} target @param {Press | null | undefined} press */
  function offer(target, press) {
    setPress(target, press && (() => onPress(press)));
  }

  return {
    button,
    elements: [action, progress, limit],
    /** Lights up the cue after a press that came too early. */
    highlightCue: () => highlight(cue),
    /** @param {string} text */
    showError(text) {
      setNotice(error, text);
      clearTimeout(errorTimer);
      errorTimer = setTimeout(() => { error.hidden = true; }, ERROR_MS);
    },
    /** @param {GuideModel} model @param {Controls} shown */
    show({ feed, layout }, shown) {
      const press = shown.button?.press, replay = shown.again;
      setSentence(label, shown.button?.label);
      button.hidden = !shown.button;
      // The filled button does what the clicker's forward key does.
      const hasNextSlide = Boolean(shown.slides?.next);
      setFilled(nextSlide, layout.filled === "next" && hasNextSlide);
      setFilled(button, layout.filled === "next" && !hasNextSlide);
      slides.hidden = !shown.slides;
      offer(previousSlide, shown.slides?.previous);
      offer(nextSlide, shown.slides?.next);
      offer(button, press);
      if (press && "command" in press && press.command === "wait") button.ariaDisabled = "true";
      again.hidden = !replay;
      offer(again, replay && { action: replay });
      buttons.hidden = button.hidden && again.hidden;
      action.hidden = buttons.hidden && desk.element.hidden && !shown.cue;
      setSentence(cue, shown.cue);
      setSentence(upcoming, shown.script?.upcoming);
      showProgress(feed, shown.progress);
    },
  };
}
