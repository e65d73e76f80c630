// The two transports of the feed. Each opens one stream, calls onMessage(object) for each message and then onEnd() once, and never retries.
import { asset, rooted } from "./root.js";

const WORKER_FILE = asset("/js/shared/live-worker.js");
const WORKER_WAIT_MS = 5000;
let policy = null, isAbsent = typeof SharedWorker !== "function";

/**
 * Prefers SignalR where its script is loaded, because a WebSocket takes none of the six HTTP connections that all tabs share.
 * After a transport has failed without delivering a message, the other one is tried.
 */
export function chooseTransport(previous, previousWorked) {
  const hub = typeof globalThis.signalR?.HubConnectionBuilder === "function";
  if (!hub) return "sse";
  if (previous === null || previousWorked) return previous ?? "signalr";
  return previous === "signalr" ? "sse" : "signalr";
}

/** Returns { close(), isShared }: true by the stream of all tabs, false where this tab alone holds one of their few connections. */
export function openTransport(name, after, handlers) {
  return name === "signalr" ? openHub(after, handlers) : openEvents(after, handlers);
}

/** The stream that all tabs share; where the browser cannot do that, one of this tab's own. */
function openEvents(after, handlers) {
  const openOwn = () => openOwnEvents(after, handlers);
  let stream = joinShared({ ...handlers, onAbsent: () => { stream = openOwn(); } }) ?? openOwn();
  return { close: () => stream.close(), get isShared() { return stream.isShared; } };
}

/**
 * Connects the tab to live-worker.js, and calls onAbsent() if no worker starts.
 * Returns null if that is already known, as in old browsers and with blocked storage.
 */
function joinShared({ onMessage, onEnd, onAbsent }) {
  const worker = isAbsent ? null : startWorker();
  if (worker === null) return null;
  const { port } = worker;
  const close = () => {
    clearTimeout(timer);
    worker.onerror = port.onmessage = null;
    port.postMessage("leave");
    port.close();
  };
  const give = (up) => { close(); up(); };
  const timer = setTimeout(() => { isAbsent = true; give(onAbsent); }, WORKER_WAIT_MS);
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
function startWorker() {
  try {
    // Where Trusted Types are enforced, this policy allows only the worker's URL.
    const rules = { createScriptURL: () => WORKER_FILE };
    policy ??= globalThis.trustedTypes?.createPolicy("live-worker", rules) ?? rules;
    return new SharedWorker(policy.createScriptURL(""), { type: "module" });
  } catch {
    isAbsent = true;
    return null;
  }
}

function openOwnEvents(after, { onMessage, onEnd }) {
  const query = after === null ? "" : `?after=${encodeURIComponent(after)}`;
  const source = new EventSource(`${rooted("/api/v1/live/stream")}${query}`);
  const end = once(() => { source.close(); onEnd(); });
  source.onmessage = (event) => {
    const message = parse(event.data);
    if (message) onMessage(message);
  };
  source.onerror = end;
  return { close: () => source.close(), isShared: false };
}

function openHub(after, { onMessage, onEnd }) {
  const { HubConnectionBuilder, HttpTransportType, LogLevel } = globalThis.signalR;
  // Without negotiation there is only one request, so replicas need no sticky sessions.
  const connection = new HubConnectionBuilder()
    .withUrl(rooted("/hubs/live"), { skipNegotiation: true, transport: HttpTransportType.WebSockets }).configureLogging(LogLevel.None).build();
  let closed = false;
  const end = once(() => { void connection.stop().catch(() => {}); if (!closed) onEnd(); });
  const fail = (error) => {
    if (!closed) console.warn("The SignalR stream failed.", error);
    end();
  };
  connection.onclose(end);
  connection.start().then(() => {
    if (closed) return void connection.stop();
    connection.stream("Feed", after).subscribe({ next: (item) => { if (!closed) onMessage(item); }, error: fail, complete: end });
  }).catch(fail);
  return { close() { closed = true; end(); } };
}

function parse(text) {
  try {
    return JSON.parse(text);
  } catch {
    return null; // a proxy's page instead of our line: the missing heartbeat will tell
  }
}

function once(action) {
  let done = false;
  return () => { if (!done) { done = true; action(); } };
}
