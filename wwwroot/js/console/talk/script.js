// @ts-check
// What the presenter says now: in an act, on a slide, at the takeaways, or in a lesson after them. Pure.
import { TITLES } from "../../shared/acts.js";
import { mechanismOf } from "../../shared/failover-words.js";
import { isFinale } from "../../shared/lessons.js";
import { slideOf } from "../../shared/slides/model.js";
import { slidePosition } from "../../shared/slides/order.js";
import { actPosition, currentAct, markRehearsal, shownSlide } from "../../shared/story.js";
import { clusterState } from "../../shared/words.js";
import { cueOf, finaleOf, linesOf, previewOf, slideLinesOf, upcomingCue } from "./cues.js";

/** @import { Audience, Feed, Story } from "../../../../tests/checks/types/api.js" */
/** @import { SlideTable } from "../../shared/slides/table.js" */
/** @typedef {{ notes: import("./cues.js").Notes, slideTable: SlideTable, hasPhones: boolean, audience: Audience | null }} Speaker */
/**
 * @typedef {object} Script
 * @property {string} title
 * @property {string} position completes the title
 * @property {string[]} lines
 * @property {string[]} all the lines of all acts, while the story runs
 * @property {string} upcoming what the room will see next without a press, the number of answers, or ""
 * @property {string} startedAt
 * @property {string | null} part its name in the running orders; null if the story plays by itself
 */

/** @param {Feed} feed @param {import("../guide/model.js").Room} room @param {Speaker} speaker @returns {Script | null} */
export function scriptOf(feed, { story, ending, lesson, waits }, { notes, slideTable, hasPhones, audience }) {
  if (ending !== null && isFinale(feed)) {
    // After a reload, the feed may no longer list the story.
    const talk = story?.id === ending.story ? story : null, startedAt = talk?.startedAt ?? ending.beganAt;
    const part = partOf(talk, lesson?.id ?? nameTakeaways(feed));
    const { title, lines } = finaleOf(notes, { takeaways: ending.takeaways, waits, lesson, hasPhones });
    return { title, position: "", lines, all: [], upcoming: "", startedAt, part };
  }
  if (story === null) return null;

  const act = currentAct(story), broken = feed.clusters.find(({ name }) => name === story.story.cluster);
  const refuses = broken !== undefined && clusterState(broken) === "Down";
  const setup = { hasPhones, clusters: feed.clusters.length, refuses, mechanism: mechanismOf(broken) };
  const upcoming = upcomingCue(notes.cues, act, story);
  const script = {
    title: markRehearsal(TITLES[act], story),
    position: `, ${actPosition(act, story)}`,
    lines: linesOf(cueOf(notes.cues, act, story), setup),
    all: notes.cues.map((cue) => `**${TITLES[cue.act]}:** ${previewOf(cue, setup).join(" ")}`),
    upcoming: upcoming ? `Next: ${upcoming.sees}` : "",
    startedAt: story.startedAt,
    part: partOf(story, shownSlide(story) ?? TITLES[act]),
  };
  const name = shownSlide(story);
  if (name === null) return script;

  const slide = slideOf(slideTable, name, audience, hasPhones);
  const lines = slideLinesOf(notes.slides, slideTable, story, audience?.experiment, setup);
  return { ...script, position: `, ${slidePosition(story.story)}`, lines, upcoming: slide?.kind === "question" ? slide.foot : "" };
}

/** A running order returns to the takeaways after its lessons. @param {Feed} feed */
function nameTakeaways({ outage }) {
  return outage.lessons?.offers.some(({ played }) => played) ? "Takeaways again" : "Takeaways";
}

/** @param {Story | null} story @param {string} name */
function partOf(story, name) {
  return story?.story.pause === null && !story.story.rehearsal ? name : null;
}
