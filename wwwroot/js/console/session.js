// Whether this browser was a presenter's: then a session that has ended is worth a large word, and not only the absence of controls.
import { el } from "../shared/dom.js";
import { rooted } from "../shared/root.js";

const KEY = "presenter";

/** Whether somebody who was signed in here no longer is. presenter: what the application says of this browser now. */
export function sessionEnded(presenter) {
  try {
    if (presenter) localStorage.setItem(KEY, "yes");
    return !presenter && localStorage.getItem(KEY) !== null;
  } catch {
    return false;  // a browser that keeps nothing: the link in the head still leads to the sign-in
  }
}

/** Who signs out wants no reminder. */
export function forgetOn(signOut) {
  signOut.addEventListener("submit", () => { try { localStorage.removeItem(KEY); } catch { /* nothing was kept */ } });
}

/** Stands where the controls were. */
export function createSignInAgain() {
  return el("section.signed-out", { "aria-labelledby": "signed-out-title" },
    el("div", {}, el("h2", { id: "signed-out-title" }, "Your session has ended"), el("p", {}, "You can still watch. To control the demo, sign in again.")),
    el("a.button", { href: rooted("/admin/sign-in") }, "Sign in again"));
}
