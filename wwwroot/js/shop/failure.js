// The fail page: turns from 500 to 504 when a refresh would, and returns to the shop when testdb answers again. It follows the feed
// (/js/shared/live.js), and while that is not there it asks GET /api/v1/live.
import { guardAgainstTheNetwork } from './offline.js';
import { rooted } from "../shared/root.js";

const { site, kind, at } = document.body.dataset;
const since = document.getElementById('since');
const note = document.getElementById('pods-note');
const next = document.getElementById('next');
const form = document.getElementById('kept');
const loaded = performance.now();
const shownAt = Date.parse(at);
const sentKey = `sent-again:${location.pathname}`;
// What the feed calls a route that answers as this page says.
const told = { NotReachable: 'Refused', NoAnswer: 'Silent' }[kind];
const GIVEN_MS = 1500, ASK_MS = 2000;
let leaving = false, wasDown = false, shown = null, link = null, showPods = null;

// Ages count on the server's clock: the attendee's may be wrong.
const now = () => shownAt + (performance.now() - loaded);
const age = (milliseconds) => {
  const seconds = Math.max(0, Math.floor(milliseconds / 1000));
  return seconds < 1 ? 'a moment' : seconds < 120 ? `${seconds} s` : `${Math.floor(seconds / 60)} min`;
};

function show(cluster) {
  if (!cluster || cluster.name !== site) return;
  shown = cluster;
  showPods?.(cluster, now());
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
  setTimeout(() => location.reload(), Math.random() * 400);
}

function leave() {
  if (leaving) return;
  leaving = true;
  next.textContent = 'Redis is back. Returning to the shop.';
  // Three hundred pages that return do so within half a second, not at the same instant.
  setTimeout(() => {
    // Not replace(href): behind "#cart" that would only scroll.
    if (!form) location.reload();
    else if (isFirstTime()) form.submit();
    else next.textContent = 'Redis is back. Press the button above to send your request again.';
  }, Math.random() * 400);
}

/** A form that fails again and again is not sent by itself for ever. A browser that can keep nothing leaves it to the reader. */
function isFirstTime() {
  try {
    const isFirst = sessionStorage.getItem(sentKey) === null;
    sessionStorage.setItem(sentKey, '1');
    return isFirst;
  } catch {
    return false;
  }
}

/** Without the feed, or where a proxy holds it back. */
async function ask() {
  if (link === 'live' || leaving || document.visibilityState === 'hidden') return;
  try {
    const answer = await fetch(rooted('/api/v1/live'), { headers: { accept: 'application/json' }, cache: 'no-store', signal: AbortSignal.timeout(ASK_MS) });
    if (answer.ok) (await answer.json()).clusters?.forEach(show);
    else if (!form && (await fetch(location.href, { method: 'HEAD', cache: 'no-store' })).ok) leave();
  } catch {
    note.textContent = 'Connection lost, retrying.';
    suspect();
  }
}

note.textContent = 'Loading the pods.';
if (since) {
  const began = Date.parse(since.dateTime);
  setInterval(() => { since.textContent = age(now() - began); }, 1000);
}
setInterval(() => { if (shown) show(shown); }, 1000);
setInterval(ask, ASK_MS);
form?.addEventListener('submit', () => { leaving = true; });

// The pages that say "your network is fine" must not say so when it is not.
const suspect = guardAgainstTheNetwork(() => {});
import('./failure-pods.js').then((pods) => { ({ showPods } = pods); if (shown) show(shown); }, () => {});
Promise.all([import('../shared/live.js'), import('./notice.js')]).then(([{ subscribe }, { showStop }]) => subscribe({
  onSnapshot: (snapshot) => { snapshot.clusters?.forEach(show); showStop(snapshot.stop); },
  onChange: (change) => { if (change.kind === 'cluster') show(change.cluster); else if (change.kind === 'stop') showStop(change.stop); },
  onStatus: (status) => { if (status.link === 'stale' && link !== 'stale') suspect(); ({ link } = status); },
}), () => {});
