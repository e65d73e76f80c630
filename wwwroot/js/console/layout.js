// @ts-check
// Tells a script where layout.css has placed a part, so that the thresholds stand only there.

/** Returns "side" or "top" for the guide, and "column" or "tab" for the shop's page. @param {Element} part */
export function placeOf(part) {
  return getComputedStyle(part).getPropertyValue("--place").trim();
}
