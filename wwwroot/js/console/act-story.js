// The acts in a row: where the room is, which may start, and the one that is open. Opening an act does nothing else.
import { el, keyed, setSentence, setText } from "../shared/dom.js";
import { KINDS, actNext, story } from "../shared/acts.js";
import { followActs } from "../shared/act-now.js";
import { markOf } from "./results.js";
import { createActPanel } from "./act-panel.js";
import { clickerWord, followStory, isTold } from "../shared/story.js";
import { createStoryBar } from "./story-bar.js";

const ALL = "story";

/** A field that has the focus keeps the keys it knows: text and lists all of them, choices the arrows. */
function isForField({ target, key }) {
  return target.closest("select, textarea, input:not([type=radio], [type=checkbox])") !== null || (key.startsWith("Arrow") && target.closest("input") !== null);
}

/** beside: what a presenter sets for the whole room; it stands at the end of the row. now(): the server's time. */
export function createStory({ onSignedOut, beside, now: time }) {
  const bar = createStoryBar({ onSignedOut, now: time });
  const tabs = el("div.acts", { role: "tablist", "aria-label": "Acts of the story" });
  const reason = el("p.act-reason.soft", { hidden: true });
  const room = el("div.act-room", { role: "tabpanel", id: "act-room", tabindex: "-1" });
  const element = el("section.act", { "aria-label": "The story" }, bar.element, el("div.act-bar", {}, tabs, beside), el("div.act-open", {}, reason, room));
  const panels = new Map();
  const follow = followActs(), followTold = followStory();
  let open = null, feed = null, now = null, told = null;

  tabs.addEventListener("keydown", (event) => walk(event, { ArrowRight: 1, ArrowLeft: -1 }[event.key], true));

  // A clicker's keys lead the story while it plays. Else they walk the acts and start nothing: that takes the button.
  document.addEventListener("keydown", (event) => {
    if (!element.isConnected || event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey || isForField(event)) return;
    const word = clickerWord(event.key, told, true);
    if (word === null) return walk(event, { PageDown: 1, PageUp: -1 }[event.key], false);
    event.preventDefault();
    if (!event.repeat) void bar.tell(word);
  });

  function walk(event, step, focus) {
    const all = Array.from(tabs.children).filter((tab) => focus || tab.dataset.key !== ALL);
    if (!step || all.length === 0) return;
    const next = all[(all.findIndex((tab) => tab.dataset.key === open) + step + all.length) % all.length];
    event.preventDefault();
    show(next.dataset.key);
    if (focus) next.focus();
  }

  function showFeed(next) {
    now = follow(next);
    feed = next;
    open ??= feed.clusters.length > 0 ? actNext(feed) : null;
    followOpen(followTold(feed));
    bar.show(told, feed.operations);
    const acts = [...story(feed, now), { id: ALL, title: "Play all", now: false, reason: null }];
    const rows = keyed(tabs, acts.map((act) => act.id), (id) =>
      el("button.act-tab", { type: "button", role: "tab", id: `act-${id}`, "aria-controls": "act-room", onclick: () => show(id) },
        el("span.act-number"), el("span.act-title"), el("span.act-mark")));
    rows.forEach(({ node }, i) => {
      const act = acts[i];
      setText(node.children[0], act.id === ALL ? "▶" : String(i + 1));
      setText(node.children[1], act.title);
      setText(node.children[2], act.id === ALL && isTold(told) ? "on" : markOf(act, feed.operations, now));
      node.toggleAttribute("data-now", act.now);
      node.toggleAttribute("data-closed", act.reason !== null);
      node.setAttribute("aria-selected", String(act.id === open));
      node.tabIndex = act.id === open ? 0 : -1;
    });
    if (open === null) return;
    const why = acts.find((act) => act.id === open).reason;
    // An act with a button has a plan, and that says why not.
    reason.hidden = why === null || KINDS[open].length > 0;
    setSentence(reason, why);
    if (!panels.has(open)) panels.set(open, createActPanel(open, { onSignedOut }));
    const panel = panels.get(open);
    if (room.firstChild !== panel.element) room.replaceChildren(panel.element);
    room.setAttribute("aria-labelledby", `act-${open}`);
    panel.show(feed);
  }

  /** The act that comes next is open while the story plays, and what a rehearsal found after it. */
  function followOpen(next) {
    if (isTold(next) && (next.story.next !== told?.story.next || !isTold(told))) open = next.story.next;
    if (isTold(told) && !isTold(next)) open = next?.undo || next?.status === "cancelled" ? actNext(feed) : ALL;
    told = next;
  }

  function show(id) {
    open = id;
    showFeed(feed);
  }

  return { element, show: showFeed, tick: bar.tick };
}
