// @ts-check
// A page writes a text only when its value has changed. A screen reader would announce it again, and a translation would be lost.
// A browser translates by editing the page, so a value is compared with the one that was written last, and not with the page.

/** @type {WeakMap<Node, string>} */
const written = new WeakMap();

/**
 * Records the node's next text, and returns whether the caller has to write it. Every writer of that node's text must go through this.
 * @param {Node} node
 * @param {string} text
 */
export function recordText(node, text) {
  const previous = written.get(node) ?? node.textContent;
  written.set(node, text);
  return text !== previous;
}

/**
 * Returns whether the text has changed.
 * @param {Node} node
 * @param {string | null} [text]
 */
export function setText(node, text) {
  const hasChanged = recordText(node, text ?? "");
  if (hasChanged) node.textContent = text ?? "";
  return hasChanged;
}
