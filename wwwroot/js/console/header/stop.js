// The emergency stop: one press stops, the reason is asked for afterwards. While it holds everyone sees it, and why.
import { el, setNotice, setSentence } from "../../shared/dom.js";
import { liftStop, stopEverything } from "../../shared/api.js";
import { controls } from "../common/connection.js";
import { timeOfDay } from "../../shared/format.js";

/** What else there is to say of a stop than its reason. */
export function stopSentence(stop, presenter) {
  const kept = stop.kept === false ? " Not saved yet: restarting DemoApp would lift it." : "";
  const rule = `Until the stop is lifted, ${presenter ? "you" : "the presenter"} can only repair, reset, or end a fault.`;
  return `By ${stop.by} at ${timeOfDay(stop.since)}. ${rule}${kept}`;
}

/** { button, element }: the button belongs in the head, always in sight; element tells of a stop that holds. */
export function createStop() {
  const press = el("button.button-quiet.stop-button", { type: "button", onclick: pressStop }, "Emergency stop");
  const lift = el("button.button-quiet", { type: "button", onclick: () => ask(liftStop, [lift, tell]) }, "Lift the stop");
  const reason = el("input", { type: "text", id: "stop-reason", maxlength: "200", autocomplete: "off", required: true });
  const tell = el("button.button-quiet", { type: "submit" }, "Save");
  const why = el("strong"), said = el("span"), error = el("p.act-error", { role: "alert", hidden: true });
  const button = controls("span.stop-room", press);
  const form = el("form.stop-form", { onsubmit: explain }, controls("div", el("label", { for: "stop-reason" }, "Reason (shown to everyone)"), reason, tell, lift));
  const held = el("div.stop-held", {}, el("p", { role: "alert" }, why, said), form);
  const element = el("section.stop", { "aria-label": "Emergency stop", hidden: true }, held, error);
  let stop = null, presenter = false, explaining = false;

  async function pressStop() {
    // The feed may show the form long before the response arrives, and it takes a reason from then on.
    explaining = true;
    if (!await ask(() => stopEverything(null), [press, lift])) explaining = false;
  }

  async function explain(event) {
    event.preventDefault();
    if (await ask(() => stopEverything(reason.value.trim()), [lift, tell])) reason.value = "";
  }

  /** `blocked` are the buttons that have to wait for the response. */
  async function ask(what, blocked) {
    for (const waiting of blocked) waiting.disabled = true;
    const answer = await what();
    for (const waiting of blocked) waiting.disabled = false;
    setNotice(error, answer.ok ? "" : answer.sentence);
    refresh();
    return answer.ok;
  }

  function refresh() {
    element.hidden = stop === null && error.hidden;
    held.hidden = stop === null;
    button.hidden = !presenter || stop !== null;
    form.hidden = !presenter;
    if (stop === null) return;
    setSentence(why, stop.reason ? `Emergency stop: ${stop.reason}` : "Emergency stop");
    setSentence(said, stopSentence(stop, presenter));
    // Who pressed it can type at once, whether the answer or the feed came first.
    if (explaining) reason.focus();
    explaining = false;
  }

  refresh();
  return {
    button,
    element,
    show(feed) {
      stop = feed.stop;
      refresh();
    },
    showPresenter(signedIn) {
      presenter = signedIn;
      refresh();
    },
  };
}
