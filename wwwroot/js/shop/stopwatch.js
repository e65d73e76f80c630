// @ts-check
// Sends the experiment's requests one after another, and shows how long each one waits. The server measures and words the result.
import { refreshDelay } from "./refresh-timer.js";
import { setText } from "../shared/dom/text.js";

/** @typedef {{ outcome?: string, wait: string, sentence: string }} Reading */

const TICK_MS = 100, PAUSE_SECONDS = 2;
/** The last result stays for this long, so that a quick reply does not make the card flicker. */
const QUICK_MS = 400;
/** A client that has only just started may wait 20 s for Redis. */
const TIMEOUT_MS = 30_000;
const NO_RESULT = { wait: "–", sentence: "" };
const NO_RESPONSE = { wait: "–", sentence: "The demo did not respond, so this request has no result." };

/** @param {number} milliseconds */
const pause = (milliseconds) => new Promise((resume) => { setTimeout(resume, milliseconds); });

/** @type {HTMLFormElement | null} */
let current = null;

/**
 * Another form ends the series of the one before. Its last request still ends, so that the attendee keeps that wait.
 * @param {HTMLFormElement | null} form
 */
export function runStopwatch(form) {
  if (form === current) return;
  current = form;
  if (form) void run(form);
}

/** @param {HTMLFormElement} form */
async function run(form) {
  while (form === current) {
    if (!document.hidden) await measure(form);
    await pause(refreshDelay(PAUSE_SECONDS));
  }
}

/** @param {HTMLFormElement} form */
async function measure(form) {
  const request = new AbortController();
  let startedAt = performance.now(), wasHidden = false;
  const noteHidden = () => { wasHidden = true; };
  document.addEventListener("visibilitychange", noteHidden);
  const tick = () => {
    const waited = performance.now() - startedAt;
    if (waited > TIMEOUT_MS) request.abort();
    if (waited < QUICK_MS && form.dataset.outcome) return;
    show(form, { wait: `${(waited / 1000).toFixed(1)} s`, sentence: "It is still waiting for a reply." });
  };
  tick();
  const ticker = setInterval(tick, TICK_MS);
  const post = () => fetch(form.action, { method: "POST", signal: request.signal }).catch(() => null);
  let response = await post();
  // The server takes one request at a time, and still has the one that this page gave up when it reloaded.
  while (response?.status === 429 && response.headers.get("Retry-After") === "1" && !document.hidden && form === current) {
    await pause(1000);
    startedAt = performance.now();
    response = await post();
  }
  const body = await response?.json().catch(() => null);
  clearInterval(ticker);
  document.removeEventListener("visibilitychange", noteHidden);
  // A phone that is locked drops its requests, and the demo is not to blame for that.
  show(form, wasHidden && !body ? NO_RESULT : read(form, response?.status, body));
}

/** @param {HTMLFormElement} form @param {number | undefined} status @param {any} body @returns {Reading} */
function read(form, status, body) {
  if (status === 200 && form.id === `slide-${body?.slide}`) return body;
  // The card follows the slide with the next heartbeat.
  if (status === 409 || body?.slide) return NO_RESULT;
  return { ...NO_RESPONSE, sentence: body?.detail ?? NO_RESPONSE.sentence };
}

/** @param {HTMLFormElement} form @param {Reading} reading */
function show(form, { outcome = "", wait, sentence }) {
  form.dataset.outcome = outcome;
  setText(/** @type {Element} */ (form.querySelector(".wait")), wait);
  setText(/** @type {Element} */ (form.querySelector(".meaning")), sentence);
}
