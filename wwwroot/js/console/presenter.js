// @ts-check
// The controls that only a presenter gets. This module loads after sign-in, so that other visitors do not download it.
import { createAudienceLine } from "../shared/audience.js";
import { createActs } from "./act-story.js";
import { createActionDialog } from "./action-dialog.js";
import { createRefreshRate } from "./refresh-rate.js";

/** @import { Feed } from "./types.js" */

/**
 * @param {{ bar: HTMLElement, panel: HTMLElement, room: HTMLElement }} hosts
 * @param {{ onSignedOut: () => void }} options
 */
export function createPresenter(hosts, { onSignedOut }) {
  const explanations = JSON.parse(hosts.panel.dataset.explanations ?? "[]"), notes = JSON.parse(hosts.panel.dataset.notes ?? "{}");
  const acts = createActs({ onSignedOut, explanations, notes }), rate = createRefreshRate({ onSignedOut });
  const dialog = createActionDialog({ onSignedOut, onStarted: acts.follow });
  hosts.bar.replaceChildren(acts.tabs, acts.storyBar);
  hosts.panel.replaceChildren(acts.panel);
  hosts.room.replaceChildren(createAudienceLine(), rate.element);
  return {
    startAction: dialog.start,
    /** @param {Feed} feed @param {import("./act-story.js").Room} room */
    show(feed, room) {
      acts.show(feed, room);
      rate.show(feed);
      dialog.show(feed);
    },
    remove() {
      dialog.close();
      for (const host of Object.values(hosts)) host.replaceChildren();
    },
  };
}
