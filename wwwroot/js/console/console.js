// The console: one feed, shown. Who may do what comes from /api/v1/me; everything else from the feed. What is needed for the first look
// at the clusters is loaded first; the rest follows.
import { subscribe } from "../shared/live.js";
import { keyed } from "../shared/dom.js";
import { whoAmI } from "../shared/api.js";
import { createConnection } from "./connection.js";
import { createHeader } from "./console-header.js";
import { createGlance } from "./glance.js";
import { createClusterColumn } from "./cluster-column.js";
import { createStop } from "./stop.js";
import { createSignInAgain, forgetOn, sessionEnded } from "./session.js";

const AGAIN_MS = 2000;
const part = (id) => document.getElementById(id);
const head = document.querySelector("header");
const onSignedOut = () => void setPresenter(false);
const header = createHeader(head), connection = createConnection(head.querySelector(".console-tools")), glance = createGlance();
const stop = createStop({ onSignedOut }), signInAgain = createSignInAgain(), columns = new Map();
let live = null, records = null, presenter = null, signedIn = false, lost = false, visitorKnown = false, begun = false;

document.body.prepend(connection.element);
part("stop-button").append(stop.button);
part("stop").append(stop.element);
part("glance").append(glance.element);
forgetOn(head.querySelector("form"));

live = subscribe({
  onSnapshot(feed) {
    records?.observe(feed.clusters, new Date(live.now()).toISOString());
    show(feed);
  },
  onChange(message, feed) {
    if (message.kind === "operation" && message.operation.status === "running") void records?.compare();
    if (message.kind === "cluster") records?.observe([message.cluster], message.at);
    show(feed);
  },
  onStatus(status) {
    const before = lost;
    lost = connection.show(status);
    header.showLink(status);
    if (before && !lost) void showPresenter();  // it may be another program now, which does not know this session
    if (live && live.feed.sequence !== null) tick(live.feed);
  },
});

function show(feed) {
  header.showFeed(feed);
  // A presenter's acts stand above the columns: what came first would be pushed down by what comes next.
  if (!visitorKnown) return;
  part("clusters").removeAttribute("aria-busy");
  stop.show(feed);
  part("no-clusters").hidden = feed.clusters.length > 0;
  keyed(part("clusters"), feed.clusters.map((cluster) => cluster.name), (name) => {
    columns.set(name, createClusterColumn(name));
    return columns.get(name).element;
  });
  presenter?.show(feed);
  records?.show(feed);
  tick(feed);
  if (!begun) requestAnimationFrame(() => void showRecords());
  begun = true;
}

/** What depends on the time as well as on the feed. */
function tick(feed) {
  if (!visitorKnown) return;
  glance.show(feed.clusters, live.since, lost);
  presenter?.tick();
  for (const cluster of feed.clusters) columns.get(cluster.name)?.show(cluster, live.since, lost);
}

/** Loads a part of the page. Some browsers remember that a module could not be loaded: only a new page helps them. */
async function load(path) {
  for (let attempt = 0; ; attempt++) {
    try {
      return await import(path);
    } catch {
      await new Promise((done) => { setTimeout(done, AGAIN_MS); });
      if (attempt > 0 && await whoAmI() !== null) location.reload();
    }
  }
}

async function showPresenter() {
  const me = await whoAmI();
  if (me === null) setTimeout(showPresenter, AGAIN_MS);
  else await setPresenter(me.presenter === true);
}

async function setPresenter(now) {
  signedIn = now;
  if (now && presenter === null) {
    const { createPresenter } = await load("./presenter.js");
    if (signedIn) presenter ??= createPresenter({ onSignedOut, now: () => live.now() });
  }
  visitorKnown = true;
  if (!signedIn) presenter = null;
  void presenter?.refresh();
  header.showPresenter(signedIn);
  stop.showPresenter(signedIn);
  records?.showPresenter(signedIn);
  const ended = sessionEnded(signedIn);
  const shown = presenter?.elements ?? (ended ? [signInAgain] : []);
  if (part("act").lastChild !== (shown.at(-1) ?? null)) part("act").replaceChildren(...shown);
  part("act").hidden = shown.length === 0;
  if (live.feed.sequence !== null) show(live.feed);
}

async function showRecords() {
  const { createRecords } = await load("./console-records.js");
  records = await createRecords({ charts: part("charts"), records: part("records"), onSignedOut });
  records.showPresenter(signedIn);
  if (live.feed.sequence === null) return;
  records.observe(live.feed.clusters, new Date(live.now()).toISOString());
  records.show(live.feed);
}

document.addEventListener("visibilitychange", () => { if (document.visibilityState === "visible") void showPresenter(); });
// The page came with the head of the one who asked for it.
void setPresenter(!head.querySelector('[data-part="presenter"]').hidden);
