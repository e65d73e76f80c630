// The room as a wall of tiles, each coloured by what was got.
import { el, setText } from "../shared/dom.js";

export const MOST_TILES = 400;
const CROWDS = [[24, "few"], [60, "many"], [190, "hundreds"]];

/** wall: { list, words }; outcomes: one a tile, as the API names them. isOld: nobody knows what they get now. */
export function showWall({ list, words }, outcomes, sentence, isOld = false) {
  setText(words, sentence);
  list.toggleAttribute("data-old", isOld);
  // Few tiles are large: each is somebody in this room.
  list.dataset.crowd = CROWDS.find(([most]) => outcomes.length <= most)?.[1] ?? "more";
  while (list.children.length > outcomes.length) list.lastChild.remove();
  while (list.children.length < outcomes.length) list.append(el("li"));
  outcomes.forEach((outcome, i) => { list.children[i].dataset.outcome = outcome; });
}
