import assert from "node:assert/strict";
import { test } from "node:test";
import { planOf } from "../../wwwroot/js/console/talk/running-order.js";

const order = {
  minutes: 5,
  parts: [
    { names: ["Break", "Watch"], startSeconds: 60 }, { names: ["timeout"], startSeconds: 135 },
    { names: ["ask-connections"], startSeconds: null }, { names: ["Takeaways"], startSeconds: 255 },
  ],
};

test("Part_OfARunningOrder_LastsUntilTheNextOneThatIsPlayed", () => {
  assert.deepEqual(["Watch", "timeout", "ask-connections", "Takeaways", "Reset"].map((name) => planOf(order, name)),
    ["until 2:15", "until 4:15", "skip this", "until 5:00", ""]);
});
