// @ts-check
// Finds the run that /replay plays.
import { rooted } from "../shared/root.js";

/** @typedef {{ report: any, isSample: boolean } | { error: string }} Found */

/** Saved runs may be in a cluster that does not answer, and a presenter in trouble cannot wait for it. */
const SEARCH_MS = 5000;
const SAMPLE = "/recordings/story.json";

/**
 * Without an id, it finds the latest outage, even one that is still going on, or else the sample.
 * @param {string | undefined} id
 * @returns {Promise<Found>}
 */
export async function findRun(id) {
  if (id !== undefined) return load(reportPath(id));
  return await latestOutage(AbortSignal.timeout(SEARCH_MS)).catch(() => null) ?? load(SAMPLE);
}

/** A run may also be a fault or a lost pod that stopped no database. @param {any} report */
export function isOutage({ events }) {
  return events.some(({ state }) => state === "Down" || state === "Silent");
}

/** @param {AbortSignal} signal @returns {Promise<Found | null>} */
async function latestOutage(signal) {
  const current = await load("/api/v1/report?format=json", signal);
  if ("report" in current && isOutage(current.report)) return current;
  const response = await fetch(rooted("/api/v1/reports"), { cache: "no-store", signal });
  for (const { id } of response.ok ? await response.json() : []) {
    const found = await load(reportPath(id), signal);
    if ("report" in found && isOutage(found.report)) return found;
  }
  return null;
}

/** @param {string} path @param {AbortSignal} [signal] @returns {Promise<Found>} */
async function load(path, signal) {
  const response = await fetch(rooted(path), { cache: "no-store", signal }).catch(() => null);
  if (response === null) return { error: "DemoApp did not respond. Reload the page." };
  const body = await response.json().catch(() => null);
  if (!response.ok || body === null) return { error: body?.detail ?? `DemoApp responded with status ${response.status}.` };
  return { report: body, isSample: path === SAMPLE };
}

/** @param {string} id */
function reportPath(id) {
  return `/api/v1/reports/${id}?format=json`;
}
