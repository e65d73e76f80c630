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
 */

const PROMISE = "You will see why a call needs a timeout, and why a failover is not enough. First put something into the cart.";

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
  const { guide, screen, ending } = feed.outage;
  if (screen === "Ending") return { ...words, offersTakeHome: Boolean(ending?.takeaways.length || view?.hasWaits) };
  if (!view || screen !== "Live") return words;
  const prompt = question ? `Predict. ${question.text}` : "";
  // The question says what the button does.
  if (question && guide?.next.action?.request.kind === "break") return { ...words, text: PROMISE, advice: "", prompt };

  const isBack = isBackBesideSilence(feed), headline = isBack ? "The shop is back. A plain client may not be." : words.headline;
  if (experiment === null) return { ...words, headline, text: (isBack && view.result) || words.text, prompt };
  // A refusal has no button, and keeps its reason.
  const advice = guide && !guide.next.action ? words.advice : "";
  // The slide about connections takes the place of what the caption says of the failover.
  const text = view.result ?? (isBack ? "" : words.text);
  return { ...words, headline, text, advice, prompt: experiment.invitation };
}

/** Whether the shop is served through a federated Service that also leads to a silent database. @param {Feed} feed */
function isBackBesideSilence({ clusters, outage }) {
  const cluster = clusters.find(({ name }) => name === outage.cluster);
  if (outage.phase !== "FailingOver" || cluster?.route?.service !== FEDERATED || cluster.diagnosis.shop !== "Serving") return false;
  return cluster.federated?.some(({ ready, status }) => ready && status === "Silent") === true;
}
