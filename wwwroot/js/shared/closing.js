// @ts-check
// Decides whether the screens show the end of a story, and turns a report into the closing figures.
import { duration } from "./format.js";
import { getPreference, setPreference } from "./preferences.js";

/** @import { Story } from "./story.js" */
/** @typedef {{ cluster: string | null, brokenAt: string | null }} Outage */
/** @typedef {{ value: string, label: string }} Figure */

const DISMISSED = "closed-story";
/** The closing screen of a talk stays for the audience's questions. */
const TALK_MS = 60 * 60_000, TIMED_STORY_MS = 30_000;

/**
 * Returns whether the story has reached its end, and nothing has happened since.
 * @param {Story | null} operation
 * @param {{ operations: any[], clusters: any[] }} feed
 * @param {number} now
 */
export function isClosing(operation, { operations, clusters }, now) {
  if (operation === null || operation.story.rehearsal || operation.story.act !== "reset") return false;
  // A story on a loop pauses before its next round.
  if (!operation.finishedAt) return true;
  const end = Date.parse(operation.finishedAt), stays = operation.story.pause === null ? TALK_MS : TIMED_STORY_MS;
  const hasMovedOn = operations.some(({ startedAt }) => Date.parse(startedAt) > end)
    || clusters.some(({ diagnosis: { incident } }) =>
      incident?.endedAt === null || (incident?.recovery && Date.parse(incident.beganAt) > end));
  return operation.status === "succeeded" && now - end < stays && !hasMovedOn && getPreference(DISMISSED) !== operation.id;
}

/** Ends the closing screen on every page of this browser. @param {Story} operation */
export function dismissClosing(operation) {
  setPreference(DISMISSED, operation.id);
}

/**
 * @param {any} report
 * @param {Outage} outage
 * @returns {Figure[] | null} Null if the report is not about this outage.
 */
export function closingFigures(report, { cluster, brokenAt }) {
  const site = report.sites.find(({ site: name }) => name === cluster);
  if (!site || Date.parse(report.endedAt) < Date.parse(brokenAt ?? "")) return null;
  const downtime = site.visitor?.downtime ?? site.seconds.unserved;
  const { total, refused500, silent504 } = site.requests;
  return [
    { value: downtime === null ? "unknown" : duration(downtime * 1000), label: "shop downtime" },
    { value: count(refused500 + silent504), label: `of ${count(total)} requests failed` },
    lostWrites(report.writes),
  ];
}

/** @param {{ acknowledged: number, lost: number, notHere: number } | null} writes @returns {Figure} */
function lostWrites(writes) {
  if (!writes?.acknowledged) return { value: "–", label: "no writes were made" };
  const missing = writes.notHere > 0 ? `, ${count(writes.notHere)} still missing` : "";
  return { value: count(writes.lost), label: `of ${count(writes.acknowledged)} writes lost${missing}` };
}

/** @param {number} number */
function count(number) {
  return number.toLocaleString("en");
}
