// @ts-check
// The controls that only a presenter gets. This module loads after sign-in, so that other visitors do not download it.
import { createAudienceLine } from "../shared/audience.js";
import { createGuideControls } from "./guide/controls.js";
import { createTeamControls } from "./guide/team-controls.js";
import { createRefreshRate } from "./shop/refresh-rate.js";
import { createSetupCheck } from "./views/setup-check.js";

/**
 * @param {import("./guide/controls.js").Hosts & { room: HTMLElement, setup: HTMLElement }} hosts
 * @param {import("./guide/controls.js").TalkHandlers & { onChange: () => void }} handlers
 */
export function createPresenter(hosts, handlers) {
  const audience = createAudienceLine(handlers.onChange), rate = createRefreshRate(), signInHint = Array.from(hosts.setup.children);
  // A team has no room of phones, and causes its outage with kubectl.
  const team = hosts.guide.dataset.handout ? createTeamControls(hosts, handlers) : null;
  // A plain Redis has no operations, and the server renders its guide.
  const controls = team || document.body.dataset.plain ? null : createGuideControls(hosts, handlers, audience);
  if (team === null) hosts.room.replaceChildren(audience.element, rate.element);
  hosts.setup.replaceChildren(createSetupCheck());
  return {
    controls,
    /** @param {import("./guide/model.js").GuideModel} model */
    show(model) {
      (team ?? controls)?.show(model);
      rate.show(model.feed);
    },
    remove() {
      (team ?? controls)?.remove();
      hosts.room.replaceChildren();
      hosts.setup.replaceChildren(...signInHint);
    },
  };
}
