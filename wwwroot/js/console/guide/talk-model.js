// @ts-check
// The guide during a talk, and in its finale, which is the takeaways and the lessons that follow them. Pure.
import { forwardCommand as finaleCommand, forwardLine, nextLesson } from "../../shared/lessons.js";
import { previousSlide } from "../../shared/slides/order.js";
import { forwardCommand as storyCommand, forwardSlide, nextLine, shownSlide } from "../../shared/story.js";
import { scriptOf } from "../talk/script.js";
import { againOf, buttonOf, controlsOf } from "./controls-model.js";
import { layoutOf } from "./guide-layout.js";
import { entriesOf, wordsOf } from "./guide-words.js";

/** @import { Feed, Guide, Story } from "../../../../tests/checks/types/api.js" */
/** @import { Browser, ModeModel, Room } from "./model.js" */

/** @param {Feed} feed @param {Story} story @param {Room} room @param {Browser} browser @returns {ModeModel} */
export function talkGuideOf(feed, story, room, browser) {
  const layout = layoutOf(feed, browser, true), controls = spokenControlsOf(feed, room, browser, layout);
  controls.button = { label: "Next act", press: { command: storyCommand(story, room.now) } };
  if (story.story.hasSlides) controls.slides = slidePressesOf(story, room.now);
  controls.cue = nextLine(story, room.now, browser.speaker?.slideTable);
  controls.progress.result = null;
  // A strip has room for one more button, and a talk needs Pause more than Start over.
  if (layout.isStrip) controls.foot = { ...controls.foot, startOver: null, toggle: story.status === "paused" ? "resume" : "pause" };
  // The lines say what the caption says, unless something happens that is no part of the story.
  const words = { ...wordsOf(feed, room), isHidden: room.caption.act !== null };
  return { mode: "talk", layout, words, entries: { steps: [], lessons: [] }, controls };
}

/** @param {Story} story @param {number} now */
function slidePressesOf(story, now) {
  const next = forwardSlide(story, now);
  return {
    previous: shownSlide(story) === null ? null : { command: { slide: previousSlide(story.story) } },
    next: next === null ? null : { command: { slide: next } },
  };
}

/** @param {Feed} feed @param {Guide} guide @param {Room} room @param {Browser} browser @returns {ModeModel} */
export function finaleGuideOf(feed, guide, room, browser) {
  const button = finaleButtonOf(feed, guide), layout = layoutOf(feed, browser, button !== null);
  return {
    mode: "finale",
    layout,
    words: { ...wordsOf(feed, room, { advice: guide.next.advice }), isHidden: true },
    entries: entriesOf(feed, room, browser, layout),
    controls: { ...spokenControlsOf(feed, room, browser, layout), button, cue: forwardLine(feed), again: againOf(feed, guide.current) },
  };
}

/** @param {Feed} feed @param {Guide} guide @returns {import("./controls-model.js").Button | null} */
function finaleButtonOf(feed, { next }) {
  if (nextLesson(feed) !== null) return buttonOf(next);
  if (finaleCommand(feed) === "close") return { label: "Back to the takeaways", press: { closesLesson: true } };
  // One tap must not wipe the closing screen before the questions, so Start over stays in the foot.
  return next.action?.request.kind === "reset" ? null : buttonOf(next);
}

/** @param {Feed} feed @param {Room} room @param {Browser} browser @param {import("./guide-layout.js").Layout} layout */
function spokenControlsOf(feed, room, { speaker }, layout) {
  const controls = controlsOf(feed, room, layout), action = feed.outage.guide?.next.action;
  controls.script = speaker && scriptOf(feed, room, speaker);
  // The filled button is never the reset here, so even a strip offers that in its foot.
  if (action?.request.kind === "reset") controls.foot.startOver ??= action;
  return controls;
}
