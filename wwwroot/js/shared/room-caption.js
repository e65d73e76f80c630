// @ts-check
// Follows the feed, and returns the act that the room is in with its caption. The stage and the console show the same.
import { followActs } from "./act-now.js";
import { captionOf } from "./caption.js";
import { currentAct, followStory, isTold } from "./story.js";

const READ_MS = 4000;
/** The last act is over in a second, but a presenter needs this long for its lines. */
const CLOSING_MS = 60_000;

/**
 * Holds each act for long enough to be read.
 * @param {() => number} now Milliseconds of any clock.
 * @returns {(act: string | null) => string | null}
 */
export function unhurried(now) {
  /** @type {string | null} */
  let shown = null;
  let since = 0;
  return (act) => {
    if (act !== shown && (shown === null || now() - since >= READ_MS)) [shown, since] = [act, now()];
    return shown;
  };
}

/** @param {() => number} [clock] Milliseconds of any clock. */
export function followCaption(clock = () => performance.now()) {
  const observedAct = followActs(), latestStory = followStory(), hold = unhurried(clock);
  /**
   * @param {any} feed
   * @param {number} now The server's time in milliseconds.
   * @param {import("./history.js").History} history
   */
  return (feed, now, history) => {
    const story = latestStory(feed), observed = observedAct(feed), held = hold(observed);
    const act = actOfStory(story, observed, now) ?? held;
    return { story, act, caption: captionOf(feed, now, act ?? "healthy", history) };
  };
}

/**
 * Returns the story's act, which is the same on every page, whenever that was opened.
 * @param {import("./story.js").Story | null} story
 * @param {string | null} observed
 * @param {number} now
 * @returns {string | null} Null if no story decides the act.
 */
function actOfStory(story, observed, now) {
  if (story === null) return null;
  if (isTold(story)) return currentAct(story);
  const closingMs = story.story.pause === null ? CLOSING_MS : READ_MS;
  const isClosing = story.status === "succeeded" && now - Date.parse(story.finishedAt ?? "") < closingMs;
  return isClosing && observed === "healthy" ? "reset" : null;
}
