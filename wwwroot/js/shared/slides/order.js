// @ts-check
// Names a talk's slides, and finds the neighbours of the one that is shown. The server lists those of the current wait. Pure.

/** @typedef {{ slides?: string[], slide?: string | null }} Deck */

/** Each name completes "Press forward to show". @type {Record<string, string>} */
export const SLIDE_NAMES = {
  "ask-pods": "the first question",
  "result-pods": "the first result",
  defaults: "the library's defaults",
  timeout: "the timeout",
  "ask-connections": "the second question",
  "one-connection": "the kept connections",
  "result-connections": "the second result",
  hedging: "hedging",
};

/** Returns the first slide while none is shown, and null after the last one. @param {Deck} deck */
export function nextSlide({ slides = [], slide }) {
  return slides[slides.indexOf(slide ?? "") + 1] ?? null;
}

/** Returns null on the first slide. @param {Deck} deck */
export function previousSlide({ slides = [], slide }) {
  return slides[slides.indexOf(slide ?? "") - 1] ?? null;
}

/** Returns "slide 2 of 4". @param {Deck} deck */
export function slidePosition({ slides = [], slide }) {
  return `slide ${slides.indexOf(slide ?? "") + 1} of ${slides.length}`;
}
