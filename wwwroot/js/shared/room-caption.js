// @ts-check
// Follows the feed, and returns the act that the room is in with its caption. The stage and the console show the same.
import { followActs } from "./act-now.js";
import { TITLES } from "./acts.js";
import { captionOf } from "./caption.js";
import { isClosing } from "./closing.js";
import { incidentsAt } from "./history.js";
import { currentAct, followStory, isTold } from "./story.js";

const READ_MS = 4000;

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
    const story = latestStory(feed), observed = hold(observedAct(feed));
    const closing = isClosing(story, feed.operations, incidentsAt(history, feed.clusters, now), now);
    if (story === null || !(isTold(story) || closing)) {
      const caption = captionOf(feed, now, observed ?? "healthy", history);
      return { story, act: caption.act ?? observed, caption, closing };
    }
    // The server keeps the story's position, so it is the same on every page, whenever that was opened.
    const act = currentAct(story), caption = captionOf(feed, now, act, history);
    return { story, act, caption: caption.act === null ? caption : { ...caption, act, title: TITLES[act] }, closing };
  };
}
