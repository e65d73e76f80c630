// Holds everything that judges a response to the table in responses.js.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { runInNewContext } from "node:vm";
import { findObstacle } from "../../wwwroot/js/shop/network.js";
import { headOf, senderOf } from "../../wwwroot/js/shop/responses.js";
import { openShop } from "./inline-script.mjs";

const WORKER = readFileSync(new URL("../../wwwroot/service-worker.js", import.meta.url), "utf8");
const own = (status, body = "ok") => new Response(body, { status, headers: { "X-DemoApp": "1", "X-Trace-Id": body } });
const foreign = (status) => new Response("foreign", { status });
const redirect = { type: "opaqueredirect", status: 0, headers: new Headers(), text: () => "" };
const deliver = (response) => (response === null ? Promise.reject(new TypeError("lost")) : Promise.resolve(response));
const errors = Array.from({ length: 200 }, (_, i) => 400 + i);
const allResponses = () => [null, redirect, ...[200, ...errors].map(foreign), ...[200, 404, 500, 503, 504].map((status) => own(status))];

/** Returns what the worker shows for a navigation that got this response. */
async function navigate(path, response, cached = []) {
  const listeners = {}, pending = [];
  const cache = { keys: async () => cached, addAll: async (requests) => cached.push(...requests.map(({ url }) => url)) };
  runInNewContext(WORKER, {
    URL, Response, fetch: async () => own(200, "fetched again"), Request: class { constructor(url) { this.url = url; } },
    caches: { match: async () => own(200, "away page"), open: async () => cache },
    self: { location: new URL("https://shop/demo/service-worker.js"), addEventListener: (name, listener) => { listeners[name] = listener; } },
  });
  const request = { method: "GET", mode: "navigate", url: `https://shop/demo${path}` };
  const shown = await new Promise((respondWith) => {
    listeners.fetch({ request, preloadResponse: deliver(response), respondWith, waitUntil: (work) => pending.push(work) });
  });
  await Promise.all(pending);
  return shown === response ? "unchanged" : shown.text();
}

test("Table_NamesTheSender", () => {
  const examples = {
    none: [null], demoApp: [own(200), own(503), own(504)], replaced: [500, 504].map(foreign),
    noBackend: [404, 502, 503, 530].map(foreign), signIn: [redirect, ...[200, 401, 403, 511].map(foreign)],
  };
  for (const [sender, responses] of Object.entries(examples)) {
    for (const response of responses) assert.equal(senderOf(headOf(response)), sender, `${response?.status}`);
  }
});

test("WorkerAndInlineScript_ForEveryResponse_AgreeWithTheTable", async (t) => {
  const SHOWN = { none: "away page", noBackend: "away page", replaced: "fetched again", signIn: "unchanged", demoApp: "unchanged" };
  for (const response of allResponses()) {
    const sender = senderOf(headOf(response)), where = `${response?.status} from ${sender}`;
    assert.equal(await navigate("/", response), SHOWN[sender], where);

    const body = await response?.text() ?? null;
    let isLive = false;
    const page = openShop(t, (path) => (isLive && path.endsWith("/livez") ? "ok" : body), { status: response?.status });
    page.on.reloadrequest({ detail: "changed" });
    await page.wait(9);
    assert.equal(page.reloads.length, Number(sender === "demoApp"), where);
    isLive = true;
    await page.wait(9);
    // A sign-in or a missing backend would also affect /livez, so whoever keeps responding here replaces error pages.
    const isReplaced = sender !== "demoApp" && sender !== "none";
    assert.deepEqual([page.reloads.length, page.url.includes("errors=200")], [1, isReplaced], where);
  }
});

test("Worker_AtAPathThatIsNotDemoApps_ChangesNothing", async () => {
  for (const status of [200, 404, 500, 503]) assert.equal(await navigate("/oauth2/callback", foreign(status)), "unchanged");
});

test("Worker_WhoseCacheWasDeleted_RefillsItOnce_AndOnlyFromDemoApp", async () => {
  const cached = [];
  await navigate("/", foreign(200), cached);
  assert.deepEqual(cached, []);
  await navigate("/", own(504), cached);
  await navigate("/", own(200), cached);
  assert.equal(cached.filter((path) => path === "/demo/away.html").length, 1);
});

test("Probe_BlamesTheDeviceOnlyIfItSaysSo_AndASignInOnlyIfOneResponds", async (t) => {
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const obstacles = [];
  for (const [response, onLine] of [[own(200)], [null, true], [null, false], [foreign(503)], [foreign(504)], [redirect]]) {
    Object.defineProperty(globalThis, "navigator", { value: { onLine }, configurable: true });
    globalThis.fetch = () => deliver(response);
    obstacles.push(await findObstacle());
  }
  assert.deepEqual(obstacles, [null, "none", "offline", "noBackend", "noBackend", "signIn"]);
});
