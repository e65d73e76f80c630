// @ts-check
// What a presenter's controls show in every mode. A mode adds its own button and lines. Pure.
import { progressOf } from "./progress.js";

/** @import { Action, Feed, Guide, Story } from "../../../../tests/checks/types/api.js" */
/**
 * @typedef {{ action: Action } | { command: import("../../shared/story.js").Command | "wait" } | { closesLesson: true }} Press
 * @typedef {{ label: string, press: Press | null }} Button Without a press, it says what the guide waits for.
 * @typedef {object} Controls
 * @property {Button | null} [button] the next action
 * @property {{ previous: Press | null, next: Press | null }} [slides] only in a talk with slides
 * @property {Action | null} [again] plays the open lesson again
 * @property {string} [cue] says what the clicker's forward key does
 * @property {import("../talk/script.js").Script | null} [script]
 * @property {ReturnType<typeof progressOf>} progress
 * @property {{ outside: string[], folded: string[] }} commands
 * @property {{ offersStory: boolean, unfinished: string, startOver: Action | null, toggle?: "pause" | "resume" }} foot
 */

/** @param {Feed} feed @param {{ story: Story | null }} room @param {{ isStrip: boolean }} layout @returns {Controls} */
export function controlsOf(feed, { story }, { isStrip }) {
  const guide = /** @type {Guide} */ (feed.outage.guide), { offersStory } = guide;
  // A strip has one button beside "Lessons and more", and that is "Start the talk" where a talk can start.
  const startOver = isStrip && offersStory ? null : guide.startOver ?? null;
  return {
    progress: progressOf(feed, guide),
    commands: { outside: [], folded: feed.outage.screen === "Live" ? guide.next.kubectl : [] },
    foot: { offersStory, startOver, unfinished: story && needsAttention(story, feed) ? `The talk ended early. ${story.result}` : "" },
  };
}

/** @param {Guide["next"]} next @returns {Button | null} */
export function buttonOf({ action, waiting }) {
  if (action) return { label: action.label, press: { action } };
  return waiting ? { label: `${waiting} …`, press: null } : null;
}

/** @param {Feed} feed @param {string | null} open the id of the open entry */
export function againOf({ outage }, open) {
  return outage.lessons?.offers.find(({ id, played }) => id === open && played)?.action ?? null;
}

/** A story that left nothing behind is named only if it failed, until the next operation. @param {Story} story @param {Feed} feed */
function needsAttention(story, { operations }) {
  if (story.finishedAt === null) return false;
  const end = Date.parse(story.finishedAt), isLatest = operations.every(({ startedAt }) => Date.parse(startedAt) <= end);
  return Boolean(story.undo) || (story.status === "failed" && isLatest);
}
