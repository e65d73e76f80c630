// The stage's headline and caption. A clicker can page through the acts of the story, until the room moves on to the next one.
import { setNotice, setSentence, setText } from "../shared/dom.js";
import { TITLES } from "../shared/acts.js";
import { whoAmI } from "../shared/api.js";
import { clickerStep, isForClicker } from "../shared/keys.js";
import { createLessonClicker } from "../shared/lessons.js";
import { followCaption } from "../shared/room-caption.js";
import { createStoryClicker } from "../shared/story-clicker.js";
import { forwardCommand, isActiveStory, markRehearsal, shownSlide, waitLine } from "../shared/story.js";
import { createWitness } from "./stage-witness.js";

/** What each act is about, for a presenter who pages ahead. These say nothing about the clusters. */
const SUMMARIES = {
  healthy: "every shop uses its own database.",
  break: "a Redis cluster loses its pods.",
  watch: "the pods return, but the database needs a repair.",
  federate: "the shop fails over to another cluster.",
  repair: "the database is recovered.",
  reset: "everything returns to its initial state.",
};
const ACTS = Object.keys(TITLES);
const SIGN_IN = "The clicker cannot control the talk from this browser. Sign in at /admin here, or click into the console.";
export const CLOSING_CAPTION = { act: "closing", title: "Takeaways", headline: "Three things to take home", text: "" };
export const NO_SCENE = { act: null, closing: false, lesson: null, slide: null };
const SIGN_IN_MS = 6000, WAIT_MS = 4000;

/** Returns the act that is `offset` acts away, and wraps around. */
export function walk(acts, told, offset) {
  return acts[(acts.indexOf(told) + offset + acts.length) % acts.length];
}

/** The caption of an act that the presenter paged to. The headline stays, because it has to agree with the diagram. */
export function previewOf(act, current) {
  return { ...current, text: `Preview of ${TITLES[act]}: ${SUMMARIES[act]}` };
}

/** head: { headline, title, text, progress }, the elements. */
export function showCaption(head, { act, title, headline, text }) {
  setText(head.headline, headline ?? title);
  head.title.hidden = act === null;
  setText(head.title, title);
  setSentence(head.text, text);
  const number = String(ACTS.indexOf(act) + 1);
  if (head.progress.dataset.act === number) return;
  head.progress.dataset.act = number;
  head.progress.setAttribute("aria-label", `Act ${number} of ${ACTS.length}`);
}

/** `head` also has the element `remark`, which a slide shows in place of the caption. */
export function createStageActs(head) {
  const follow = followCaption(), witness = createWitness(), clicker = createLessonClicker(), storyClicker = createStoryClicker();
  let now = null, told = null, urgent = false, story = null, caption = null, refusedAt = -Infinity, waitedAt = -Infinity;
  let hasActs = true;
  let closing = false, lesson = null, shownAt = 0, screen = "", dismissed = null;

  function show() {
    const isRefused = performance.now() - refusedAt < SIGN_IN_MS;
    setNotice(head.remark, isRefused ? SIGN_IN : remark());
    if (urgent) return;
    const shown = currentCaption();
    showCaption(head, isRefused ? { ...shown, text: SIGN_IN } : shown);
  }

  function currentCaption() {
    if (lesson !== null) return { act: "lesson", title: "Lesson", headline: lesson.headline, text: lesson.text };
    if (closing) return CLOSING_CAPTION;
    const shown = told === now ? caption : previewOf(told, caption);
    return { ...shown, title: markRehearsal(shown.title, story), text: `${shown.text} ${remark()}`.trim() };
  }

  /** Tells a presenter who faces the room why the story does not move. */
  function remark() {
    if (story?.status === "paused") return "Paused.";
    return performance.now() - waitedAt < WAIT_MS && story && forwardCommand(story, shownAt) === "wait" ? waitLine(story) : "";
  }

  // A clicker controls a playing story, and then its lessons. Without those, its keys only page through previews of the acts.
  document.addEventListener("keydown", (event) => {
    if (!hasActs || (urgent && !isActiveStory(story)) || told === null || !isForClicker(event)) return;
    if (event.key === "Escape" && (closing || lesson?.finishedAt)) dismissed = screen;
    const command = commandOf(event), offset = clickerStep(event, true);
    if (command === "scroll" || (command === null && (offset === 0 || closing || lesson !== null))) return;
    event.preventDefault();
    if (command === null) turn(offset);
    else if (!event.repeat) void lead(command);
  });

  function commandOf(event) {
    if (isActiveStory(story)) return storyClicker.commandOf(event, false, shownAt);
    const page = document.documentElement;
    return closing || lesson !== null ? clicker.commandOf(event, page.scrollHeight > page.clientHeight + 1) : null;
  }

  async function lead(command) {
    if (command === "wait") {
      waitedAt = isActiveStory(story) ? performance.now() : -Infinity;
      refusedAt = -Infinity;
      return show();
    }
    if (isActiveStory(story)) await storyClicker.send(command, mayLead());
    else if (await mayLead()) await clicker.send(command);
  }

  /** A press is dropped if the screen that it was meant for goes while the session is checked. */
  async function mayLead() {
    const pressedOn = screen, isSignedOut = (await whoAmI())?.presenter === false;
    refusedAt = isSignedOut ? performance.now() : -Infinity;
    show();
    return !isSignedOut && pressedOn === screen;
  }

  function turn(offset) {
    told = walk(ACTS, told, offset);
    show();
  }

  return {
    /** While the cause is hidden, the clicker still leads a talk, but the acts and the takeaways stay off the stage. */
    show(feed, nowMs) {
      const storyBefore = story, screenBefore = screen;
      let act;
      ({ story, act, caption, closing, lesson } = follow(feed));
      screen = clicker.show(feed);
      if (screen === dismissed) [closing, lesson] = [false, null];
      shownAt = nowMs;
      witness.show(story);
      storyClicker.show(story);
      // The presenter has moved the story from the console, so the sign-in notice must not cover what the room should read.
      const hasMoved = story?.status !== storyBefore?.status || shownSlide(story) !== shownSlide(storyBefore);
      if (act !== now || hasMoved || screen !== screenBefore) refusedAt = -Infinity;
      // A preview ends when the room moves on, and when a story or an ending takes the clicker over.
      if (act !== now || isActiveStory(story) || screen !== screenBefore) told = now = act;
      hasActs = feed.clusters.every((cluster) => cluster.kubernetes !== false);
      urgent = feed.hiddenMode === true;
      show();
      if (urgent) return { ...NO_SCENE, slide: shownSlide(story) };
      return { act: lesson === null ? caption.act : null, closing, lesson, slide: shownSlide(story) };
    },
    /** Something else is more urgent than any act. */
    interrupt(title, text) {
      urgent = true;
      showCaption(head, { act: null, title, text });
    },
  };
}
