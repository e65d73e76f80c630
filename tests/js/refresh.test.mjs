import assert from "node:assert/strict";
import { test } from "node:test";
import { exchange } from "../../wwwroot/js/shop/refresh.js";

test("Refresh_ComparesEveryPartThatCanChange_AlsoYourRequest", () => {
  const ids = ["notice", "served", "writes", "cart", "visits", "orders", "cart-bar"], compared = [];
  // Node.js has no DOM, so each part only notes what it is compared with. The browser's tests check the update itself.
  const createPart = (name) => ({ name, contains: () => false, isEqualNode: (other) => compared.push(`${name}, ${other.name}`) });
  const createPage = (age) => ({ body: { dataset: {} }, getElementById: (id) => (ids.includes(id) ? createPart(`${age} ${id}`) : null) });

  exchange(createPage("old"), createPage("new"));

  assert.deepEqual(new Set(compared), new Set(ids.map((id) => `old ${id}, new ${id}`)));
});
