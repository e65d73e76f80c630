// @ts-check
// Problems that make the diagram incomplete: an unreachable API server, a missing permission, a route that does not exist.
import { el, keyed, setSentence } from "../../shared/dom.js";
import { clusterStaleness, isStarting, refusedRoute } from "../../shared/words.js";

/** @import { Feed, Since } from "../../../../tests/checks/types/api.js" */

const NO_CLUSTERS = "No clusters are configured. List them in the setting Clusters, or leave it out to run the lab.";

/** @param {HTMLElement} list */
export function createNotices(list) {
  return {
    /** @param {Feed} feed @param {Since} since @param {boolean} lost whether the browser has lost its connection to the server */
    show(feed, since, lost) {
      const notices = feed.clusters.filter((cluster) => !isStarting(cluster)).flatMap((cluster) => {
        const staleness = lost ? null : clusterStaleness(cluster, since(cluster.observedAt));
        const tunnel = cluster.database?.tunnelBroken ? cluster.database.detail : null;
        const text =
            [staleness, cluster.error ?? tunnel, ...(cluster.notAllowed ?? []), refusedRoute(cluster.route)].filter(Boolean).join(" ");
        return text ? [{ key: cluster.name, text: `${cluster.name}: ${text}` }] : [];
      });
      if (feed.clusters.length === 0) notices.push({ key: "", text: NO_CLUSTERS });
      list.hidden = notices.length === 0;
      keyed(list, notices.map(({ key }) => key), () => el("li")).forEach(({ node }, i) => setSentence(node, notices[i].text));
    },
  };
}
