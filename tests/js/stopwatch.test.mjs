import assert from "node:assert/strict";
import { test } from "node:test";
import { runStopwatch } from "../../wwwroot/js/shop/stopwatch.js";

const FAILED = { slide: "defaults", outcome: "failed", wait: "5.5 s", sentence: "No reply." };
const WAITING = "It is still waiting for a reply.";

/** Node.js has no DOM, so a form is its two texts. The clock and the responses are the test's. */
function open(t) {
  const requests = [];
  t.mock.timers.enable({ apis: ["setTimeout", "setInterval", "Date"] });
  t.mock.method(performance, "now", Date.now);
  t.mock.method(Math, "random", () => 0.5);
  t.mock.method(globalThis, "fetch", (_url, { signal }) => new Promise((resolve, reject) => {
    signal.addEventListener("abort", reject);
    const reply = (body, status = 200, headers = {}) => resolve({ status, headers: new Headers(headers), json: async () => body });
    requests.push({ signal, fail: reject, reply });
  }));
  globalThis.document = Object.assign(new EventTarget(), { hidden: false });
  t.after(() => runStopwatch(null));

  function show(slide) {
    const parts = { ".wait": { textContent: "" }, ".meaning": { textContent: "" } };
    const form = { id: `slide-${slide}`, dataset: {}, querySelector: (selector) => parts[selector] };
    runStopwatch(form);
    return () => [form.dataset.outcome, parts[".wait"].textContent, parts[".meaning"].textContent];
  }

  async function pass(milliseconds) {
    await new Promise(setImmediate);
    t.mock.timers.tick(milliseconds);
    await new Promise(setImmediate);
  }

  return { requests, show, pass };
}

test("Stopwatch_RunsWhileOneRequestWaits_ShowsItsResult_AndThenSendsTheNext", async (t) => {
  const { requests, show, pass } = open(t), read = show("defaults");

  await pass(3400);
  assert.deepEqual([read(), requests.length], [["", "3.4 s", WAITING], 1]);
  requests[0].reply(FAILED);
  await pass(1900);
  assert.deepEqual([read(), requests.length], [["failed", "5.5 s", "No reply."], 1]);
  await pass(100);
  await pass(300);
  assert.deepEqual([read(), requests.length], [["failed", "5.5 s", "No reply."], 2]);
  await pass(200);
  assert.deepEqual(read(), ["", "0.5 s", WAITING]);
});

test("Stopwatch_OnTheNextSlide_LetsItsRequestEnd_AndShowsNoResultOfAnotherSlide", async (t) => {
  const { requests, show, pass } = open(t);
  show("defaults");

  const read = show("timeout");
  requests[1].reply(FAILED);
  await pass(0);
  assert.deepEqual([requests[0].signal.aborted, read()], [false, ["", "–", ""]]);
  runStopwatch(null);
  await pass(10_000);
  assert.equal(requests.length, 2);
});

test("Stopwatch_WhoseOwnRequestIsLostOrRefused_DoesNotBlameTheDatabase", async (t) => {
  const { requests, show, pass } = open(t), read = show("defaults");

  requests[0].fail();
  await pass(0);
  assert.deepEqual(read(), ["", "–", "The demo did not respond, so this request has no result."]);
  await pass(2000);
  requests[1].reply({ detail: "Allow cookies." }, 400);
  await pass(0);
  assert.deepEqual(read(), ["", "–", "Allow cookies."]);
});

test("Stopwatch_WhileTheServerHasAnEarlierRequest_KeepsRunning_AndTimesTheNextFromItsOwnStart", async (t) => {
  const { requests, show, pass } = open(t), read = show("timeout");

  requests[0].reply({ detail: "Your last request is still waiting." }, 429, { "Retry-After": "1" });
  await pass(900);
  assert.deepEqual([read(), requests.length], [["", "0.9 s", WAITING], 1]);
  await pass(100);
  await pass(300);
  assert.deepEqual([read(), requests.length], [["", "0.3 s", WAITING], 2]);
});

test("Stopwatch_OnAPhoneThatWasLocked_DoesNotBlameTheDemo_AndSendsTheNext", async (t) => {
  const { requests, show, pass } = open(t), read = show("defaults");

  globalThis.document.dispatchEvent(new Event("visibilitychange"));
  await pass(30_100);
  assert.deepEqual(read(), ["", "–", ""]);
  await pass(2000);
  assert.equal(requests.length, 2);
});

test("Stopwatch_InAHiddenTab_SendsNothing", async (t) => {
  const { requests, show, pass } = open(t);
  globalThis.document.hidden = true;
  show("defaults");

  await pass(2000);
  assert.equal(requests.length, 0);
  globalThis.document.hidden = false;
  await pass(2000);
  assert.equal(requests.length, 1);
});
