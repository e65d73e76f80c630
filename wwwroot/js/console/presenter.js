// @ts-check
// The controls that only a presenter gets. This module loads after sign-in, so that other visitors do not download it.
import { createAudienceLine } from "../shared/audience.js";
import { el } from "../shared/dom.js";
import { createDesk } from "./desk/desk.js";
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
  /** A talk and the desk share the slide's tab. @type {Record<"talk" | "desk", string | null>} */
  const slides = { talk: null, desk: null };
  /** @param {keyof typeof slides} owner */
  const handlersOf = (owner) => ({
    ...handlers,
    /** @param {string | null} slide */
    onSlide(slide) {
      slides[owner] = slide;
      handlers.onSlide(slides.talk ?? slides.desk);
    },
  });
  const desk = team ? null : createDesk(hosts.slide, handlersOf("desk"));
  // A plain Redis has no operations, and the server renders its guide.
  const controls = desk && !document.body.dataset.plain ? createGuideControls(hosts, handlersOf("talk"), audience, desk.buttons) : null;
  if (desk && !controls) hosts.entry.replaceChildren(el("div.guide-action", {}, desk.buttons.element, desk.buttons.error));
  if (team === null) hosts.room.replaceChildren(audience.element, rate.element);
  hosts.setup.replaceChildren(createSetupCheck());
  return {
    controls,
    desk,
    /** @param {import("./guide/model.js").GuideModel} model */
    show(model) {
      const focused = document.activeElement, wasFilled = focused?.matches(".button");
      desk?.show(model);
      (team ?? controls)?.show(model);
      if (desk && controls && wasFilled) followFilled(focused, [desk.buttons.experiment, desk.buttons.takeHome, controls.button]);
      rate.show(model.feed);
    },
    remove() {
      desk?.remove();
      (team ?? controls)?.remove();
      hosts.entry.replaceChildren();
      hosts.room.replaceChildren();
      hosts.setup.replaceChildren(...signInHint);
    },
  };
}

/**
 * Keeps the keyboard on the filled button when that passes between an act and an experiment.
 * @param {Element | null} focused
 * @param {HTMLElement[]} buttons
 */
function followFilled(focused, buttons) {
  const filled = buttons.find((button) => !button.hidden && button.matches(".button"));
  if (filled !== focused && buttons.some((button) => button === focused)) filled?.focus({ preventScroll: true });
}
