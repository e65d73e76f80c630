// @ts-check
// The part of the guide that everyone sees: the list, and in its open entry the caption, an ending or a lesson's text.
import { el, setSentence, setText } from "../../shared/dom.js";
import { waitSentence } from "../../shared/ending.js";
import { isFinale } from "../../shared/lessons.js";
import { rooted } from "../../shared/root.js";
import { isTold } from "../../shared/story.js";
import { createEntryList } from "./entry-list.js";
import { guideWords, lessonNote } from "./guide-words.js";

/** @import { Ending, Feed, GuideEntry, Lesson, Report, Story } from "../../../../tests/checks/types/api.js" */
/**
 * @typedef {object} Room
 * @property {import("../../shared/caption.js").Caption} caption
 * @property {Story | null} story the running story, or else the last one
 * @property {Lesson | null} lesson
 */
/**
 * @typedef {object} Shown
 * @property {GuideEntry | null} preview the lesson that is open before it was played
 * @property {Ending | null} finale the story's ending, while the presenter's lines for it or for a lesson take the caption's place
 * @property {string} waits the measured sentence about the outage's waits, or ""
 */

/**
 * @param {HTMLElement} host
 * @param {{ onChange: () => void, onReopen: (entry: GuideEntry) => void }} handlers The server reopens an entry that is done.
 */
export function createGuide(host, { onChange, onReopen }) {
  const title = el("h2", {}, "Connecting"), text = el("p"), figures = el("div.guide-figures");
  const toOverview = el("a.to-overview", { href: "#overview", hidden: true }, "Show the result in Overview");
  const replay = el("a.quiet-link", { target: "_blank" }, "Replay"), open = el("a.quiet-link", { target: "_blank" }, "Report");
  const links = el("span", { hidden: true }, replay, open);
  const caption = el("div", { id: "caption" }, title, text, figures), controls = el("div", { id: "act" });
  const list = createEntryList(host, { panel: el("div.entry-panel", {}, caption, toOverview, controls), links, onSelect });
  /** The lesson whose text this browser shows. @type {string | null} */
  let selected = null;
  let position = "", isAtEnding = false;

  /** @param {GuideEntry} entry */
  function onSelect(entry) {
    const hasResult = isAtEnding && entry.isDone;
    selected = hasResult || !entry.text || entry.id === selected ? null : entry.id;
    if (hasResult) onReopen(entry);
    onChange();
  }

  /** @param {ReturnType<typeof guideWords>} words */
  function showWords(words) {
    setText(title, words.headline);
    title.hidden = words.headline === "";
    setSentence(text, words.text);
  }

  return {
    /** Holds the presenter's controls in the open entry. */
    controls,
    /** Holds the figures of an ending that the overview has no place for. */
    figures,
    deselect() {
      selected = null;
      onChange();
    },
    /**
     * @param {Feed} feed
     * @param {Room & { ending: Ending | null, report: Report | null }} room
     * @param {{ isPresenter: boolean, lost: boolean }} viewer
     * @returns {Shown}
     */
    show(feed, room, { isPresenter, lost }) {
      const { screen, guide } = feed.outage, { ending, report, lesson } = room, isStoryRunning = isPresenter && isTold(room.story);
      const { steps = [], lessons = [], current = null } = isStoryRunning ? {} : guide ?? {};
      if (position !== `${screen} ${current}`) [position, selected] = [`${screen} ${current}`, null];
      isAtEnding = screen !== "Live" && Boolean(feed.outage.lessons);
      const preview = lessons.find(({ id }) => isAtEnding && id === selected) ?? null;
      const finale = isPresenter && isFinale(feed) && preview === null ? ending : null;
      const waits = ending === null ? "" : waitSentence(report, ending);

      showWords(guideWords(feed, { ...room, preview, waits, hasAdvice: isPresenter && !isStoryRunning }));
      figures.hidden = lesson !== null || preview !== null;
      toOverview.hidden = lesson === null ? !ending?.takeaways.length : lesson.finishedAt === null;
      caption.classList.toggle("stale", lost);
      // A talk's lines say what the caption says, unless something happens that is no part of the story.
      caption.classList.toggle("visually-hidden", finale !== null || (isStoryRunning && room.caption.act !== null));

      links.hidden = report === null;
      if (report !== null) [replay.href, open.href] = [rooted(`/replay/${report.id}`), rooted(`/report/${report.id}`)];
      // Only a presenter can go back to the ending, and only after the lesson.
      const hasSteps = lesson === null || (isPresenter && isAtEnding);
      const shownSteps = hasSteps ? steps : [];
      const shownLessons = isPresenter ? lessons : [];
      list.show(
        { steps: shownSteps, lessons: shownLessons },
        { open: preview?.id ?? current, note: lessonNote(feed, selected), isFolded: finale !== null && !isStoryRunning });
      return { preview, finale, waits };
    },
  };
}
