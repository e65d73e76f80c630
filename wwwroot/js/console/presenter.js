// What only a presenter sees on the console: the acts, and how often the room's pages refresh. Loaded when somebody has signed in, so
// that visitors do not wait for it.
import { el } from "../shared/dom.js";
import { createStory } from "./act-story.js";
import { createRefreshRate } from "./refresh-rate.js";

export function createPresenter({ onSignedOut, now }) {
  const rate = createRefreshRate({ onSignedOut });
  const story = createStory({ onSignedOut, beside: rate.element, now });
  return {
    elements: [el("h2.visually-hidden", {}, "Acts"), story.element],
    show: story.show,
    tick: story.tick,
    /** Asks for what the feed does not tell. */
    refresh: () => rate.showPresenter(true),
  };
}
