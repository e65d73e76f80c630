// @ts-check
// Turns a report into the figures of its ending. Pure.
import { duration } from "./format.js";

/** @import { Ending, Report, SiteReport } from "../../../tests/checks/types/api.js" */
/** @typedef {{ text: string, label: string }} Figure */

/**
 * Shop downtime comes first, because it is measured with or without a room. The others exist only if attendees made some.
 * @param {Report} report
 * @param {Pick<Ending, "cluster" | "beganAt">} ending
 * @param {boolean} namesCluster For a screen that does not show the cluster elsewhere.
 * @returns {Figure[] | null} Null if the report is not about this outage.
 */
export function endingFigures(report, { cluster, beganAt }, namesCluster = false) {
  const site = report.sites.find(({ site: name }) => name === cluster);
  if (!site || Date.parse(report.endedAt ?? "") < Date.parse(beganAt)) return null;
  const { total, refused500, silent504 } = site.requests, { writes, replicas } = report;
  const figures = [{ text: downtimeOf(report, site), label: namesCluster ? `shop downtime in ${cluster}` : "shop downtime" }];
  if (total > 0) figures.push({ text: `${count(refused500 + silent504)} of ${count(total)}`, label: "requests failed" });
  // An outage can also lose earlier writes, so their total covers a longer time than that of the requests, and is not shown.
  const areChecked = report.headline?.writesLost !== null;
  if (writes?.total && areChecked) {
    const missing = writes.notHere > 0 ? `, ${count(writes.notHere)} still missing` : "";
    figures.push({ text: count(writes.lost), label: `${writes.lost === 1 ? "write" : "writes"} lost${missing}` });
  }
  if (writes?.uncounted) figures.push({ text: count(writes.uncounted), label: "more missing, according to cookies" });
  if (replicas?.incomplete) figures.push({ text: `${replicas.incomplete} of ${replicas.total}`, label: "replicas not fully counted" });
  return figures;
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
