// @ts-check
// The guide in a team's lab. The server says where the team is, and the handout has the words. Pure.
import { clockOf } from "../../shared/format.js";
import { isStarting } from "../../shared/words.js";
import { layoutOf } from "./guide-layout.js";

/** @import { Feed, Progress } from "../../../../tests/checks/types/api.js" */
/** @import { Browser, ModeModel, Room } from "./model.js" */
/** @import { Prediction } from "./team-answers.js" */
/**
 * A section of docs/terminal.md, as Handout.cs reads it.
 * @typedef {{ headline: string, text: string, commands: string }} HandoutBlock
 * @typedef {HandoutBlock & { id: string, after: string, followUp: HandoutBlock | null }} HandoutStep
 * @typedef {{ predicted: string | null, text: string, command: string | null }} Recap
 * @typedef {ReturnType<typeof teamControlsOf>} TeamControls
 */

/** The page /drill lists all of them. */
const MAX_DEBRIEFS = 2;
/** The server may notice the step that a reset has led to only just after its end. */
const STEP_DELAY_MS = 2000;
const DRILL_STEPS = ["firstDrill", "secondDrill", "done"];
/** A teammate may break the cluster before this browser has answered, so Watch asks too. @type {Record<string, string>} */
const QUESTIONS = { break: "pods", watch: "pods", failOver: "connections" };
/** @type {Record<string, string>} */
const OUTCOMES = {
  repaired: "repaired in", workedAround: "worked around in", damaged: "damage after",
  givenUp: "given up after", failed: "interrupted after",
};

/** @param {Feed} feed @param {Progress} progress @param {Room} room @param {Browser} browser @returns {ModeModel} */
export function teamGuideOf(feed, progress, { caption }, browser) {
  const selected = browser.choices.teamStep, open = selected ?? progress.step;
  // Commands that are pasted now would fail, or be taken back.
  const isPaused = selected === null && !progress.isDrilling && (feed.outage.phase === "Resetting" || feed.clusters.some(isStarting));
  const shown = isPaused ? undefined : browser.handout?.find(({ id }) => id === open);
  // The server keeps a team at a ticked step only for that step's second block.
  const followUp = open === progress.step && isDone(progress, open) ? shown?.followUp ?? null : null, block = followUp ?? shown;
  const note = open === progress.step ? null : { id: progress.step, text: "Your team is here." };
  return {
    mode: "team",
    layout: layoutOf(feed, browser, true),
    words: block ? { headline: block.headline, text: block.text } : { headline: caption.headline ?? caption.title, text: caption.text },
    entries: { steps: progress.steps, lessons: [], open, note },
    team: teamControlsOf(feed, progress, { shown, followUp }, browser),
  };
}

/** @param {Progress} progress @param {string} step */
function isDone({ steps }, step) {
  return steps.some((entry) => entry.id === step && entry.isDone);
}

/**
 * @param {Feed} feed
 * @param {Progress} progress
 * @param {{ shown?: HandoutStep, followUp: HandoutBlock | null }} open
 * @param {Browser} browser
 */
function teamControlsOf(feed, progress, { shown, followUp }, browser) {
  const feedback = shown?.id === progress.step ? progress.feedback : null;
  const question = shown && !progress.feedback?.needsReset ? questionOf(progress, shown.id, browser) : null;
  const isBehind = shown !== undefined && !followUp && isDone(progress, shown.id);
  return {
    feedback,
    question,
    // A small screen has room for only two of the recap, the feedback and the commands.
    recap: shown && (!feedback || question?.isAsking) ? recapOf(feed, progress, shown.id, browser) : null,
    commands: question?.isAsking ? "" : (followUp ?? shown)?.commands ?? "",
    // It would give an answer away before the step is done.
    after: isBehind ? shown.after : "",
    // The link's words hint at the answer.
    leadsToRepair: followUp !== null && !question?.isAsking,
    movesTeam: browser.isPresenter,
    showsSetup: shown?.id === "connect",
    drillLink: shown && DRILL_STEPS.includes(shown.id) ? drillLinkOf(progress) : "",
    results: resultsOf(progress),
    reset: endedResetOf(feed.operations, progress),
  };
}

