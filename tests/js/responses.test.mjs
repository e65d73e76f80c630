import assert from "node:assert/strict";
import { test } from "node:test";
import { chooseFailPageAction, chooseShopAction } from "../../wwwroot/js/shop/network.js";
import { readTapResponse } from "../../wwwroot/js/shop/outbox.js";

const tap = { label: "Add Majority Mug", mayHaveArrived: false };
const added = { outcome: "added", done: true, text: "Majority Mug added." };
const problem = { detail: "The cart is full." };
const failure = { outcome: null, hasFailed: true };
const STATUSES = [200, 404, 429, 500, 503, 504];

const fromShop = (status, body, headers = {}) => Response.json(body, { status, headers: { "X-DemoApp": "1", ...headers } });

test("Tap_ThatTheShopAnswers_HasTheShopsOutcome", async () => {
  assert.deepEqual(await readTapResponse(tap, fromShop(200, added)), { outcome: added, hasFailed: false });
});

test("Tap_ThatMeetsAnOutage_IsKept", async () => {
  for (const status of [500, 503, 504]) assert.deepEqual(await readTapResponse(tap, fromShop(status, problem)), failure, `${status}`);
});

test("Tap_WithoutAWholeResponseFromDemoApp_IsKept", async () => {
  const cutOff = new Response('{"outcome":', { headers: { "X-DemoApp": "1" } });
  for (const response of [null, cutOff, Response.json(added), Response.json(problem, { status: 403 })]) {
    assert.deepEqual(await readTapResponse(tap, response), failure);
  }
});

test("Tap_AtABusyShop_IsKeptWithoutAFailure", async () => {
  assert.deepEqual(await readTapResponse(tap, fromShop(429, problem, { "Retry-After": "1" })), { outcome: null, hasFailed: false });
});

test("Tap_ThatIsRefused_EndsWithTheReason", async () => {
  const outcome = { outcome: "rejected", done: false, text: "Not accepted: Add Majority Mug. The cart is full." };
  for (const response of [fromShop(422, problem), fromShop(429, problem, { "Retry-After": "60" })]) {
    assert.deepEqual(await readTapResponse(tap, response), { outcome, hasFailed: false });
  }
});

test("Tap_ThatIsRefusedAfterAnEarlierTry_SaysThatItMayHaveArrived", async () => {
  const { outcome } = await readTapResponse({ ...tap, mayHaveArrived: true }, fromShop(422, problem));
  assert.match(outcome.text, /An earlier try may have arrived/);
});

test("Shop_AfterARefresh_ReloadsOnlyForAnotherPage", () => {
  const actions = STATUSES.map((status) => chooseShopAction({ status, isFromDemoApp: true, page: {} }));
  assert.deepEqual(actions, ["update", "reload", "stay", "reload", "stay", "reload"]);
});

test("FailPage_AfterARefresh_ChangesOnlyForTheShopOrTheOtherFailure", () => {
  const actionsOn = (shown) => STATUSES.map((status) => chooseFailPageAction({ status, isFromDemoApp: true }, shown));
  assert.deepEqual(actionsOn(500), ["returnToShop", "stay", "stay", "stay", "stay", "reload"]);
  assert.deepEqual(actionsOn(504), ["returnToShop", "stay", "stay", "reload", "stay", "stay"]);
});

test("Page_AnsweredBySomebodyElse_ChecksTheNetwork", () => {
  for (const status of [0, 200, 401, 404, 429, 502, 503]) {
    assert.equal(chooseShopAction({ status, isFromDemoApp: false, page: {} }), "checkNetwork");
    assert.equal(chooseFailPageAction({ status, isFromDemoApp: false }, 500), "checkNetwork");
  }
});

test("FailPage_ThatAProxyHasReplaced_CountsByItsStatus", () => {
  const replaced = { status: 504, isFromDemoApp: false, page: {} };
  assert.equal(chooseShopAction(replaced), "reload");
  assert.deepEqual([500, 504].map((shown) => chooseFailPageAction(replaced, shown)), ["reload", "stay"]);
});
