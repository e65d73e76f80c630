import assert from "node:assert/strict";
import { test } from "node:test";
import { chooseSite } from "../../wwwroot/js/shared/shop-frame.js";

test("The phone returns to the broken shop after another has failed for a moment", () => {
  assert.equal(chooseSite("a", ["a"], ["a", "b"]), "b");
  assert.equal(chooseSite("b", ["a", "b"], ["a"]), "a");
});

test("The phone stays on a shop that the user chose, and on the last one to recover", () => {
  assert.equal(chooseSite("b", ["a"], ["a"]), "b");
  assert.equal(chooseSite("b", ["b"], []), "b");
});
