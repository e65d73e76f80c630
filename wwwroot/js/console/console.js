// @ts-check
// The entry point of /admin. It subscribes to the feed and passes it on to the parts of the page.
import { subscribe } from "../shared/live.js";
import { onUnauthorized, whoAmI } from "../shared/api.js";
import { waitSentence } from "../shared/ending.js";
import { followCaption } from "../shared/room-caption.js";
import { requestReload } from "../shared/root.js";
import { createConnection } from "./common/connection.js";
import { orReload } from "./common/lazy.js";
import { createGuide } from "./guide/guide.js";
import { isAtDesk } from "./guide/model.js";
import { createHeader } from "./header/console-header.js";
import { forgetOn, sessionEnded } from "./header/session.js";
import { createStop } from "./header/stop.js";
import { createOperations } from "./operations/operations.js";
import { placeOf } from "./layout.js";
import { createNotices } from "./overview/notices.js";
import { createOverview } from "./overview/overview.js";
import { createShopPanel } from "./shop/shop-panel.js";
import { createViews } from "./views/views.js";

/** @import { Feed } from "../../../tests/checks/types/api.js" */

const RETRY_MS = 2000;
/** @param {string} id */
const byId = (id) => /** @type {HTMLElement} */ (document.getElementById(id));

const header = createHeader(byId("head")), connection = createConnection();
const stop = createStop(), notices = createNotices(byId("notices")), operations = createOperations();
const views = createViews(byId("tabs"));
const shop = createShopPanel({ panel: byId("shop"), toggle: byId("shop-toggle"), panes: byId("panes") }, views);
const guide = createGuide(
  { guide: byId("guide"), entries: byId("entries"), reader: byId("reader"), announcements: byId("announcements") },
  { onChange: tick, onReopen: (entry) => presenter?.controls?.reopen(entry) });
const overview = createOverview(
  {
    view: byId("view-overview"), diagram: byId("diagram"), tables: byId("tables"), ending: byId("ending"), bands: byId("bands"),
    lesson: byId("lesson"), figures: guide.figures,
  },
  (action) => presenter?.controls?.startAction(action));
const follow = followCaption();

/** @type {ReturnType<typeof import("./presenter.js").createPresenter> | null} */
let presenter = null;
/** @type {ReturnType<typeof subscribe> | null} */
let live = null;
let signedIn = false, lost = false;

document.body.prepend(connection.element);
byId("stop-button").append(stop.button);
byId("stop").append(stop.element);
forgetOn(byId("sign-out"));

live = subscribe({
  onSnapshot: show,
  onChange: show,
  onStatus(status) {
    const wasLost = lost;
    lost = connection.show(status);
    header.showLink(status);
    if (wasLost && !lost) void checkSession(); // The server may have restarted and lost the session.
    tick();
  },
});

/** @returns {Feed | null} null until the first snapshot arrives */
function currentFeed() {
  return live === null || live.feed.sequence === null ? null : live.feed;
}

function show() {
  const feed = currentFeed();
  if (feed === null) return;
  // The server renders a team's guide into the page, and may have restarted with or without that team.
  if (Boolean(feed.progress) !== Boolean(byId("guide").dataset.handout)) requestReload("retry");
  header.showFeed(feed);
  stop.show(feed);
  operations.show(feed);
  tick();
}

/** Updates the parts that depend on the time as well as on the feed. */
function tick() {
  const feed = currentFeed();
  if (live === null || feed === null) return;
  const now = /** @type {number} */ (live.now()), { since } = live;
  const ending = feed.outage.screen === "Live" ? null : feed.outage.ending ?? null, report = overview.showEnding(ending);
  const room = { ...follow(feed), ending, waits: ending === null ? "" : waitSentence(report, ending), now };
  const speaker = presenter?.controls?.speaker() ?? null, isOnTop = placeOf(byId("guide")) === "top";
  const desk = presenter?.desk?.follow(feed, isAtDesk(feed, room));
  const model = guide.show(feed, room, { isPresenter: signedIn, speaker, desk, isOnTop, report, lost });
  // A presenter sees each result at its button, and a strip has no room for the list.
  const operationsHost = byId(signedIn || isOnTop ? "view-events" : "reader-operations");
  if (operations.element.parentElement !== operationsHost) operationsHost.prepend(operations.element);
  const hasButtons = signedIn && !document.body.dataset.plain && model.mode !== "team";
  overview.show(feed, { now, since, lost, hasButtons, report, lesson: model.preview ? null : room.lesson });
  if (!lost) shop.show(feed);
  notices.show(feed, since, lost);
  void views.show(feed, since, lost);
}

async function checkSession() {
  const me = await whoAmI();
  if (me === null) setTimeout(checkSession, RETRY_MS);
  else await setSignedIn(me.presenter === true);
}

/** @param {boolean} value */
async function setSignedIn(value) {
  signedIn = value;
  if (value && presenter === null) {
    const { createPresenter } = await orReload(import("./presenter.js"));
    const hosts = {
      guide: byId("guide"), talk: byId("talk"), panels: byId("guide-panels"), entry: guide.controls, foot: byId("guide-foot"),
      room: byId("room"), setup: byId("view-setup"), slide: byId("view-slide"),
    };
    if (signedIn) presenter ??= createPresenter(hosts, { onChoice: guide.choose, onChange: tick, onSlide: views.offerSlide });
  }
  if (!signedIn) {
    presenter?.remove();
    presenter = null;
  }
  guide.setSession(presenter, sessionEnded(signedIn));
  header.showPresenter(signedIn);
  stop.showPresenter(signedIn);
  operations.showPresenter(signedIn);
  show();
}

document.addEventListener("visibilitychange", () => { if (document.visibilityState === "visible") void checkSession(); });
onUnauthorized(() => { if (signedIn) void setSignedIn(false); });
addEventListener("resize", tick);
void setSignedIn(!byId("sign-out").hidden);
