// @ts-check
// Selects the rows of the speaker notes that belong to a state of the talk. Pure.

/** @import { Story } from "../../../../tests/checks/types/api.js" */
/** @import { Mechanism } from "../../shared/failover-words.js" */
/** @typedef {{ act: string, sees: string, say: { text: string, when: string }[] }} Cue */
/** @typedef {{ id: string, playing: string, result: string }} LessonCue */
/** @typedef {{ cues: Cue[], lessons: LessonCue[], questions: { question: string, answer: string }[] }} Notes */

/**
 * Returns what to say in an act. Its last cue claims the outcome, so that waits until the story has observed it.
 * @param {Cue[]} cues
 * @param {string} act
 * @param {Story} operation
 */
export function cueOf(cues, act, operation) {
  const ofAct = cues.filter((cue) => cue.act === act), observed = operation.story.act;
  if (act === operation.story.next && ofAct.length > 1) return ofAct[0];
  return cues.findLast((cue) => cue.act === observed) ?? ofAct[0];
}

/**
 * Returns those lines of a cue that fit the setup.
 * @param {Cue} cue
 * @param {{ hasPhones: boolean, clusters: number, refuses?: boolean, mechanism?: Mechanism | null }} setup
 *   `refuses` and `mechanism` are about the broken cluster.
 */
export function linesOf(cue, { hasPhones, clusters, refuses, mechanism }) {
  const fitting = [
    "Any", hasPhones ? "WithPhones" : "WithoutPhones", clusters === 1 ? "OneCluster" : "SeveralClusters",
    refuses ? "WhileItRefuses" : "WhileItIsSilent", mechanism?.when,
  ];
  return cue.say.filter(({ when }) => fitting.includes(when))
    .map(({ text }) => text.replace("{clusters}", String(clusters)).replace("{federation}", mechanism?.name ?? ""));
}

/**
 * Returns what the room will see next.
 * @param {Cue[]} cues
 * @param {string} act The act that the room is in.
 * @param {Story} operation
 * @returns {Cue | undefined} Undefined during the last act.
 */
export function upcomingCue(cues, act, operation) {
  const { next } = operation.story;
  // A repair by hand makes the failover needless.
  if (act === "repair" && next === "federate") return cues.find((cue) => cue.act === act);
  if (next !== act) return cues.find((cue) => cue.act === next);
  return cues[cues.indexOf(cueOf(cues, act, operation)) + 1];
}
