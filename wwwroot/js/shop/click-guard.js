// @ts-check
// Drops a click that was aimed at what the page showed a moment ago. For example, Remove moves the next line under the pointer.

/** A person needs about this long to notice a change. */
const REACTION_MS = 500;
const SAME_SPOT_PX = 16;

let formAnsweredAt = -Infinity, cartRefreshedAt = -Infinity, pressedAt = 0;
/** @type {{ x: number, y: number, control: Element, version: string | null } | undefined} */
let lastClick;

/** Identifies what the cart on the page holds. It is null for an empty cart. */
export function cartVersion() {
  return document.querySelector('#cart [name="cart"]')?.getAttribute("value") ?? null;
}

export function afterForm() {
  formAnsweredAt = performance.now();
}

/** @param {string | null} versionBefore */
export function afterRefresh(versionBefore) {
  if (cartVersion() !== versionBefore) cartRefreshedAt = performance.now();
}

/** @param {(button: Element) => void} onCartChanged Is called for a click that was dropped because a refresh had changed the cart. */
export function guardClicks(onCartChanged) {
  document.addEventListener("pointerdown", () => { pressedAt = performance.now(); });
  document.addEventListener("click", (event) => {
    const control = /** @type {Element} */ (event.target).closest("button, a");
    if (!control) return;
    if (isStrayRepeat(event, control)) {
      drop(event);
    } else if (control.matches("#cart button, #cart-bar button") && cameTooSoonAfter(cartRefreshedAt, event)) {
      drop(event);
      onCartChanged(control);
    } else {
      lastClick = { x: event.clientX, y: event.clientY, control, version: cartVersion() };
    }
  }, { capture: true });
}

/**
 * Returns whether this click repeats the last one, but would now do something else.
 * @param {MouseEvent} event
 * @param {Element} control
 */
function isStrayRepeat(event, control) {
  if (!lastClick || event.detail === 0 || lastClick.version === cartVersion()) return false;
  // The products never move, and pressing Add twice adds two.
  if (control.closest("#add") && lastClick.control.closest("#add")) return false;
  // A button that is still there does the same again, except that Place order now stands for another total.
  if (control === lastClick.control && !control.closest(".order")) return false;
  const isSameSpot = Math.hypot(event.clientX - lastClick.x, event.clientY - lastClick.y) <= SAME_SPOT_PX;
  // Not every browser counts a double tap in `detail`.
  return isSameSpot && (event.detail > 1 || cameTooSoonAfter(formAnsweredAt, event));
}

/**
 * @param {number} changedAt
 * @param {MouseEvent} event
 */
function cameTooSoonAfter(changedAt, event) {
  // A pointer was aimed when it went down. A click by keyboard or screen reader has no `detail`.
  const aimedAt = event.detail > 0 ? pressedAt : performance.now();
  return aimedAt < changedAt + REACTION_MS;
}

/** @param {Event} event */
function drop(event) {
  event.preventDefault();
  event.stopPropagation();
}
