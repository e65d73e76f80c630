// @ts-check
// The controls that only a presenter gets. This module loads after sign-in, so that other visitors do not download it.
import { createAudienceLine } from "../shared/audience.js";
import { createActs } from "./act-story.js";
import { createRefreshRate } from "./refresh-rate.js";

/** @import { Feed } from "./types.js" */

/**
 * @param {{ bar: HTMLElement, panel: HTMLElement, room: HTMLElement }} hosts
 * @param {{ onSignedOut: () => void, now: () => number | null }} options `now` returns the server's time in milliseconds
 */
export function createPresenter(hosts, { onSignedOut, now }) {
  const explanations = JSON.parse(hosts.panel.dataset.explanations ?? "[]");
  const acts = createActs({ onSignedOut, now, explanations }), rate = createRefreshRate({ onSignedOut });
  hosts.bar.replaceChildren(acts.tabs, acts.storyBar);
  hosts.panel.replaceChildren(acts.panel);
  hosts.room.replaceChildren(createAudienceLine(), rate.element);
  return {
    show: acts.show,
    /** @param {Feed} feed */
    tick(feed) {
      acts.tick();
      rate.show(feed);
    },
    remove() {
      for (const host of Object.values(hosts)) host.replaceChildren();
    },
  };
}
