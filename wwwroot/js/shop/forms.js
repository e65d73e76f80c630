// Submits the shop's forms through the outbox, without a page load. Without JavaScript or storage, the browser submits them.
import { afterForm, guardClicks } from "./click-guard.js";
import { isEdited } from "./morph.js";
import { fieldsOf, outbox, showOutbox } from "./outbox-view.js";
import { askForPage, exchange } from "./page-parts.js";

const READING_MS = 10_000, RETRY_MS = 1000;
const said = document.getElementById("said");
let sending = null, onFailure = null, retryTimer = 0, saidTimer = 0, resultsTimer = 0;

/** Calls onFailed() if a tap met an outage, or got no response from DemoApp. */
export function sendFormsInPlace({ onFailed }) {
  guardClicks(() => say("Your cart has just changed. Check it, and press again.", true));
  if (!outbox) return;
  onFailure = onFailed;
  document.addEventListener("submit", (event) => {
    event.preventDefault();
    const edited = Array.from(document.querySelectorAll("#cart .quantity")).filter(isEdited);
    if (event.target.matches(".order") && edited.length > 0) void updateBeforeOrder(edited);
    else void enqueue(event.target, event.submitter ?? undefined);
  });
  document.addEventListener("visibilitychange", () => { if (!document.hidden) void flush(); });
  void flush();
}

/** The typed quantities and the total disagree, so an order would be wrong for one of them. The attendee gets the new total first. */
async function updateBeforeOrder(edited) {
  if (!edited.every((field) => field.reportValidity())) return;
  await Promise.all(edited.map((field) => enqueue(field.form)));
  if (!document.querySelector(".order")) say("Not ordered: your cart is empty now.", true);
  else say("Not ordered yet: you changed a quantity. Check the new total, and press Place order again.", true);
}

function enqueue(form, button = form.querySelector("button")) {
  const fields = { ...fieldsOf(form), request: newRequestId() };
  if (button.name) fields[button.name] = button.value;
  outbox.add(fields, button.textContent.trim());
  return flush();
}

function flush() {
  clearTimeout(retryTimer);
  clearTimeout(resultsTimer);
  showOutbox();
  sending ??= outbox.flush(send).then((isEmpty) => {
    sending = null;
    showOutbox();
    // The jitter spreads a room that has pressed the button at once.
    if (!isEmpty) retryTimer = setTimeout(flush, RETRY_MS * (1 + Math.random()));
    else resultsTimer = setTimeout(forgetResults, READING_MS);
  });
  return sending;
}

function forgetResults() {
  if (!document.hidden) outbox.forgetResults();
  showOutbox();
}

/** Sends a tap to the shop of this page, which may be another than the one where it was made. */
async function send(fields) {
  const answer = await askForPage(document.getElementById("add").getAttribute("action"), new URLSearchParams(fields));
  const page = answer.responseXML;
  if (!answer.getResponseHeader("X-DemoApp") || answer.status >= 500) {
    onFailure();
    return { kind: "failed" };
  }
  const url = new URL(answer.responseURL);
  if (answer.status === 200 && page) {
    exchange(document, page);
    afterForm();
    // The next refresh takes the message out of the cart, and a refused order must be readable for longer.
    say(page.querySelector(".news")?.textContent ?? "", url.searchParams.has("not-ordered"));
    return { kind: "accepted" };
  }
  // After the redirect, an error is about the page and not about the tap.
  const wasRedirected = !url.pathname.endsWith("/cart");
  if (wasRedirected || answer.getResponseHeader("Retry-After") === "1") return { kind: "failed" };
  return { kind: "rejected", reason: page?.querySelector(".sentence")?.textContent.trim() ?? "" };
}

/** Announces the result to screen readers. Errors are also shown. */
function say(words, isTrouble = false) {
  clearTimeout(saidTimer);
  said.className = isTrouble ? "trouble" : "visually-hidden";
  said.textContent = words;
  if (isTrouble) saidTimer = setTimeout(say, READING_MS, "");
}

/** crypto.randomUUID() needs https, which a room does not have. */
function newRequestId() {
  return Array.from(crypto.getRandomValues(new Uint32Array(3)), (part) => part.toString(16)).join("-");
}
