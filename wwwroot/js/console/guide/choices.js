// @ts-check
// What somebody has chosen in this browser's guide, and when the feed ends such a choice. Pure.
import { isTold } from "../../shared/story.js";

/** @import { Feed, Story } from "../../../../tests/checks/types/api.js" */
/**
 * "more" is the whole list, where the guide is otherwise a strip. "checklist" is the rehearsal's panel after a rehearsal.
 * @typedef {"more" | "other" | "rehearsal" | "checklist"} Panel
 */
/**
 * @typedef {object} Choices
 * @property {Panel | null} panel
 * @property {string | null} lesson the id of the lesson whose text was asked for
 * @property {boolean} hasDialog whether a plan waits for its confirmation
 * @property {string} position where the guide was when the choices were last updated
 * @property {boolean} hasSeenRehearsal whether the last story that this browser saw running was a rehearsal
 */

/** @type {Choices} */
export const NO_CHOICES = { panel: null, lesson: null, hasDialog: false, position: "", hasSeenRehearsal: false };

/** @param {Choices} choices @param {Pick<Feed, "outage">} feed @param {Story | null} story @returns {Choices} */
export function updateChoices(choices, { outage: { screen, guide } }, story) {
  const next = { ...choices, position: `${screen} ${guide?.current} ${isTold(story)}` };
  if (next.position !== choices.position) {
    next.lesson = null;
    if (next.panel === "more") next.panel = null;
  }
  if (isTold(story)) next.hasSeenRehearsal = Boolean(story?.story.rehearsal);

  if (!guide?.offersStory) {
    if (next.panel === "rehearsal" || next.panel === "checklist") next.panel = null;
  } else if (next.hasSeenRehearsal) {
    next.hasSeenRehearsal = false;
    if (story?.story.verdict.length) next.panel = "checklist";
  }
  return next;
}
