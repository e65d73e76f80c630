// @ts-check
// Chooses the words of the guide's open entry, and the list around it. Pure.
import { isStarting } from "../../shared/words.js";

/** @import { Feed, GuideEntry } from "../../../../tests/checks/types/api.js" */
/** @import { Browser, Room } from "./model.js" */
/**
 * Only a screen reader gets hidden words. `result` is where an ending's or a lesson's figures are.
 * `prompt` is a desk's question, or says what its experiment is for.
 * @typedef {{ headline: string, text: string, advice?: string, prompt?: string, result?: "guide" | "overview" | null,
 *   isHidden?: boolean, offersTakeHome?: boolean }} Words
 */

/** @param {Feed} feed @param {Room} room @param {{ preview?: GuideEntry | null, advice?: string }} offered @returns {Words} */
export function wordsOf(feed, room, { preview = null, advice = "" } = {}) {
  const result = resultOf(room);
  if (preview !== null) return { headline: "", text: preview.text, advice, result: result === "guide" ? null : result };
  return { ...captionOf(feed, room, advice), advice, result };
}

/** The overview has no place for an ending without takeaways. @param {Room} room */
function resultOf({ lesson, ending }) {
  if (lesson !== null) return lesson.finishedAt === null ? null : "overview";
  return ending && (ending.takeaways.length > 0 ? "overview" : "guide");
}

/** @param {Feed} feed @param {Room} room @param {string} advice */
function captionOf({ clusters, outage }, { caption, lesson, ending, waits }, advice) {
  if (lesson !== null) return { headline: lesson.headline, text: lesson.text };
  if (ending === null) {
    // Advice for a button takes the caption's place. A refusal has no button, and follows what was observed.
    const next = outage.guide?.next, isReplaced = advice !== "" && (next?.action || next?.waiting);
    return { headline: caption.headline ?? caption.title, text: isReplaced ? "" : caption.text };
  }

  const headline = ending.downtime ? "The outage is over." : "The failure is over.";
  if (waits !== "" && ending.takeaways.length > 0) return { headline, text: waits };
  // After a story, a lesson or a restart, the caption is about something later than this outage.
  const isLatest = ending.story === null && clusters.some(({ diagnosis: { incident } }) => incident?.beganAt === ending.beganAt);
  if (isLatest && !clusters.some(isStarting)) return { headline, text: caption.text };
  return { headline, text: ending.recovery ? `${ending.cluster} lost all its database pods.` : "" };
}

/** @param {Feed} feed @param {Room} room @param {Browser} browser @param {{ isStrip: boolean }} layout */
export function entriesOf(feed, { lesson }, { isPresenter, choices, report }, { isStrip }) {
  const { guide, lessons: menu, screen } = feed.outage, reopens = isPresenter && screen !== "Live" && Boolean(menu);
  return {
    // During a lesson, nobody can go back to the ending.
    steps: guide && (lesson === null || reopens) ? guide.steps : [],
    lessons: guide && isPresenter ? guide.lessons : [],
    open: guide?.current,
    note: lessonNote(feed, choices.lesson),
    reopens,
    // The links lead to the outage, and a strip does not show that beside a lesson.
    reportId: isStrip && lesson !== null ? undefined : report?.id,
  };
}

/** Says what the selected lesson does, or else the one that the filled button starts. @param {Feed} feed @param {string | null} selected */
export function lessonNote({ outage: { guide, lessons: menu, screen } }, selected) {
  const next = screen === "Live" ? null : menu?.next;
  const lesson = guide?.lessons.find(({ id }) => id === (selected ?? next));
  if (lesson === undefined) return null;
  if (selected === null) return { id: lesson.id, text: lesson.text };
  const when = screen === "Lesson" ? "when this lesson is over" : "after an outage has been repaired";
  return { id: lesson.id, text: `${lesson.text} It can start ${when}.` };
}
