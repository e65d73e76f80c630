// @ts-check
// What stands above the next act's button at a desk: a question's answers, or an experiment's button.
import { el, keyed, setNotice, setText } from "../../shared/dom.js";
import { setFilled, setPress } from "../common/buttons.js";
import { controls } from "../common/connection.js";

/** @import { DeskModel } from "../guide/desk-steps.js" */

const ERROR_MS = 5000;

/** @param {{ onAnswer: (question: string, answer: string) => unknown, onTry: (slide: string) => unknown }} handlers */
export function createDeskButtons({ onAnswer, onTry }) {
  const answers = el("div.button-row.desk-answers", { role: "group", "aria-labelledby": "guide-question", hidden: true });
  const experiment = el("button.experiment-button", { type: "button", hidden: true });
  const error = el("p.act-error", { role: "alert", hidden: true }), element = controls("div.desk-buttons", answers, experiment);
  let errorTimer = 0;

  /** @param {NonNullable<DeskModel["question"]>} question */
  function showAnswers({ id, answers: choices, predicted }) {
    keyed(answers, choices.map((choice) => choice.id), () => el("button.button-quiet", { type: "button" })).forEach(({ node }, i) => {
      setText(node, choices[i].text);
      node.ariaPressed = String(choices[i].id === predicted);
      setPress(node, () => onAnswer(id, choices[i].id));
    });
  }

  return {
    element,
    error,
    experiment,
    /** @param {string} text */
    showError(text) {
      setNotice(error, text);
      clearTimeout(errorTimer);
      errorTimer = setTimeout(() => { error.hidden = true; }, ERROR_MS);
    },
    /** @param {DeskModel | undefined} desk @param {import("../guide/guide-layout.js").Layout} layout */
    show(desk, { filled }) {
      const { question = null, experiment: offer = null } = desk ?? {};
      answers.hidden = question === null;
      if (question !== null) showAnswers(question);
      experiment.hidden = offer === null;
      element.hidden = answers.hidden && experiment.hidden;
      setFilled(experiment, filled === "experiment");
      if (offer === null) return;
      setText(experiment, offer.isWaiting ? "Waiting for Redis …" : offer.label);
      setPress(experiment, offer.isWaiting ? null : () => void onTry(offer.slide));
    },
  };
}
