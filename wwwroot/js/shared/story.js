// Finds the operation of Play all, formats its status, and maps a clicker's keys to its commands. Pure.
import { TITLES } from "./acts.js";
import { duration } from "./format.js";
import { clickerStep, isBlankKey } from "./keys.js";

const RUNS = ["playing", "paused"];
const IN_PROGRESS = {
  healthy: "Waiting for healthy clusters.", break: "Breaking the cluster.", watch: "Waiting for the pods.", federate: "Federating testdb.",
  repair: "Repairing the database.", reset: "Resetting everything.",
};

/** Whether a story is playing or paused. */
export function isTold(story) {
  return RUNS.includes(story?.status);
}

/** Returns a function that finds the running story, or else the last one. It remembers one that has dropped out of the feed. */
export function followStory() {
  let last = null, epoch = null;
  return (feed) => {
    if (feed.epoch !== epoch) [last, epoch] = [null, feed.epoch];
    const all = feed.operations.filter((operation) => operation.kind === "story");
    last = all.find(isTold) ?? all.find((story) => story.id === last?.id) ?? (isTold(last) ? last : all[0] ?? null);
    return last;
  };
}

/** The act that has begun, or during a pause the one that has ended. */
export function currentAct({ story: { act, next, begunAt } }) {
  return begunAt ? next : act;
}

/** "Watch, act 3 of 6", and the round where it repeats. */
export function actLine(operation) {
  const act = currentAct(operation), { round, repeat } = operation.story;
  const acts = Object.keys(TITLES);
  return `${TITLES[act]}, act ${acts.indexOf(act) + 1} of ${acts.length}${repeat ? `, round ${round}` : ""}`;
}

/** Says what comes next, and when. `untilMs` is the rest of the pause, or null if there is none. */
export function nextLine({ status, story: { next, nextAt, begunAt, waitsFor }, steps }, untilMs) {
  const title = TITLES[next], step = steps[Object.keys(TITLES).indexOf(next)];
  if (status === "paused") return `Paused${waitsFor ? `: ${waitsFor}` : "."} Next is ${title}.`;
  if (waitsFor) return `Waiting${next === "healthy" || next === "watch" ? "" : ` to ${next}`}: ${waitsFor}`;
  if (begunAt) return step?.detail ?? IN_PROGRESS[next];
  return nextAt ? `${title} begins in ${duration(Math.max(0, Math.ceil((untilMs ?? 0) / 1000) * 1000))}.` : `${title} begins when you press Next act.`;
}

/** Returns the command that a clicker's key sends to the story: "next", "pause", "resume", or null. Its blank-screen key is a toggle. */
export function clickerWord(event, story, scrolls) {
  if (!isTold(story)) return null;
  const step = clickerStep(event, scrolls);
  if (step !== 0) return step > 0 ? "next" : "pause";
  if (!isBlankKey(event)) return null;
  return story.status === "paused" ? "resume" : "pause";
}
