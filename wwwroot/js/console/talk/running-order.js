// @ts-check
// Says until when the running order plans the current part of the talk. Pure.
import { clockOf } from "../../shared/format.js";

/** @typedef {{ minutes: number, parts: { names: string[], startSeconds: number | null }[] }} RunningOrder */

/**
 * @param {RunningOrder} order A part without a start is left out of it.
 * @param {string} name The slide's id, the act's title, the lesson's id, "Takeaways" or "Takeaways again".
 */
export function planOf({ minutes, parts }, name) {
  const index = parts.findIndex(({ names }) => names.includes(name));
  if (index < 0) return "";
  if (parts[index].startSeconds === null) return "skip this";
  const next = parts.slice(index + 1).find(({ startSeconds }) => startSeconds !== null);
  return `until ${clockOf(next?.startSeconds ?? minutes * 60)}`;
}
