// @ts-check
// Opens this tab's outbox, and shows its sentences on the shop and on the fail page.
import { createOutbox } from "./outbox.js";

/** It is null if the browser stores nothing. The browser then submits the forms itself. */
export const outbox = openOutbox();

export function showOutbox() {
  const host = /** @type {HTMLElement} */ (document.getElementById("outbox"));
  const sentences = outbox?.sentences() ?? [];
  // Somebody who presses Add ten times gets one line.
  const text = [...new Set(sentences)].map((sentence) => {
    const count = sentences.filter((other) => other === sentence).length;
    return count > 1 ? `${sentence} (${count} times)` : sentence;
  }).join("\n");
  if (host.textContent !== text) host.textContent = text;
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
    sessionStorage.setItem("writable", "yes");
    return createOutbox(sessionStorage, Date.now);
  } catch {
    return null;
  }
}
