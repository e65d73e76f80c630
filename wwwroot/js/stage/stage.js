// The stage: what everyone in the room is to see of the feed, and of what their own refreshes got. A picture that is old says so everywhere.
import { subscribe } from "../shared/live.js";
import { setText } from "../shared/dom.js";
import { duration } from "../shared/format.js";
import { STALE_AFTER_MS } from "../shared/feed-state.js";
import { askAudience, audienceWords } from "../shared/audience.js";
import { linkWords } from "../shared/words.js";
import { createStageActs } from "./stage-acts.js";
import { createStageApplications } from "./stage-applications.js";
import { oldSiteWords, siteWords } from "./stage-site.js";
import { showSites } from "./stage-sites.js";
import { showStop } from "./stage-stop.js";
import { MOST_TILES, showWall } from "./stage-wall.js";
import { startThemes } from "./stage-theme.js";
import { createInvitation } from "./stage-invitation.js";

const WALL_EVERY_MS = 1000;
const BADGES = { lab: "LAB", real: "REAL" };

const part = (id) => document.getElementById(id);
const acts = createStageActs(part("act"), part("act-words"));
const invitation = createInvitation(part("invitation"));
const wall = { list: part("wall"), words: part("wall-words") };
let live = null, oldMs = null, audience = null, heardAt = 0;

startThemes(document.documentElement);

live = subscribe({
  onSnapshot(feed) {
    show(feed);
    void invitation.ask();
  },
  onChange: (_message, feed) => show(feed),
  onStatus(status) {
    oldMs = status.link === "stale" ? status.ageMs : null;
    setText(part("link"), linkWords(status));
    if (live && live.feed.sequence !== null) show(live.feed);
  },
});

function show(feed) {
  part("badge").hidden = !feed.mode;
  part("badge").dataset.mode = feed.mode ?? "";
  setText(part("badge"), BADGES[feed.mode] ?? feed.mode);
  part("head").toggleAttribute("data-old", oldMs !== null);
  if (oldMs === null) acts.show(feed);
  else acts.interrupt("Connection lost", `Retrying. This picture is ${duration(oldMs)} old.`);
  showStop(part("stop"), feed.stop);
  const words = (cluster) => (oldMs === null ? siteWords(cluster, live?.since(cluster.route?.since) ?? null) : oldSiteWords(cluster, oldMs));
  showSites(part("sites"), feed.clusters.map((cluster) => ({ name: cluster.name, ...words(cluster) })));
}

async function watchRoom() {
  const answer = await askAudience(MOST_TILES);
  if (answer) [audience, heardAt] = [answer, performance.now()];
  const age = performance.now() - heardAt;
  if (audience && age <= STALE_AFTER_MS) showWall(wall, audience.tiles, audienceWords(audience));
  else if (audience) showWall(wall, audience.tiles, `${audienceWords(audience)} (${duration(age)} ago)`, true);
  setTimeout(watchRoom, WALL_EVERY_MS);
}

createStageApplications(part("applications"));
void watchRoom();
