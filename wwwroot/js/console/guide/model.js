// @ts-check
// Turns the feed and this browser's choices into what the guide shows. The server decides what is offered, and the page draws this. Pure.
import { forwardCommand, forwardLine, isFinale, nextLesson } from "../../shared/lessons.js";
import { forwardCommand as storyCommand, isTold, nextLine } from "../../shared/story.js";
import { scriptOf } from "../talk/script.js";
import { guideWords, lessonNote } from "./guide-words.js";
import { progressOf } from "./progress.js";
import { teamGuideOf } from "./team-model.js";

/** @import { Action, Ending, Feed, Guide, GuideEntry, Lesson, Story } from "../../../../tests/checks/types/api.js" */
/** @import { Choices, Panel } from "./choices.js" */
/**
 * What the feed says, as the console and the stage read it.
 * @typedef {object} Room
 * @property {import("../../shared/caption.js").Caption} caption
 * @property {Story | null} story the running story, or else the last one
 * @property {Lesson | null} lesson
 * @property {Ending | null} ending
 * @property {string} waits the measured sentence about the outage's waits, or ""
 * @property {number} now the server's time in milliseconds
 */
/**
 * @typedef {object} Browser
 * @property {Choices} choices
 * @property {boolean} isPresenter
 * @property {import("../talk/script.js").Speaker | null} speaker null until the presenter's controls have loaded
 * @property {import("./team-model.js").HandoutStep[]} [handout] Only a team's lab has it.
 * @property {boolean} isOnTop whether the guide lies above the view, because it has no room at its side
 * @property {{ id: string } | null} [report] the report of the ending that is shown
 * @property {boolean} [lost] whether the feed has stopped
 */
/**
 * "finale" is a talk's takeaways, and the lessons that follow them. "plain" is a Redis without Kubernetes, whose guide the server renders.
 * @typedef {"plain" | "visitor" | "desk" | "talk" | "finale"} Mode
 * @typedef {"step" | "form" | "rehearse" | "talk" | "dialog" | "finding" | "signIn"} Filled
 * @typedef {{ action: Action } | { command: "next" | "resume" | "wait" } | { closesLesson: true }} Press
 * @typedef {{ advice: string, label: string, press: Press | null }} Step Without a label there is no button, and without a press it waits.
 * @typedef {ReturnType<typeof guideOf>} GuideModel
 */

/** @type {Step} */
const NO_STEP = { advice: "", label: "", press: null };
/** @type {Record<Panel, Filled | null>} */
const FILLED_IN_PANEL = { more: null, other: "form", rehearsal: "rehearse", checklist: "talk" };

/** In a team's lab, the handout takes the place of the outage's steps. @param {Feed} feed @param {Room} room @param {Browser} browser */
export function guideOf(feed, room, browser) {
  const model = outageGuideOf(feed, room, browser), { handout, choices, isPresenter } = browser;
  if (!feed.progress || !handout) return { ...model, team: null };

  const parts = teamGuideOf(feed, feed.progress, { handout, selected: choices.lesson, caption: room.caption });
  /** @type {Pick<typeof model, "mode" | "filled">} */
  const signedIn = { mode: "desk", filled: choices.hasDialog ? "dialog" : "step" };
  return {
    ...model,
    ...(isPresenter ? signedIn : {}),
    ...parts,
    isSpoken: false,
    // A team has its report among its results.
    reportId: null,
    showsCaption: true,
    showsFigures: false,
    hasResult: false,
    step: NO_STEP,
    announcement: { ...model.announcement, headline: parts.words.headline },
  };
}

/** @param {Feed} feed @param {Room} room @param {Browser} browser */
function outageGuideOf(feed, room, { choices, isPresenter, speaker, isOnTop, report, lost }) {
  const { guide, lessons: menu, screen } = feed.outage, { story, lesson, ending } = room;
  const isAtEnding = screen !== "Live" && Boolean(menu);
  const preview = guide?.lessons.find(({ id }) => isPresenter && isAtEnding && id === choices.lesson) ?? null;
  const mode = modeOf(feed, story, isPresenter, preview), isSpoken = mode === "talk" || mode === "finale";
  const panel = isPresenter && (isOnTop || choices.panel !== "more") ? choices.panel : null;
  const step = stepOf(feed, room, mode, preview);
  const words = guideWords(feed, { ...room, preview, hasAdvice: mode === "desk" || mode === "finale" });
  const script = isSpoken && speaker !== null ? scriptOf(feed, room, speaker) : null;
  // A talk's lines say what the caption says, unless something happens that is no part of the story.
  const showsCaption = !isSpoken || (!isFinale(feed) && room.caption.act === null);
  const offer = menu?.offers.find(({ id }) => id === (preview?.id ?? guide?.current));
  const isStrip = isOnTop && panel === null;

  return {
    /** The forms and dialogs make their own plans from the feed and the room. */
    feed,
    room,
    isStale: lost === true,
    mode,
    isSpoken,
    panel,
    /** On top, the guide is a strip with only the current step, until a panel is opened. */
    isStrip,
    filled: filledOf(feed, { isPresenter, hasDialog: choices.hasDialog, panel, step }),
    preview,
    words,
    showsCaption,
    showsFigures: ending !== null && ending.takeaways.length === 0 && lesson === null && preview === null,
    hasResult: lesson === null ? Boolean(ending?.takeaways.length) : lesson.finishedAt !== null,
    script,
    step,
    cue: cueOf(feed, room, mode),
    again: mode !== "talk" && offer?.played ? offer.action : null,
    progress: progressOf(feed, guide ?? { cancellable: [] }),
    commands: commandsOf(feed, mode === "desk" && !isStrip),
    // The links lead to the outage, and a strip does not show that beside a lesson.
    reportId: report && !(isStrip && lesson !== null) ? report.id : null,
    offersStory: guide?.offersStory === true,
    unfinished: story && needsAttention(story, feed) ? `The story ended early. ${story.result}` : "",
    startOver: startOverOf(guide, mode, isStrip),
    pause: isStrip && mode === "talk" ? pauseOf(story) : null,
    entries: {
      ...entriesOf(guide, mode, lesson === null || (isPresenter && isAtEnding)),
      open: preview?.id ?? guide?.current ?? null,
      note: lessonNote(feed, choices.lesson),
      reopens: isAtEnding,
    },
    /** What a screen reader is told when it changes. Neither text has a clock in it. */
    announcement: {
      headline: [script && `${script.title}${script.position}.`, words.headline].filter(Boolean).join(" "),
      failure: failureOf(feed),
    },
  };
}

