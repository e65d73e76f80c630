// @ts-check
// Shows the shop's page beside the diagram, for a webinar or a room without phones: ?shop, or the key s.
import { isForClicker, isLetter } from "../shared/keys.js";
import { createShopFrame } from "../shared/shop-frame.js";

/** @import { Cluster } from "../../../tests/checks/types/api.js" */

/** @param {HTMLElement} host */
export function createStageShop(host) {
  const frame = createShopFrame(host);
  host.hidden = !new URLSearchParams(location.search).has("shop");

  document.addEventListener("keydown", (event) => {
    if (!isLetter(event, "s") || !isForClicker(event)) return;
    host.hidden = !host.hidden;
    const address = new URL(location.href);
    if (host.hidden) address.searchParams.delete("shop");
    else address.searchParams.set("shop", "");
    history.replaceState(null, "", address);
  });

  return {
    /** @param {Cluster[]} clusters */
    show(clusters) {
      if (host.hidden) frame.hide();
      else frame.show(clusters);
    },
  };
}
