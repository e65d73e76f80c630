// @ts-check
// Turns a report into the figures of its ending. Pure.
import { duration } from "./format.js";

/** @import { Ending, Report, SiteReport } from "../../../tests/checks/types/api.js" */
/** @typedef {{ text: string, label: string }} Figure */

/**
 * Shop downtime comes first, because it is measured with or without a room. The others exist only if attendees made some.
 * @param {Report} report
 * @param {Pick<Ending, "cluster" | "beganAt"> & { story?: string | null }} ending
 * @param {boolean} standsAlone For a screen that shows nothing else of the outage. Its label also names the cluster and a talk's pauses.
 * @returns {Figure[] | null} Null if the report is not about this outage.
 */
export function endingFigures(report, { cluster, beganAt, story }, standsAlone = false) {
  const site = report.sites.find(({ site: name }) => name === cluster);
  if (!site || Date.parse(report.endedAt ?? "") < Date.parse(beganAt)) return null;
  const { total, refused500, silent504 } = site.requests, { replicas } = report;
  const isAmbiguous = report.sites.some((other) => other !== site && other.times?.stoppedAt);
  const label = standsAlone || isAmbiguous ? `shop downtime in ${cluster}` : "shop downtime";
  // In a talk, the shop stays down for as long as the presenter speaks.
  const figures = [{ text: downtimeOf(report, site), label: story && standsAlone ? `${label}, with the talk's pauses` : label }];
  if (total > 0) figures.push(requestsFigure(refused500 + silent504, story ? null : total));
  const writesLost = report.headline?.writesLost;
  if (typeof writesLost === "number") figures.push(writesFigure(report, writesLost));
  if (replicas?.incomplete) figures.push({ text: `${replicas.incomplete} of ${replicas.total}`, label: "replicas not fully counted" });
  return figures;
}

/**
 * @param {number} failed
 * @param {number | null} total A talk leaves it out, because it grows until the reset has ended, while the room reads the figure.
 * @returns {Figure}
 */
function requestsFigure(failed, total) {
  if (total !== null) return { text: `${count(failed)} of ${count(total)}`, label: "requests failed" };
  return { text: count(failed), label: failed === 1 ? "request failed" : "requests failed" };
}

/**
 * An outage can also lose earlier writes, so their total covers a longer time than that of the requests. It is shown only if it matters.
 * @param {Report} report
 * @param {number} lostOrMissing
 * @returns {Figure}
 */
function writesFigure({ writes, writeCoverage }, lostOrMissing) {
  const lost = writes?.lost ?? 0, missing = lostOrMissing - lost;
  const isOnlyMissing = missing > 0 && lost === 0, shown = isOnlyMissing ? missing : lost;
  const noun = shown === 1 ? "write" : "writes";
  const parts = [isOnlyMissing ? `${noun} still missing` : `${noun} lost`];
  if (missing > 0 && lost > 0) parts.push(`${count(missing)} still missing`);
  if (writeCoverage?.unchecked) parts.push(`${count(writeCoverage.unchecked)} could not be checked`);
  return { text: count(shown), label: parts.join(", ") };
}

/** @param {Report} report @param {SiteReport} site */
function downtimeOf({ headline }, site) {
  const seconds = headline?.cluster === site.site ? headline.shopDowntimeSeconds : site.visitor?.downtime;
  if (typeof seconds !== "number") return "unknown";
  return seconds === 0 ? "0 s" : duration(seconds * 1000);
}

/** @param {number} number */
function count(number) {
  return number.toLocaleString("en");
}
