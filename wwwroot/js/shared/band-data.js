// @ts-check
// Chooses the part of the server's bands that a screen shows. Pure.
import { clockOf, duration } from "./format.js";
import { historyOf } from "./history.js";

/** @import { Cluster, Feed, Operation, Report } from "../../../tests/checks/types/api.js" */
/** @typedef {{ state: string, from: number, to: number }} Span */
/** @typedef {Span & { lastedMs: number | null }} Band The part of a span that is shown, with the span's whole duration if that is known. */
/**
 * @typedef {object} Bands
 * @property {string} cluster
 * @property {number} from
 * @property {number} to
 * @property {Band[]} shop
 * @property {Band[]} database
 * @property {{ name: string, at: number }[]} steps what somebody did
 * @property {number} [beganAt] the axis of a finished run counts from its break, and otherwise back from now
 */

const MINUTE = 60_000, WINDOWS = [1, 2, 3, 4, 6, 10, 15].map((minutes) => minutes * MINUTE), DEFAULT_WINDOW = 2 * MINUTE;
/** The window starts at least this long before an outage. */
const LEAD_MS = 10_000;
/** The built-in visitor may miss a second between two states. A longer gap hides when a state began or ended. */
const MAX_GAP_MS = 2000;
const TICK_STEPS = [5, 15, 30, 60, 120, 300, 600, 1800].map((seconds) => seconds * 1000);

/**
 * Returns the bands of the cluster that the outage is in, in a window that holds the outage.
 * @param {Feed} feed
 * @param {number} now
 * @param {import("./history.js").History} history
 * @param {number} knownUntil Earlier than `now` while the feed is stale.
 * @returns {Bands}
 */
export function bandsOf({ clusters, operations, outage }, now, history, knownUntil = now) {
  const { name, diagnosis: { incident } } = /** @type {Cluster} */ (clusters.find((cluster) => cluster.name === outage.cluster));
  const wasReset = outage.screen === "Live" && Boolean(outage.ending);
  const isShown = incident?.downtime && (incident.endedAt === null || (outage.ended && !wasReset) || outage.act === "repair");
  const oldest = Math.min(history.frames[0]?.at ?? now, history.samples[0]?.at ?? now);
  const needed = Math.max(isShown ? now - Date.parse(incident.beganAt) + LEAD_MS : 0, Math.min(DEFAULT_WINDOW, now - oldest));
  const from = now - (WINDOWS.find((length) => length >= needed) ?? WINDOWS[WINDOWS.length - 1]);
  const bands = spansOf(name, history, from, knownUntil, storyStart(operations));
  // A lesson follows an outage closely, whose steps would push the lesson's labels aside.
  const lesson = operations.find((operation) => operation.lesson && operation.status === "running");
  const steps = lesson ? bands.steps.filter(({ at }) => at >= Date.parse(lesson.startedAt)) : bands.steps;
  return { ...bands, steps, to: now };
}

/**
 * Returns the bands of a whole run.
 * @param {Report} report
 * @param {string} cluster
 * @returns {Bands}
 */
export function bandsOfRun(report, cluster) {
  const beganAt = Date.parse(report.beganAt), from = beganAt - LEAD_MS / 2, history = historyOf(report, from);
  const to = Math.max(history.frames[history.frames.length - 1].at, history.samples.at(-1)?.until ?? beganAt);
  return { ...spansOf(cluster, history, from, to, -Infinity), to, beganAt };
}

/**
 * @param {string} cluster
 * @param {import("./history.js").History} history
 * @param {number} from
 * @param {number} knownUntil
 * @param {number} since Outages that were over by then are left out.
 */
function spansOf(cluster, history, from, knownUntil, since) {
  const { shop, database } = history.bands.find(({ site }) => site === cluster) ?? { shop: [], database: [] };
  const start = Math.max(from, database.findLast((span) => span.state !== "Serving" && span.to <= since)?.to ?? from);
  const steps = history.frames.filter(({ at }) => at <= knownUntil).flatMap(({ at, step }) =>
    (step && at >= Math.max(from, since) && (step.cluster ?? cluster) === cluster ? [{ name: step.name, at }] : []));
  return { cluster, from, steps, shop: clip(shop, start, knownUntil), database: clip(database, start, knownUntil) };
}

/**
 * Returns when the latest story began, or when it ended if it was a rehearsal. An earlier outage would give the talk away at its start.
 * @param {Operation[]} operations Newest first.
 */
export function storyStart(operations) {
  const latest = operations.find((operation) => operation.story);
  if (!latest?.story) return -Infinity;
  return Date.parse(latest.story.rehearsal && latest.finishedAt ? latest.finishedAt : latest.startedAt);
}

/**
 * Returns the ticks of the time axis, as minutes and seconds.
 * @param {Pick<Bands, "from" | "to" | "beganAt">} bands
 * @param {number} maxTicks
 * @returns {{ at: number, text: string }[]}
 */
export function ticksOf({ from, to, beganAt }, maxTicks) {
  const length = to - from, origin = beganAt ?? to, ticks = [];
  const step = TICK_STEPS.find((candidate) => length / candidate + 1 <= maxTicks) ?? length;
  for (let at = origin - Math.floor((origin - from) / step) * step; at <= to; at += step) {
    ticks.push({ at, text: at === to && beganAt === undefined ? "now" : clockOf((at - origin) / 1000) });
  }
  return ticks;
}

/**
 * The text alternative of one band. It does not name the length of the axis, which the band need not fill.
 * @param {Band[]} spans
 * @param {Record<string, string>} words The word for each state.
 */
export function describeBand(spans, words) {
  const parts = spans.map(({ state, from, to, lastedMs }) =>
    `${words[state] ?? state} for ${lastedMs === null ? "at least " : ""}${duration(lastedMs ?? to - from)}`);
  return parts.join(", then ") || "not observed yet";
}

/** @param {Span[]} spans @param {number} from @param {number} to @returns {Band[]} */
function clip(spans, from, to) {
  return spans.map((span, i) => {
    const isLastKnown = span.to >= to - MAX_GAP_MS, end = Math.min(span.to, to);
    const isWhole = isChange(spans[i - 1], span) && (isLastKnown || isChange(span, spans[i + 1]));
    const lastedMs = isLastKnown ? end - span.from : rounded(end - span.from);
    return { state: span.state, from: Math.max(span.from, from), to: end, lastedMs: isWhole ? lastedMs : null };
  }).filter((band) => band.to > band.from);
}

/** A state that is over is rounded to whole seconds, as the report's figures beside it are. @param {number} ms */
function rounded(ms) {
  return ms < 1000 ? ms : Math.round(ms / 1000) * 1000;
}

/** Returns whether one state was seen to turn into the other. @param {Span | undefined} before @param {Span | undefined} after */
function isChange(before, after) {
  return before !== undefined && after !== undefined && before.state !== after.state && after.from - before.to <= MAX_GAP_MS;
}
