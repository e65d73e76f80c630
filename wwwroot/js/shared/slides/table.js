// @ts-check
// Reads the table of slides, which the server writes into the page from Slide.cs.

/** @typedef {{ name: string, asks: string | null, resultOf: string | null }} Row `asks` and `resultOf` are the ids of questions. */
/** @typedef {Record<string, Row | undefined>} SlideTable A replica of a later release may show a slide that the page does not know. */

/** @returns {SlideTable} */
export function readSlideTable() {
  return JSON.parse(document.body.dataset.slides ?? "{}");
}
