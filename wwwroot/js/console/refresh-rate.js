// How often the attendees' pages refresh themselves: the presenter's to set, for the whole room at once.
import { el, keyed, setText } from "../shared/dom.js";
import { refreshRate, setRefreshRate } from "../shared/api.js";

const RATES = [0, 1, 2, 5, 10, 30];

/** "manually", "every second", "every 5 s". */
export function rateWords(seconds) {
  if (seconds === 0) return "manually";
  return seconds === 1 ? "every second" : `every ${seconds} s`;
}

/** Those offered, and the one that holds though it came from elsewhere. */
export function ratesWith(seconds) {
  return [...new Set([...RATES, seconds])].sort((one, other) => one - other);
}

export function createRefreshRate({ onSignedOut }) {
  const list = el("select", { onchange: set });
  const said = el("span.rate-said.soft", { role: "status" });
  const element = el("div.rate", { hidden: true }, el("label", {}, "Attendees' pages refresh ", list), said);
  let holds = 0;

  function show(seconds) {
    holds = seconds;
    keyed(list, ratesWith(seconds).map(String), (value) => el("option", { value }, rateWords(Number(value))));
    list.value = String(seconds);
  }

  async function set() {
    list.disabled = true;
    const answer = await setRefreshRate(Number(list.value));
    list.disabled = false;
    if (answer.status === 401) return onSignedOut();
    show(answer.ok ? answer.body.seconds : holds);
    setText(said, answer.ok ? "Open pages follow within 30 s." : answer.sentence);
  }

  return {
    element,
    async showPresenter(signedIn) {
      element.hidden = !signedIn;
      if (!signedIn) return;
      const answer = await refreshRate();
      if (answer.ok && !list.disabled) show(answer.body.seconds);
    },
  };
}
