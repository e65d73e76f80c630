// Shows an operation's result at the button that started it, with Cancel and Undo while they can change something.
import { cancelOperation, planUndo, undoOperation } from "../../shared/api.js";
import { controls } from "../common/connection.js";
import { el, setNotice, setSentence, setText } from "../../shared/dom.js";
import { resultSentence } from "./results.js";

export function createResultLine() {
  const title = el("p.result-title"), words = el("p.result-words", { role: "status" });
  const cancel = el("button.button-quiet", { type: "button", onclick: press }, "Cancel");
  const error = el("p.act-error", { role: "alert", hidden: true });
  const undo = createUndo();
  const cancelling = controls("span", cancel);
  const element = el("div.result", { hidden: true }, title, words, cancelling, undo.element, error);
  let shown = null;

  async function press() {
    cancel.disabled = true;
    const answer = await cancelOperation(shown.id);
    cancel.disabled = false;
    setNotice(error, answer.ok ? null : answer.sentence);
  }

  return {
    element,
    /** `operation` may be null. If `named` is set, the result names it, because the button above would start another. */
    show(operation, { operations, outage }, named) {
      if (operation?.id !== shown?.id) setNotice(error, null);
      shown = operation;
      element.hidden = operation === null;
      if (operation === null) return;
      // A rehearsal can succeed and still find that the stage is not ready.
      element.dataset.status = operation.story?.verdict.some(({ ok }) => ok !== true) ? "open" : operation.status;
      title.hidden = !named || operation.status === "running";
      setSentence(title, `Latest: ${operation.verbs.title}`);
      setSentence(words, resultSentence(operation, operations));
      cancelling.hidden = !outage.guide?.cancellable.includes(operation.id);
      undo.show(operation.undo ? operation.id : null);
    },
  };
}

/** Undo shows its plan first, and then a button to confirm it. */
export function createUndo() {
  const said = el("p.undo-plan", { role: "status", hidden: true });
  const button = el("button.button-quiet", { type: "button", onclick: press }, "Undo");
  const element = controls("div.undo", said, button);
  let id = null, planned = false;

  async function press() {
    const asked = id;
    button.disabled = true;
    const answer = await (planned ? undoOperation(asked) : planUndo(asked));
    button.disabled = false;
    if (asked !== id) return;
    const may = answer.ok && !planned && answer.body.allowed;
    say(!answer.ok ? answer.sentence : planned ? null : (may ? answer.body.willHappen : answer.body.reasons).join(" "), may);
  }

  function say(sentence, may) {
    planned = may;
    setNotice(said, sentence);
    setText(button, may ? "Confirm undo" : "Undo");
  }

  return {
    element,
    /** `next` is the operation that can be undone, or null. */
    show(next) {
      if (next !== id) say(null, false);
      id = next;
      element.hidden = id === null;
    },
  };
}
