import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { openShop } from "./inline-script.mjs";

const read = (path) => readFileSync(new URL(`../../wwwroot/js/${path}`, import.meta.url), "utf8");

const direct = () => "ok";

test("Reload_ThatKeepsFailing_PausesLongerEachTime", async (t) => {
  const pauses = [];
  for (let state = null; pauses.length < 5;) {
    const page = openShop(t, direct, { state });
    page.on.reloadrequest({ detail: "retry" });
    await page.wait(20);
    assert.equal(page.url, "http://shop/demo/");
    pauses.push(`${page.reloads}`);
    ({ state } = page);
  }
  assert.deepEqual(pauses, ["2000", "4000", "8000", "16000", "16000"]);
});

test("Reload_ThatBringsAFailPageAgain_PausesLongerEachTime_UntilTheShopComes", async (t) => {
  const pauses = [];
  let state = null;
  for (const kind of ["NoAnswer", "NoAnswer", "NotReachable", "NoAnswer", undefined, "NoAnswer"]) {
    const page = openShop(t, direct, { state, kind });
    page.on.reloadrequest({ detail: "changed" });
    await page.wait(20);
    pauses.push(...page.reloads);
    ({ state } = page);
  }
  // The simulated clock moves in whole seconds.
  assert.deepEqual(pauses, [1000, 2000, 4000, 8000, 1000, 1000]);
});

test("Return_FromEachOfSeveralOutages_HasNoPause", async (t) => {
  for (let outage = 0, state = null; outage < 3; outage++) {
    const page = openShop(t, direct, { state, kind: "NoAnswer" });
    page.on.reloadrequest({ detail: "changed" });
    await page.wait(20);
    assert.deepEqual(page.reloads, [1000]);
    ({ state } = openShop(t, direct, { state: page.state }));
  }
});

test("Reload_AfterALostCheckOrARestart_SuspectsNoProxy", async (t) => {
  for (const checks of [[null], ["<h1>504</h1>"], Array(99).fill(null)]) {
    const page = openShop(t, (path) => (path.endsWith("/proxy-check") && checks.length > 0 ? checks.pop() : "ok"));
    page.on.reloadrequest({ detail: "changed" });
    await page.wait(9);
    assert.deepEqual([page.reloads.length, page.url], [1, "http://shop/demo/"]);
  }
});

test("Reload_WhileOneReplicaIsMissing_SuspectsNoProxy", async (t) => {
  let requests = 0;
  const page = openShop(t, () => (requests++ % 2 === 0 ? "<h1>502</h1>" : "ok"), { status: 502 });
  page.on.reloadrequest({ detail: "changed" });
  await page.wait(9);
  assert.deepEqual([page.reloads.length, page.url], [1, "http://shop/demo/"]);
});

test("Reload_WaitsForDemoApp_AndAvoidsTheErrorPageOfAProxy", async (t) => {
  const bodies = { "/demo/proxy-check": "<h1>504</h1>", "/demo/livez": "<h1>502</h1>" };
  const page = openShop(t, (path) => bodies[path]);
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
