// @ts-check
// Turns the feed and this browser's choices into what the guide shows. Each mode has its own model, and this file chooses one. Pure.
import { isFinale } from "../../shared/lessons.js";
import { isActiveStory } from "../../shared/story.js";
import { deskGuideOf, plainGuideOf, previewOf, visitorGuideOf } from "./desk-model.js";
import { finaleGuideOf, talkGuideOf } from "./talk-model.js";
import { teamGuideOf } from "./team-model.js";

/** @import { Ending, Feed, GuideEntry, Lesson, Story } from "../../../../tests/checks/types/api.js" */
/**
 * What the audience sees. It is derived from the feed, in the same way for the console and the stage.
 * @typedef {object} Room
 * @property {import("../../shared/caption.js").Caption} caption
 * @property {Story | null} story the running story, or else the last one
 * @property {Lesson | null} lesson
 * @property {Ending | null} ending
 * @property {string} waits the measured sentence about the outage's waits, or ""
 * @property {number} now the server's time in milliseconds
 */
/**
 * @typedef {object} Browser
 * @property {import("./choices.js").Choices} choices
 * @property {boolean} isPresenter
 * @property {import("../talk/script.js").Speaker | null} speaker null until the presenter's controls have loaded
 * @property {import("../desk/desk.js").DeskState} [desk] Only a presenter outside a team has it.
 * @property {import("../operations/explanations.js").Explanation[]} [explanations]
 * @property {import("./team-model.js").HandoutStep[]} [handout] Only a team's lab has it.
 * @property {import("./team-answers.js").Answers} [answers] what it has answered to a team's questions
 * @property {boolean} isOnTop whether the guide lies above the view, because it has no room at its side
 * @property {{ id: string } | null} [report] the report of the ending that is shown
 * @property {boolean} [lost] whether the feed has stopped
 */
/**
 * @typedef {object} ModeModel
 * @property {"plain" | "visitor" | "desk" | "talk" | "finale" | "team"} mode
 * @property {import("./guide-layout.js").Layout} layout
 * @property {import("./guide-words.js").Words} words
 * @property {import("./entry-list.js").Entries} entries
 * @property {import("./controls-model.js").Controls} [controls] Only a desk, a talk and its finale have them.
 * @property {import("./desk-steps.js").DeskModel} [desk] the questions and experiments, outside a talk
 * @property {GuideEntry | null} [preview] the lesson that somebody at a desk reads before playing it
 * @property {import("./team-model.js").TeamControls} [team]
 */
/** @typedef {ReturnType<typeof guideOf>} GuideModel */

/** The forms and dialogs make their own plans from `feed` and `room`. @param {Feed} feed @param {Room} room @param {Browser} browser */
export function guideOf(feed, room, browser) {
  const model = modeModelOf(feed, room, browser);
  return { ...model, feed, room, isStale: browser.lost === true, announcement: announcementOf(feed, model) };
}

/** @param {Feed} feed @param {Room} room @param {Browser} browser @returns {ModeModel} */
function modeModelOf(feed, room, browser) {
  const { guide } = feed.outage;
  if (feed.progress && browser.handout) return teamGuideOf(feed, feed.progress, room, browser);
  if (!browser.isPresenter) return visitorGuideOf(feed, room, browser);
  if (!guide) return plainGuideOf(feed, room, browser);
  if (room.story !== null && isActiveStory(room.story)) return talkGuideOf(feed, room.story, room, browser);
  if (isFinale(feed) && previewOf(feed, browser) === null) return finaleGuideOf(feed, guide, room, browser);
  return deskGuideOf(feed, guide, room, browser);
}

/** Whether a presenter's guide can have the desk's questions and experiments. @param {Feed} feed @param {Pick<Room, "story">} room */
export function isAtDesk(feed, { story }) {
  return !isActiveStory(story) && !isFinale(feed);
}

/** What a screen reader is told when it changes. Neither text has a clock in it. @param {Feed} feed @param {ModeModel} model */
function announcementOf({ operations }, { words, controls }) {
  const script = controls?.script, latest = operations.find((operation) => !isActiveStory(operation));
  return {
    headline: [script && `${script.title}${script.position}.`, words.headline].filter(Boolean).join(" "),
    failure: latest?.status === "failed" && !latest.outdated ? `${latest.verbs.title}: ${latest.result}` : "",
  };
}
