// @ts-check
// Sets how often the attendees' phones refresh the shop.
import { setRefreshRate } from "../../shared/api.js";
import { el, keyed, setText } from "../../shared/dom.js";
import { controls } from "../common/connection.js";

/** @import { Feed } from "../../../../tests/checks/types/api.js" */

const RATES = [0, 1, 2, 5, 10, 30];
/** A heartbeat that was sent before the change still has the old rate. */
const IGNORE_FEED_MS = 2500;

/** @param {number} seconds */
export function rateWords(seconds) {
  if (seconds === 0) return "off";
  return seconds === 1 ? "every second" : `every ${seconds} s`;
}

/** Returns the rates on offer, including the current one, which a setting or the API may have chosen. @param {number} seconds */
export function ratesWith(seconds) {
  return [...new Set([...RATES, seconds])].sort((one, other) => one - other);
}

export function createRefreshRate() {
  const list = el("select", { onchange: save });
  const error = el("span.act-error", { role: "alert", hidden: true });
  const element = controls("div.rate", error, el("label", {}, "Auto-refresh phones ", list));
  let current = 0, changedAt = -Infinity;
  select(current);

  /** @param {number} seconds */
  function select(seconds) {
    current = seconds;
    keyed(list, ratesWith(seconds).map(String), (value) => el("option", { value }, rateWords(Number(value))));
    list.value = String(seconds);
  }

  async function save() {
    changedAt = performance.now();
    const response = await setRefreshRate(Number(list.value));
    changedAt = performance.now();
    select(response.ok ? response.body.seconds : current);
    setText(error, response.ok ? "" : response.sentence);
    error.hidden = response.ok;
  }

  return {
    element,
    /** Follows changes that a story or another presenter makes. @param {Feed} feed */
    show({ refreshSeconds = current }) {
      if (refreshSeconds !== current && performance.now() - changedAt > IGNORE_FEED_MS) select(refreshSeconds);
    },
  };
}
