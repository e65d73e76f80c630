import { test } from "node:test";
import assert from "node:assert/strict";
import { followActs } from "../../wwwroot/js/shared/act-now.js";

const site = (database, change = {}) => ({
  name: "a", database: { name: "testdb", status: database }, route: { service: "testdb", status: database }, federated: null, ...change,
});
const picture = (one, ...operations) => ({ clusters: [one, { ...site("Serving"), name: "b" }], operations });
const behind = { federated: [{ ready: true }] }, routed = { ...behind, route: { service: "testdb-federated", status: "Serving" } };
const resetting = { kind: "reset", status: "running" }, reset = { kind: "reset", status: "succeeded" };

/** The act after each picture, as a room sees it that was there from the first. */
function told(...pictures) {
  const follow = followActs();
  return pictures.map(follow);
}

test("Act_OfTheWholeStory_IsWhatHasJustHappened", () => {
  assert.deepEqual(told(
    picture(site("Serving")), picture(site("Refused")), picture(site("Silent")), picture(site("Silent", behind)),
    picture(site("Silent", routed)), picture(site("Serving", routed)), picture(site("Serving", routed), resetting),
    picture(site("Serving", behind), resetting), picture(site("Serving"), reset),
  ), ["healthy", "break", "watch", "federate", "federate", "repair", "reset", "reset", "healthy"]);
});

test("Act_RepairedWithoutAFederation_IsRepairUntilTheNextThingHappens", () => {
  assert.deepEqual(told(
    picture(site("Serving")), picture(site("Refused")), picture(site("Silent")), picture(site("Serving")), picture(site("Serving")),
    picture(site("Serving"), resetting), picture(site("Serving"), reset), picture(site("Silent")),
  ), ["healthy", "break", "watch", "repair", "repair", "reset", "healthy", "break"]);
});

test("Act_BroughtBackByHand_IsHealthy", () => {
  const back = told(picture(site("Silent", routed)), picture(site("Serving", routed)), picture(site("Serving", behind)), picture(site("Serving")));
  assert.deepEqual(back, ["federate", "repair", "repair", "healthy"]);
});

test("Act_OfABreakBehindAFederation_IsBreakThoughThePageIsServed",
  () => assert.deepEqual(told(picture(site("Serving", routed)), picture(site("Refused", routed))), ["federate", "break"]));

test("Act_HealedByAResetAndSeenLate_IsNoRepair",
  () => assert.deepEqual(told(picture(site("Silent"), resetting), picture(site("Silent"), reset), picture(site("Serving"), reset)), ["reset", "reset", "healthy"]));

test("Act_OfAnApplicationThatStarts_IsNoRepair", () => {
  const again = (one) => ({ ...picture(one), epoch: "2" });
  assert.deepEqual(told(picture(site("Serving")), again(site("Unknown")), again(site("Silent")), again(site("Serving"))),
    ["healthy", "healthy", "healthy", "healthy"]);
  assert.deepEqual(told(picture(site("Unknown")), picture(site("Silent")), picture(site("Serving"))), [null, "watch", "healthy"]);
});

test("Act_AtFirstSight_IsReadFromThePicture", () => {
  const first = (one) => told(picture(one))[0];
  assert.deepEqual([site("Refused"), site("Silent"), site("Silent", routed), site("Serving"), site("Unknown")].map(first),
    ["break", "watch", "federate", "healthy", null]);
});

test("Act_DuringAFaultThatStopsNoShop_IsBreakUntilItEnds", () => {
  for (const [routing, calm] of [[{}, "healthy"], [routed, "federate"]]) {
    const well = picture(site("Serving", routing)), slow = picture(site("Serving", { ...routing, faults: [{ kind: "slow" }] }));
    assert.deepEqual(told(well, slow, slow, well), [calm, "break", "break", calm]);
    assert.deepEqual(told(slow), ["break"]);
  }
});

test("Act_OfABlipAfterAResetHealedAnOutage_IsNoRepair", () => {
  const running = { rec: { state: "Running" } }, recovering = { rec: { state: "RecoveryReset" } };
  const acts = told(
    picture(site("Serving", running)), picture(site("Refused", recovering)), picture(site("Serving", running), resetting),
    picture(site("Serving", running), reset), picture(site("Refused", running)), picture(site("Serving", running)));
  assert.deepEqual(acts.slice(-2), ["break", "healthy"]);
});
