// @ts-check
// Brings back what an open fold or a scroll has pushed out of view.

/** @param {Element} guide */
export function closeFolds(guide) {
  for (const fold of guide.querySelectorAll("details[open]")) {
    // A closed fold would drop the keyboard's focus.
    if (fold.matches(":focus-within")) fold.querySelector("summary")?.focus();
    fold.removeAttribute("open");
  }
}

/** Scrolls to a talk's lines and its button. The page itself moves only if they are outside the window. @param {Element} guide */
export function revealAct(guide) {
  for (const box of [guide, guide.querySelector(".guide-text")]) box?.scrollTo(0, 0);
  for (const part of [".guide-button", ".talk-say"]) guide.querySelector(part)?.scrollIntoView({ block: "nearest" });
}
