// The projector's page: caption, diagram, bands and attendees, all from the live feed. When the feed goes stale, every part says so.
import { askAudience, audienceWords, followRefreshPrompt } from "../shared/audience.js";
import { createBands } from "../shared/bands.js";
import { createDiagram } from "../shared/diagram.js";
import { setText } from "../shared/dom.js";
import { STALE_AFTER_MS } from "../shared/feed-state.js";
import { duration } from "../shared/format.js";
import { liveHistory } from "../shared/live-history.js";
import { subscribe } from "../shared/live.js";
import { hasPhones } from "../shared/slides/model.js";
import { createSlideView } from "../shared/slides/view.js";
import { pollWhileVisible } from "../shared/visible-poll.js";
import { linkWords, pageState } from "../shared/words.js";
import { createStageActs, NO_SCENE } from "./stage-acts.js";
import { createStageApplications } from "./stage-applications.js";
import { createClosing } from "./stage-closing.js";
import { showCommand } from "./stage-command.js";
import { createStageDrill } from "./stage-drill.js";
import { createInvitation } from "./stage-invitation.js";
import { createStageShop } from "./stage-shop.js";
import { showStop } from "./stage-stop.js";
import { startThemes } from "./stage-theme.js";
import { keepScreenAwake } from "./stage-wake-lock.js";
import { createWall, MAX_TILES } from "./stage-wall.js";

const AUDIENCE_POLL_MS = 1000;
const BADGES = { lab: "LAB", real: "REAL" };

const part = (id) => document.getElementById(id);
const acts = createStageActs(
  { headline: part("headline"), title: part("act"), text: part("act-words"), progress: part("progress"), remark: part("remark") });
const diagram = createDiagram(part("diagram")), bands = createBands(part("bands"));
const invitation = createInvitation(part("invitation"));
const shop = createStageShop(part("shop"));
const closing = createClosing({ closing: part("closing"), result: part("lesson"), way: part("way") });
const drill = createStageDrill(part("diagram"));
const wall = createWall(part("wall"), part("wall-words"));
const slides = createSlideView(part("slide"), { heading: "h1", onTurn: pollAudience });
const asksForRefresh = followRefreshPrompt();
let live = null, staleMs = null, audience = null, heardAt = 0, scene = NO_SCENE;

startThemes(document.documentElement);
keepScreenAwake();

live = subscribe({
  onSnapshot(feed) {
    show(feed);
    void invitation.ask(feed.hiddenMode);
  },
  onChange: (_message, feed) => show(feed),
  onStatus(status) {
    staleMs = status.link === "stale" ? status.ageMs : null;
    setText(part("link"), status.link === "live" ? "" : linkWords(status));
    if (live && live.feed.sequence !== null) show(live.feed);
  },
});

function show(feed) {
  const now = live?.now() ?? Date.now(), stale = staleMs !== null, history = liveHistory(feed);
  part("badge").hidden = !feed.mode;
  part("badge").dataset.mode = feed.mode ?? "";
  setText(part("badge"), BADGES[feed.mode] ?? feed.mode);
  part("head").toggleAttribute("data-old", stale);
  // The age ticks every second, which a screen reader must not announce.
  part("act-words").setAttribute("aria-live", stale ? "off" : "polite");
  const quiz = drill.show(feed);
  scene = stale ? NO_SCENE : acts.show(feed, now);
  if (stale) acts.interrupt("Connection lost", `Retrying. Last update ${duration(staleMs)} ago.`);
  else if (quiz) acts.interrupt(...quiz);
  closing.show(feed, scene);
  showCommand(part("command"), stale ? null : feed.outage.command);
  showSlide();
  if (!stale) shop.show(feed.clusters);
  showStop(part("stop"), feed.stop);
  diagram.update(feed, now, { stale, history, concealed: feed.hiddenMode, visits: scene.lesson?.visits });
  bands.update(feed, now, { stale, history });
}

function showSlide() {
  // While the cause is hidden, only a presenter's feed has the story. The room's figures still name the experiment's slide.
  const slide = live?.feed.causeHidden && staleMs === null ? audience?.experiment?.slide ?? null : scene.slide;
  const withPhones = hasPhones(invitation.current(), audience);
  slides.show(slide, audience, withPhones);
  closing.showTakeHome(invitation.current(), withPhones);
  invitation.show(slide ?? scene.act, scene.act === "healthy" && part("shop").hidden && part("slide").hidden);
}

async function pollAudience() {
  const answer = await askAudience(MAX_TILES);
  if (answer) [audience, heardAt] = [answer, performance.now()];
  if (audience) {
    const age = performance.now() - heardAt, isOld = age > STALE_AFTER_MS;
    wall.show(audience, isOld ? `${audienceWords(audience)} (${duration(age)} ago)` : audienceWords(audience), isOld);
    part("slide").toggleAttribute("data-old", isOld);
    showSlide();
    part("prompt").hidden = isOld || !asksForRefresh(audience, live.feed.clusters.map(pageState).join(), performance.now());
  }
}

createStageApplications(part("applications"), () => live.feed.clusters);
pollWhileVisible(document.body, pollAudience, AUDIENCE_POLL_MS);
