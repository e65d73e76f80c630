import assert from "node:assert/strict";
import { test } from "node:test";
import { setImmediate } from "node:timers/promises";
import { createArrivals } from "../../wwwroot/js/console/guide/arrivals.js";

const feedOf = (epoch, ...ids) => ({ epoch, operations: ids.map((id) => ({ id })) });

for (const [situation, before, after, expected] of [
  ["WhileTheFeedHasOnlyOthers_GoesOn", feedOf("a"), feedOf("a", "other"), false],
  ["OnceTheFeedHasTheOperation_Ends", feedOf("a"), feedOf("a", "own"), true],
  ["WhenTheFeedWasFaster_Ends", feedOf("a", "own"), null, true],
  ["AfterARestartThatLostTheOperation_Ends", feedOf("a"), feedOf("b"), true],
]) {
  test(`Wait_${situation}`, async () => {
    const arrivals = createArrivals();
    arrivals.show(before);
    const wait = arrivals.waitFor("own").then(() => true);
    if (after) arrivals.show(after);
    assert.equal(await Promise.race([wait, setImmediate(false)]), expected);
  });
}
