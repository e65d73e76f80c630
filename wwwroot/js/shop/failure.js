// The fail page: refreshes at the room's rate, turns from 500 to 504 when a refresh would, and returns to the shop when testdb responds
// again. It follows the feed (/js/shared/live.js), and polls GET /api/v1/live while that is unavailable.
import { showPodsNote, showStatus } from './failure-pods.js';
import { abortAfter, chooseFailPageAction } from './network.js';
import { guardNetwork } from './away.js';
import { fieldsOf, followOutbox, outbox } from './outbox-view.js';
import { checkOnReturn, isSupported, showNotice } from './phone.js';
import { startRefreshTimer } from './refresh-timer.js';
import { subscribe } from '../shared/live.js';
import { requestReload, rooted } from '../shared/root.js';

const { site, kind, at } = document.body.dataset;
const since = document.getElementById('since');
const next = document.getElementById('next');
const form = document.getElementById('kept');
const loaded = performance.now();
// What the feed calls a route that answers as this page says.
const told = { NotReachable: 'Refused', NoAnswer: 'Silent' }[kind];
const code = { NotReachable: 500, NoAnswer: 504 }[kind];
const GIVEN_MS = 1500, ASK_MS = 2000, REFRESH_TIMEOUT_MS = 10_000;
let leaving = false, wasDown = false, shownFeed = null, link = null, suspect = null;
let serverTime = { at: Date.parse(at), heardAt: loaded }, began = Date.parse(since.dateTime);

// The browser would restore the shop's scroll position, which hides the status code.
history.scrollRestoration = 'manual';
// It may do so as late as after the load event.
addEventListener('pageshow', () => requestAnimationFrame(() => scrollTo(0, 0)));

// Ages count on the server's clock: the attendee's may be wrong.
const now = () => serverTime.at + (performance.now() - serverTime.heardAt);
const age = (milliseconds) => {
  const seconds = Math.max(0, Math.floor(milliseconds / 1000));
  return seconds < 1 ? 'a moment' : seconds < 120 ? `${seconds} s` : `${Math.floor(seconds / 60)} min`;
};

function showAll(feed) {
  const { clusters = [] } = feed;
  shownFeed = feed;
  show();
  offer(clusters.filter((cluster) => cluster.name !== site && cluster.route?.status === 'Serving').map((cluster) => cluster.name));
}

/** Links to one shop that is up. The link stays as long as its shop does. */
function offer(serving) {
  const host = document.getElementById('other-shop');
  if (serving.includes(host.querySelector('code')?.textContent)) return;
  if (serving.length === 0) return host.replaceChildren();
  const anchor = Object.assign(document.createElement('a'), { href: rooted(`/sites/${serving[0]}`) });
  anchor.append('Meanwhile, shop on ', Object.assign(document.createElement('code'), { textContent: serving[0] }));
  host.replaceChildren(anchor);
}

/** Requests the shop as a refresh would, so that the stage and the report count this attendee throughout the outage. */
async function refresh() {
  if (leaving) return;
  try {
    const response = await fetch(rooted(`/sites/${site}`), { cache: 'no-store', signal: abortAfter(REFRESH_TIMEOUT_MS) });
    await response.text();
    const action = chooseFailPageAction({ status: response.status, isFromDemoApp: response.headers.has('X-DemoApp') }, code);
    if (action === 'checkNetwork') suspect();
    else if (action === 'returnToShop') leave();
    else if (action === 'reload') turn();
  } catch {
    suspect();
  }
}

function show() {
  const cluster = shownFeed?.clusters?.find(({ name }) => name === site);
  if (!cluster || leaving) return;
  if (cluster.failPage) showStatus(cluster.failPage);
  const status = cluster.route?.status;
  if (status !== 'Serving') wasDown = true;
  // A page that came a moment before the feed knew must not flee from a feed that is late.
  else if (wasDown || performance.now() - loaded > GIVEN_MS) leave();
  if (['Refused', 'Silent'].includes(status) && status !== told) turn();
}

// A refresh would get the other number now: the page that says 500 would go on to say so of a database that is silent.
function turn() {
  if (leaving || form || !told || performance.now() - loaded < GIVEN_MS) return;
  leaving = true;
  requestReload('changed');
}

function leave() {
  if (leaving) return;
  leaving = true;
  next.textContent = form ? 'Redis is back. Press the button above to resend your request.' : 'Redis is back. Returning to the shop.';
  if (!form) requestReload('changed');
}

/** This page answers a form that the browser submitted itself, as a page of an earlier release does. */
function takeOverForm() {
  const shop = rooted(`/sites/${site}`);
  if (outbox) {
    leaving = true;
    outbox.add({ fields: fieldsOf(form), label: 'your last request', mayHaveArrived: true });
    location.replace(shop);
  } else {
    // Back and reload would otherwise ask whether to send the form again.
    history.replaceState(null, '', shop);
  }
}

/** Fetches the state without the feed. Returns whether the page is up to date. */
async function ask() {
  try {
    const options = { headers: { accept: 'application/json' }, cache: 'no-store', signal: abortAfter(ASK_MS) };
    const answer = await fetch(rooted('/api/v1/live'), options);
    if (answer.ok) showSnapshot(await answer.json());
    else if (!form && (await fetch(location.pathname, { method: 'HEAD', cache: 'no-store' })).ok) leave();
    return answer.ok;
  } catch {
    showPodsNote('', 'Connection lost, retrying.');
    suspect();
    return false;
  }
}

/** While a phone slept, its clock may have stood still, and another outage may have begun. */
function showSnapshot(snapshot) {
  serverTime = { at: Date.parse(snapshot.at), heardAt: performance.now() };
  const route = snapshot.clusters.find(({ name }) => name === site)?.route;
  if (route?.status === told) began = Date.parse(route.since);
  showAll(snapshot);
  showAge();
}

function showAge() {
  since.textContent = age(now() - began);
}

function start() {
  const promise = document.getElementById('return');
  if (promise) promise.textContent = promise.dataset.promise;
  setInterval(showAge, 1000);
  setInterval(show, 1000);
  // A proxy may hold the feed back.
  setInterval(() => { if (link !== 'live' && !leaving && !document.hidden) void ask(); }, ASK_MS);
  if (form) takeOverForm();
  followOutbox();

  // The pages that say "your network is fine" must not say so when it is not.
  suspect = guardNetwork(() => {});
  checkOnReturn(ask);
  const followRate = startRefreshTimer({ refresh, onFailed: suspect });
  let live = null;
  live = subscribe({
    onSnapshot: showAll,
    onChange: (_change, feed) => showAll(feed),
    onStatus: (status) => {
      if (status.link === 'stale' && link !== 'stale') suspect();
      ({ link } = status);
      followRate(live?.feed.refreshSeconds);
      showNotice(live?.feed.notice);
    },
  });
}

if (isSupported) start();
