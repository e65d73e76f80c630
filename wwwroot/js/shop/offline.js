// Both ways to tell an attendee that it is their network: over an open page, and where no page comes.
import { guardNetwork } from "./away.js";
import { rooted } from "../shared/root.js";

const FILE = rooted("/service-worker.js");

/** Returns suspect(): to be called when something did not answer. onBack() when the demo answers again. */
export function guardAgainstTheNetwork(onBack) {
  // Only https and localhost have it; everywhere else the open page has to tell.
  navigator.serviceWorker?.register(trusted()).catch(() => {});
  return guardNetwork({ onBack });
}

/** Where the browser holds us to trusted types, this file's name is the only script's name that any page may speak. */
function trusted() {
  return globalThis.trustedTypes?.createPolicy("service-worker", { createScriptURL: () => FILE }).createScriptURL("") ?? FILE;
}
