// @ts-check
// Keeps the card above the shop and the fail page current, and sends an answer without a page load. The server words the card.
import { morph } from "./morph.js";
import { abortAfter, askForPage, PAGE_TIMEOUT_MS } from "./network.js";
import { runStopwatch } from "./stopwatch.js";
import { setText } from "../shared/dom/text.js";
import { rooted } from "../shared/root.js";

const NOT_CONFIRMED = "Your answer was not confirmed. Tap it again.";
/** A late answer's card has left, so its refusal stands alone for this long. */
const REFUSAL_MS = 10_000;

const card = () => /** @type {HTMLElement} */ (document.getElementById("room-card"));
/** @param {Element} element */
const versionOf = (element) => element.getAttribute("data-version") || null;
/** @param {Element} element */
const answerOn = (element) => element.querySelector('[aria-pressed="true"]')?.getAttribute("value");

/** The requests take turns, so the last tap is the one that counts, and the card shows it. */
let queue = Promise.resolve(), isLoading = false;
let refusal = "", refusalTimer = 0;
/** The space above the products that a card has left behind. */
let gap = 0;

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
  addEventListener("scroll", () => { if (gap > 0 && scrollY >= gap) keepProductsInPlace(() => {}); });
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
  if (isNews || card().querySelector(".question")) refusal = "";
  keepProductsInPlace(() => {
    morph(card(), fresh);
    if (refusal) drawRefusal();
  });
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
  refusal = text;
  keepProductsInPlace(drawRefusal);
  clearTimeout(refusalTimer);
  if (!text || card().querySelector(".question")) return;
  refusalTimer = window.setTimeout(() => {
    refusal = "";
    update();
  }, REFUSAL_MS);
}

function drawRefusal() {
  if (refusal) card().hidden = false;
  setText(/** @type {Element} */ (card().querySelector(".refusal")), refusal);
}

/**
 * Scrolls by what the card has grown, so that no button moves under a finger. At the top of the page, a card that leaves cannot be
 * scrolled back, so its space stays until the attendee has scrolled past it.
 * @param {() => void} change
 */
function keepProductsInPlace(change) {
  const top = () => document.getElementById("add")?.getBoundingClientRect().top ?? 0;
  const before = top();
  change();
  setGap(0);
  scrollBy(0, top() - before);
  const missing = before - top();
  if (missing >= 1) setGap(missing);
}

/** @param {number} pixels */
function setGap(pixels) {
  gap = pixels;
  document.getElementById("main")?.style.setProperty("margin-top", gap > 0 ? `${gap}px` : "");
}
