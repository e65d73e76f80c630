// @ts-check
// Draws a talk's script: the heading with the clock, and what to say. The story's other controls are folded away.
import { el, keyed, sentence, setText } from "../../shared/dom.js";
import { rooted } from "../../shared/root.js";
import { controls } from "../common/connection.js";
import { createTalkClock } from "./talk-clock.js";

/** @param {{ notes: import("./cues.js").Notes, onCommand: (command: "pause" | "resume" | "stop") => void }} options */
export function createTalkView({ notes, onCommand }) {
  const act = el("span", { "aria-current": "step" }), position = el("span.soft"), say = el("div.talk-say");
  const clock = createTalkClock();
  const pause = el("button.button-quiet", { type: "button", onclick: () => onCommand(isPaused ? "resume" : "pause") });
  const stop = el("button.button-quiet", { type: "button", "aria-label": "Stop the talk", onclick: () => onCommand("stop") }, "Stop");
  const replay = el("a", { href: rooted("/replay"), target: "_blank" }, "the replay"), preview = el("div.talk-preview");
  const more = el("details.fold.talk-more", {}, el("summary", {}, "Pause, stop, clock and notes"),
    controls("div.button-row", pause, stop, clock.button), clock.orderField,
    el("p.small.soft", {}, "Keep ", replay, " open as a fallback."),
    el("details.fold", {}, el("summary", {}, "The lines of all acts"), preview));
  let isPaused = false;

  return {
    element: el("div.talk", {}, el("div.talk-head", {}, el("h2", {}, act, position), clock.element), say),
    folds: [more, createQuestions(notes)],
    /** @param {import("./script.js").Script} script @param {import("../guide/model.js").Room} room */
    show(script, { story, now }) {
      isPaused = story?.status === "paused";
      setText(pause, isPaused ? "Resume" : "Pause");
      setText(act, script.title);
      setText(position, script.position);
      showLines(say, script.lines);
      showLines(preview, script.all);
      clock.show(script, now);
    },
  };
}

/** @param {import("./cues.js").Notes} notes */
function createQuestions({ questions }) {
  const answers = questions.map(({ question, answer }) =>
    el("details.fold", { name: "question" }, el("summary", {}, question), el("p", {}, answer)));
  return el("details.fold.talk-questions", {}, el("summary", {}, "Questions that audiences ask"), ...answers);
}

/** Shows a paragraph for each line. Its bold parts are between pairs of asterisks. @param {HTMLElement} parent @param {string[]} lines */
function showLines(parent, lines) {
  keyed(parent, lines, (line) =>
    el("p", {}, ...line.split("**").map((part, i) => el(i % 2 === 1 ? "strong" : "span", {}, ...sentence(part)))));
}
