// @ts-check
// Keeps the card above the shop and the fail page current, and sends an answer without a page load. The server words the card.
import { morph } from "./morph.js";
import { abortAfter, askForPage, PAGE_TIMEOUT_MS } from "./network.js";
import { runStopwatch } from "./stopwatch.js";
import { setText } from "../shared/dom/text.js";
import { rooted } from "../shared/root.js";

const NOT_CONFIRMED = "Your answer was not confirmed. Tap it again.";

const card = () => /** @type {HTMLElement} */ (document.getElementById("room-card"));
/** @param {Element} element */
const versionOf = (element) => element.getAttribute("data-version") || null;
/** @param {Element} element */
const answerOn = (element) => element.querySelector('[aria-pressed="true"]')?.getAttribute("value");

/** The requests take turns, so the last tap is the one that counts, and the card shows it. */
let queue = Promise.resolve(), isLoading = false;

export function startCard() {
  runStopwatch(card().querySelector(".stopwatch"));
  // Before iOS 15.4 a submit event does not name its button. Enter on a button also clicks it.
  card().addEventListener("click", (event) => {
    const button = /** @type {Element} */ (event.target).closest("button");
    if (!button?.form || button.name !== "answer") return;
    event.preventDefault();
    const [action, answer] = [button.form.action, button.value];
    queue = queue.then(() => send(action, answer));
  });
  // The attendee may have answered in another tab.
  document.addEventListener("visibilitychange", () => { if (!document.hidden && card().querySelector(".question")) update(); });
}

/** @param {string | null | undefined} version The heartbeat's. It is null without a card, and undefined before the first heartbeat. */
export function followVersion(version) {
  if (version !== undefined && version !== versionOf(card())) update();
}

/** A refreshed page may be older than a tap, so its card is only a reason to ask. @param {Document | null} page */
export function followPage(page) {
  const other = page?.getElementById("room-card");
  if (other && (versionOf(other) !== versionOf(card()) || answerOn(other) !== answerOn(card()))) update();
}

function update() {
  if (isLoading) return;
  isLoading = true;
  queue = queue.then(load).then(() => { isLoading = false; });
}

async function load() {
  const query = new URLSearchParams({ site: document.body.dataset.site ?? "" });
  const { status, page } = await askForPage(rooted(`/room-card?${query}`));
  const fresh = status === 200 ? page?.getElementById("room-card") : null;
  if (!fresh) return;
  const isNews = !fresh.hidden && versionOf(fresh) !== versionOf(card());
  keepProductsInPlace(() => morph(card(), fresh));
  // The card does not stick to the top on the fail page, or in a very low window.
  if (isNews && getComputedStyle(/** @type {Element} */ (card().parentElement)).position !== "sticky") scrollTo(0, 0);
  runStopwatch(card().querySelector(".stopwatch"));
}

/** @param {string} action @param {string} answer */
async function send(action, answer) {
  const response = await fetch(action, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify({ answer }),
    signal: abortAfter(PAGE_TIMEOUT_MS),
  }).catch(() => null);
  if (response?.status === 204) {
    card().querySelectorAll("button").forEach((button) => button.setAttribute("aria-pressed", String(button.value === answer)));
    return showRefusal("");
  }
  const problem = await response?.json().catch(() => null);
  // Only the reply may have been lost, and the server knows which answer counts.
  await load();
  showRefusal(problem?.detail ?? (answerOn(card()) === answer ? "" : NOT_CONFIRMED));
}

/** @param {string} text */
function showRefusal(text) {
  keepProductsInPlace(() => setText(/** @type {Element} */ (card().querySelector(".refusal")), text));
}

/** Scrolls by what the card has grown, so that no button moves under a finger. @param {() => void} change */
function keepProductsInPlace(change) {
  const top = () => document.getElementById("add")?.getBoundingClientRect().top ?? 0;
  const before = top();
  change();
  scrollBy(0, top() - before);
}
