// @ts-check
// Rebuilds past states of the clusters, in the feed's format, from the timeline or from a stored report. Pure.
import { trackIncidents } from "./incidents.js";
import { databasePods } from "./pods.js";
import { GROUP, OWN, isUp } from "./words.js";

/**
 * The clusters from `at` until the next frame. `values` are the recorded texts that they were built from.
 * @typedef {{ at: number, values: Record<string, any>, clusters: any[], incidents: import("./incidents.js").Incidents }} Frame
 */
/**
 * One second, or several in a report that was shortened. `visitor` is the status code that the built-in visitor got.
 * @typedef {{ at: number, until: number, sites: Record<string, { lagMs: number | null, visitor: number | null }> }} Sample
 */
/** @typedef {{ frames: Frame[], samples: Sample[] }} History */

const MIN_NODES = 3;

/** @type {History} */
export const emptyHistory = { frames: [], samples: [] };

/**
 * @param {any} record A report, or a first answer of /api/v1/timeline.
 * @param {number} from When its `start` held, in milliseconds.
 * @returns {History}
 */
export function historyOf(record, from) {
  const values = Object.fromEntries((record.start ?? []).map(({ name, values, health, lesson }) => [name, { ...values, health, lesson }]));
  return extendHistory({ frames: [frameOf(values, from)], samples: [] }, record);
}

/**
 * @param {History} history
 * @param {any} record The events and seconds that follow.
 * @returns {History}
 */
export function extendHistory(history, { events, seconds }) {
  const frames = [...history.frames];
  for (const { at, cluster, kind, value, health, lesson } of events) {
    const last = frames[frames.length - 1], changes = last.values[cluster] && typeof value === "string";
    const values = changes ? { ...last.values, [cluster]: { ...last.values[cluster], [kind]: value, health, lesson } } : last.values;
    frames.push(frameOf(values, Math.max(last.at, Date.parse(at)), last));
  }
  const samples = seconds.at.map((second, i) => ({
    at: second * 1000, until: (second + seconds.step) * 1000,
    sites: Object.fromEntries(seconds.sites.map((one) => [one.site, { lagMs: one.lagMs?.[i] ?? null, visitor: one.visitor?.[i] ?? null }])),
  }));
  return { frames, samples: [...history.samples, ...samples] };
}

/**
 * Drops what ended before `from`.
 * @param {History} history
 * @param {number} from
 * @returns {History}
 */
export function trimHistory({ frames, samples }, from) {
  const first = Math.max(0, frames.findLastIndex((frame) => frame.at <= from));
  return { frames: frames.slice(first), samples: samples.filter((sample) => sample.until > from) };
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
 * Returns the incidents as of `now`. The clusters may be a moment ahead of the history.
 * @param {History} history
 * @param {any[]} clusters
 * @param {number} now
 */
export function incidentsAt(history, clusters, now) {
  return trackIncidents(frameAt(history, now)?.incidents ?? {}, clusters, now);
}

/**
 * @param {Frame} [previous]
 * @returns {Frame}
 */
function frameOf(values, at, previous) {
  const clusters = Object.keys(values).map((name, i) => clusterOf(name, values, at, previous?.clusters[i]));
  return { at, values, clusters, incidents: trackIncidents(previous?.incidents ?? {}, clusters, at) };
}

function clusterOf(name, all, at, previous) {
  const values = all[name], service = values.Route ?? OWN, status = values.Database ?? "Unknown";
  const pods = rows(values.Pods).map(([pod, ready, phase]) => ({ name: pod, ready, status: phase }));
  const federated = rows(values.Federated).map(([target, health]) => ({ target, status: health, ready: true }));
  const candidates = service === OWN ? [status]
    : service === GROUP ? Object.values(all).map((one) => one.Database) : federated.map((endpoint) => endpoint.status);
  // The status of a route is not recorded. It serves while one of its databases does.
  const routeStatus = ["Serving", "Silent", "Refused"].find((one) => candidates.includes(one)) ?? "Unknown";
  const since = (before, now) => (before?.status === now ? before.since : new Date(at).toISOString());
  return {
    name, health: values.health, lesson: values.lesson, connected: values.Reach !== "no", kubernetes: values.Reach !== "none", pods,
    rec: (values.Rec ?? "none") === "none" ? null
      : { state: values.Rec, clusterRecovery: values.Recovery === "true", nodes: nodesOf(pods, values, previous) },
    database: { name: OWN, status, since: since(previous?.database, status) },
    route: { service, status: routeStatus, since: since(previous?.route, routeStatus) },
    federated: federated.length > 0 ? federated : null,
    faults: values.Faults && values.Faults !== "none" ? JSON.parse(values.Faults) : [],
  };
}

/** The size of a cluster is not recorded. It is odd, at least three, and shrinks only while the cluster is healthy. */
function nodesOf(pods, values, previous) {
  const listed = databasePods(pods).length, size = listed === 0 ? 0 : Math.max(MIN_NODES, listed + 1 - (listed % 2));
  return isUp(values) && listed > 0 ? size : Math.max(size, previous?.rec?.nodes ?? 0);
}

function rows(value) {
  return !value || value === "none" ? [] : value.split("\n").map((line) => line.split(" "));
}
