// Before the last healthy cluster is broken, or one in Error that has not lost its majority, its name has to be typed.
import { el, setText } from "../shared/dom.js";

export function createGuard(act, changed) {
  const input = el("input", { type: "text", id: `guard-${act}`, autocomplete: "off", autocapitalize: "off", spellcheck: "false", oninput: changed });
  const name = el("code.whole"), why = el("span");
  const element = el("div.guard", { hidden: true },
    el("label", { for: `guard-${act}` }, why, " To break it, type ", name), input);
  return {
    element,
    typed: () => input.value,
    clear() { input.value = ""; },
    /** wanted: the name to type; null: none. What was typed stays in sight. state: of its rec. */
    show(wanted, state) {
      element.hidden = wanted === null && input.value === "";
      if (wanted === null) return;
      setText(name, wanted);
      setText(why, state === "Error" ? "The rec is in Error, but its majority is not lost." : "This is the last healthy cluster.");
    },
  };
}
