// @ts-check
// The presenter's part of the guide: the one filled button, the running steps and their kubectl line. The server chooses the next step.
import { dismissClosing } from "../shared/closing.js";
import { el, setSentence } from "../shared/dom.js";
import { isForClicker } from "../shared/keys.js";
import { clickerWord, isTold } from "../shared/story.js";
import { onSingleClick } from "./cluster-actions.js";
import { controls } from "./connection.js";
import { showCopyLines } from "./copy-line.js";
import { limitNote, showSteps } from "./operations.js";
import { createOtherActions } from "./other-actions.js";
import { createResultLine } from "./result-line.js";
import { createStartPanel } from "./start-panel.js";
import { createStoryBar } from "./story-bar.js";
import { createTalkView } from "./talk-view.js";

/** @import { Action, Cluster, Feed } from "./types.js" */
/**
 * @typedef {object} Room
 * @property {import("../shared/story.js").Story | null} story the running story, or else the last one
 * @property {boolean} closing whether the stage shows the closing screen
 * @property {import("../shared/lessons.js").Lesson | null} lesson
 * @property {number} now the server's time in milliseconds
 */

const MAX_STEPS = 2;
const AGAIN = { name: "Again", label: "Again", request: { kind: "reset" }, fallback: null };

/**
 * @param {{ onSignedOut: () => void, onAction: (action: Action) => void, notes: import("./cues.js").Notes,
 *   explanations: import("./explanations.js").Explanation[] }} options
 */
export function createGuide({ onSignedOut, onAction, explanations, notes }) {
  const talk = createTalkView({ notes, onSignedOut }), start = createStartPanel({ onSignedOut });
  const storyBar = createStoryBar({ onSignedOut }), other = createOtherActions({ onSignedOut, explanations });
  const advice = el("p"), label = el("span"), button = el("button.button.guide-button", { type: "button" }, label);
  const next = controls("div.guide-next", advice, button);
  const result = createResultLine({ onSignedOut }), steps = el("ol.steps"), limit = el("p.small"), kubectl = el("div.copy-lines");
  /** @type {Room} */
  let room = { story: null, closing: false, lesson: null, now: 0 };

  document.addEventListener("keydown", (event) => {
    const command = next.isConnected && isForClicker(event) ? clickerWord(event, room.story, true, room.now) : null;
    if (command === null) return;
    event.preventDefault();
    if (!event.repeat) void talk.press(command);
  });

  /** A disabled button would lose the keyboard's focus at every step. @param {string} text @param {(() => void) | null} onPress */
  function showButton(text, onPress) {
    setSentence(label, text);
    button.hidden = text === "";
    button.ariaDisabled = String(onPress === null);
    button.onclick = onPress && onSingleClick(onPress);
  }

  /** @param {Cluster} cluster */
  function showNext({ name, next: { action, waiting, advice: text } }) {
    const { story, closing, lesson } = room;
    next.ariaLabel = name;
    setSentence(advice, closing || lesson ? "" : text);
    if (lesson?.finishedAt === null) showButton(`${lesson.title} …`, null);
    else if (lesson?.figures.length) showButton(AGAIN.label, () => onAction(AGAIN));
    else if (closing && story !== null) showButton("Again", () => dismissClosing(story));
    else if (action !== null) showButton(action.label, () => onAction(action));
    else showButton(waiting === null ? "" : `${waiting} …`, null);
  }

  /** Shows the cluster's latest operation while it runs, and after it has failed. @param {Cluster} cluster @param {Feed} feed */
  function showOperation({ name }, { operations }) {
    const here = operations.filter(({ story, clusters }) => !story && clusters.includes(name));
    const running = here.find(({ status }) => status === "running");
    const failed = here[0]?.status === "failed" && !here[0].outdated ? here[0] : null;
    result.show(isTold(room.story) ? null : running ?? failed, operations, false);
    showSteps(steps, (running?.steps ?? []).filter(({ status }) => status === "running").slice(0, MAX_STEPS));
    setSentence(limit, limitNote(here.find(({ timeLimit }) => timeLimit?.status === "waiting" || timeLimit?.retrying)?.timeLimit));
  }

  return {
    main: [talk.lines, next, el("div.guide-progress", {}, steps, result.element), limit],
    more: [kubectl, storyBar.element, start.element, talk.notes, other.element, talk.controls],
    /** @param {Feed} feed @param {Room} nextRoom */
    show(feed, nextRoom) {
      room = nextRoom;
      const { story, closing, now } = room, cluster = feed.clusters.find(({ name }) => name === feed.outage.cluster);
      if (cluster === undefined) return;
      const isInLesson = room.lesson?.finishedAt === null || Boolean(room.lesson?.figures.length);
      const hasEnded = closing || feed.outage.ended || isInLesson;
      const isCalm = cluster.diagnosis.incident?.endedAt !== null && cluster.next.waiting === null;

      next.hidden = isTold(story);
      showNext(cluster);
      showOperation(cluster, feed);
      showCopyLines(kubectl, hasEnded ? [] : cluster.next.kubectl, "the kubectl equivalent", 1);
      void talk.checkPhones(feed.epoch);
      talk.show(story, { closing, clusters: feed.clusters.length, now });
      storyBar.show(story, feed.operations);
      start.element.hidden = isTold(story) || hasEnded || !isCalm;
      if (!start.element.hidden) start.show(feed);
      other.show(feed);
    },
  };
}
