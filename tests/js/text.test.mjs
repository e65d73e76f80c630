import assert from "node:assert/strict";
import { test } from "node:test";
import { setSentence, setText } from "../../wwwroot/js/shared/dom.js";

/** Returns the part of an element that holds a text. */
function createNode(textContent) {
  return { textContent, replaceChildren(...parts) { this.textContent = parts.join(""); } };
}

for (const write of [setText, setSentence]) {
  test(`${write.name}_OnATranslatedNode_WritesOnlyANewValue`, () => {
    const node = createNode("No quorum.");
    assert.equal(write(node, "No quorum."), false);

    node.textContent = "Kein Quorum.";
    assert.deepEqual([write(node, "No quorum."), node.textContent], [false, "Kein Quorum."]);
    assert.deepEqual([write(node, "Quorum."), node.textContent], [true, "Quorum."]);
    assert.deepEqual([write(node, null), node.textContent], [true, ""]);
  });
}
