// @ts-check
// The talk's clock, beside the time that the chosen running order plans. It starts with the talk, and the presenter can restart it.
import { el, setText } from "../../shared/dom.js";
import { clockOf } from "../../shared/format.js";
import { getPreference, setPreference } from "../../shared/preferences.js";
import { createOrderField } from "./order-field.js";
import { planOf } from "./running-order.js";

const RESTARTED_AT = "talk-clock";

export function createTalkClock() {
  const time = el("span", { role: "timer", "aria-label": "Length of the talk" }), plan = el("span.talk-plan");
  const restart = () => setPreference(RESTARTED_AT, String(lastNow));
  const order = createOrderField();
  let lastNow = 0;
  return {
    element: el("p.talk-clock", {}, time, " ", plan),
    button: el("button.button-quiet", { type: "button", onclick: restart }, "Restart clock"),
    orderField: order.element,
    /** @param {Pick<import("./script.js").Script, "startedAt" | "part">} talk @param {number} now The server's time in milliseconds. */
    show({ startedAt, part }, now) {
      lastNow = now;
      const start = Math.max(Date.parse(startedAt), Number(getPreference(RESTARTED_AT)));
      setText(time, clockOf(Math.max(0, now - start) / 1000));
      order.show();
      setText(plan, part === null ? "" : planOf(order.chosen(), part));
    },
  };
}
