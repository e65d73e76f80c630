// @ts-check
// Opens the browser's outbox, and shows its message on the shop and on the fail page.
import { createOutbox } from "./outbox.js";
import { GRACE_MS, summarize } from "./outbox-message.js";
import { setText } from "../shared/dom/text.js";

/** It is null if the browser stores nothing. The browser then submits the forms itself. */
export const outbox = openOutbox();

/** A form that the browser submitted before this script ran has only the message in the page. That stays for this long. */
const READING_MS = 10_000;
const openedAt = Date.now();
let showsServersMessage = true;

/** The message depends on the time, and on what other tabs do. */
export function followOutbox() {
  showOutbox();
  setInterval(showOutbox, GRACE_MS);
}

export function showOutbox() {
  if (!outbox) return;
  const notPlaced = document.getElementById("served")?.dataset.notPlaced?.split(" ");
  const message = summarize(outbox.taps(), Date.now(), notPlaced, openedAt);
  showsServersMessage &&= message.text === "" && performance.now() < READING_MS;
  if (!showsServersMessage) showMessage(message);
}

/** @param {{ text: string, isTrouble: boolean }} message */
export function showMessage({ text, isTrouble }) {
  const host = /** @type {HTMLElement} */ (document.getElementById("outbox"));
  host.classList.toggle("trouble", isTrouble);
  setText(host, text);
}

/** @param {HTMLFormElement} form */
export function fieldsOf(form) {
  /** @type {Record<string, string>} */
  const fields = {};
  new FormData(form).forEach((value, name) => { fields[name] = String(value); });
  return fields;
}

function openOutbox() {
  try {
    localStorage.setItem("writable", "yes");
    return createOutbox(localStorage, Date.now);
  } catch {
    return null;
  }
}
