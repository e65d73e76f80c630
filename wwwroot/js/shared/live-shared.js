// A tab's way to the one stream that all tabs of the browser share (live-worker.js).
import { rooted } from "./root.js";

const FILE = rooted("/js/shared/live-worker.js");
const NAME = "feed-1";          // count up when tabs and worker say other things to each other: an old tab keeps its worker alive
const PATIENCE_MS = 5000;
let policy = null, isAbsent = typeof SharedWorker !== "function";

/**
 * onMessage(object, id), then onEnd() once; or onAbsent() once, when no worker starts here.
 * Null where that is known already: old browsers, and those that are told to keep nothing.
 */
export function joinShared({ onMessage, onEnd, onAbsent }) {
  const worker = isAbsent ? null : start();
  if (worker === null) return null;
  const { port } = worker;
  const close = () => {
    clearTimeout(timer);
    worker.onerror = port.onmessage = null;
    port.postMessage("leave");
    port.close();
  };
  const give = (up) => { close(); up(); };
  const timer = setTimeout(() => { isAbsent = true; give(onAbsent); }, PATIENCE_MS);
  worker.onerror = () => give(onAbsent);          // its file did not come, which may be another time
  const stream = { close, isShared: undefined };  // not known before the worker's first word
  port.onmessage = ({ data }) => {
    if (data === "end") return give(onEnd);
    if (data !== "here") return onMessage(data.message, data.id);
    clearTimeout(timer);
    stream.isShared = true;
  };
  port.postMessage("join");
  return stream;
}

/** Anew for each stream: where the worker has crashed, this starts the next one. */
function start() {
  try {
    // Where the browser holds us to trusted types, this is the only name that this policy speaks.
    policy ??= globalThis.trustedTypes?.createPolicy("live-worker", { createScriptURL: () => FILE }) ?? { createScriptURL: () => FILE };
    return new SharedWorker(policy.createScriptURL(""), { type: "module", name: NAME });
  } catch {
    isAbsent = true;
    return null;
  }
}
