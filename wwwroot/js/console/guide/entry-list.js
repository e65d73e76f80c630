// @ts-check
// The outage's acts or a team's steps, and the lessons, as one list. It ticks what is done, and moves one panel to the entry that is open.
import { el, keyed, setNotice, setText } from "../../shared/dom.js";
import { setPress } from "../common/buttons.js";

/**
 * `reopens` says whether the server can show a done entry's result again, and `rereads` whether a done act opens as a note.
 * @typedef {{ id: string, title: string, isDone: boolean }} Entry
 * @typedef {{ steps: Entry[], lessons: Entry[], open?: string | null, note?: { id: string, text: string } | null,
 *   reopens?: boolean, rereads?: boolean, reportId?: string }} Entries
 */
/** @import { GuideModel } from "./model.js" */

/**
 * @param {HTMLElement} host
 * @param {{ panel: HTMLElement, links: HTMLElement, onSelect: (entry: Entry, model: GuideModel) => void }} parts
 *   `links` stand beside the first heading, or in a strip after the panel.
 */
export function createEntryList(host, { panel, links, onSelect }) {
  const steps = el("ol.entries", { "aria-label": "Outline" }), lessons = el("ol.entries", { "aria-label": "Lessons" });
  const stepsHeading = el("p.entries-heading", { hidden: true }, "The outage");
  const lessonsHeading = el("p.entries-heading", { hidden: true }, "Lessons"), withoutEntry = el("div.without-entry", {}, panel);
  const list = el("div.entry-list", {}, stepsHeading, steps, lessonsHeading, lessons);
  const fold = el("details.fold", { hidden: true }, el("summary", {}, "Lessons, replay and report"));
  host.append(list, withoutEntry, fold);

  /**
   * A browser drops the focus when its element moves, but the keyboard must stay on the filled button.
   * @param {HTMLElement} parent
   * @param {Element | null} focused
   */
  function movePanel(parent, focused) {
    if (panel.parentElement !== parent) parent.append(panel);
    if (focused instanceof HTMLElement && focused !== document.activeElement && panel.contains(focused)) focused.focus({ preventScroll: true });
  }

  return {
    /** After a talk the list is folded. Then, and in a strip, no entry holds the panel. @param {GuideModel} model */
    show(model) {
      const { entries, mode, layout: { panel: openPanel, isStrip } } = model;
      const { open, note } = entries, isFolded = mode === "finale" && openPanel !== "more";
      const focused = document.activeElement, all = [...entries.steps, ...entries.lessons];
      const items = [
        ...keyed(steps, entries.steps.map(({ id }) => id), () => createItem()),
        ...keyed(lessons, entries.lessons.map(({ id }) => id), () => createItem()),
      ].map(({ node }) => node);
      fold.hidden = !isFolded;
      if (isFolded && list.parentElement !== fold) fold.append(list);
      if (!isFolded && list.parentElement !== host) host.prepend(list);
      stepsHeading.hidden = entries.steps.length === 0;
      lessonsHeading.hidden = entries.lessons.length === 0;

      all.forEach((entry, i) => {
        const isSelectable = i >= entries.steps.length || entry.id === "ending" || mode === "team" || (entry.isDone && entries.rereads);
        const row = setRow(items[i], Boolean(isSelectable)), [tick, title] = row.children, below = items[i].children[1];
        const isOpen = entry.id === open;
        items[i].toggleAttribute("data-done", entry.isDone);
        items[i].toggleAttribute("data-open", isOpen);
        setText(tick, entry.isDone ? "✓" : "");
        setText(title, entry.id === "ending" && !isOpen ? "Back to the ending" : entry.title);
        title.ariaCurrent = isOpen ? "step" : null;
        // A strip has no room for the names of all of a team's steps.
        title.classList.toggle("visually-hidden", mode === "team" && isStrip && !isOpen);
        if (mode === "team") row.title = entry.title;
        setNotice(below, entry.id === note?.id && !isOpen ? note.text : "");
        if (row.tagName !== "BUTTON") return;
        row.ariaExpanded = String(isOpen || !below.hidden);
        setPress(row, () => onSelect(entry, model));
      });
      const openItem = isFolded || isStrip ? undefined : items[all.findIndex(({ id }) => id === open)];
      movePanel(openItem ?? withoutEntry, focused);
      const linksHost = isStrip ? host : stepsHeading;
      if (links.parentElement !== linksHost) linksHost.append(links);
    },
  };
}

function createItem() {
  return el("li", {}, el("p"), el("p.entry-note", { hidden: true }));
}

/** Returns the item's row, which is a button only while it can be selected. @param {HTMLElement} item @param {boolean} isSelectable */
function setRow(item, isSelectable) {
  const shown = item.children[0];
  if (shown.matches(isSelectable ? "button.entry" : "p.entry")) return shown;
  const row = isSelectable ? el("button.entry", { type: "button" }) : el("p.entry");
  row.append(el("span.entry-tick"), " ", el("span"));
  shown.replaceWith(row);
  return row;
}
