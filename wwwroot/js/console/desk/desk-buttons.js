// @ts-check
// What stands above the next act's button at a desk: a question's answers, an experiment's button, or the page to take home.
import { el, keyed, setNotice, setText } from "../../shared/dom.js";
import { rooted } from "../../shared/root.js";
import { setFilled, setPress } from "../common/buttons.js";
import { controls } from "../common/connection.js";

/** @import { DeskModel } from "../guide/desk-steps.js" */

const ERROR_MS = 5000;

/**
 * @param {{ onAnswer: (question: string, answer: string) => unknown, onTry: (slide: string) => unknown,
 *   onTakeHome: (beganAt: string) => void }} handlers
 */
export function createDeskButtons({ onAnswer, onTry, onTakeHome }) {
  const answers = el("div.button-row.desk-answers", { role: "group", "aria-labelledby": "guide-question", hidden: true });
  const experiment = el("button.experiment-button", { type: "button", hidden: true });
  const takeHome = el("a.experiment-button", { href: rooted("/takeaways"), target: "_blank", hidden: true }, "Open your page to take home");
  const error = el("p.act-error", { role: "alert", hidden: true }), element = controls("div.desk-buttons", answers, experiment, takeHome);
  let errorTimer = 0;

  /** @param {NonNullable<DeskModel["question"]>} question */
  function showAnswers({ id, answers: choices, predicted }) {
    keyed(answers, choices.map((choice) => choice.id), () => el("button.button-quiet", { type: "button" })).forEach(({ node }, i) => {
      setText(node, choices[i].text);
      node.dataset.answer = choices[i].id;
      node.ariaPressed = String(choices[i].id === predicted);
      setPress(node, () => onAnswer(id, choices[i].id));
    });
  }

  return {
    element,
    error,
    experiment,
    takeHome,
    /** @param {string} text */
    showError(text) {
      setNotice(error, text);
      clearTimeout(errorTimer);
      errorTimer = setTimeout(() => { error.hidden = true; }, ERROR_MS);
    },
    /** @param {DeskModel | undefined} desk @param {import("../guide/guide-layout.js").Layout} layout */
    show(desk, { filled }) {
      const { question = null, experiment: offer = null, takeHome: beganAt = null } = desk ?? {};
      answers.hidden = question === null;
      if (question !== null) showAnswers(question);
      experiment.hidden = offer === null;
      takeHome.hidden = beganAt === null;
      takeHome.onclick = beganAt === null ? null : () => onTakeHome(beganAt);
      element.hidden = answers.hidden && experiment.hidden && takeHome.hidden;
      setFilled(takeHome, filled === "takeHome");
      setFilled(experiment, filled === "experiment");
      if (offer === null) return;
      setText(experiment, offer.isWaiting ? "Waiting for Redis …" : offer.label);
      setPress(experiment, offer.isWaiting ? null : () => void onTry(offer.slide));
    },
  };
}
