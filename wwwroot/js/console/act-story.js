// @ts-check
// The tabs of the six acts and of Play all, and the panel of the selected one. Selecting a tab starts nothing.
import { followActs } from "../shared/act-now.js";
import { actNext, story } from "../shared/acts.js";
import { el, keyed, setText } from "../shared/dom.js";
import { clickerStep, isForClicker } from "../shared/keys.js";
import { clickerWord, followStory, isTold } from "../shared/story.js";
import { createActPanel } from "./act-panel.js";
import { createExplanation } from "./explanation-panel.js";
import { brokeOutside } from "./outside-break.js";
import { markOf } from "./results.js";
import { createStoryBar } from "./story-bar.js";
import { createWatchPanel } from "./watch-panel.js";

/** @import { Feed, OperationRequest } from "./types.js" */

const PLAY_ALL = "story";
const PURPOSES = {
  healthy: "Put the stage on the projector.",
  break: "Cause a failure.",
  watch: "Follow the pods and the shop in the diagram.",
  federate: "Fail the shop over to another cluster's database.",
  repair: "Recover the database, or end the fault.",
  reset: "Reset everything, from any state.",
  [PLAY_ALL]: "Run the six acts automatically.",
};

/** @param {{ onSignedOut: () => void, now: () => number | null, explanations: import("./explanations.js").Explanation[] }} options */
export function createActs({ onSignedOut, now, explanations }) {
  const storyBar = createStoryBar({ onSignedOut, now });
  const tabs = el("div.acts", { role: "tablist", "aria-label": "Acts of the story" });
  const purpose = el("h2.act-purpose"), body = el("div"), explanation = createExplanation({ explanations, onSelect: select });
  const panel = el("div.act-open", { role: "tabpanel", id: "act-room", tabindex: "-1" }, purpose, body, explanation.element);
  /** @type {Map<string, { element: HTMLElement, show: (feed: Feed) => void, request?: () => OperationRequest | null }>} */
  const panels = new Map();
  const currentAct = followActs(), currentStory = followStory();
  /** @type {Feed} */
  let feed;
  /** @type {string | null} the act that the clusters are in */
  let current = null;
  let selected = "", lastReset = "", played;

  panel.addEventListener("change", showExplanation);

  // A clicker controls the story while it plays. Otherwise it only moves between the acts.
  document.addEventListener("keydown", (event) => {
    if (!tabs.isConnected || !isForClicker(event)) return;
    const command = clickerWord(event, played, true);
    if (command === null) return moveSelection(event);
    event.preventDefault();
    if (!event.repeat) void storyBar.tell(command);
  });

  /** @param {KeyboardEvent} event */
  function moveSelection(event) {
    const step = clickerStep(event, true), target = /** @type {HTMLElement} */ (event.target);
    const isArrow = event.key.startsWith("Arrow"), isInTabs = tabs.contains(target);
    // The arrows are the only keys that scroll a wide table.
    const scrollsSideways = isArrow && target.matches(".table-scroll") && target.scrollWidth > target.clientWidth;
    const all = Array.from(tabs.children).filter((tab) => (isArrow && isInTabs) || tab.dataset.key !== PLAY_ALL);
    if (step === 0 || scrollsSideways || all.length === 0) return;
    const next = all[(all.findIndex((tab) => tab.dataset.key === selected) + step + all.length) % all.length];
    event.preventDefault();
    select(next.dataset.key);
    if (isInTabs) next.focus();
  }

  /** @param {string} act */
  function select(act) {
    selected = act;
    show(feed);
  }

  /** @param {Feed} next */
  function show(next) {
    // A break with kubectl opens Watch. A break by the button keeps its steps and result open.
    if (selected && brokeOutside(feed, next, now() ?? Date.now())) selected = "watch";
    feed = next;
    selected ||= feed.clusters.length > 0 ? actNext(feed) : "";
    followPlayAll(currentStory(feed));
    clearChoicesAfterReset();
    storyBar.show(played, feed.operations);
    current = currentAct(feed);
    showTabs();
    if (selected) showPanel();
    showExplanation();
  }

  function showExplanation() {
    const home = feed.clusters.find((cluster) => cluster.home) ?? feed.clusters[0];
    const outage = { kind: "break", clusters: isTold(played) ? played.clusters : [home?.name] };
    // While the story plays, the panel is already at the next act, and the presenter is talking about this one.
    if (isTold(played)) return explanation.show(current ?? selected, feed, outage);
    const form = panels.get("break");
    explanation.show(selected, feed, form?.request ? form.request() : outage);
  }

  function tick() {
    storyBar.tick();
    // The history that tells one failure from another arrives apart from the feed.
    if (feed) showExplanation();
  }

  function showTabs() {
    const acts = [...story(feed, current), { id: PLAY_ALL, title: "Play all", now: false, reason: null }];
    const rows = keyed(tabs, acts.map((act) => act.id), (id) =>
      el("button.act-tab", { type: "button", role: "tab", id: `act-${id}`, "aria-controls": "act-room", onclick: () => select(id) },
        el("span.act-number"), el("span.act-title"), el("span.act-mark")));
    rows.forEach(({ node }, i) => {
      const act = acts[i], [number, title, mark] = node.children;
      setText(number, act.id === PLAY_ALL ? "▶" : String(i + 1));
      setText(title, act.title);
      setText(mark, act.id === PLAY_ALL && isTold(played) ? "on" : markOf(act, feed.operations, current));
      node.toggleAttribute("data-now", act.now);
      node.toggleAttribute("data-closed", act.reason !== null);
      node.setAttribute("aria-selected", String(act.id === selected));
      node.tabIndex = act.id === selected ? 0 : -1;
    });
  }

  function showPanel() {
    const open = panels.get(selected) ?? (selected === "watch" ? createWatchPanel() : createActPanel(selected, { onSignedOut }));
    panels.set(selected, open);
    if (body.firstChild !== open.element) body.replaceChildren(open.element);
    setText(purpose, PURPOSES[selected]);
    panel.setAttribute("aria-labelledby", `act-${selected}`);
    open.show(feed);
  }

  /** Selects the next act while the story plays, and Play all with its result afterwards. */
  function followPlayAll(next) {
    if (isTold(next) && (!isTold(played) || next.story.next !== played.story.next)) selected = next.story.next;
    if (isTold(played) && !isTold(next)) selected = next?.undo || next?.status === "cancelled" ? actNext(feed) : PLAY_ALL;
    played = next;
  }

  /** A reset starts the story again, so the forms return to their defaults. The open form stays, because it may be in use. */
  function clearChoicesAfterReset() {
    const reset = feed.operations.find(({ kind, status }) => kind === "reset" && status === "succeeded");
    if (reset === undefined || reset.id === lastReset) return;
    lastReset = reset.id;
    for (const act of panels.keys()) if (act !== selected && act !== PLAY_ALL) panels.delete(act);
  }

  return { tabs, storyBar: storyBar.element, panel, show, tick };
}
