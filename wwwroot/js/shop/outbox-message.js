// @ts-check
// Sums up the outbox in one short message: what became of the latest taps, and what is waiting. Pure.
import { MAX_AGE_MINUTES } from "./outbox.js";

/** @import { Outcome, Tap } from "./outbox.js" */

/** A healthy shop answers within this time, and "Waiting" would only flicker. */
export const GRACE_MS = 300;
const CHANGE_MS = 10_000, ORDER_MS = 60_000;
/** Only a repetition replaces bad news that is younger than this, because the attendee may not have read it yet. */
const READING_MS = 5000;

/**
 * @param {Tap[]} all in the order in which they were made
 * @param {number} now
 * @param {string[]} notPlaced The confirmed orders that are now cancelled or missing. The page has a notice of those.
 * @param {number} openedAt When this page was loaded.
 * @returns {{ text: string, isTrouble: boolean }}
 */
export function summarize(all, now, notPlaced = [], openedAt = -Infinity) {
  const taps = all.filter((tap) => tap.outcome || now - tap.at >= GRACE_MS);
  const current = taps.filter((tap) => tap.outcome && !isOutdated(tap, taps, now, openedAt)
    && !notPlaced.some((order) => order === tap.outcome?.order));
  const dropped = current.filter((tap) => tap.outcome?.outcome === "dropped");
  const answered = current.filter((tap) => !dropped.includes(tap));
  const changes = answered.filter((tap) => tap.outcome?.done && !isOrder(tap));
  const refusals = answered.filter((tap) => !tap.outcome?.done && !isOrder(tap));
  const orders = answered.filter(isOrder);
  const isTrouble = dropped.length + refusals.length > 0 || last(orders)?.outcome?.done === false;

  const news = [
    last(orders.filter((tap) => tap.outcome?.done))?.outcome?.text,
    last(orders)?.outcome?.text,
    last(refusals)?.outcome?.text,
    describeDropped(dropped),
  ].filter(Boolean);
  const waiting = taps.filter((tap) => !tap.outcome);
  if (waiting.length > 0) news.push(describeWaiting(waiting, news.length === 0));
  else if (news.length > 0) news.push(...describeLatestChange(changes, current));
  return { text: news.length > 0 ? [...new Set(news)].join(" ") : describeChanges(changes), isTrouble };
}

/** @param {Tap} tap @param {Tap[]} taps @param {number} now @param {number} openedAt */
function isOutdated(tap, taps, now, openedAt) {
  const { endedAt } = tap, { done } = /** @type {Outcome} */ (tap.outcome);
  if (endedAt === undefined) return false;
  if (done && now - endedAt > (isOrder(tap) ? ORDER_MS : CHANGE_MS)) return true;
  const later = taps.filter((other) => other.at > tap.at && other.at >= endedAt);
  if (done) return later.length > 0;

  // The attendee has moved on with another tap, or with a reload.
  const movedOnAt = later.length > 0 ? now : openedAt;
  return movedOnAt - endedAt > READING_MS || later.some((other) => isSameWish(other, tap));
}

/** Beside other news, only a change that came after all of it is confirmed. @param {Tap[]} changes @param {Tap[]} current */
function describeLatestChange(changes, current) {
  const latest = last(changes);
  return latest?.outcome && latest === last(current) ? [latest.outcome.text] : [];
}

/** @param {Tap[]} taps */
function describeChanges(taps) {
  const texts = taps.map((tap) => tap.outcome?.text ?? "");
  if (texts.length <= 1) return texts.join("");
  if (texts.every((text) => text === texts[0])) return `${texts[0]} (${texts.length} times)`;
  return texts.length === 2 ? texts.join(" ") : `${last(texts)} ${texts.length - 1} other changes were made too.`;
}

/** @param {Tap[]} taps */
function describeDropped(taps) {
  if (taps.length === 0) return "";
  const advice = taps.some((tap) => tap.mayHaveArrived) ? "It may have arrived, so check your cart." : "It was not sent.";
  return `Dropped after ${MAX_AGE_MINUTES} minutes: ${name(taps)}. ${advice}`;
}

/**
 * It promises no retry, because a phone runs no script in a tab that it does not show.
 * @param {Tap[]} taps
 * @param {boolean} hasRoom Beside other news it is short, so that the strip does not grow.
 */
function describeWaiting(taps, hasRoom) {
  if (hasRoom) return `Waiting: ${name(taps)}. Keep this page open.`;
  return `Waiting: ${taps.length} ${taps.length === 1 ? "tap" : "taps"}.`;
}

/** Names the tap that matters most, and counts the others. @param {Tap[]} taps */
function name(taps) {
  const { label } = taps.find(isOrder) ?? taps[0];
  return taps.length === 1 ? label : `${label} and ${taps.length - 1} more`;
}

/** @param {Tap} tap @param {Tap} other */
function isSameWish(tap, other) {
  return tap.fields.action === other.fields.action && tap.fields.product === other.fields.product;
}

/** @param {Tap} tap */
function isOrder(tap) {
  return tap.fields.action === "order";
}

/** @template T @param {T[]} items @returns {T | undefined} */
function last(items) {
  return items[items.length - 1];
}
