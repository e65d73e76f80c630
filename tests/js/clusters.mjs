// Reads the scenarios of tests/golden/diagnosis as the server has diagnosed them, for tests of the diagram, the bands and the captions.
import { readFileSync } from "node:fs";
import { frameAt, historyOf } from "../../wwwroot/js/shared/history.js";

export const START = Date.parse("2026-01-02T03:04:00Z");
export const at = (second) => START + second * 1000;
export const iso = (second) => new Date(at(second)).toISOString();

const REPORTS = readFileSync(new URL("../golden/diagnosis/reports.jsonl", import.meta.url), "utf8").trim().split("\n");

export function reportOf(scenario) {
  return REPORTS.map((line) => JSON.parse(line)).find(({ id }) => id === scenario);
}

export function record(scenario, { lagMs = 3 } = {}) {
  const seconds = Array.from({ length: 600 }, (_, i) => START / 1000 + i);
  const sites = ["a", "b"].map((site) => ({ site, lagMs: seconds.map(() => lagMs) }));
  return historyOf({ ...reportOf(scenario), seconds: { step: 1, at: seconds, sites } }, START);
}

export function feedOf(history, second, operations = []) {
  const { clusters, outage } = frameAt(history, at(second));
  return { clusters, outage, operations };
}