/** @param {Feed} feed @param {Story | null} story @param {boolean} isPresenter @param {GuideEntry | null} preview @returns {Mode} */
function modeOf(feed, story, isPresenter, preview) {
  if (!feed.outage.guide) return "plain";
  if (!isPresenter) return "visitor";
  if (isTold(story)) return "talk";
  return isFinale(feed) && preview === null ? "finale" : "desk";
}

/** @param {Feed} feed @param {Room} room @param {Mode} mode @param {GuideEntry | null} preview @returns {Step} */
function stepOf(feed, { story, now }, mode, preview) {
  const { guide, lessons: menu } = feed.outage;
  if (!guide || mode === "visitor") return NO_STEP;
  if (mode === "talk" && story !== null) return { advice: "", label: "Next act", press: { command: storyCommand(story, now) } };

  const offer = menu?.offers.find(({ id }) => id === preview?.id);
  if (offer) return { advice: offer.unavailable ?? "", label: "Play this lesson", press: offer.action && { action: offer.action } };

  const { advice, action, waiting } = guide.next;
  if (isFinale(feed) && nextLesson(feed) === null) {
    if (forwardCommand(feed) === "close") return { advice, label: "Back to the takeaways", press: { closesLesson: true } };
    // One tap must not wipe the closing screen before the questions.
    if (isStartOver(action)) return { ...NO_STEP, advice };
  }
  if (action) return { advice, label: action.label, press: { action } };
  return { advice, label: waiting ? `${waiting} …` : "", press: null };
}

/**
 * The break's line is the workshop's own, so it stays outside the fold where there is room.
 * @param {Feed} feed
 * @param {boolean} hasRoom
 */
function commandsOf({ operations, outage: { guide, screen } }, hasRoom) {
  const lines = guide && screen === "Live" ? guide.next.kubectl : [];
  const isBreaking = operations.some(({ kind, status }) => kind === "break" && status === "running");
  const isBreak = guide?.current === "break" && (isBreaking || guide.next.action?.request.kind === "break");
  return isBreak && hasRoom ? { outside: lines, folded: [] } : { outside: [], folded: lines };
}

/**
 * A story that has left nothing behind is named only if it has failed, and only until the next operation.
 * @param {Story} story
 * @param {Feed} feed
 */
function needsAttention(story, { operations }) {
  if (story.finishedAt === null) return false;
  const end = Date.parse(story.finishedAt), isLatest = operations.every(({ startedAt }) => Date.parse(startedAt) <= end);
  return Boolean(story.undo) || (story.status === "failed" && isLatest);
}

/** @param {Action | null | undefined} action */
function isStartOver(action) {
  return action?.request.kind === "reset";
}

/**
 * A strip has one button beside "Lessons and more". That is "Start the talk" where a talk can start, and "Pause" during one.
 * @param {Guide | null} guide
 * @param {Mode} mode
 * @param {boolean} isStrip
 */
function startOverOf(guide, mode, isStrip) {
  if (!guide) return null;
  if (isStrip && (guide.offersStory || mode === "talk")) return null;
  if (guide.startOver) return guide.startOver;
  const isSpoken = mode === "talk" || mode === "finale";
  return isSpoken && isStartOver(guide.next.action) ? guide.next.action ?? null : null;
}

/** @param {Story | null} story @returns {{ label: string, command: "pause" | "resume" }} */
function pauseOf(story) {
  return story?.status === "paused" ? { label: "Resume", command: "resume" } : { label: "Pause", command: "pause" };
}

/**
 * Names the one filled button.
 * @param {Feed} feed
 * @param {{ isPresenter: boolean, hasDialog: boolean, panel: Panel | null, step: Step }} state
 * @returns {Filled | null}
 */
function filledOf({ hiddenMode }, { isPresenter, hasDialog, panel, step }) {
  if (!isPresenter) return hiddenMode ? "finding" : "signIn";
  if (hasDialog) return "dialog";
  return (panel && FILLED_IN_PANEL[panel]) ?? (step.label === "" ? null : "step");
}

/** Says what the clicker's forward key does. @param {Feed} feed @param {Room} room @param {Mode} mode */
function cueOf(feed, { story, now }, mode) {
  if (mode === "talk" && story !== null) return nextLine(story, now);
  return mode === "finale" ? forwardLine(feed) : "";
}

/** @param {Guide | null} guide @param {Mode} mode @param {boolean} hasSteps During a lesson, nobody can go back to the ending. */
function entriesOf(guide, mode, hasSteps) {
  if (!guide || mode === "talk") return { steps: [], lessons: [] };
  const steps = hasSteps ? guide.steps : [];
  const lessons = mode === "visitor" ? [] : guide.lessons;
  return { steps, lessons };
}

/** @param {Feed} feed */
function failureOf({ operations }) {
  const latest = operations.find((operation) => !isTold(operation));
  return latest?.status === "failed" && !latest.outdated ? `${latest.verbs.title}: ${latest.result}` : "";
}
