// @ts-check
// The live diagram of the stage, the console and the replay: for each cluster, the way of a request from the shop to the database pods.
import { withoutCause, withoutDiagnosis } from "./conceal.js";
import { drawCluster, drawHeadings, lettersOf } from "./diagram/cluster.js";
import { deskMetrics, layoutOf, ROOM, TEXT } from "./diagram/layout.js";
import { drawArrowheads, drawOutcome, drawReplication, drawRequests } from "./diagram/lines.js";
import { describeDiagram, sitesOf, staleSite } from "./diagram/model.js";
import { liveHistory } from "./live-history.js";
import { createCanvas } from "./svg.js";

/** @import { Feed } from "../../../tests/checks/types/api.js" */

/** The smallest text is at most this much larger than the host's font. */
const MAX_ZOOM = 1.15;
let created = 0;

/**
 * @param {HTMLElement} host The diagram fills it, and sets its min-height.
 * @param {(layout: import("./diagram/layout.js").Layout, scale: number) => void} [onLayout] `scale` is in pixels per unit.
 */
export function createDiagram(host, onLayout) {
  const arrowId = `diagram-arrow-${created++}`, paint = createCanvas(host, "diagram", draw);
  /** @type {import("./diagram/model.js").Site[]} */
  let sites = [];
  let metrics = ROOM, drawnSize = "";

  function draw() {
    if (sites.length === 0 || host.clientWidth === 0) return;
    const maxScale = (MAX_ZOOM * parseFloat(getComputedStyle(host).fontSize)) / TEXT;
    const layout = layoutOf(sites.length, host.clientWidth, host.clientHeight, maxScale, metrics);
    const size = `0 0 ${layout.width} ${layout.height}`;
    host.style.minHeight = `${Math.ceil(layout.minHeightPx)}px`;
    // A line moves slowly when its route changes, but follows a resize at once.
    host.toggleAttribute("data-resized", size !== drawnSize);
    drawnSize = size;
    onLayout?.(layout, host.clientWidth / layout.width);
    const letters = lettersOf(sites.map(({ name }) => name));
    paint(size, [
      drawArrowheads(arrowId),
      layout.kind === "rows" ? drawHeadings(layout.places[0], sites[0].replication !== null) : null,
      ...sites.map((site, i) => drawCluster(site, layout.places[i], letters[i], sites)),
      drawReplication(sites, layout, arrowId),
      // Later lines cover earlier ones, and the first cluster is the one that usually fails over.
      ...sites.map((_, i) => drawRequests(sites, layout, i, arrowId)).reverse(),
      ...sites.map((site, i) => drawOutcome(site, layout, i)),
    ], describeDiagram(sites, layout.kind));
  }

  return {
    /**
     * @param {Feed} feed
     * @param {number | null} now Milliseconds by the server's clock.
     * @param {{ stale?: boolean, concealed?: boolean, history?: import("./history.js").History, visits?: Record<string, number>,
     *   desk?: { hasButtons: boolean } }} options A replay passes its own history. A concealed diagram shows symptoms only. A lesson passes
     *   each database's count of visits. The console passes `desk`.
     */
    update(feed, now, { stale = false, concealed = false, history = liveHistory(feed), visits = {}, desk } = {}) {
      metrics = desk ? deskMetrics(desk.hasButtons) : ROOM;
      sites = sitesOf(concealed ? withoutCause(feed) : feed, now ?? Date.now(), history)
        .map((site) => (site.name in visits ? { ...site, database: { ...site.database, status: [`${visits[site.name]} visits`] } } : site))
        .map((site) => {
          if (stale) return staleSite(site);
          return concealed ? withoutDiagnosis(site) : site;
        });
      draw();
    },
  };
}
