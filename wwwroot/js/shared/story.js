// @ts-check
// Finds the story's operation, says where it is and what comes next, and maps a clicker's keys to its commands. Pure.
import { TITLES } from "./acts.js";
import { duration } from "./format.js";
import { clickerStep, isBlankKey } from "./keys.js";
import { nextSlide, previousSlide } from "./slides/order.js";

/** @import { Feed, Story } from "../../../tests/checks/types/api.js" */
/** @import { SlideTable } from "./slides/table.js" */
/** @typedef {"next" | "pause" | "resume" | { slide: string | null }} Command Without a slide, the stage shows the clusters again. */

const ACTS = Object.keys(TITLES);
/** @type {Record<string, string>} */
const IN_PROGRESS = {
  healthy: "Waiting for healthy clusters.", break: "Breaking the cluster.", watch: "Waiting for the pods.", federate: "Failing over.",
  repair: "Repairing the database.", reset: "Resetting everything.",
};

/** Whether a story is playing or paused. @param {{ status: string } | null | undefined} story */
export function isActiveStory(story) {
  return story?.status === "playing" || story?.status === "paused";
}

/**
 * Returns a function that finds the running story, or else the last one. It remembers one that has dropped out of the feed.
 * @returns {(feed: Feed) => Story | null}
 */
export function followStory() {
  /** @type {Story | null} */
  let last = null;
  /** @type {string | null} */
  let epoch = null;
  return (feed) => {
    if (feed.epoch !== epoch) [last, epoch] = [null, feed.epoch];
    const all = /** @type {Story[]} */ (feed.operations.filter((operation) => operation.kind === "story"));
    last = all.find(isActiveStory) ?? all.find((story) => story.id === last?.id) ?? (isActiveStory(last) ? last : all[0] ?? null);
    return last;
  };
}

/** Returns the act that the room sees. @param {Story} operation */
export function currentAct({ story: { position, act } }) {
  return position ?? act;
}

/** Returns the slide that fills the stage, or null. @param {Story | null} operation */
export function shownSlide(operation) {
  return isActiveStory(operation) ? operation?.story.slide ?? null : null;
}

/** @param {string} title An act's title. @param {Story | null} operation */
export function markRehearsal(title, operation) {
  return isActiveStory(operation) && operation?.story.rehearsal ? `Rehearsal: ${title}` : title;
}

/** Returns "act 3 of 6", and the round if the story repeats. @param {string} act @param {Story} operation */
export function actPosition(act, { story: { round, repeat } }) {
  return `act ${ACTS.indexOf(act) + 1} of ${ACTS.length}${repeat ? `, round ${round}` : ""}`;
}

/**
 * Returns what the button Next act does. In a talk it waits until the phones have shown the act's outcome, because the server would
 * queue the next act, and the room would hardly see this one.
 * @param {Story} operation
 * @param {number} now The server's time in milliseconds.
 * @returns {"next" | "resume" | "wait"}
 */
export function forwardCommand(operation, now) {
  const { pause, holdUntil } = operation.story;
  const isTooEarly = pause === null && (isUnderWay(operation) || now < Date.parse(holdUntil ?? ""));
  if (!isTooEarly) return "next";
  return operation.status === "paused" ? "resume" : "wait";
}

/** Returns the slide that the forward key shows before the next act, or null. @param {Story} operation @param {number} now */
export function forwardSlide(operation, now) {
  return forwardCommand(operation, now) === "next" ? nextSlide(operation.story) : null;
}

/** @param {Story} operation */
function isUnderWay(operation) {
  return operation.story.begunAt !== null || operation.story.nextAt !== null || isRepairedByHand(operation);
}

/** The story skips its acts only once a repair that it has not started is over. @param {Story} operation */
function isRepairedByHand({ story: { position, next, begunAt } }) {
  return position === "repair" && begunAt === null && (next === "federate" || next === "repair");
}

/** Says what the story waits for. @param {Story} operation */
export function waitLine(operation) {
  const { story: { next, waitsFor }, steps } = operation;
  if (isRepairedByHand(operation)) return IN_PROGRESS.repair;
  if (!waitsFor && !isUnderWay(operation)) return "Let the room see this first.";
  if (waitsFor) return `Waiting${next === "healthy" || next === "watch" ? "" : ` to ${TITLES[next].toLowerCase()}`}: ${waitsFor}`;
  return steps[ACTS.indexOf(next)]?.detail ?? IN_PROGRESS[next];
}

/**
 * Tells the presenter what to press, or what happens without a press.
 * @param {Story} operation
 * @param {number} now The server's time in milliseconds.
 * @param {SlideTable} table
 */
export function nextLine(operation, now, table = {}) {
  const { next, nextAt, begunAt, waitsFor, hurry } = operation.story, title = TITLES[next];
  if (operation.status === "paused") return pausedLine(operation, now, table);
  if (hurry) return `${waitLine(operation)} The next act is queued.`;
  if (forwardCommand(operation, now) === "wait") return `Press nothing. ${waitLine(operation)}`;
  if (begunAt || waitsFor) return waitLine(operation);
  const slide = forwardSlide(operation, now);
  if (slide !== null) return `Press forward (→) to show ${nameOf(table[slide])}.`;
  if (nextAt === null && next === "reset") return "Press forward (→) for the takeaways. That also resets everything.";
  if (nextAt === null) return `Press forward (→) to start ${title}.`;
  const seconds = Math.ceil((Date.parse(nextAt) - now) / 1000);
  return seconds > 0 ? `${title} begins in ${duration(seconds * 1000)}.` : IN_PROGRESS[next];
}

/** @param {SlideTable[string]} slide */
function nameOf(slide) {
  return slide?.name ?? "the next slide";
}

/** @param {Story} operation @param {number} now @param {SlideTable} table */
function pausedLine(operation, now, table) {
  const { next, begunAt, waitsFor } = operation.story, paused = waitsFor ? `Paused: ${waitsFor}` : "Paused.";
  if (next === "watch") return `${paused} The pods do not wait, but no further act starts.`;
  const slide = forwardSlide(operation, now);
  if (slide !== null) return `${paused} Forward shows ${nameOf(table[slide])}.`;
  const startsAct = begunAt === null && forwardCommand(operation, now) === "next";
  if (startsAct && next === "reset") return `${paused} Forward shows the takeaways, and also resets everything.`;
  return `${paused} Forward ${startsAct ? `starts ${TITLES[next]}` : "resumes"}.`;
}

/**
 * Returns the command that a clicker's key sends to the story. Its blank-screen key is a toggle.
 * @param {import("./keys.js").Key} event
 * @param {Story | null} story
 * @param {boolean} scrolls Whether the page needs the up and down arrows.
 * @param {number} now The server's time in milliseconds.
 * @returns {Command | "wait" | null} "wait" is not sent: the page says what the act waits for.
 */
export function clickerWord(event, story, scrolls, now) {
  if (story === null || !isActiveStory(story)) return null;
  const step = clickerStep(event, scrolls);
  if (step > 0) {
    const slide = forwardSlide(story, now);
    return slide === null ? forwardCommand(story, now) : { slide };
  }
  if (step < 0) return shownSlide(story) === null ? "pause" : { slide: previousSlide(story.story) };
  if (!isBlankKey(event)) return null;
  return story.status === "paused" ? "resume" : "pause";
}
