import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { createEnding } from "../../wwwroot/js/shared/ending.js";
import { iso } from "./clusters.mjs";

const ENDING = { cluster: "a", beganAt: iso(10), report: "id", takeaways: [] };
const REPORT = { status: "ended", endedAt: iso(70), sites: [{ site: "a", requests: {}, visitor: { downtime: 34 } }] };

/** Shows the ending once a second, as the feed's heartbeat does. Returns the seconds at which it fetched, and the report at the end. */
async function showFor(context, seconds, respond) {
  let second = 0, report = null;
  const fetchedAt = [];
  context.mock.method(performance, "now", () => second * 1000);
  context.mock.method(globalThis, "fetch", async () => {
    fetchedAt.push(second);
    const { status, body = {} } = respond(second);
    return { ok: status === 200, status, text: async () => JSON.stringify(body) };
  });
  globalThis.document = { createElement: () => ({ classList: new Set(), children: [], append() {}, replaceChildren() {} }) };
  const ending = createEnding();
  for (; second < seconds; second++) {
    report = ending.show(ENDING);
    await setImmediate();
  }
  return { fetchedAt, report };
}

test("Ending_WhoseReportIsMissing_FetchesItLessAndLessOften", async (context) => {
  const { fetchedAt } = await showFor(context, 3600, () => ({ status: 404 }));
  assert.deepEqual(fetchedAt, [0, 1, 3, 7, 15, 31, 63, 127, 255, 511, 1023, 2047]);
});

test("Ending_ThatGetsTheReportOfAnEarlierOutage_FetchesLessAndLessOften", async (context) => {
  const { fetchedAt } = await showFor(context, 20, () => ({ status: 200, body: { ...REPORT, endedAt: iso(5) } }));
  assert.deepEqual(fetchedAt, [0, 1, 3, 7, 15]);
});

test("Ending_WhoseReportIsWrittenLate_GetsItAndStops", async (context) => {
  const shown = await showFor(context, 60, (second) => (second < 5 ? { status: 404 } : { status: 200, body: REPORT }));
  assert.deepEqual(shown, { fetchedAt: [0, 1, 3, 7], report: REPORT });
});

test("Ending_AfterFailedRequests_GetsItsReportAtOnce", async (context) => {
  const { fetchedAt } = await showFor(context, 60, (second) => (second < 40 ? { status: 502 } : { status: 200, body: REPORT }));
  assert.equal(fetchedAt.at(-1), 40);
});
