// @ts-check
// The talk's clock, beside the time that the chosen running order plans. It starts with the talk, and the presenter can restart it.
import { el, setText } from "../../shared/dom.js";
import { clockOf } from "../../shared/format.js";
import { getPreference, setPreference } from "../../shared/preferences.js";
import { createSelect } from "../common/form-fields.js";
import { planOf } from "./running-order.js";

/** @import { RunningOrder } from "./running-order.js" */

const RESTARTED_AT = "talk-clock", LENGTH = "talk-minutes", USUAL_MINUTES = "12";

/** @param {RunningOrder[]} orders */
export function createTalkClock(orders) {
  const time = el("span", { role: "timer", "aria-label": "Length of the talk" }), plan = el("span.talk-plan");
  const restart = () => setPreference(RESTARTED_AT, String(lastNow));
  const length = createSelect("Running order", () => setPreference(LENGTH, length.value()));
  let lastNow = 0;
  return {
    element: el("p.talk-clock", {}, time, " ", plan),
    button: el("button.button-quiet", { type: "button", onclick: restart }, "Restart clock"),
    lengthField: length.element,
    /** @param {Pick<import("./script.js").Script, "startedAt" | "part">} talk @param {number} now The server's time in milliseconds. */
    show({ startedAt, part }, now) {
      lastNow = now;
      const start = Math.max(Date.parse(startedAt), Number(getPreference(RESTARTED_AT)));
      setText(time, clockOf(Math.max(0, now - start) / 1000));
      length.show(orders.map(({ minutes }) => String(minutes)), getPreference(LENGTH) ?? USUAL_MINUTES, (minutes) => `${minutes} minutes`);
      setText(plan, part === null ? "" : planOf(orders[length.list.selectedIndex], part));
    },
  };
}
