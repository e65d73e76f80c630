// @ts-check
// Recognises shortcut keys on any keyboard layout, and the keys of a clicker.

/** @typedef {{ key: string, code?: string }} Key */

/**
 * Whether the key is that Latin letter. On a layout without Latin letters, it is the key in the letter's place on a US keyboard.
 * @param {Key} event
 * @param {string} letter In lower case.
 */
export function isLetter({ key, code }, letter) {
  return /^[\x20-\x7e]$/.test(key) ? key.toLowerCase() === letter : code === `Key${letter.toUpperCase()}`;
}

/**
 * Whether it is a clicker's key for a blank screen. A clicker sends the place of "." or "b" on a US keyboard, whatever the layout.
 * @param {Key} event
 */
export function isBlankKey({ key, code }) {
  return [".", "b", "B"].includes(key) || code === "Period" || code === "KeyB";
}

/**
 * Returns 1 for a clicker's forward key, -1 for its back key, and otherwise 0. Clickers send Page Down and Page Up, or arrows.
 * @param {Key} event
 * @param {boolean} scrolls Whether the page needs the up and down arrows for scrolling, and for its lists and radio buttons.
 */
export function clickerStep({ key }, scrolls) {
  if (key === "PageDown" || key === "ArrowRight" || (key === "ArrowDown" && !scrolls)) return 1;
  if (key === "PageUp" || key === "ArrowLeft" || (key === "ArrowUp" && !scrolls)) return -1;
  return 0;
}

/**
 * Whether the key may come from a clicker. Only a text field keeps such keys: a clicker cannot move the focus away from a list or a button.
 * @param {KeyboardEvent} event
 */
export function isForClicker({ target, ctrlKey, metaKey, altKey }) {
  // The target may be in the shop's frame, whose elements are not instances of this window's Element.
  const element = /** @type {Partial<Element> | null} */ (target);
  const isTyping = element?.matches?.("dialog *, textarea, input:not([type=radio], [type=checkbox], [type=range])");
  return !isTyping && !ctrlKey && !metaKey && !altKey;
}
