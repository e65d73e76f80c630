// @ts-check
// Follows the feed, and returns the story with the caption. The stage and the console show the same.
import { captionOf } from "./caption.js";
import { lessonOf } from "./lessons.js";
import { followStory } from "./story.js";

/** @import { Feed } from "../../../tests/checks/types/api.js" */

export function followCaption() {
  const latestStory = followStory();
  /** @param {Feed} feed */
  return (feed) => {
    const caption = captionOf(feed), lesson = lessonOf(feed), closing = feed.outage.screen === "Closing";
    return { story: latestStory(feed), act: caption.act ?? feed.outage.act, caption, closing, lesson };
  };
}
