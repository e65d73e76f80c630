// @ts-check
// The tabs of the six acts, and the panel of the selected one: its controls, or during a story its lines. Selecting a tab starts nothing.
import { TITLES, actNext, story as actsOf } from "../shared/acts.js";
import { dismissClosing } from "../shared/closing.js";
import { el, keyed, setText } from "../shared/dom.js";
import { clickerStep, isForClicker } from "../shared/keys.js";
import { clickerWord, isTold } from "../shared/story.js";
import { createActPanel } from "./act-panel.js";
import { createExplanation } from "./explanation-panel.js";
import { brokeOutside } from "./outside-break.js";
import { markOf } from "./results.js";
import { createStartPanel } from "./start-panel.js";
import { createStoryBar } from "./story-bar.js";
import { createTalkView } from "./talk-view.js";
import { createWatchPanel } from "./watch-panel.js";

/** @import { Notes } from "./cues.js" */
/** @import { Explanation } from "./explanations.js" */
/** @import { Feed, OperationRequest } from "./types.js" */
/**
 * @typedef {object} Room
 * @property {import("../shared/story.js").Story | null} story the running story, or else the last one
 * @property {string | null} act the act that the stage names
 * @property {boolean} closing whether the stage shows the closing screen
 * @property {number} now the server's time in milliseconds
 */

const ACTS = Object.keys(TITLES);
const PURPOSES = {
  healthy: "Give the talk: an outage in six acts.",
  break: "Cause a failure.",
  watch: "Follow the pods and the shop in the diagram.",
  federate: "Fail the shop over to another cluster's database.",
  repair: "Recover the database, or end the fault.",
  reset: "Reset everything, from any state.",
};

