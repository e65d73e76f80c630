// The feed for a page: subscribe({ onSnapshot, onChange, onStatus }). Reconnects for ever, resumes where it was, says how old its last word is.
import { emptyFeed, reduce, resumePoint, STALE_AFTER_MS } from "./feed-state.js";
import { chooseTransport, openTransport } from "./live-transports.js";
import { reloadIfUpgraded } from "./root.js";

const CLOCK_SAMPLES = 10;
const GIVE_UP_ON_SILENCE_MS = 8000;  // connected but mute: knock anew
const ASK_THE_SHARED_MS = 3000;      // costs nothing, and the worker may have crashed with the tab that started it
const FIRST_RETRY_MS = 200, MAX_RETRY_MS = 2000;

/** The jitter keeps a room of phones from reconnecting together. `attempt` is 0 for the first retry. */
export function retryDelay(attempt, random = Math.random) {
  const ceiling = Math.min(MAX_RETRY_MS, FIRST_RETRY_MS * 2 ** Math.min(attempt, 10));
  return attempt === 0 ? FIRST_RETRY_MS : ceiling / 2 + (ceiling / 2) * random();
}

/**
 * onSnapshot(feed): everything is new.
 * onChange(message, feed): one message {kind: "cluster" | "operation" | "stop", …} and the feed after it.
 * onStatus({ link, transport, ageMs }): link is "connecting" (nothing yet), "live", "reconnecting" (cut, still fresh) or "stale" (no word for 5 s).
 *   Called when it changes and once a second, for ages to tick.
 * now() and since() go by the server's clock.
 * @type {import("../../../tests/checks/types/api.js").Subscribe}
 */
export function subscribe({ onSnapshot, onChange, onStatus }) {
  const clock = createServerClock(() => performance.now());
  let feed = emptyFeed;
  let transport = null, current = null, worked = false, attempt = 0, timer = 0;
  let heardAt = null, openedAt = 0, lastLink = null, hubHasWorked = false;

  function connect() {
    clearTimeout(timer);
    current?.close();
    transport = chooseTransport(transport, worked);
    worked = false;
    openedAt = performance.now();
    const mine = (current = openTransport(transport, resumePoint(feed), {
      onMessage: (message) => { if (mine === current) receive(message); },
      onEnd: () => { if (mine === current) retry(); },
    }));
    report();
  }

  function retry() {
    current?.close();
    current = null;
    clearTimeout(timer);
    timer = setTimeout(connect, retryDelay(attempt++));
    report();
  }

  function receive(message) {
    heardAt = performance.now();
    const result = reduce(feed, message);
    if (result.change === "gap") {
      feed = { ...feed, epoch: null };  // no resume point: the next stream begins with a snapshot
      return retry();
    }
    worked = true;
    attempt = 0;
    feed = result.feed;
    if (message.kind === "heartbeat" || clock.now() === null) clock.heard(message.at);
    reloadIfUpgraded(feed.assetVersion);
    if (result.change === "snapshot") onSnapshot(feed);
    else if (["cluster", "operation", "stop", "progress"].includes(result.change)) onChange(message, feed);
    if (lastLink !== "live") report();
    returnToHub();
  }

  /** The transports take turns while the server is down, so the fallback may be the first to reach it again. */
  function returnToHub() {
    const shouldReturn = hubHasWorked && transport === "sse";
    hubHasWorked = transport === "signalr";
    if (!shouldReturn) return;
    transport = null;
    connect();
  }

  function link(ageMs) {
    if (heardAt === null || feed.sequence === null) return "connecting";
    if (ageMs >= STALE_AFTER_MS) return "stale";
    return worked && current !== null ? "live" : "reconnecting";
  }

  function report() {
    const ageMs = heardAt === null ? null : performance.now() - heardAt;
    lastLink = link(ageMs);
    onStatus({ link: lastLink, transport, ageMs });
  }

  /** Nobody looks: the connection is free for the other tabs, and hurry() takes one up again. */
  function rest() {
    clearTimeout(timer);
    current?.close();
    current = null;
  }

  function tick() {
    if (document.visibilityState === "hidden" && current?.isShared === false) return rest();
    const lastSign = Math.max(openedAt, heardAt ?? 0);
    const patience = current?.isShared ? ASK_THE_SHARED_MS : GIVE_UP_ON_SILENCE_MS;
    if (current !== null && performance.now() - lastSign > patience) retry();
    else report();
  }

  // Back from another tab, from sleep or from a dead network: do not wait for the timer.
  function hurry() {
    if (document.visibilityState === "hidden") return tick();
    const lastSign = Math.max(openedAt, heardAt ?? 0);
    if (current === null || performance.now() - lastSign > STALE_AFTER_MS / 2) {
      attempt = 0;
      connect();
    }
  }

  setInterval(tick, 1000);
  window.addEventListener("online", hurry);
  window.addEventListener("pageshow", hurry);
  window.addEventListener("pagehide", rest);
  document.addEventListener("visibilitychange", hurry);
  connect();

  return {
    get feed() { return feed; },
    now: () => clock.now(),
    since: (at) => clock.since(at),
  };
}

/**
 * The application's clock, from its heartbeats. The browser's date is never used, because laptops on a stage are wrong by minutes.
 * elapsed: milliseconds of a steady counter, such as performance.now.
 */
export function createServerClock(elapsed) {
  let offsets = [];
  return {
    /** A message arrived which the server says it sent at this time. The least delayed of the last few is the nearest to the truth. */
    heard(at) {
      const sent = Date.parse(at);
      if (!Number.isNaN(sent)) offsets = [...offsets.slice(1 - CLOCK_SAMPLES), sent - elapsed()];
    },
    /** Milliseconds since 1970 by the server's clock; null before its first word. */
    now() {
      return offsets.length === 0 ? null : elapsed() + Math.max(...offsets);
    },
    /** How long ago an instant of the server was, never negative; null when it cannot be said. */
    since(at) {
      const then = Date.parse(at ?? "");
      return offsets.length === 0 || Number.isNaN(then) ? null : Math.max(0, this.now() - then);
    },
  };
}
