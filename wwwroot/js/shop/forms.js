// Submits the shop's forms without a page load. Without JavaScript the browser submits them, to the same effect.
import { afterForm, guardClicks } from "./click-guard.js";
import { isEdited } from "./morph.js";
import { askForPage, exchange } from "./page-parts.js";

const TROUBLE_MS = 10_000, MAX_RETRIES = 4;
const said = Object.assign(document.createElement("p"), { className: "visually-hidden", role: "status" });
let before = Promise.resolve(), quiet = 0;

/** Calls onFailed() if DemoApp did not respond. */
export function sendFormsInPlace({ onFailed }) {
  document.body.append(said);
  guardClicks(() => say("Your cart has just changed. Check it, and press again.", true));
  document.addEventListener("submit", (event) => {
    event.preventDefault();
    const edited = Array.from(document.querySelectorAll("#cart .quantity")).filter(isEdited);
    if (event.target.matches(".order") && edited.length > 0) void updateBeforeOrder(edited, onFailed);
    else void enqueue(event.target, event.submitter, onFailed);
  });
}

/** The typed quantities and the total disagree, so an order would be wrong for one of them. The attendee gets the new total first. */
async function updateBeforeOrder(edited, onFailed) {
  if (!edited.every((field) => field.reportValidity())) return;
  const results = await Promise.all(edited.map((field) => enqueue(field.form, null, onFailed)));
  if (results.every(Boolean)) say("Not ordered yet: you changed a quantity. Check the new total, and press Place order again.", true);
}

/** Sends the forms in order, so that an older cart never replaces a newer one. Resolves to whether the shop accepted this form. */
function enqueue(form, button, onFailed) {
  const fields = new URLSearchParams(new FormData(form));
  if (button?.name) fields.set(button.name, button.value);
  // Each click gets a new request id. A retry from the error page reuses it.
  fields.set("request", newRequestId());
  before = before.then(() => send(form, fields, onFailed));
  return before;
}

async function send(form, fields, onFailed) {
  const action = form.getAttribute("action");
  const answer = await post(action, fields), page = answer.responseXML;
  if (!answer.getResponseHeader("X-DemoApp")) {
    say("Not sent: connection lost. Try again.", true);
    onFailed();
  } else if (answer.status === 200 && page) {
    exchange(document, page);
    afterForm();
    // The next refresh takes the message out of the cart, and a refused order must be readable for longer.
    say(page.querySelector(".news")?.textContent ?? "", new URL(answer.responseURL).searchParams.has("not-ordered"));
    return true;
  } else if (answer.status < 500 || answer.status === 503) {
    say(page?.querySelector(".sentence")?.textContent ?? "Not accepted.", true);
  } else {
    sendByTheBrowser(action, fields);
  }
  return false;
}

/**
 * Retries a 429 that asks for a short wait, at a random time, because a whole room may have pressed the button at once.
 * @param {string} action
 * @param {URLSearchParams} fields
 */
async function post(action, fields) {
  for (let retries = 0; ; retries++) {
    const answer = await askForPage(action, fields);
    if (answer.status !== 429 || answer.getResponseHeader("Retry-After") !== "1" || retries === MAX_RETRIES) return answer;
    await new Promise((resume) => { setTimeout(resume, 1000 + Math.random() * 1000); });
  }
}

/** Navigates to the error page, which keeps the form and retries it. */
function sendByTheBrowser(action, fields) {
  const form = Object.assign(document.createElement("form"), { method: "post", action, hidden: true });
  for (const [name, value] of fields) form.append(Object.assign(document.createElement("input"), { name, value }));
  document.body.append(form);
  form.submit();
}

/** Announces the result to screen readers. Errors are also shown. */
function say(words, isTrouble = false) {
  clearTimeout(quiet);
  said.className = isTrouble ? "trouble" : "visually-hidden";
  said.textContent = words;
  if (isTrouble) quiet = setTimeout(say, TROUBLE_MS, "");
}

function newRequestId() {
  return Array.from(crypto.getRandomValues(new Uint32Array(3)), (part) => part.toString(16)).join("-");
}
