import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { runInNewContext } from "node:vm";

const read = (path) => readFileSync(new URL(`../../wwwroot/js/${path}`, import.meta.url), "utf8");

/** Runs the script on a simulated clock. bodies has what the network replies for each path. */
function openShop(t, bodies, state = null) {
  t.mock.timers.reset();
  t.mock.timers.enable({ apis: ["setTimeout"] });
  const page = { reloads: [], url: "http://shop/demo/", state, now: 0, on: {} };
  runInNewContext(read("shared/reload.js"), {
    URL, setTimeout, clearTimeout,
    Math: { min: Math.min, random: () => 0 },
    performance: { now: () => page.now },
    document: { currentScript: { dataset: { root: "/demo" } }, body: { dataset: { site: "a" } } },
    history: { state, replaceState: (next, _, url) => Object.assign(page, { state: next, url: `${url}` }) },
    location: { href: page.url, reload: () => page.reloads.push(page.now) },
    fetch: async (path) => ({ text: () => bodies[path] }),
    addEventListener: (name, listener) => { page.on[name] = listener; },
  });
  page.on.DOMContentLoaded();
  page.wait = async (seconds) => {
    for (let second = 0; second < seconds; second++) {
      page.now += 1000;
      t.mock.timers.tick(1000);
      await new Promise(setImmediate);
    }
  };
  return page;
}

const direct = { "/demo/proxy-check": "ok", "/demo/livez": "ok" };

test("Reload_ThatKeepsFailing_PausesLongerEachTime", async (t) => {
  const pauses = [];
  for (let state = null; pauses.length < 5;) {
    const page = openShop(t, direct, state);
    page.on.reloadrequest({ detail: "retry" });
    await page.wait(20);
    assert.equal(page.url, "http://shop/demo/");
    pauses.push(`${page.reloads}`);
    ({ state } = page);
  }
  assert.deepEqual(pauses, ["2000", "4000", "8000", "16000", "16000"]);
});

test("Reload_WaitsForDemoApp_AndAvoidsTheErrorPageOfAProxy", async (t) => {
  const bodies = { "/demo/proxy-check": "<h1>504</h1>", "/demo/livez": "<h1>502</h1>" };
  const page = openShop(t, bodies);
  page.on.reloadrequest({ detail: "changed" });
  await page.wait(60);
  assert.deepEqual(page.reloads, []);

  bodies["/demo/livez"] = "ok";
  await page.wait(3);
  assert.deepEqual([page.reloads.length, page.url], [1, "http://shop/demo/?errors=200"]);
});

test("Reload_WhileTheBrowserSubmitsAForm_Waits", async (t) => {
  const page = openShop(t, direct);
  page.on.submit({ defaultPrevented: false });
  page.on.reloadrequest({ detail: "changed" });
  await page.wait(20);
  assert.deepEqual(page.reloads, [11000]);
});

test("Reload_IsCalledInOneFile", () => {
  const files = readdirSync(new URL("../../wwwroot/js", import.meta.url), { recursive: true }).filter((file) => file.endsWith(".js"));
  assert.equal(files.filter((file) => read(file).includes("location.reload")).length, 1);
});
