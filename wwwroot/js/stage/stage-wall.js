// @ts-check
// The attendees as a wall of tiles. Each tile shows what that attendee's last request got.
import { el, setText } from "../shared/dom.js";

/** @import { Audience } from "../../../tests/checks/types/api.js" */

export const MAX_TILES = 400;

/**
 * Returns the largest tile, in whole pixels, at which `count` tiles fit the area. Two rows always fit.
 * @param {number} count
 * @param {number} width
 * @param {number} height
 */
export function tileSize(count, width, height) {
  let size = Math.max(1, Math.floor(height / 2));
  while (size > 1 && Math.floor(width / size) * Math.floor(height / size) < count) size--;
  return size;
}

/**
 * @param {HTMLElement} list
 * @param {HTMLElement} words
 */
export function createWall(list, words) {
  const fit = () => list.style.setProperty("--tile", `${tileSize(list.children.length, list.clientWidth - 1, list.clientHeight)}px`);
  new ResizeObserver(fit).observe(list);
  return {
    /**
     * @param {Audience} audience A stale attendee has not refreshed since the state changed.
     * @param {string} sentence
     * @param {boolean} isOld The server has stopped responding.
     */
    show({ tiles, staleTiles = [] }, sentence, isOld = false) {
      // A line may break only between the counts.
      setText(words, sentence.includes(" · ") ? sentence.replace(/(?<!·) /g, "\u00a0") : sentence);
      list.toggleAttribute("data-old", isOld);
      while (list.children.length > tiles.length) list.lastChild?.remove();
      while (list.children.length < tiles.length) list.append(el("li"));
      // Sorted, the tiles read as a bar chart and do not reshuffle with every request.
      const sorted = tiles.map((outcome, i) => ({ outcome, isStale: staleTiles[i] === true }))
        .sort((a, b) => Number(a.isStale) - Number(b.isStale) || a.outcome.localeCompare(b.outcome));
      sorted.forEach(({ outcome, isStale }, i) => {
        list.children[i].setAttribute("data-outcome", outcome);
        list.children[i].toggleAttribute("data-stale", isStale);
      });
      fit();
    },
  };
}
