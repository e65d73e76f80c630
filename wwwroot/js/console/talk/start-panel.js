// @ts-check
// The ways to start a story. The talk's button is in the guide's foot, and all else in the panel "Present it".
import { el, sentence, setSentence } from "../../shared/dom.js";
import { rooted } from "../../shared/root.js";
import { setFilled } from "../common/buttons.js";
import { controls } from "../common/connection.js";
import { createChoices, createSelect } from "../common/form-fields.js";
import { nameManualPage } from "../common/manual-page.js";
import { createPlanner } from "../operations/planner.js";
import { createResultLine } from "../operations/result-line.js";
import { latestOf } from "../operations/results.js";
import { createOrderField } from "./order-field.js";
import { createVerdict } from "./story-verdict.js";

/** @import { Feed, OperationRequest, Plan } from "../../../../tests/checks/types/api.js" */
/** @import { Invitation } from "../../shared/api.js" */

const ACTS = 6;
/** @type {Record<string, string>} */
const MODES = { once: "Once", repeat: "On a loop" };
/** @type {Record<string, string>} */
const PAUSES = { PT5S: "5 s", PT10S: "10 s", PT20S: "20 s", PT30S: "30 s", PT1M: "1 min" };

export function createStartPanel() {
  const cluster = createSelect("Break", () => planner.onChoice());
  const pause = createSelect("Pause"), mode = createChoices("Play", "radio", () => {});
  /** @param {Partial<OperationRequest>} fields @returns {OperationRequest} */
  const story = (fields) => ({ kind: "story", cluster: cluster.value(), ...fields });
  const planner = createPlanner("story", { request: () => story({ pause: "next" }), onPlan, render });
  const talk = createButton("Start the talk", () => start({ pause: "next", slides: true }));
  const play = createButton("Play by itself", () => start({ pause: pause.value(), repeat: mode.selected()[0] === "repeat" }));
  const rehearse = createButton("Rehearse", () => start({ rehearsal: true }));
  // The question would push the guide's own button out of view, so it waits until somebody wants to start a story.
  const question = el("div.start-question", { hidden: true }, planner.guard);
  const real = el("p.plan-warning.small"), warnings = el("ul.plan-warning.small");
  const result = createResultLine(), verdict = createVerdict(), order = createOrderField();

  const stage = el("a", { target: "_blank" }, "Open the stage"), phones = el("span");
  const panel = el("div.guide-panel", {}, el("h2", {}, "Before the talk"), result.element, verdict.element,
    el("p.start-hint", {}, "The talk takes 5 to 20 minutes, and tells you what to say. ", stage, " on the projector. ", phones),
    controls("div.button-row", rehearse, el("p.small.soft", {}, "checks your setup in about a minute")),
    order.element, cluster.element, el("details.fold", {}, el("summary", {}, "What will happen in the talk"), planner.effects),
    el("h3", {}, "Without a presenter"), mode.element, pause.element, controls("div.button-row", play),
    nameManualPage("speaker-notes.md"));
  const notes = el("div.start", {}, real, warnings, planner.reasons, planner.error, question);
  /** @type {Feed} */
  let feed;

  mode.show(Object.keys(MODES), ["once"], (value) => MODES[value]);
  pause.show(Object.keys(PAUSES), "PT10S", (value) => `${PAUSES[value]} between acts`);

  /** @param {Partial<OperationRequest>} fields */
  async function start(fields) {
    if (planner.canStart()) {
      question.hidden = true;
      await planner.start(story(fields));
      return;
    }
    question.hidden = false;
    render();
    question.querySelector("input")?.focus();
  }

  /** @param {Partial<Plan>} plan */
  function onPlan(plan) {
    // The plan is folded away, but its warnings must be seen.
    warnings.replaceChildren(...(plan.warnings ?? []).map((text) => el("li", {}, ...sentence(text))));
    // A story's plan has one numbered line for each act, followed by notes.
    for (const note of Array.from(planner.effects.children).slice(ACTS)) note.classList.add("plan-note");
  }

  function render() {
    const latest = latestOf("story", feed.operations);
    // The guide's foot reports on a story that has left something behind.
    result.show(latest?.undo ? null : latest, feed, false);
    verdict.show(latest);
    real.hidden = feed.mode !== "real";
    setSentence(real, `These clusters are real: the talk deletes the database's pods in ${cluster.value()}.`);
    const canAsk = question.hidden && planner.needsConfirmation();
    for (const button of [talk, play, rehearse]) button.disabled = !planner.canStart() && !canAsk;
  }

  return {
    notes,
    buttons: controls("div.button-row", talk),
    panel,
    /** Drops the last refusal, which would show for a moment when the buttons return. */
    clear: planner.forget,
    /** @param {Feed} next @param {{ filled: string | null, invitation: Invitation | null }} state */
    show(next, { filled, invitation }) {
      feed = next;
      setFilled(talk, filled === "talk");
      setFilled(rehearse, filled === "rehearse");
      setSentence(phones, invitation && phonesHint(invitation));
      // Without phones, the room sees the shop only if the stage shows it.
      stage.href = rooted(invitation?.startWith.length ? "/stage?shop" : "/stage");
      cluster.show(feed.clusters.map(({ name }) => name), cluster.value());
      order.show();
      planner.observe(feed);
    },
  };
}

/** @param {Invitation} invitation */
function phonesHint({ startWith, advice }) {
  if (startWith.length === 0) return "It shows the QR code for the phones.";
  if (advice) return `Phones cannot join yet. ${advice} ${startWith.join(" ")}.`;
  return `For phones to join, restart with ${startWith.join(" ")}.`;
}

/** @param {string} label @param {() => unknown} onclick @returns {HTMLButtonElement} */
function createButton(label, onclick) {
  return el("button.button-quiet", { type: "button", disabled: true, onclick }, label);
}
