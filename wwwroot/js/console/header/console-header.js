// The console's head: which world this is, how fresh the link to it is, who is looking.
import { setText } from "../../shared/dom.js";
import { SHAPES, clusterState, linkWords } from "../../shared/words.js";

const BADGES = { lab: "LAB", real: "REAL" };
const BADGE_TITLES = { lab: "Clusters simulated by this program", real: "Real clusters: operations affect real workloads" };
const SEVERITY = ["Down", "Silent", "Unknown"];

export function createHeader(root) {
  const part = (name) => root.querySelector(`[data-part="${name}"]`);
  const badge = part("badge"), link = part("link"), linkSaid = part("link-said");
  const visitor = part("visitor"), presenter = part("presenter");
  let lastLink = "";
  part("menu").addEventListener("click", () => part("menu").hidePopover());

  return {
    showFeed(feed) {
      badge.hidden = !feed.mode;
      badge.dataset.mode = feed.mode ?? "";
      setText(badge, BADGES[feed.mode] ?? feed.mode);
      badge.title = BADGE_TITLES[feed.mode] ?? "";
      document.title = [feed.progress?.team, titleOf(feed.clusters)].filter(Boolean).join(" · ");
    },
    showLink(status) {
      link.dataset.link = status.link;
      setText(link, linkWords(status));
      link.title = `Age of the last update, over ${status.transport === "signalr" ? "SignalR" : "server-sent events"}`;
      if (status.link === lastLink) return;
      lastLink = status.link;
      setText(linkSaid, status.link === "live" ? "Live" : linkWords(status));  // ages tick unheard; changes are said
    },
    /** null while unknown: neither door is shown. */
    showPresenter(signedIn) {
      visitor.hidden = signedIn !== false;
      presenter.hidden = signedIn !== true;
    },
  };
}

function titleOf(clusters) {
  const worst = SEVERITY.map((state) => clusters.find((cluster) => clusterState(cluster) === state)).find(Boolean);
  return worst ? `${SHAPES[clusterState(worst)]} ${worst.name} ${clusterState(worst)} · Console` : "Console · DemoApp";
}
