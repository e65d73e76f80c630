// @ts-check
// The script of the fail page. It turns the feed, the timers and the responses into events for failure-machine.js, and does its actions.
import { guardNetwork } from "./away.js";
import { initialState, readFeed, step } from "./failure-machine.js";
import * as view from "./failure-view.js";
import { recordTexts } from "./morph.js";
import { abortAfter, askForPage } from "./network.js";
import { fieldsOf, followOutbox, outbox } from "./outbox-view.js";
import { checkOnReturn, isSupported, showNotice } from "./phone.js";
import { refreshRate, startRefreshTimer } from "./refresh-timer.js";
import { headOf, senderOf } from "./responses.js";
import { followPage, followVersion, startCard } from "./room-card.js";
import { subscribe } from "../shared/live.js";
import { requestReload, rooted } from "../shared/root.js";

/** @import { Feed } from "../../../tests/checks/types/api.js" */
/** @import { Event, Facts } from "./failure-machine.js" */

const POLL_MS = 2000;

const { site, at = "" } = document.body.dataset, shopPath = rooted(`/sites/${site}`);
/** The page has a form if it is the response to one that the browser has submitted itself. */
const form = /** @type {HTMLFormElement | null} */ (document.getElementById("kept"));
let state = initialState(/** @type {Facts} */ (view.readFailure(document)), form !== null);
let dueTimer = 0, checkNetwork = () => {};

// The browser would restore the shop's scroll position, which hides the status code. It may do so after the load event.
history.scrollRestoration = "manual";
addEventListener("pageshow", () => requestAnimationFrame(() => scrollTo(0, 0)));
if (isSupported()) start();

function start() {
  if (form && outbox) {
    outbox.add({ fields: fieldsOf(form), label: "your last request", mayHaveArrived: true });
    location.replace(shopPath);
    return;
  }
  // Back and reload would otherwise ask whether to send the form again.
  if (form) history.replaceState(null, "", shopPath);

  recordTexts(document.documentElement);
  view.showPromise(state.phase);
  view.setServerTime(at);
  setInterval(view.showAge, 1000);
  followOutbox();
  startCard();
  checkNetwork = guardNetwork(onBack, view.showObstacle);
  checkOnReturn(poll);
  followFeed(startRefreshTimer({ refresh: () => dispatch({ type: "roomRefresh" }), onFailed: checkNetwork }));
}

function onBack() {
  view.showObstacle(null);
  return poll();
}

/** @param {Event} event @param {Document | null} page The body of a response. @returns {Promise<void>} */
async function dispatch(event, page = null) {
  const next = step(state, event, { now: performance.now(), random: Math.random() });
  state = next.state;
  if (next.action === "show") view.showFailure(/** @type {Document} */ (page));
  view.showPromise(state.phase);
  clearTimeout(dueTimer);
  if (state.dueAt !== null) dueTimer = setTimeout(dispatch, state.dueAt - performance.now(), { type: "due" });

  switch (next.action) {
    case "request": return request("GET");
    case "check": return request("HEAD");
    case "reload": return void requestReload("changed");
    case "checkNetwork": return checkNetwork();
  }
}

/** @param {"GET" | "HEAD"} method */
async function request(method) {
  // The page's own query says whether it is in the console's frame, which is no attendee.
  const query = new URLSearchParams(location.search);
  if (state.wrapsErrors) query.set("errors", "200");
  const { href } = Object.assign(new URL(shopPath, location.href), { search: query.toString() });
  const { sender, status, page } = await askForPage(href, method);
  followPage(page);
  await dispatch({ type: "response", sender, status, failure: view.readFailure(page), isCheck: method === "HEAD" }, page);
}

/** @param {(seconds: number | undefined) => void} followRate */
function followFeed(followRate) {
  /** @type {ReturnType<typeof subscribe> | null} */
  let live = null;
  let link = "connecting";
  live = subscribe({
    onSnapshot: onFeed,
    onChange: (_message, feed) => onFeed(feed),
    onStatus(status) {
      if (status.link === "stale" && link !== "stale") checkNetwork();
      link = status.link;
      followRate(live?.feed.refreshSeconds);
      showNotice(live?.feed.notice);
      followVersion(live?.feed.prediction);
      // A stream that resumes without news sends only heartbeats, and a failed poll may have left its note.
      if (live && link === "live") onFeed(live.feed);
    },
  });
  // A proxy may hold the stream back.
  setInterval(() => { if (link !== "live" && !document.hidden) void poll(); }, POLL_MS);
}

/** @param {Pick<Feed, "clusters">} feed */
function onFeed({ clusters }) {
  const cluster = clusters.find(({ name }) => name === site);
  if (!cluster) return;
  const { facts, reason } = readFeed(cluster);
  view.showStatus(cluster.failPage);
  view.showOtherShop(clusters.filter((other) => other !== cluster && other.route.status === "Serving").map(({ name }) => name));
  if (facts.status === state.shown.status) view.setOutageStart(cluster.route.since);
  void dispatch({ type: "feed", facts, reason, autoRefreshes: refreshRate() > 0 });
}

/** Fetches the feed's snapshot, and returns whether it came. */
async function poll() {
  const response = await fetch(rooted("/api/v1/live"), { cache: "no-store", redirect: "manual", signal: abortAfter(POLL_MS) })
    .catch(() => null);
  if (senderOf(headOf(response)) !== "demoApp") {
    view.showConnectionLost();
    checkNetwork();
  }
  const snapshot = response?.ok ? await response.json().catch(() => null) : null;
  if (!snapshot?.clusters) {
    if (response !== null) void dispatch({ type: "feedRefused" });
    return false;
  }
  // A phone's clock may have stood still while it slept.
  view.setServerTime(snapshot.at);
  onFeed(snapshot);
  view.showAge();
  return true;
}
