import test from "node:test";
import assert from "node:assert/strict";

globalThis.document = { addEventListener() {}, querySelector: () => null };
const { refreshDelay } = await import("../../wwwroot/js/shop/refresh-timer.js");

test("a room that refreshes every 4 s spreads over 3 to 5 s, and one that does not asks about it now and then", () => {
  assert.equal(refreshDelay(4, () => 0), 3000);
  assert.equal(refreshDelay(4, () => 0.5), 4000);
  assert.ok(refreshDelay(4, () => 0.999) < 5000);
  assert.equal(refreshDelay(0, () => 0.5), 20_000);
});
