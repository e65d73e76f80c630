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

  const select = createTabs(tabs, (name) => {
    history.replaceState(null, "", name === "overview" ? location.pathname + location.search : `#${name}`);
    document.body.dataset.view = name;
    for (const panel of panels) panel.hidden = panel.id !== `view-${name}`;
  });
  select(location.hash.slice(1));
  // The guide links to the overview. Other fragments, such as that of the skip link, leave the view as it is.
  addEventListener("hashchange", () => {
    const name = location.hash.slice(1);
    if (document.getElementById(`view-${name}`)) select(name);
  });

  return {
    select,
    /** When the shop's open tab goes, the overview takes its place. @param {boolean} hasTab */
    offerShop(hasTab) {
      /** @type {HTMLElement} */ (tabs.querySelector("[name=shop]")).hidden = !hasTab;
      if (!hasTab && document.body.dataset.view === "shop") select("overview");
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
