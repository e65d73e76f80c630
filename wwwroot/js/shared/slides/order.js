// @ts-check
// Finds the neighbours of the slide that is shown. The server lists those of the current wait. Pure.

/** @typedef {{ slides?: string[], slide?: string | null }} Deck */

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
