// @ts-check
// The tabs of the views, and of the shop's page where it has no column. The URL's fragment names the open view, so a reload keeps it.
import { orReload } from "../common/lazy.js";
import { createTabs } from "../common/tabs.js";

/** @import { Feed, Since } from "../../../../tests/checks/types/api.js" */

/** @param {HTMLElement} tabs */
export function createViews(tabs) {
  const panels = /** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll(".views > [role=tabpanel]"));
  /** @type {ReturnType<typeof import("./detail-views.js").createDetailViews> | null} */
  let details = null;
  let isLoading = false;
  /** @type {string | null} */
  let shownSlide = null;

  const select = createTabs(tabs, (name) => {
    // A reload finds the slide by itself, if the talk still shows it.
    history.replaceState(null, "", name === "overview" || name === "slide" ? location.pathname + location.search : `#${name}`);
    document.body.dataset.view = name;
    for (const panel of panels) panel.hidden = panel.id !== `view-${name}`;
  });
  select(location.hash.slice(1));
  // The guide links to the overview. Other fragments, such as that of the skip link, leave the view as it is.
  addEventListener("hashchange", () => {
    const name = location.hash.slice(1);
    if (document.getElementById(`view-${name}`)) select(name);
  });

  /** When an open tab goes, the overview takes its place. @param {string} name @param {boolean} hasTab */
  function offer(name, hasTab) {
    /** @type {HTMLElement} */ (tabs.querySelector(`[name=${name}]`)).hidden = !hasTab;
    if (!hasTab && document.body.dataset.view === name) select("overview");
  }

  return {
    select,
    /** @param {boolean} hasTab */
    offerShop: (hasTab) => offer("shop", hasTab),
    /** Each new slide opens its tab. @param {string | null} slide */
    offerSlide(slide) {
      if (slide === shownSlide) return;
      shownSlide = slide;
      offer("slide", slide !== null);
      if (slide !== null) select("slide");
    },
    /** @param {Feed} feed @param {Since} since @param {boolean} lost */
    async show(feed, since, lost) {
      if (!isLoading) {
        isLoading = true; // The other views load after the first snapshot, so that they do not delay the overview.
        details = (await orReload(import("./detail-views.js"))).createDetailViews();
      }
      details?.show(feed, since, lost);
    },
  };
}
