// @ts-check
// Shows the stage's slide in a tab of its own. Each new slide opens that tab, and the overview returns after the last one.
import { el } from "../../shared/dom.js";
import { createSlideView } from "../../shared/slides/view.js";

/**
 * @param {HTMLElement} panel
 * @param {{ onTurn: () => void, offerTab: (slide: string | null) => void }} handlers
 */
export function createSlideTab(panel, { onTurn, offerTab }) {
  const host = el("div.slide", { hidden: true }), view = createSlideView(host, { heading: "h2", onTurn });
  panel.append(host);

  return {
    /** @param {string | null} name @param {import("./script.js").Speaker} speaker */
    show(name, { audience, hasPhones }) {
      view.show(name, audience, hasPhones);
      offerTab(host.hidden ? null : host.dataset.slide);
    },
    remove() {
      offerTab(null);
      host.remove();
    },
  };
}
