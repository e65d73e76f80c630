// The emergency stop, with its reason for all to read.
import { el } from "../shared/dom.js";

const LONG = 60;

/** stop: { reason, … } as the feed has it, or null. */
export function showStop(line, stop) {
  const words = stop === null ? "" : stop.reason?.trim() ?? "";
  const print = stop === null ? "" : `stopped ${words}`;
  if (line.dataset.print === print) return;
  line.dataset.print = print;
  line.hidden = stop === null;
  line.toggleAttribute("data-long", words.length > LONG);
  line.replaceChildren(...(stop === null ? [] : [el("strong", {}, words ? "Stopped. " : "Stopped by the presenter."), words]));
}
