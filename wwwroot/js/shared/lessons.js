// @ts-check
// Follows the lessons on the console and on the stage, and offers them at an ending. The server plays and judges them.
import { getLessons, startLesson } from "./api.js";
import { el, keyed, setText } from "./dom.js";
import { clickerStep, isForClicker } from "./keys.js";

/**
 * @typedef {{ id: string, title: string, headline: string, text: string, finishedAt: string | null, visits: Record<string, number>,
 *   figures: { value: number, label: string }[], timelines: { title: string, report: string, cluster: string }[] }} Lesson
 */

/** One press too many at the end of a talk must not replace its closing screen at once. */
const CLICKER_PAUSE_MS = 2000, POLL_MS = 400;

/** @param {() => void} onChange */
export function followLessons(onChange) {
  const list = el("div"), error = el("p", { role: "status" });
  const offers = el("section.lesson-offers", { hidden: true, "aria-label": "Lessons" }, el("h2", {}, "Next: what survives"), list, error);
  /** @type {{ offers: { id: string, title: string, unavailable: string | null }[], next: string | null, current: Lesson | null }} */
  let state = { offers: [], next: null, current: null };
  let nextPoll = 0, offeredAt = Infinity, polledOperation = "", hasClicker = false;

  /** @param {{ ok: boolean, body?: any }} answer */
  function take({ ok, body }) {
    nextPoll = performance.now() + POLL_MS;
    if (!ok) return;
    state = body;
    onChange();
  }

  /** @param {string} id */
  async function start(id) {
    offeredAt = Infinity;
    const answer = await startLesson(id);
    setText(error, answer.status === 401 ? "Sign in at /admin to start a lesson." : answer.sentence ?? "");
    take(answer);
  }

  /** @param {typeof state.offers[0] & { isNext: boolean }} offer */
  function drawOffer({ id, title, unavailable, isNext }) {
    if (unavailable !== null) return el("p.small.soft", {}, `${title}: ${unavailable}`);
    return el("button.button-quiet", { type: "button", onclick: () => start(id) }, isNext ? `→ ${title}` : title);
  }

  document.addEventListener("keydown", (event) => {
    if (!hasClicker || offers.hidden || state.next === null || !isForClicker(event) || clickerStep(event, true) <= 0) return;
    event.preventDefault();
    if (!event.repeat && performance.now() - offeredAt > CLICKER_PAUSE_MS) void start(state.next);
  });

  return {
    offers,
    /** Returns the current lesson, or null. @param {any} feed @param {boolean} hasEnding */
    show(feed, hasEnding, mayStart = true) {
      const { current } = state, newest = feed.operations[0]?.id ?? "";
      if ((hasEnding || current !== null || newest !== polledOperation) && performance.now() >= nextPoll) {
        [nextPoll, polledOperation] = [Infinity, newest];
        void getLessons().then(take);
      }
      const isBusy = feed.operations.some(({ finishedAt }) => !finishedAt);
      offers.hidden = !mayStart || isBusy || (current === null ? !hasEnding : current.finishedAt === null);
      offeredAt = offers.hidden ? Infinity : Math.min(offeredAt, performance.now());
      // Page Down also scrolls, which must never delete a real pod.
      hasClicker = feed.mode === "lab";
      const keys = state.offers.map((offer) => JSON.stringify({ ...offer, isNext: hasClicker && offer.id === state.next }));
      keyed(list, keys, (key) => drawOffer(JSON.parse(key)));
      return current;
    },
  };
}