/** The step's question until it has a result. @param {Progress} progress @param {string} step @param {Browser} browser */
function questionOf({ predictions }, step, browser) {
  const prediction = predictions.find(({ id }) => id === QUESTIONS[step]);
  if (!prediction || prediction.result !== null) return null;
  const predicted = predictedOf(prediction, browser);
  if (prediction.state !== "open") return predicted === null ? null : { prediction, predicted, isAsking: false };
  const hasChosen = browser.answers?.[prediction.id] !== undefined;
  return { prediction, predicted, isAsking: !hasChosen || browser.choices.changedQuestion === prediction.id };
}

/** @param {Prediction} prediction @param {Browser} browser @returns {string | null} the words of this browser's answer */
function predictedOf({ id, answers }, browser) {
  return answers.find((answer) => answer.id === browser.answers?.[id])?.text ?? null;
}

/**
 * A step is ticked before a team has read its outcome, so the next one begins with that.
 * @param {Feed} feed @param {Progress} progress @param {string} step @param {Browser} browser @returns {Recap | null}
 */
function recapOf(feed, progress, step, browser) {
  const find = (/** @type {string} */ wanted) => browser.handout?.find(({ id }) => id === wanted);
  const watch = find("watch"), failOver = find("failOver");
  if (step === progress.step && step === "failOver" && !isDone(progress, step) && watch) {
    const command = watch.commands.slice(watch.commands.lastIndexOf("\n") + 1);
    return { predicted: null, text: watch.after, ...resultOf(progress, "pods", browser), command };
  }
  if (step === "repair" && ["failOver", "repair"].includes(progress.step) && isDone(progress, "failOver") && failOver) {
    const result = resultOf(progress, "connections", browser);
    const isFederated = feed.clusters.some(({ route }) => route?.service === "testdb-federated");
    // The handout explains the usual outcome, and must not contradict the lab.
    const isUsual = result ? progress.predictions.some(({ observed }) => observed === "some") : isFederated;
    if (isUsual) return { predicted: result?.predicted ?? null, text: failOver.after, command: null };
    return result && { ...result, command: null };
  }
  // A team that has failed over early is asked the second question only now, and has not read the first one's result.
  const earlier = step === "failOver" && step === progress.step ? resultOf(progress, "pods", browser) : null;
  const result = resultOf(progress, QUESTIONS[step], browser) ?? earlier;
  return result && { ...result, command: null };
}

/**
 * That nothing was observed is news only to somebody who has answered.
 * @param {Progress} progress @param {string} question @param {Browser} browser
 */
function resultOf({ predictions }, question, browser) {
  const prediction = predictions.find(({ id }) => id === question);
  if (!prediction?.result) return null;
  const predicted = predictedOf(prediction, browser);
  return prediction.state === "void" && predicted === null ? null : { predicted, text: prediction.result };
}

/** @param {Progress["drills"][number]} drill @returns {string} such as "A busy day: repaired in 2:05" */
export function drillWords({ title, outcome, seconds }) {
  return `${title}: ${OUTCOMES[outcome] ?? outcome} ${clockOf(seconds)}`;
}

/**
 * A reset's result stays until the team moves on. While it runs, the guide's text tells of it.
 * @param {Feed["operations"]} operations
 * @param {Progress} progress
 */
function endedResetOf([latest], { since }) {
  if (latest?.kind !== "reset" || !latest.finishedAt) return null;
  return Date.parse(latest.finishedAt) + STEP_DELAY_MS >= Date.parse(since) ? latest : null;
}

/** @param {Progress} progress */
function drillLinkOf({ isDrilling }) {
  return isDrilling ? "Go to the running drill" : "Open the drills";
}

/** @param {Progress} progress @returns {{ path: string, text: string }[]} */
function resultsOf({ outage, drills }) {
  const debriefs = drills.slice(-MAX_DEBRIEFS)
    .map((drill) => ({ path: `/drill?debrief=${encodeURIComponent(drill.id)}`, text: drillWords(drill) }));
  if (outage?.status !== "repaired" || outage.report === null) return debriefs;
  const text = outage.downtimeSeconds === null ? "Your outage" : `Your outage: ${clockOf(outage.downtimeSeconds)} of downtime`;
  return [{ path: `/report/${encodeURIComponent(outage.report)}`, text }, { path: "/takeaways", text: "Takeaways to keep" }, ...debriefs];
}
