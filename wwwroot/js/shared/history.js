// @ts-check
// Rebuilds past states of the clusters, in the feed's format, from the timeline or from a stored report. Pure.
import { OWN } from "./words.js";

/** @typedef {{ name: string, cluster: string | null }} Step What somebody did, such as "Fail over". */
/** @typedef {Partial<Record<TimelineEvent["kind"], string>> & Pick<Cluster, "diagnosis">} Values */
/** @typedef {{ status: string, since: string }} Observed */
/** @typedef {Pick<Cluster, "name" | "diagnosis"> & { database: Observed, route: Observed }} PastCluster */
/** @typedef {(Report | Timeline) & Partial<Pick<Report, "outageAtStart"> & Pick<Timeline, "at">>} Recording */
/**
 * The clusters from `at` until the next frame. `values` are the recorded texts that they were built from.
 * @typedef {{ at: number, values: Record<string, Values>, clusters: PastCluster[], outage?: Outage | null, step?: Step }} Frame
 */
/**
 * One second, or several in a report that was shortened.
 * @typedef {{ at: number, until: number, sites: Record<string, { lagMs: number | null }> }} Sample
 */
/** @import { Cluster, Outage, Report, StateSpan, Timeline, TimelineEvent } from "../../../tests/checks/types/api.js" */
/** @import { Span } from "./band-data.js" */
/** @typedef {{ frames: Frame[], samples: Sample[], bands: { site: string, shop: Span[], database: Span[] }[] }} History */

const OVERDUE_MS = 5000;

/** @type {History} */
export const emptyHistory = { frames: [], samples: [], bands: [] };

/**
 * @param {Recording} record A report, or a first answer of /api/v1/timeline.
 * @param {number} from When its `start` held, in milliseconds.
 * @returns {History}
 */
export function historyOf(record, from) {
  const start = (record.start ?? []).map(({ name, values, diagnosis }) => [name, { ...values, diagnosis }]);
  return extendHistory({ ...emptyHistory, frames: [frameOf(Object.fromEntries(start), from, record.outageAtStart)] }, record);
}

/**
 * @param {History} history
 * @param {Recording} record The events and seconds that follow.
 * @returns {History}
 */
export function extendHistory(history, { at: answeredAt = "", events, seconds, bands }) {
  const frames = [...history.frames];
  for (const { at, cluster, kind, value, diagnoses, outage, step } of events) {
    const last = frames[frames.length - 1], values = { ...last.values };
    if (cluster && diagnoses && cluster in diagnoses) values[cluster] = { ...values[cluster], [kind]: value };
    for (const [name, diagnosis] of Object.entries(diagnoses ?? {})) values[name] = { ...values[name], diagnosis };
    const frame = frameOf(values, Math.max(last.at, Date.parse(at)), outage, last);
    frames.push({ ...frame, step: step ? { name: step, cluster } : undefined });
  }
  const samples = seconds.at.map((second, i) => ({
    at: second * 1000, until: (second + seconds.step) * 1000,
    sites: Object.fromEntries(seconds.sites.map(({ site, lagMs }) => [site, { lagMs: lagMs?.[i] ?? null }])),
  }));
  // A span that reaches the time of a live answer goes on until the next one is overdue.
  const toSpans = (/** @type {StateSpan[]} */ spans) => spans.map(({ state, from, to }, i) => {
    const isOpen = i === spans.length - 1 && to * 1000 >= Date.parse(answeredAt);
    return { state, from: from * 1000, to: to * 1000 + (isOpen ? OVERDUE_MS : 0) };
  });
  const spans = (bands ?? []).map(({ site, shop, database }) => ({ site, shop: toSpans(shop), database: toSpans(database) }));
  return { frames, samples: [...history.samples, ...samples], bands: spans };
}

/**
 * Drops what ended before `from`.
 * @param {History} history
 * @param {number} from
 * @returns {History}
 */
export function trimHistory({ frames, samples, bands }, from) {
  const first = Math.max(0, frames.findLastIndex((frame) => frame.at <= from));
  return { frames: frames.slice(first), samples: samples.filter((sample) => sample.until > from), bands };
}

/**
 * @param {History} history
 * @param {number} at
 * @returns {Frame | undefined}
 */
export function frameAt({ frames }, at) {
  return frames.findLast((frame) => frame.at <= at) ?? frames[0];
}

/**
 * @param {Frame["values"]} values
 * @param {number} at
 * @param {Frame["outage"]} outage
 * @param {Frame} [previous]
 * @returns {Frame}
 */
function frameOf(values, at, outage, previous) {
  const clusters = Object.keys(values).map((name, i) => clusterOf(name, values[name], at, previous?.clusters[i]));
  return { at, values, clusters, outage };
}

/** @param {string} name @param {Values} values @param {number} at @param {PastCluster} [previous] */
function clusterOf(name, values, at, previous) {
  const { diagnosis, Route: service = OWN, Database: status = "Unknown" } = values;
  const federated = rows(values.Federated).map(([target, health]) => ({ target, status: health, ready: true }));
  /** @param {Observed | undefined} before @param {string} now */
  const since = (before, now) => (before?.status === now ? before.since : new Date(at).toISOString());
  return {
    name, diagnosis, connected: values.Reach !== "no", kubernetes: values.Reach !== "none",
    rec: (values.Rec ?? "none") === "none" ? null : { state: values.Rec },
    database: { name: OWN, status, since: since(previous?.database, status), rejects: diagnosis.obstacle === "Errors" },
    route: { service, status: diagnosis.shop, since: since(previous?.route, diagnosis.shop) },
    federated: federated.length > 0 ? federated : null,
    faults: values.Faults && values.Faults !== "none" ? JSON.parse(values.Faults) : [],
  };
}

/** @param {string | undefined} value */
function rows(value) {
  return !value || value === "none" ? [] : value.split("\n").map((line) => line.split(" "));
}
