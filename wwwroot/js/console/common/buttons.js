// @ts-check

/**
 * Sets what a button does. Without `onPress` it is marked as disabled, but keeps the keyboard's focus.
 * @param {HTMLElement} button
 * @param {(() => unknown) | null | undefined} onPress
 */
export function setPress(button, onPress) {
  button.ariaDisabled = String(!onPress);
  // The first click may change what is under the pointer, so the second click of a double click must not count.
  button.onclick = (event) => { if (event.detail <= 1) onPress?.(); };
}

/** @param {Element} button @param {boolean} isFilled */
export function setFilled(button, isFilled) {
  button.classList.toggle("button", isFilled);
  button.classList.toggle("button-quiet", !isFilled);
}
