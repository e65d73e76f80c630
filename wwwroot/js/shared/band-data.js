// @ts-check
// The last minutes of one cluster as spans of state, for its shop and for its database. Pure.
import { incidentsAt } from "./history.js";
import { clusterState, pageState } from "./words.js";

/** @typedef {{ state: string, from: number, to: number }} Span */

const MINUTE = 60_000, WINDOWS = [1, 2, 3, 4, 6, 10, 15].map((minutes) => minutes * MINUTE), DEFAULT_WINDOW = 2 * MINUTE;
/** The window starts at least this long before an outage, and stays wide this long after it. */
const LEAD_MS = 10_000, LINGER_MS = 2 * MINUTE;
const VISITOR_STATES = { 200: "Serving", 500: "Down", 504: "Silent" };

/**
 * Picks the cluster with the latest outage, and a window that holds that outage.
 * @param {any[]} clusters
 * @param {number} now
 * @param {import("./history.js").History} history
 * @param {number} knownUntil Earlier than `now` while the feed is stale.
 * @param {number} since Outages that were over by then are left out.
 * @returns {{ cluster: string, from: number, shop: Span[], database: Span[] }}
 */
export function bandsOf(clusters, now, history, knownUntil = now, since = -Infinity) {
  const incidents = incidentsAt(history, clusters, knownUntil);
  const outages = clusters.flatMap(({ name }) => {
    const { incident } = incidents[name];
    if (!incident?.downtime) return [];
    return incident.endedAt === null || (incident.readyBefore !== null && incident.endedAt > since) ? [{ name, ...incident }] : [];
  });
  const outage = outages.sort((a, b) => (b.endedAt ?? now) - (a.endedAt ?? now) || a.beganAt - b.beganAt).at(0);
  const current = clusters.find(({ name }) => name === outage?.name) ?? clusters.find(({ home }) => home) ?? clusters[0];
  const outageAge = outage && now - (outage.endedAt ?? now) < LINGER_MS ? now - outage.beganAt + LEAD_MS : 0;
  const observedFrom = history.frames[0]?.at ?? now, oldest = Math.min(observedFrom, history.samples[0]?.at ?? now);
  const needed = Math.max(outageAge, Math.min(DEFAULT_WINDOW, now - oldest));
  const from = now - (WINDOWS.find((length) => length >= needed) ?? WINDOWS[WINDOWS.length - 1]);

  const past = history.frames.filter((frame) => frame.at <= knownUntil);
  const observed = (stateOf) => past.map((frame, i) => ({
    state: stateOf(frame.clusters.find(({ name }) => name === current.name) ?? {}), from: frame.at, to: past[i + 1]?.at ?? knownUntil,
  }));
  // The recorded events do not always show how a federated route did, and none are from before a restart. The built-in visitor
  // measured both.
  const measured = history.samples.filter((sample) => sample.until > from && sample.at < knownUntil).flatMap((sample) => {
    const state = VISITOR_STATES[sample.sites[current.name]?.visitor ?? 0];
    return state ? [{ state, from: sample.at, to: Math.min(sample.until, knownUntil) }] : [];
  });
  const shop = [{ state: "Unknown", from, to: observedFrom }, ...observed(pageState)]
    .flatMap((span) => (span.state === "Unknown" ? clip(measured, span.from, span.to) : [span]));
  const database = merge(observed(clusterState));
  const start = Math.max(from, database.findLast((span) => span.state !== "Serving" && span.to <= since)?.to ?? from);
  return { cluster: current.name, from, shop: merge(clip(shop, start, now)), database: clip(database, start, now) };
}

/**
 * Returns when the latest story began, or when it ended if it was a rehearsal. An earlier outage would give the talk away in act 1.
 * @param {any[]} operations Newest first.
 */
export function storyStart(operations) {
  const latest = operations.find((operation) => operation.story);
  if (!latest) return -Infinity;
  return Date.parse(latest.story.rehearsal && latest.finishedAt ? latest.finishedAt : latest.startedAt);
}

/**
 * Returns the ticks of the time axis, which ends now.
 * @param {number} length
 * @param {number} maxTicks
 * @returns {{ ago: number, text: string }[]}
 */
export function ticksOf(length, maxTicks) {
  const step = [15, 30, 60, 120, 180, 300].map((seconds) => seconds * 1000)
    .find((one) => length % one === 0 && length / one + 1 <= maxTicks) ?? length;
  return Array.from({ length: length / step + 1 }, (_, i) => length - i * step)
    .map((ago) => ({ ago, text: ago === 0 ? "now" : ago % MINUTE === 0 ? `−${ago / MINUTE} min` : `−${ago / 1000} s` }));
}

/** @param {Span[]} spans */
function clip(spans, from, to) {
  return spans.map((span) => ({ ...span, from: Math.max(span.from, from), to: Math.min(span.to, to) }))
    .filter((span) => span.to > span.from);
}

/** @param {Span[]} spans */
function merge(spans) {
  /** @type {Span[]} */
  const merged = [];
  for (const span of spans.filter(({ state }) => state !== "Unknown")) {
    const last = merged.at(-1);
    if (last?.state === span.state && last.to >= span.from) last.to = span.to;
    else merged.push({ ...span });
  }
  return merged;
}
