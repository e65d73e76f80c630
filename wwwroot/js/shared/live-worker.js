// One stream of the feed for all tabs of a browser. Over HTTP/1.1 a browser opens six connections to a host, and every stream holds one.
// A tab sends "join" and receives { message }, starting with a snapshot. It gets "end" if the stream breaks, and joins again.
import { emptyFeed, reduce, resumePoint } from "./feed-state.js";
import { rooted } from "./root.js";

const MUTE_MS = 2500;           // The server sends a message every second.
const CONNECTING_MS = 7000;     // This is shorter than a tab's own timeout.

const joined = new Map();       // port -> whether it has the snapshot
let source = null, feed = emptyFeed, isHeard = false, lastSign = 0, lastAt = null;

self.onconnect = ({ ports: [port] }) => {
  port.onmessage = ({ data }) => (data === "join" ? join(port) : leave(port));
  port.postMessage("here");
};

function join(port) {
  joined.set(port, false);
  const isDead = source === null || performance.now() - lastSign > (isHeard ? MUTE_MS : CONNECTING_MS);
  if (isDead) open();
  else if (isHeard) bringUpToDate(port);
}

function leave(port) {
  joined.delete(port);
  if (joined.size === 0) close();
}

function open() {
  close();
  lastSign = performance.now();
  const after = resumePoint(feed);
  source = new EventSource(`${rooted("/api/v1/live/stream")}${after === null ? "" : `?after=${encodeURIComponent(after)}`}`);
  source.onmessage = receive;
  source.onerror = end;
}

function close() {
  source?.close();
  source = null;
  isHeard = false;
}

function end() {
  close();
  for (const port of joined.keys()) port.postMessage("end");
  joined.clear();
}

function receive({ data }) {
  let message;
  try {
    message = JSON.parse(data);
  } catch {
    return; // A proxy has answered with a page of its own.
  }
  const { feed: next, change } = reduce(feed, message);
  if (change === "gap") {
    feed = emptyFeed;           // Without a resume point, the next stream begins with a snapshot.
    return end();
  }
  feed = next;
  [isHeard, lastSign, lastAt] = [true, performance.now(), message.at ?? lastAt];
  for (const [port, isUpToDate] of joined) {
    if (isUpToDate) port.postMessage({ message });
    else bringUpToDate(port);
  }
}

function bringUpToDate(port) {
  joined.set(port, true);
  port.postMessage({ message: { kind: "snapshot", at: lastAt, ...feed } });
}
