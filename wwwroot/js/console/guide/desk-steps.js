// @ts-check
// Joins the server's questions and experiments with the guide's next act. Pure.
import { FEDERATED } from "../../shared/words.js";

/** @import { Desk, Feed } from "../../../../tests/checks/types/api.js" */
/** @import { Browser } from "./model.js" */
/** @import { Words } from "./guide-words.js" */
/**
 * @typedef {object} DeskModel
 * @property {Desk["question"]} question
 * @property {(NonNullable<Desk["experiment"]> & { isWaiting: boolean }) | null} experiment the filled button, if it is no act
 * @property {Desk["slides"][number] | null} slide what the middle shows in place of the overview
 * @property {string | null} [takeHome] when the outage began whose page to take home the filled button opens
 */

const PROMISE = "You will see why a call needs a timeout, and why a failover is not enough. First put something into the cart.";
const BEFORE_FAILOVER = "The failover uses a federated Service: one address for both clusters' databases.";
const AFTER_FAILOVER = `The shop now uses ${FEDERATED}, which leads to both databases. One is still silent.`;

/** @param {Feed} feed @param {Browser} browser @returns {DeskModel} */
export function deskModelOf({ outage: { screen, guide } }, { desk, choices }) {
  if (!desk?.view || screen !== "Live") return { question: null, experiment: null, slide: null };
  const { view, sending, heldWait } = desk;
  const slides = view.slides.map((slide) => ({ ...slide, isWaiting: slide.isWaiting || slide.experiment.slide === sending }));
  const findSlide = (/** @type {string | null} */ name) => slides.find(({ experiment }) => experiment.slide === name) ?? null;
  // What the guide waits for comes first, and only the first question is about that wait.
  const isGuideWaiting = Boolean(guide?.next.waiting ?? heldWait), offer = isGuideWaiting ? null : view.experiment;
  const asksNow = guide?.current === "break" ? Boolean(guide.next.action) || isGuideWaiting : !isGuideWaiting;
  return {
    question: asksNow ? view.question : null,
    experiment: offer && { ...offer, isWaiting: findSlide(offer.slide)?.isWaiting === true },
    slide: findSlide(choices.slide),
  };
}

/**
 * @param {Words} words What the guide says of the outage alone.
 * @param {DeskModel} model
 * @param {Feed} feed
 * @param {Desk | null | undefined} view
 * @returns {Words}
 */
export function addDeskWords(words, { question, experiment }, feed, view) {
  const { guide, screen } = feed.outage;
  if (screen === "Ending") return { ...words, offersTakeHome: hasTakeHome(feed, view) };
  if (!view || screen !== "Live") return words;
  const prompt = question ? `Predict. ${question.text}` : "";
  // The question says what the button does.
  if (question && guide?.next.action?.request.kind === "break") return { ...words, text: PROMISE, advice: "", prompt };
  if (question?.id === "connections" && guide?.next.action) return { ...words, advice: BEFORE_FAILOVER, prompt };

  const isBack = isBackBesideSilence(feed), headline = isBack ? "The shop is back. Is every client?" : words.headline;
  if (experiment === null) return { ...words, headline, text: (isBack && view.result) || words.text, prompt };
  // A refusal has no button, and keeps its reason.
  const advice = guide && !guide.next.action ? words.advice : "";
  // The caption would give away what the slide about connections shows.
  const text = view.result ?? (isBack ? AFTER_FAILOVER : words.text);
  return { ...words, headline, text, advice, prompt: experiment.invitation };
}

/** Returns when the ending's outage began, until its page to take home has been opened. @param {Feed} feed @param {Browser} browser */
export function unopenedTakeHomeOf(feed, { desk }) {
  const { screen, ending } = feed.outage;
  if (screen !== "Ending" || !ending || !hasTakeHome(feed, desk?.view)) return null;
  return ending.beganAt === desk?.takenHome ? null : ending.beganAt;
}

/** @param {Feed} feed @param {Desk | null | undefined} view */
function hasTakeHome({ outage: { ending } }, view) {
  return Boolean(ending?.takeaways.length || view?.hasWaits);
}

/** Whether the shop is served through a federated Service that also leads to a silent database. @param {Feed} feed */
function isBackBesideSilence({ clusters, outage }) {
  const cluster = clusters.find(({ name }) => name === outage.cluster);
  if (outage.phase !== "FailingOver" || cluster?.route?.service !== FEDERATED || cluster.diagnosis.shop !== "Serving") return false;
  return cluster.federated?.some(({ ready, status }) => ready && status === "Silent") === true;
}
