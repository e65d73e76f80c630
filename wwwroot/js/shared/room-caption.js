// @ts-check
// Follows the feed, and returns the story with the caption. The stage and the console show the same.
import { captionOf } from "./caption.js";
import { isClosing } from "./closing.js";
import { followStory } from "./story.js";

export function followCaption() {
  const latestStory = followStory();
  /** @param {any} feed @param {number} now The server's time in milliseconds. */
  return (feed, now) => {
    const story = latestStory(feed), closing = isClosing(story, feed, now);
    const act = closing ? "reset" : feed.outage.act;
    return { story, act, caption: captionOf({ ...feed, outage: { ...feed.outage, act } }, now), closing };
  };
}
