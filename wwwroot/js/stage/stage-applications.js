// Shows on the stage how other applications fare in the outage: the worst first, with the shop for comparison.
import { el, keyed, setText } from "../shared/dom.js";
import { duration } from "../shared/format.js";
import { askApplications, figure } from "../shared/application-words.js";
import { STALE_AFTER_MS } from "../shared/feed-state.js";
import { pollWhileVisible } from "../shared/visible-poll.js";
import { OWN } from "../shared/words.js";

const EVERY_MS = 2000;

/** Returns { state, words } for one application. The state selects its shape and colour. */
export function fateOf({ goneSince, commandsPerSecond, outage, backAfterSeconds, failover }, now) {
  if (failover?.returnedAt === null) return { state: "Serving", words: `failed over to ${failover.to}` };
  if (outage && outage.endedAt === null) return { state: "Down", words: "no database" };
  if (outage && backAfterSeconds === null) return { state: "Down", words: `still down after ${duration(now - Date.parse(outage.endedAt))}` };
  // A connection may die after the last outage, so this comes before that outage's result.
  if (goneSince) return { state: "Unknown", words: "not connected" };
  // A tile has room for one figure, and shows the worse one.
  if (outage?.longestWaitSeconds > backAfterSeconds) return { state: "Serving", words: `hung ${figure(outage.longestWaitSeconds)}` };
  if (outage) return { state: "Serving", words: `recovered in ${figure(backAfterSeconds)}` };
  return { state: "Serving", words: commandsPerSecond === null ? "connected" : `${Math.round(commandsPerSecond)} commands/s` };
}

/**
 * Returns { shown, total }: the tiles [{ key, site, name, state, words }], and the number of other applications.
 * It shows at most `most` of them, and nothing while only the shop is connected.
 */
export function tilesOf(all, now, most, clusters = []) {
  const newest = all.reduce((last, { isOwn, outage }) => (!isOwn && outage && outage.beganAt > last ? outage.beganAt : last), "");
  // After an outage, only the applications that it affected are compared.
  const met = newest === "" ? all : all.filter(({ site, outage }) => outage && all.some((one) => one.site === site && one.outage?.beganAt === newest));
  const others = met.filter((one) => !one.isOwn).sort((a, b) => rank(b) - rank(a) || a.name.localeCompare(b.name));
  if (others.length === 0) return { shown: [], total: 0 };
  const own = met.find((one) => one.isOwn && one.site === others[0].site);
  const tile = (one) => ({ key: `${one.site} ${one.name}`, site: one.site, name: one.name, ...fateOf(one, now) });
  const shop = own && { ...tile(own), name: "this shop", ...failoverOf(clusters.find(({ name }) => name === own.site)) };
  return { shown: [...others.slice(0, most).map(tile), ...(shop ? [shop] : [])], total: others.length };
}

/** An application's outage is that of the local database. The shop does not share it while another route serves it. */
function failoverOf(cluster) {
  const { service = OWN, status } = cluster?.route ?? {};
  return service !== OWN && status === "Serving" ? { state: "Serving", words: `via ${service}` } : {};
}

/** The worst first: not back, then by the longest of its times. */
const rank = ({ outage, backAfterSeconds }) => (!outage ? 0 : backAfterSeconds === null ? Infinity : Math.max(backAfterSeconds, outage.longestWaitSeconds ?? 0));

/** Fills the strip, which is hidden while no other application is connected. clusters(): those of the feed. */
export function createStageApplications(element, clusters) {
  const list = el("ul.stage-fates"), title = el("span"), site = el("span");
  element.append(el("p", {}, title, site), list);
  let known = { all: [], at: 0 }, heardAt = 0;

  async function ask() {
    const answer = await askApplications();
    if (answer) [known, heardAt] = [answer, performance.now()];
    const age = performance.now() - heardAt, most = innerWidth > 1.5 * innerHeight ? 3 : 2;
    const { shown, total } = tilesOf(known.all, known.at + age, most, clusters());
    element.hidden = shown.length === 0;
    element.toggleAttribute("data-old", age > STALE_AFTER_MS);
    keyed(list, shown.map(({ key }) => key), () => el("li", {}, el("span.state"), el("span"))).forEach(({ node }, i) => {
      node.firstChild.dataset.state = age > STALE_AFTER_MS ? "Unknown" : shown[i].state;
      setText(node.firstChild, shown[i].name);
      setText(node.lastChild, shown[i].words);
    });
    setText(title, total > most ? `${most} of ${total} apps` : "Applications");
    // The strip runs below all clusters: without a name, "no database" would seem to be about the one above it.
    setText(site, new Set(shown.map((one) => one.site)).size === 1 ? shown[0].site : "");
  }

  // The strip itself is hidden until a poll finds an application.
  pollWhileVisible(document.body, ask, EVERY_MS);
}
