// Every cluster at one glance: its state, what kubectl says, and what a refresh of its page gets. Each tile leads to the details.
import { el, keyed, setSentence, setState, setText } from "../shared/dom.js";
import { clusterState, pageLine } from "../shared/words.js";

export function createGlance() {
  const element = el("ul.glance", { "aria-label": "Clusters now" });
  return {
    element,
    /** since(iso): age by the server's clock, in ms or null. lost: no picture is current. */
    show(clusters, since, lost) {
      keyed(element, clusters.map((cluster) => cluster.name), tile).forEach(({ node }, i) => {
        const cluster = clusters[i], known = clusterState(cluster), [, word, rec, page] = node.firstChild.children;
        node.dataset.state = lost ? "Unknown" : known;
        setState(word.firstChild, lost ? "Unknown" : known);
        setText(rec, lost ? null : cluster.rec?.state ?? "no rec");
        setSentence(page, lost ? `was ${known}` : pageLine(cluster, since(cluster.route?.since)));
      });
    },
  };
}

function tile(name) {
  return el("li", {}, el("a", { href: `#cluster-${name}`, title: name },
    el("code.glance-name", {}, name), el("span.glance-word", { "aria-live": "polite" }, el("span.state")), el("code.glance-rec"), el("span.glance-page")));
}
