import assert from "node:assert/strict";
import { test } from "node:test";
import { fateOf, tilesOf } from "../../wwwroot/js/stage/stage-applications.js";

const now = Date.parse("2026-01-01T00:01:00Z");
const over = { beganAt: "2026-01-01T00:00:00Z", endedAt: "2026-01-01T00:00:50Z" };
const one = (name, backAfterSeconds = null, outage = over) => ({ site: "a", name, isOwn: name === "demoapp-shop", connections: 1, commandsPerSecond: null, outage, backAfterSeconds });

test("the room sees others only, and our own page only beside them", () => {
  assert.deepEqual(tilesOf([one("demoapp-shop", 0.1)], now, 3), { shown: [], total: 0 });
  assert.deepEqual(tilesOf([one("demoapp-shop", 0.1), one("cart", 14.2)], now, 3).shown.map(({ name, state, words }) => [name, state, words]),
    [["cart", "Serving", "recovered in 14 s"], ["this shop", "Serving", "recovered in 0.1 s"]]);
});

test("who is not back comes first, then the slowest; the rest is counted", () => {
  const all = ["a", "b", "c", "d", "e"].map((name, i) => one(name, i + 1));
  const { shown, total } = tilesOf([...all, one("lost"), one("demoapp-shop", 0)], now, 3);
  assert.deepEqual(shown.map(({ name }) => name), ["lost", "e", "d", "this shop"]);
  assert.deepEqual([shown[0].state, shown[0].words, total], ["Down", "still down after 10 s", 6]);
});

test("who waited for long is not hidden by being back at once", () => {
  const hung = one("queue", 0.2, { ...over, longestWaitSeconds: 118 });
  assert.deepEqual(tilesOf([one("cart", 14), hung], now, 3).shown.map(({ words }) => words), ["hung 1 min 58 s", "recovered in 14 s"]);
});

test("another cluster's applications are not compared with those that met the outage", () => {
  const elsewhere = { ...one("far", null, null), site: "b" }, stumble = { ...one("demoapp-shop", 0, { ...over, beganAt: "2026-01-01T00:00:40Z" }), site: "b" };
  assert.deepEqual(tilesOf([one("cart", 1), elsewhere, stumble], now, 3).shown.map(({ name }) => name), ["cart"]);
  assert.deepEqual(fateOf(elsewhere, now), { state: "Serving", words: "connected" });
  assert.equal(fateOf({ ...elsewhere, commandsPerSecond: 12.4 }, now).words, "12 commands/s");
});

test("while testdb is down nobody is back", () => {
  assert.deepEqual(fateOf(one("cart", null, { ...over, endedAt: null }), now), { state: "Down", words: "no database" });
});

test("a shop that has failed over is not said to have no database", () => {
  const ongoing = { ...over, endedAt: null }, clusters = [{ name: "a", route: { service: "testdb-federated", status: "Serving" } }];
  const { shown } = tilesOf([one("cart", null, ongoing), one("demoapp-shop", null, ongoing)], now, 3, clusters);
  assert.deepEqual(shown.map(({ state, words }) => [state, words]), [["Down", "no database"], ["Serving", "via testdb-federated"]]);
});

test("an application that failed over is serving, although its first database is down", () => {
  const moved = { ...one("cart", null, { ...over, endedAt: null }), failover: { to: "b", returnedAt: null } };
  assert.deepEqual(fateOf(moved, now), { state: "Serving", words: "failed over to b" });
});

test("an application that lost its connection after the last outage is not shown as recovered", () => {
  const { shown } = tilesOf([{ ...one("cart", 0.2), goneSince: new Date(now - 5000).toISOString() }], now, 3);
  assert.deepEqual(shown.map(({ state, words }) => [state, words]), [["Unknown", "not connected"]]);
});
