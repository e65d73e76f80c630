// @ts-check
// The presenter's view of a story: its act and its time, what to say, what comes next, and the controls.
import { TITLES } from "../shared/acts.js";
import { cancelOperation, tellStory } from "../shared/api.js";
import { el, keyed, mark, setSentence, setText } from "../shared/dom.js";
import { clockOf } from "../shared/format.js";
import { rooted } from "../shared/root.js";
import { actLine, isTold, isTooEarly, nextLine } from "../shared/story.js";
import { controls } from "./connection.js";
import { cueOf, upcomingCue } from "./cues.js";

/** @import { Story } from "../shared/story.js" */

/** @param {{ notes: import("./cues.js").Notes, onSignedOut: () => void, onClose: () => void }} options */
export function createTalkView({ notes, onSignedOut, onClose }) {
  const heading = el("h2", { "aria-live": "polite" });
  const clock = el("span.talk-clock", { role: "timer", "aria-label": "Time since the start" });
  const sayTitle = el("h3"), say = el("div.talk-say");
  const manualSlot = el("div"), manual = el("details.fold.talk-manual", {}, el("summary", {}, "Steps and manual controls"), manualSlot);
  const nextTitle = el("h3"), sees = el("p.soft"), instruction = el("p.talk-instruction");
  const error = el("p.act-error", { role: "alert", hidden: true });
  const go = el("button", { type: "button", onclick: () => press("next") }, "Next act");
  const pause = el("button.button-quiet", { type: "button", onclick: () => press(story.status === "paused" ? "resume" : "pause") });
  const stop = el("button.button-quiet", { type: "button", "aria-label": "Stop the story", onclick: () => press("stop") }, "Stop");
  const replay = el("a", { href: rooted("/replay"), target: "_blank" }, "open the replay");
  const next = el("section.talk-next", {}, nextTitle, sees, instruction, error, controls("div.talk-buttons", go, pause, stop),
    el("p.small.soft", {}, "If something goes wrong, ", replay, " on the projector."));
  const closing = createClosing(notes, onClose);
  const element = el("div.talk", {}, el("div.talk-head", {}, heading, clock), el("section", {}, sayTitle, say), manual, next, closing);
  /** @type {Story} */
  let story;

  /** @param {"next" | "pause" | "resume" | "stop" | "wait"} command */
  async function press(command) {
    if (command === "wait") return mark(instruction);
    const response = await (command === "stop" ? cancelOperation(story.id) : tellStory(story.id, command));
    if (response.status === 401) return onSignedOut();
    setSentence(error, response.ok ? "" : response.sentence);
    error.hidden = response.ok;
  }

  /** @param {string} act @param {number} now */
  function showNext(act, now) {
    const upcoming = upcomingCue(notes.cues, act, story), isWaiting = isTooEarly(story);
    setText(nextTitle, upcoming && upcoming.act !== act ? `Next: ${TITLES[upcoming.act]}` : "Next");
    setText(sees, upcoming?.sees);
    setSentence(instruction, nextLine(story, now));
    go.className = isWaiting ? "button-quiet" : "button";
    go.title = isWaiting ? "Queues the next act, so that it follows this one at once" : "";
    setText(pause, story.status === "paused" ? "Resume" : "Pause");
  }

  return {
    element,
    press,
    /**
     * @param {Story} operation A story that plays, or the talk that has just ended.
     * @param {{ act: string, selected: string, now: number, manualPanel: HTMLElement | null }} state
     */
    show(operation, { act, selected, now, manualPanel }) {
      story = operation;
      const isOver = !isTold(story), end = story.finishedAt ? Date.parse(story.finishedAt) : now;
      setText(heading, isOver && act !== selected ? "After the talk" : actLine(act, story));
      setText(clock, clockOf(Math.max(0, end - Date.parse(story.startedAt)) / 1000));
      setText(sayTitle, isOver || selected === act ? "Say" : `Preview of ${TITLES[selected]}`);
      showLines(say, cueOf(notes.cues, selected, story).say);
      manual.hidden = isOver || manualPanel === null;
      if (manualPanel !== null && manualSlot.firstChild !== manualPanel) manualSlot.replaceChildren(manualPanel);
      next.hidden = isOver;
      closing.hidden = !isOver;
      if (!isOver) showNext(act, now);
    },
  };
}

/** @param {import("./cues.js").Notes} notes @param {() => void} onClose */
function createClosing({ questions }, onClose) {
  const answers = questions.map(({ question, answer }) =>
    el("details.fold", { name: "question" }, el("summary", {}, question), el("p", {}, answer)));
  return el("section.talk-closing", {}, el("h3", {}, "Questions that audiences ask"), ...answers,
    el("div.talk-buttons", {},
      el("a.button", { href: rooted("/report"), target: "_blank" }, "Open the report"),
      el("button.button-quiet", { type: "button", onclick: onClose }, "Back to the start")));
}

/** Shows a paragraph for each line. Its bold parts are between pairs of asterisks. @param {HTMLElement} parent @param {string[]} lines */
function showLines(parent, lines) {
  keyed(parent, lines, (line) => el("p", {}, ...line.split("**").map((part, i) => (i % 2 === 1 ? el("strong", {}, part) : part))));
}
