// The shop's forms without leaving the page: the reader stays where they are. Without script the browser sends them, to the same effect.
import { askForPage, exchange } from "./page-parts.js";

const TROUBLE_MS = 10_000;
const said = Object.assign(document.createElement("p"), { className: "visually-hidden", role: "status" });
let before = Promise.resolve(), quiet = 0;

/** onFailed() when no answer of the demo came. */
export function sendFormsInPlace({ onFailed }) {
  document.body.append(said);
  document.addEventListener("submit", (event) => {
    event.preventDefault();
    const { target: form, submitter: button } = event, fields = new URLSearchParams(new FormData(form));
    if (button?.name) fields.set(button.name, button.value);
    // Pressed twice it is meant twice; sent again by a fail page it is the same wish.
    fields.set("request", newRequestId());
    // One after the other: an answer says what the cart was then.
    before = before.then(() => send(form, fields, onFailed));
  });
}

async function send(form, fields, onFailed) {
  const action = form.getAttribute("action");
  const answer = await askForPage(action, fields), page = answer.responseXML;
  if (!answer.getResponseHeader("X-DemoApp")) {
    say("Not sent: connection lost. Try again.", true);
    onFailed();
  } else if (answer.status === 200 && page) {
    exchange(document, page, { sent: form });
    say(page.querySelector(".news")?.textContent ?? "");
  } else if (answer.status < 500 || answer.status === 503) {
    say(page?.querySelector(".sentence")?.textContent ?? "Not accepted.", true);
  } else {
    sendByTheBrowser(action, fields);
  }
}

/** For the page that says what is broken, and keeps the form until it is not. */
function sendByTheBrowser(action, fields) {
  const form = Object.assign(document.createElement("form"), { method: "post", action, hidden: true });
  for (const [name, value] of fields) form.append(Object.assign(document.createElement("input"), { name, value }));
  document.body.append(form);
  form.submit();
}

/** Heard by who does not see the cart's bar; trouble is seen as well. */
function say(words, isTrouble = false) {
  clearTimeout(quiet);
  said.className = isTrouble ? "trouble" : "visually-hidden";
  said.textContent = words;
  if (isTrouble) quiet = setTimeout(say, TROUBLE_MS, "");
}

function newRequestId() {
  return Array.from(crypto.getRandomValues(new Uint32Array(3)), (part) => part.toString(16)).join("-");
}
