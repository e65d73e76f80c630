// @ts-check
// Follows the feed, and returns the story with the caption. The stage and the console show the same.
import { captionOf } from "./caption.js";
import { lessonOf } from "./lessons.js";
import { followStory } from "./story.js";

export function followCaption() {
  const latestStory = followStory();
  /** @param {any} feed @param {number} now The server's time in milliseconds. */
  return (feed, now) => {
    const lesson = lessonOf(feed), closing = lesson === null && Boolean(feed.outage.ending?.story);
    const act = closing ? "reset" : feed.outage.act;
    return { story: latestStory(feed), act, caption: captionOf({ ...feed, outage: { ...feed.outage, act } }, now), closing, lesson };
  };
}
