// @ts-check
// The guide outside a talk: for a presenter at a desk, and for a visitor, who has no buttons. Pure.
import { explainPast, observedFailure } from "../operations/explanations.js";
import { againOf, buttonOf, controlsOf } from "./controls-model.js";
import { addDeskWords, deskModelOf, unopenedTakeHomeOf } from "./desk-steps.js";
import { layoutOf } from "./guide-layout.js";
import { entriesOf, wordsOf } from "./guide-words.js";

/** @import { Feed, Guide } from "../../../../tests/checks/types/api.js" */
/** @import { Browser, ModeModel, Room } from "./model.js" */

/** @param {Feed} feed @param {Room} room @param {Browser} browser @returns {ModeModel} */
export function visitorGuideOf(feed, room, browser) {
  const layout = layoutOf(feed, browser, false), entries = entriesOf(feed, room, browser, layout);
  return { mode: feed.outage.guide ? "visitor" : "plain", layout, words: wordsOf(feed, room), entries };
}

/** For a Redis without Kubernetes. @param {Feed} feed @param {Room} room @param {Browser} browser @returns {ModeModel} */
export function plainGuideOf(feed, room, browser) {
  const desk = deskModelOf(feed, browser), layout = layoutOf(feed, browser, desk.experiment !== null, "experiment");
  const words = addDeskWords(wordsOf(feed, room), desk, feed, browser.desk?.view);
  return { mode: "plain", layout, desk, words, entries: entriesOf(feed, room, browser, layout) };
}

/** @param {Feed} feed @param {Guide} guide @param {Room} room @param {Browser} browser @returns {ModeModel} */
export function deskGuideOf(feed, guide, room, browser) {
  const preview = previewOf(feed, browser), open = preview?.id ?? guide.current;
  const offer = feed.outage.lessons?.offers.find(({ id }) => id === preview?.id);
  const desk = { ...deskModelOf(feed, browser), takeHome: preview ? null : unopenedTakeHomeOf(feed, browser) };
  const view = browser.desk?.view, heldWait = browser.desk?.heldWait;
  const next = heldWait ? { ...guide.next, action: null, waiting: heldWait } : guide.next;
  const button = offer ? { label: "Play this lesson", press: offer.action && { action: offer.action } } : buttonOf(next);
  const layout = deskLayoutOf(feed, browser, desk, button !== null);
  const controls = controlsOf(feed, room, layout), entries = entriesOf(feed, room, browser, layout);
  const advice = offer ? offer.unavailable ?? "" : guide.next.advice || describeCancelledLesson(feed);
  // The slides have shown these waits to whoever has sent their requests.
  const usual = wordsOf(feed, view?.hasWaits ? { ...room, waits: "" } : room, { preview, advice });
  const words = preview ? usual : addDeskWords(usual, desk, feed, view), recap = recapOf(feed, guide, browser);
  if (!layout.isStrip && isAtBreak(feed, guide)) controls.commands = { outside: controls.commands.folded, folded: [] };
  return {
    mode: "desk",
    layout,
    preview,
    desk,
    // A strip has no room for a note below its entry.
    words: recap && layout.isStrip ? { ...words, headline: "", text: recap.text, advice: "" } : words,
    entries: { ...entries, open, rereads: true, note: recap ?? entries.note },
    controls: { ...controls, button, again: againOf(feed, open) },
  };
}

/** @param {Feed} feed @param {Browser} browser @param {import("./desk-steps.js").DeskModel} desk @param {boolean} hasButton */
function deskLayoutOf(feed, browser, desk, hasButton) {
  if (desk.experiment) return layoutOf(feed, browser, true, "experiment");
  if (desk.takeHome) return layoutOf(feed, browser, true, "takeHome");
  return layoutOf(feed, browser, hasButton);
}

/** Returns the selected lesson while the server offers the lessons. @param {Feed} feed @param {Browser} browser */
export function previewOf({ outage: { guide, lessons: menu, screen } }, { choices }) {
  if (screen === "Live" || !menu) return null;
  return guide?.lessons.find(({ id }) => id === choices.lesson) ?? null;
}

/** Explains the selected act, with what was found in it. @param {Feed} feed @param {Guide} guide @param {Browser} browser */
function recapOf(feed, guide, { choices, desk, explanations = [] }) {
  const act = guide.steps.find(({ id, isDone }) => isDone && id === choices.act);
  if (act === undefined) return null;
  const findings = desk?.view?.findings.filter((finding) => finding.act === act.id).map(({ text }) => text) ?? [];
  const text = [explainPast(act.id, observedFailure(feed), explanations), ...findings].filter(Boolean).join(" ");
  return { id: act.id, text: text || "DemoApp has not seen what caused this outage." };
}

/** Such a lesson has no result, so the ending returns. @param {Feed} feed */
function describeCancelledLesson({ operations, outage: { screen, ending } }) {
  const last = operations.find(({ lesson }) => lesson);
  if (screen !== "Ending" || !ending || last?.status !== "cancelled" || !last.lesson) return "";
  const isAfterTheOutage = Date.parse(last.startedAt) > Date.parse(ending.endedAt);
  return isAfterTheOutage ? `The lesson “${last.lesson.title}” was cancelled, so it has no result.` : "";
}

/** The workshop is about the break's kubectl line, so it is never folded away. @param {Feed} feed @param {Guide} guide */
function isAtBreak({ operations }, { current, next }) {
  const isBreaking = operations.some(({ kind, status }) => kind === "break" && status === "running");
  return current === "break" && (isBreaking || next.action?.request.kind === "break");
}
