// @ts-check
// Decides what an open fail page does. It has no clock, no network and no document: failure.js brings the events, and does the actions.
// The feed only says when another request is worthwhile. What the page says about the shop always comes from a request of its own.

/**
 * @typedef {"current" | "outdated" | "disputed" | "leaving" | "resendable"} Phase
 * - current: The feed agrees with the page, or knows nothing.
 * - outdated: The feed reports another failure than the page shows, so the page asks again.
 * - disputed: The feed says that the shop serves, but the page's last request has failed. The page keeps checking.
 * - leaving: A reload is on its way. The page sends nothing meanwhile, so that a return counts one visit.
 * - resendable: The shop works, but the page holds a form, which a reload would send again or lose.
 */
/**
 * What a request got, or would get according to the feed. Null means unknown.
 * @typedef {{ status: number | null, hasEndpoint: boolean | null }} Facts
 */
/**
 * @typedef {object} State
 * @property {Phase} phase
 * @property {boolean} holdsForm
 * @property {Facts} shown
 * @property {Facts | null} feed
 * @property {number | null} dueAt When the event "due" is to come.
 * @property {number} attempts The requests that have not settled the disagreement with the feed.
 * @property {boolean} wrapsErrors Whether this page asks for fail pages with status 200, because a proxy seems to replace them.
 */
/**
 * @typedef {{ type: "feed", facts: Facts, autoRefreshes: boolean }
 *   | { type: "response", sender: import("./responses.js").Sender, status: number, failure: Facts | null, isCheck: boolean }
 *   | { type: "roomRefresh" | "feedRefused" | "due" }} Event
 * A response has a `failure` if it contains the page of an outage.
 */
/**
 * @typedef {"request" | "check" | "show" | "reload" | "checkNetwork"} Action
 * "request" gets the shop as a refresh does, and "show" draws that response. "check" sends HEAD, which is no visit.
 */
/** @typedef {{ state: State, action?: Action }} Step */
/** @typedef {{ now: number, random: number }} Moment Milliseconds, and a number from 0 to 1 that spreads a room of phones. */

const JITTER_MS = 1000, FIRST_PAUSE_MS = 1500, MAX_PAUSE_MS = 16_000, LEAVING_MS = 2000;

/** @param {Facts} shown @param {boolean} holdsForm @returns {State} */
export function initialState(shown, holdsForm) {
  return { phase: "current", holdsForm, shown, feed: null, dueAt: null, attempts: 0, wrapsErrors: false };
}

/** @param {State} state @param {Event} event @param {Moment} moment @returns {Step} */
export function step(state, event, moment) {
  if (event.type === "feed") {
    // The room's refresh brings the endpoints anyway.
    return onFeed(state, event.autoRefreshes ? { ...event.facts, hasEndpoint: null } : event.facts, moment);
  }
  if (state.phase === "leaving") {
    // reload.js may have to wait, and the page must stay true until then.
    return event.type === "due" ? { state: backOff(state, moment) } : { state };
  }
  switch (event.type) {
    case "response": return onResponse(state, event, moment);
    case "roomRefresh": return { state, action: "request" };
    case "feedRefused": return { state, action: "check" };
    case "due": return { state: { ...state, dueAt: null }, action: state.phase === "disputed" ? "check" : "request" };
  }
}

/** @param {State} before @param {Facts} feed @param {Moment} moment @returns {Step} */
function onFeed(before, feed, moment) {
  const state = { ...before, feed }, phase = compare(state);
  const hasNewStatus = feed.status !== before.feed?.status;
  const hasNews = hasNewStatus || (phase !== "disputed" && feed.hasEndpoint !== before.feed?.hasEndpoint);
  if (!hasNews || state.phase === "leaving") return { state };

  const fresh = { ...state, phase, dueAt: null, attempts: 0 };
  if (phase === "current") return { state: fresh };
  if (phase === "outdated") return { state: { ...fresh, dueAt: moment.now + JITTER_MS * moment.random } };
  // A page can come a moment before the feed knows of the outage, so only a change in the feed counts as a return.
  if (before.feed === null) return { state: backOff(fresh, moment) };
  return state.holdsForm ? { state: fresh, action: "check" } : leave(fresh, moment);
}

/** @param {State} state @param {Event & { type: "response" }} response @param {Moment} moment @returns {Step} */
function onResponse(state, { sender, status, failure, isCheck }, moment) {
  if (sender === "replaced" && !state.wrapsErrors) return { state: { ...state, wrapsErrors: true }, action: "request" };
  if (sender !== "demoApp") {
    // If a retry fails in this way, a proxy may be redirecting to its error page, or giving it another status.
    const wrapsErrors = state.wrapsErrors || state.attempts > 0;
    return { state: backOff({ ...state, wrapsErrors }, moment), action: "checkNetwork" };
  }
  if (status === 200) return state.holdsForm ? offerResend(state, moment) : leave(state, moment);
  // A check has no body, so another failure needs a request.
  if (isCheck && [500, 504].includes(status) && status !== state.shown.status) return { state, action: "request" };
  if (failure === null) return { state: backOff(state, moment) };
  return { state: backOff({ ...state, shown: failure }, moment), action: "show" };
}

/** @param {State} state @returns {Phase} */
function compare({ shown, feed }) {
  if (feed === null || feed.status === null) return "current";
  if (feed.status === 200) return "disputed";
  const hasOtherEndpoints = shown.hasEndpoint !== null && feed.hasEndpoint === !shown.hasEndpoint;
  return feed.status !== shown.status || hasOtherEndpoints ? "outdated" : "current";
}

/** While the feed disagrees, the next request comes after a pause that doubles. @param {State} state @param {Moment} moment */
function backOff(state, { now, random }) {
  const phase = compare(state);
  if (phase === "current") return { ...state, phase, dueAt: null, attempts: 0 };
  const pause = Math.min(MAX_PAUSE_MS, FIRST_PAUSE_MS * 2 ** state.attempts) * (1 - random / 4);
  return { ...state, phase, dueAt: now + pause, attempts: state.attempts + 1 };
}

/** A feed that does not agree would not report the next failure. @param {State} state @param {Moment} moment @returns {Step} */
function offerResend(state, { now }) {
  return { state: { ...state, phase: "resendable", dueAt: state.feed?.status === 200 ? null : now + MAX_PAUSE_MS } };
}

/** @param {State} state @param {Moment} moment @returns {Step} */
function leave(state, { now }) {
  return { state: { ...state, phase: "leaving", dueAt: now + LEAVING_MS }, action: "reload" };
}