/** @param {{ onSignedOut: () => void, explanations: Explanation[], notes: Notes }} options */
export function createActs({ onSignedOut, explanations, notes }) {
  const storyBar = createStoryBar({ onSignedOut }), talk = createTalkView({ notes, onSignedOut, onClose });
  const tabs = el("div.acts", { role: "tablist", "aria-label": "Acts of the story" });
  const purpose = el("h2.act-purpose"), body = el("div"), explanation = createExplanation({ explanations, onSelect: select });
  const manual = el("div.act-manual", {}, purpose, body, explanation.element);
  const panel = el("div.act-open", { role: "tabpanel", id: "act-room", tabindex: "-1" });
  /** @type {Map<string, { element: HTMLElement, show: (feed: Feed) => void, request?: () => OperationRequest | null }>} */
  const panels = new Map();
  /** @type {Feed} */
  let feed;
  /** @type {Room} */
  let room = { story: null, act: null, closing: false, now: 0 };
  let selected = "", lastReset = "";
  /** Whether the talk has just ended. Its last lines stay until the presenter selects an act. */
  let isClosing = false;
  /** Whether the selection moves with the outage. It does after a cluster's action, until the presenter selects an act. */
  let isFollowing = false;

  manual.addEventListener("change", showExplanation);

  // A clicker controls the story while it plays. Otherwise it only moves between the acts.
  document.addEventListener("keydown", (event) => {
    if (!tabs.isConnected || !isForClicker(event)) return;
    const command = clickerWord(event, room.story, true, room.now);
    if (command === null) return moveSelection(event);
    event.preventDefault();
    if (!event.repeat) void talk.press(command);
  });

  /** @param {KeyboardEvent} event */
  function moveSelection(event) {
    const step = clickerStep(event, true), target = /** @type {HTMLElement} */ (event.target);
    // The arrows are the only keys that scroll a wide table.
    const scrollsSideways = event.key.startsWith("Arrow") && target.matches(".table-scroll") && target.scrollWidth > target.clientWidth;
    if (step === 0 || scrollsSideways || !selected) return;
    event.preventDefault();
    // One press too many must not take the closing lines away.
    if (isClosing && !tabs.contains(target)) return;
    select(ACTS[(ACTS.indexOf(selected) + step + ACTS.length) % ACTS.length]);
    if (tabs.contains(target)) tabs.children[ACTS.indexOf(selected)].focus();
  }

  /** @param {string} act */
  function select(act) {
    selected = act;
    isClosing = false;
    isFollowing = false;
    render();
  }

  function onClose() {
    if (room.story !== null) dismissClosing(room.story);
    select("healthy");
  }

  /** Shows the steps and the result of an operation that a cluster's action has started. @param {string} act */
  function follow(act) {
    if (isTold(room.story)) return;
    select(act);
    isFollowing = true;
  }

  /** @param {Feed} nextFeed @param {Room} nextRoom */
  function show(nextFeed, nextRoom) {
    const closingChanged = nextRoom.closing ? !room.closing : isClosing;
    if (isTold(nextRoom.story) || isTold(room.story) || closingChanged) followStory(nextFeed, nextRoom);
    else followClusters(nextFeed, nextRoom);
    [feed, room] = [nextFeed, nextRoom];
    void talk.checkPhones(feed.epoch);
    clearChoicesAfterReset();
    storyBar.show(room.story, feed.operations);
    render();
  }

  /** Selects the act that the room is in, and after the story what comes next. @param {Feed} nextFeed @param {Room} nextRoom */
  function followStory(nextFeed, { story, act, closing }) {
    isClosing = closing && !isTold(story) && story?.story.pause === null;
    if (isClosing) selected = "reset";
    else if (story?.status === "succeeded" && isTold(room.story)) selected = "healthy";
    else if (!isTold(story)) selected = actNext(nextFeed);
    else if (act !== room.act || !isTold(room.story)) selected = act ?? "healthy";
  }

  /** @param {Feed} nextFeed @param {Room} nextRoom */
  function followClusters(nextFeed, { act, now }) {
    if (!selected && nextFeed.clusters.length > 0) selected = actNext(nextFeed);
    if (isFollowing && act !== null && act !== room.act) selected = act;
    // A break with kubectl opens Watch. A break by the button keeps its steps and result open.
    if (feed && brokeOutside(feed, nextFeed, now)) [selected, isClosing] = ["watch", false];
    // A console that was opened while the clusters were starting has nothing to watch once they are up.
    if (selected === "watch" && act === "healthy" && room.act !== "healthy") selected = "healthy";
  }

  function render() {
    showTabs();
    if (!selected) return;
    const { story, now } = room, isInTalk = story !== null && (isTold(story) || isClosing);
    const view = isInTalk ? talk.element : manual;
    if (panel.firstChild !== view) panel.replaceChildren(view);
    panel.setAttribute("aria-labelledby", `act-${selected}`);
    if (isInTalk) {
      // Healthy would offer a second story, and Watch would advise against the notes.
      const manualPanel = selected === "healthy" || selected === "watch" ? null : showPanel();
      return talk.show(story, { selected, clusters: feed.clusters.length, now, manualPanel });
    }
    const element = showPanel();
    if (body.firstChild !== element) body.replaceChildren(element);
    setText(purpose, PURPOSES[selected]);
    showExplanation();
  }

  function showTabs() {
    const acts = actsOf(feed, room.act);
    const rows = keyed(tabs, ACTS, (id) =>
      el("button.act-tab", { type: "button", role: "tab", id: `act-${id}`, "aria-controls": "act-room", onclick: () => select(id) },
        el("span.act-number", {}, String(ACTS.indexOf(id) + 1)), el("span.act-title", {}, TITLES[id]), el("span.act-mark")));
    rows.forEach(({ node }, i) => {
      const act = acts[i], isInTalk = isTold(room.story) || isClosing;
      setText(node.lastChild, isInTalk && !act.now ? "" : markOf(act, feed.operations, room.act));
      node.toggleAttribute("data-now", act.now);
      node.toggleAttribute("data-closed", !isInTalk && act.reason !== null);
      node.setAttribute("aria-selected", String(act.id === selected));
      node.tabIndex = act.id === selected ? 0 : -1;
    });
  }

  /** Updates the controls of the selected act, and returns them. */
  function showPanel() {
    const open = panels.get(selected) ?? createPanel(selected);
    panels.set(selected, open);
    open.show(feed);
    return open.element;
  }

  /** @param {string} act */
  function createPanel(act) {
    if (act === "healthy") return createStartPanel({ onSignedOut });
    return act === "watch" ? createWatchPanel() : createActPanel(act, { onSignedOut });
  }

  function showExplanation() {
    const home = feed.clusters.find((cluster) => cluster.home) ?? feed.clusters[0], form = panels.get("break");
    explanation.show(selected, feed, form?.request ? form.request() : { kind: "break", clusters: [home?.name] });
  }

  /** A reset starts the story again, so the forms return to their defaults. The open form stays, because it may be in use. */
  function clearChoicesAfterReset() {
    const reset = feed.operations.find(({ kind, status }) => kind === "reset" && status === "succeeded");
    if (reset === undefined || reset.id === lastReset) return;
    lastReset = reset.id;
    // The choices for a story outlast its rehearsal.
    for (const act of panels.keys()) if (act !== selected && act !== "healthy") panels.delete(act);
  }

  return { tabs, storyBar: storyBar.element, panel, show, follow };
}
