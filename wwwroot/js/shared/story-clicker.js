// @ts-check
// Sends a clicker's presses to a story, in order. A quick press counts on from the slide that the last one has asked for, because the
// feed does not show that slide yet.
import { tellStory } from "./api.js";
import { clickerWord, shownSlide } from "./story.js";

/** @import { Story } from "../../../tests/checks/types/api.js" */
/** @import { Command } from "./story.js" */

export function createStoryClicker() {
  /** @type {Story | null} */
  let story = null;
  /** The slides that presses have asked for, and that the feed has not shown yet. @type {(string | null)[]} */
  let asked = [];
  /** Is aborted when the waiting presses no longer fit what the room sees. */
  let series = new AbortController();
  /** @type {Promise<unknown>} */
  let lastPress = Promise.resolve();

  function dropPresses() {
    series.abort();
    [series, asked] = [new AbortController(), []];
  }

  /** @param {Story} pressedIn @param {Command} command @param {Promise<boolean> | boolean} permission @param {AbortSignal} signal */
  async function deliver(pressedIn, command, permission, signal) {
    const response = (await permission) && !signal.aborted ? await tellStory(pressedIn, command) : null;
    if (!response?.ok && !signal.aborted) dropPresses();
    return response;
  }

  return {
    /** @param {Story | null} next */
    show(next) {
      const hasTurned = shownSlide(next) !== shownSlide(story), hasOtherSlides = next?.story.slides?.join() !== story?.story.slides?.join();
      story = next;
      if (hasTurned && !asked.includes(shownSlide(story))) dropPresses();
      else if (hasOtherSlides) asked = [];
      else if (hasTurned) asked = asked.slice(asked.indexOf(shownSlide(story)) + 1);
    },
    /** @param {import("./keys.js").Key} event @param {boolean} scrolls @param {number} now The server's time in milliseconds. */
    commandOf(event, scrolls, now) {
      if (story === null || asked.length === 0) return clickerWord(event, story, scrolls, now);
      return clickerWord(event, { ...story, story: { ...story.story, slide: asked[asked.length - 1] } }, scrolls, now);
    },
    /**
     * Resolves with null if the press was dropped.
     * @param {Command} command
     * @param {Promise<boolean> | boolean} permission
     */
    async send(command, permission = true) {
      if (story === null) return null;
      if (typeof command !== "string") asked.push(command.slide);
      const pressedIn = story, { signal } = series;
      const press = lastPress.then(() => deliver(pressedIn, command, permission, signal));
      lastPress = press;
      return press;
    },
  };
}
