// @ts-check
// The sentences about a drill, for its page and the stage. Pure.
import { duration } from "../shared/format.js";

/** @import { Debrief, Drill, TeamFinding } from "../../../tests/checks/types/api.js" */

/** @type {Record<string, string>} */
const VERBS = {
  repaired: "Repaired in", workedAround: "Worked around in", damaged: "Fixed with damage in", solved: "Solved in",
  givenUp: "Given up after", failed: "Interrupted after",
};

const TEAM_TASK = "The presenter types the kubectl commands. Say what your team wants to see.";

/** The verdicts of findings, best first, with their symbols. */
export const VERDICT_SYMBOLS = new Map([["right", "✓"], ["incomplete", "◐"], ["unverified", "?"], ["wrong", "✗"]]);

/**
 * @param {Drill} drill
 * @param {boolean} isHidden whether an outage outside a drill would be hidden
 * @param {boolean} [isTeam] whether the reader is in the audience, and so has no kubectl
 * @returns {[string, string]} the page's headline and the sentence below it
 */
export function leadOf(drill, isHidden, isTeam = false) {
  if (drill.status === "preparing") return ["Preparing the drill", "This takes up to a minute. The clock starts afterwards."];
  if (drill.status === "running") return [drill.symptom ?? "", isTeam ? TEAM_TASK : "Find the fault with kubectl, and fix it."];
  if (drill.debrief) {
    const { hintsUsed, incident, title } = drill.debrief, hints = hintsUsed === 0 ? "without hints" : `with ${count(hintsUsed, "hint")}`;
    const verb = VERBS[drill.status === "solved" ? drill.debrief.outcome ?? "solved" : drill.status];
    const note = noteOf(drill);
    return [`${verb} ${duration(drill.seconds * 1000)}, ${hints}`, `Drill ${incident}: ${title}. ${note}`.trim()];
  }
  if (drill.error) return ["The drill could not start", drill.error];
  if (isHidden) return ["The cause is hidden", "When a shop misbehaves, find out why, and submit your team's finding."];
  return ["No drill is running", drill.available
    ? "A drill breaks the lab without saying how. You find the fault with kubectl, and fix it." : "Drills exist only in the lab."];
}

/** @param {Drill} drill */
function noteOf({ restoring, error, needsReset }) {
  if (restoring) return "The lab is being restored.";
  return error ?? (needsReset ? "The lab was left as it is. A reset restores it." : "");
}

/** @param {Debrief} debrief @returns {string[]} the damage, what remains, and what became of the data */
export function outcomeOf({ damage, remaining, writes, lostWrites, sampledKeys, listsChanges }) {
  const lines = [...damage ?? [], ...remaining];
  if (damage === null) lines.push("DemoApp did not see your changes, so it cannot tell whether they did damage.");
  else lines.push(damage.length > 0 ? "A drill with damage sets no best time." : "No damage was seen.");
  if (typeof sampledKeys === "number") lines.push(`The database had too many keys to check all, so DemoApp checked ${sampledKeys}.`);
  if (lostWrites === null) lines.push("The data was not checked at the end.");
  if (lostWrites) lines.push(`${lostWrites} of ${writes} acknowledged test writes were missing at the end.`);
  if (lostWrites === 0 && !damage?.length) lines.push(`All ${writes} acknowledged test writes were kept.`);
  if (damage !== null && !listsChanges) lines.push("These API servers do not report your commands, so the timeline lacks them.");
  return lines;
}

/** @param {TeamFinding[]} findings @returns {string} such as "2 right, 1 wrong" */
export function tallyOf(findings) {
  const counts = [...VERDICT_SYMBOLS.keys()].map((verdict) => [findings.filter((finding) => finding.verdict === verdict).length, verdict]);
  return counts.filter(([number]) => number !== 0).map((pair) => pair.join(" ")).join(", ") || "No team answered";
}

/** @param {number} teams */
export function answeredWords(teams) {
  return teams === 0 ? "No team has answered yet." : `${count(teams, "team")} ${teams === 1 ? "has" : "have"} answered.`;
}

/** @param {number} number @param {string} noun */
function count(number, noun) {
  return `${number} ${noun}${number === 1 ? "" : "s"}`;
}
