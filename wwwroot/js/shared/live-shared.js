// Connects a tab to the stream that all tabs of the browser share (live-worker.js).
import { asset } from "./root.js";

const FILE = asset("/js/shared/live-worker.js");
const PATIENCE_MS = 5000;
let policy = null, isAbsent = typeof SharedWorker !== "function";

/**
 * Calls onMessage(object) and finally onEnd(), or onAbsent() if no worker starts.
 * Returns null if that is already known, as in old browsers and with blocked storage.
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
  worker.onerror = () => give(onAbsent);          // The script failed to load, which may work next time.
  const stream = { close, isShared: undefined };  // That is unknown until the worker's first message.
  port.onmessage = ({ data }) => {
    if (data === "end") return give(onEnd);
    if (data !== "here") return onMessage(data.message);
    clearTimeout(timer);
    stream.isShared = true;
  };
  port.postMessage("join");
  return stream;
}

/** Each stream connects again, which restarts a worker that has crashed. */
function start() {
  try {
    // Where Trusted Types are enforced, this policy allows only the worker's URL.
    policy ??= globalThis.trustedTypes?.createPolicy("live-worker", { createScriptURL: () => FILE }) ?? { createScriptURL: () => FILE };
    return new SharedWorker(policy.createScriptURL(""), { type: "module" });
  } catch {
    isAbsent = true;
    return null;
  }
}
