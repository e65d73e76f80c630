// @ts-check
// Shell commands with a button that copies them.
import { el, setText } from "../../shared/dom.js";

const FEEDBACK_MS = 2000;

/**
 * Fills `parent` with one box for each command. Of a long list it shows the start, and folds the rest.
 * @param {HTMLElement} parent
 * @param {string[]} commands
 * @param {string} label completes the buttons' accessible name
 * @param {number} visible how many commands stay outside the fold
 */
export function showCopyLines(parent, commands, label, visible = 2) {
  if (parent.dataset.lines === commands.join("\n")) return;
  parent.dataset.lines = commands.join("\n");
  const boxes = commands.map((command) => createCopyLine(command, label));
  if (boxes.length <= visible + 1) return parent.replaceChildren(...boxes);
  const rest = boxes.splice(visible), open = parent.querySelector("details")?.open ?? false;
  const summary = el("summary", {}, `${rest.length} more commands`);
  parent.replaceChildren(...boxes, el("details.copy-more", { open }, summary, el("div.copy-lines", {}, ...rest)));
}

/** Gives each word its own box, so that a line never breaks inside --patch. JSON breaks between its fields. @param {string} command */
export function wordBoxes(command) {
  return command.split(" ").flatMap((word, i) => [i > 0 ? " " : "", el("span", {}, ...withBreaks(word))]);
}

/** @param {string} word */
function withBreaks(word) {
  return word.split(/(?<=[,:])(?=["{[])/).flatMap((part, i) => (i > 0 ? [el("wbr"), part] : [part]));
}

/** @param {string} command @param {string} label */
function createCopyLine(command, label) {
  const code = el("code", {}, ...wordBoxes(command));
  const button = el("button.copy", { type: "button", "aria-label": `Copy ${label}`, onclick: () => copy(command) }, "Copy");
  const { copy, status } = createCopier(button, code);
  return el("div.copy-line", {}, code, button, status);
}

/**
 * Copies a text, and says so for a moment on the button, and in `status` for a screen reader.
 * @param {HTMLElement} button
 * @param {HTMLElement} code It shows the text.
 */
export function createCopier(button, code) {
  const status = el("span.visually-hidden", { role: "status" }), label = button.textContent;
  let timer = 0;

  /** @param {string} command */
  async function copy(command) {
    let feedback = "Copied";
    try {
      await navigator.clipboard.writeText(command);
    } catch {
      // The clipboard needs permission and a secure origin. Selecting the text lets the keyboard copy it.
      getSelection()?.selectAllChildren(code);
      feedback = "Press Ctrl+C";
    }
    setText(button, feedback);
    setText(status, feedback);
    clearTimeout(timer);
    timer = setTimeout(clear, FEEDBACK_MS);
  }

  function clear() {
    setText(button, label);
    setText(status, "");
  }

  return { copy, clear, status };
}
