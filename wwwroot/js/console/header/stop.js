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

function isSameStop(before, after) {
  return before?.since === after?.since && before?.reason === after?.reason;
}

/** { button, element }: the button belongs in the head, always in sight; element tells of a stop that holds. */
export function createStop() {
  const press = el("button.button-quiet.stop-button", { type: "button", onclick: pressStop }, "Emergency stop");
  const lift = el("button.button-quiet", { type: "button", onclick: () => ask(liftStop, [lift, tell], "The stop", "lifted") }, "Lift the stop");
  const reason = el("input", { type: "text", id: "stop-reason", maxlength: "200", autocomplete: "off", required: true });
  const tell = el("button.button-quiet", { type: "submit" }, "Save");
  const why = el("strong"), said = el("span"), error = el("p.act-error", { role: "alert", hidden: true });
  const failed = el("div.stop-failed", {}, error, el("button.button-quiet", { type: "button", onclick: () => showError("") }, "Dismiss"));
  const button = controls("span.stop-room", press);
  const form = el("form.stop-form", { onsubmit: explain }, controls("div", el("label", { for: "stop-reason" }, "Reason (shown to everyone)"), reason, tell, lift));
  const held = el("div.stop-held", {}, el("p", { role: "alert" }, why, said), form);
  const element = el("section.stop", { "aria-label": "Emergency stop", hidden: true }, held, failed);
  let stop = null, presenter = false, explaining = false;

  async function pressStop() {
    // The feed may show the form long before the response arrives, and it takes a reason from then on.
    explaining = true;
    if (!await ask(() => stopEverything(null), [press, lift], "The emergency stop", "set")) explaining = false;
  }

  async function explain(event) {
    event.preventDefault();
    if (await ask(() => stopEverything(reason.value.trim()), [lift, tell], "The reason", "saved")) reason.value = "";
  }

  /** `blocked` are the buttons that have to wait for the response. `subject` and `done` word a failure. */
  async function ask(what, blocked, subject, done) {
    const before = stop;
    for (const waiting of blocked) waiting.disabled = true;
    const answer = await what();
    for (const waiting of blocked) waiting.disabled = false;
    // A response can be lost after the request has had its effect. The feed then shows that, before or after this.
    const isSettled = answer.ok || !isSameStop(before, stop);
    const outcome = answer.status === 0 ? "may not have been" : "was not";
    showError(isSettled ? "" : `${subject} ${outcome} ${done}. ${answer.sentence}`);
    return answer.ok;
  }

  function showError(text) {
    setNotice(error, text);
    refresh();
  }

  function refresh() {
    element.hidden = stop === null && error.hidden;
    failed.hidden = error.hidden;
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
      if (!isSameStop(stop, feed.stop)) setNotice(error, "");
      stop = feed.stop;
      refresh();
    },
    showPresenter(signedIn) {
      presenter = signedIn;
      refresh();
    },
  };
}
