// @ts-check
// What somebody has chosen in this browser's guide, and when the feed ends such a choice. Pure.
import { isFinale } from "../../shared/lessons.js";
import { currentAct, isActiveStory } from "../../shared/story.js";

/** @import { Feed, Story } from "../../../../tests/checks/types/api.js" */
/**
 * "more" is the whole list, where the guide is otherwise a strip. "checklist" is the panel "present" after a rehearsal.
 * @typedef {"more" | "other" | "present" | "checklist" | "teach" | "test"} Panel
 */
/**
 * @typedef {object} Choices
 * @property {Panel | null} panel
 * @property {string | null} lesson the id of the lesson whose text was asked for
 * @property {string | null} act the id of a ticked act that somebody wants to read again
 * @property {string | null} slide the experiment whose button was pressed last at a desk
 * @property {string | null} teamStep the id of a step that somebody wants to read, although the team is at another
 * @property {string | null} changedQuestion the id of a team's question that somebody wants to answer again
 * @property {boolean} hasDialog whether a plan waits for its confirmation
 * @property {string} position where the guide was when the choices were last updated
 * @property {number} failedAt when the latest failure that this browser has seen began, in milliseconds
 * @property {boolean} hasSeenRehearsal whether the last story that this browser saw running was a rehearsal
 */

/** @type {Choices} */
export const NO_CHOICES = {
  panel: null, lesson: null, act: null, slide: null, teamStep: null, changedQuestion: null, hasDialog: false, position: "", failedAt: 0,
  hasSeenRehearsal: false,
};

/**
 * @param {Choices} choices
 * @param {Feed} feed
 * @param {{ story: Story | null, isOnTop: boolean }} state
 * @returns {Choices}
 */
export function updateChoices(choices, feed, { story, isOnTop }) {
  const { screen, guide } = feed.outage, act = story !== null && isActiveStory(story) ? currentAct(story) : null;
  const position = feed.progress?.step ?? `${screen} ${guide?.current} ${act}`;
  const next = { ...choices, position, failedAt: Math.max(choices.failedAt, ...failureTimes(feed)) };
  if (next.position !== choices.position) {
    next.lesson = next.act = next.slide = next.teamStep = next.changedQuestion = null;
    // A form is kept for whoever fills it in, unless it hides the lines or the button of a talk.
    if (next.panel === "more" || act !== null || isFinale(feed)) next.panel = null;
  }
  // On top, a panel has the room of the diagram, which is about to show the failure.
  if (isOnTop && next.failedAt > choices.failedAt) next.panel = null;
  if (isActiveStory(story)) next.hasSeenRehearsal = Boolean(story?.story.rehearsal);

  if (!guide?.offersStory) {
    if (!offersUses(feed) && next.panel !== "more" && next.panel !== "other") next.panel = null;
  } else if (next.hasSeenRehearsal) {
    next.hasSeenRehearsal = false;
    if (story?.story.verdict.length) next.panel = "checklist";
  }
  return next;
}

/** The foot offers the four uses while a talk can start, and at a desk's ending. @param {Pick<Feed, "outage">} feed */
export function offersUses({ outage: { guide, screen } }) {
  return Boolean(guide?.offersStory) || screen === "Ending";
}

/** A failure that kubectl causes has no operation, and one that the database survives has no incident. @param {Feed} feed */
function failureTimes({ operations, clusters }) {
  const started = operations.filter(({ act }) => act === "break").map(({ startedAt }) => startedAt);
  const observed = clusters.flatMap(({ diagnosis }) => diagnosis.incident?.beganAt ?? []);
  return [...started, ...observed].map(Date.parse);
}
