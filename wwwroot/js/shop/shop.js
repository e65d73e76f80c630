// The shop works without this. With it the page refreshes itself where the server says so, and the status line stays true in between.
import { startRefreshing } from './refresh.js';
import { sendFormsInPlace } from './forms.js';
import { guardAgainstTheNetwork } from './offline.js';

const site = document.body.dataset.site;
// The screens' one word for each state of the API.
const words = { Refused: 'Down' };

try {
  // The shop is here: a form kept by a fail page may be sent by itself again.
  for (const key of Object.keys(sessionStorage)) if (key.startsWith('sent-again:')) sessionStorage.removeItem(key);
} catch {
  // A browser that blocks cookies keeps nothing here either.
}

const suspect = guardAgainstTheNetwork(() => { void refresh(); });
const refresh = startRefreshing({ onFailed: suspect });
sendFormsInPlace({ onFailed: suspect });

function show(cluster) {
  if (cluster?.name !== site || !cluster.route) return;
  const state = document.getElementById('state'), status = cluster.route.status;
  state.textContent = state.dataset.state = words[status] ?? status;
}

try {
  const [{ subscribe }, { showStop }] = await Promise.all([import('../shared/live.js'), import('./notice.js')]);
  let link = null;
  subscribe({
    onSnapshot: (snapshot) => { snapshot.clusters?.forEach(show); showStop(snapshot.stop); },
    onChange: (change) => { if (change.kind === 'cluster') show(change.cluster); else if (change.kind === 'stop') showStop(change.stop); },
    onStatus: (status) => {
      if (status.link === 'stale' && link !== 'stale') suspect();
      link = status.link;
    },
  });
} catch {
  // No feed: the line says what was true when the page was made.
}
