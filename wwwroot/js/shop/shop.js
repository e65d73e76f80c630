// The shop works without this. With it the page refreshes itself where the server says so, and the status line stays true in between.
import { sendFormsInPlace } from './forms.js';
import { guardNetwork } from './away.js';
import { recordTexts } from './morph.js';
import { refresh, restoreTyped } from './refresh.js';
import { checkOnReturn, isSupported, showNotice } from './phone.js';
import { refreshWhileAwaiting, startRefreshTimer } from './refresh-timer.js';
import { followVersion, startCard } from './room-card.js';
import { setText } from '../shared/dom/text.js';
import { subscribe } from '../shared/live.js';

const site = document.body.dataset.site;
// The screens' one word for each state of the API.
const words = { Refused: 'Down' };

if (isSupported()) start();

function start() {
  recordTexts(document.body);
  restoreTyped();
  startCard();
  let isAway = false;
  const suspect = guardNetwork(onBack, onAway);
  const followRate = startRefreshTimer({ refresh: update, onFailed: suspect });
  sendFormsInPlace({ onFailed: update });
  checkOnReturn(update);
  refreshWhileAwaiting(update);

  let link = null, live = null;
  live = subscribe({
    onSnapshot: (feed) => show(feed, isAway),
    onChange: (_change, feed) => show(feed, isAway),
    onStatus: (status) => {
      if (status.link === 'stale' && link !== 'stale') suspect();
      link = status.link;
      if (!live) return;
      // A refresh that was already on its way may have restored "Serving".
      show(live.feed, isAway || link === 'stale');
      followRate(live.feed.refreshSeconds);
      showNotice(live.feed.notice);
      followVersion(live.feed.prediction);
    },
  });

  function onAway() {
    isAway = true;
    showState('Unknown', false);
  }

  function onBack() {
    isAway = false;
    return update();
  }

  function update() {
    return refresh(suspect);
  }
}

/** The page may be older than an outage, so the status line and the links to other shops follow the feed. */
function show({ clusters }, isStale) {
  for (const { name, route, database } of clusters) {
    const isDown = isFailing(route);
    if (name === site) showState(isStale ? 'Unknown' : route?.status ?? 'Unknown', isDown && !isStale);
    if (name === site && route && !isStale) showRoute(route, database);
    const link = document.querySelector(`.visits a[data-site="${CSS.escape(name)}"]:not([aria-current])`);
    if (isDown) link?.removeAttribute('href');
    else link?.setAttribute('href', link.dataset.href);
  }
}

/** The state is that of the current route, so the line must name that route. */
function showRoute(route, database) {
  const isNewRoute = setText(document.querySelector('#served code:last-of-type'), route.service);
  if (isNewRoute) setText(document.querySelector('.your-request b'), 'Your request, before the route changed');
  const note = document.querySelector('#served .failed-over');
  if (!note) return;
  note.hidden = !isServedFromElsewhere(route, database);
  if (route.servedBy) setText(note.querySelector('b'), route.servedBy);
}

/** The federated service does not say which database replies, so that is known only while the shop's own is down (ShopPageWriter.cs). */
function isServedFromElsewhere(route, database) {
  if (route.status !== 'Serving') return false;
  return route.servedBy ? route.servedBy !== site : isFailing(database);
}

function isFailing(health) {
  return ['Refused', 'Silent'].includes(health?.status);
}

function showState(status, isDown) {
  const state = document.getElementById('state'), word = words[status] ?? status;
  state.dataset.state = word;
  setText(state, word);
  document.getElementById('outdated').hidden = !isDown;
  // A reload would get the fail page, which must open at the top.
  const restoration = isDown ? 'manual' : 'auto';
  if (history.scrollRestoration !== restoration) history.scrollRestoration = restoration;
}
