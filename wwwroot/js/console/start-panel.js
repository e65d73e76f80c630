// @ts-check
// The panel of act 1 while no story plays: the ways to start one. Everything that has a good default is folded away.
import { getInvitation } from "../shared/api.js";
import { el, sentence, setSentence } from "../shared/dom.js";
import { rooted } from "../shared/root.js";
import { createActPanel } from "./act-panel.js";
import { controls } from "./connection.js";
import { createChoices, createSelect } from "./form-fields.js";
import { createPlanner } from "./planner.js";
import { createResultLine } from "./result-line.js";
import { latestOf } from "./results.js";
import { createVerdict } from "./story-verdict.js";

/** @import { Feed } from "./types.js" */

const ACTS = 6;
const MODES = { once: "Once", repeat: "On a loop" };
const PAUSES = { PT5S: "5 s", PT10S: "10 s", PT20S: "20 s", PT30S: "30 s", PT1M: "1 min" };

/** @param {{ onSignedOut: () => void }} options */
export function createStartPanel({ onSignedOut }) {
  const cluster = createSelect("Break", () => planner.onChoice());
  const pause = createSelect("Pause"), mode = createChoices("Play", "radio", () => {});
  const story = (/** @type {object} */ fields) => ({ kind: "story", cluster: cluster.value(), ...fields });
  const planner = createPlanner("story", { request: () => story({ pause: "next" }), onPlan, render, onSignedOut });
  const talk = createButton("button.start-talk", "Start the talk", () => planner.start(story({ pause: "next" })));
  const play = createButton("button-quiet", "Play by itself", () =>
    planner.start(story({ pause: pause.value(), repeat: mode.selected()[0] === "repeat" })));
  const rehearse = createButton("button-quiet", "Rehearse", () => planner.start(story({ rehearsal: true })));
  const real = el("p.plan-warning"), warnings = el("ul.plan-warning.small");
  const result = createResultLine({ onSignedOut }), verdict = createVerdict(), scale = createActPanel("healthy", { onSignedOut });

  const stage = el("a", { href: rooted("/stage"), target: "_blank" }, "Open the stage"), phones = el("span");
  const element = el("div.act-body.start", {},
    el("p", {}, "It takes five minutes, and this panel tells you what to say and when to press your clicker."),
    el("p", {}, stage, " on the projector. ", phones), real, warnings,
    controls("div.start-buttons", planner.guard, talk, play, rehearse,
      el("p.small.soft", {}, "with timed pauses"), el("p.small.soft", {}, "checks your setup")),
    planner.reasons, planner.error, result.element, verdict.element,
    el("p.start-by-hand", {}, el("b", {}, "On your own? "), "Press Break under a cluster, and watch what happens to its shop."),
    el("details.fold", {}, el("summary", {}, "More choices"),
      el("div.start-more", {},
        cluster.element, el("h3", {}, "When it plays by itself"), mode.element, pause.element,
        el("h3", {}, "What will happen in the talk"), planner.effects,
        el("h3", {}, "Cluster size"), scale.element)));
  /** @type {Feed} */
  let feed;

  mode.show(Object.keys(MODES), ["once"], (value) => MODES[value]);
  pause.show(Object.keys(PAUSES), "PT10S", (value) => `${PAUSES[value]} between acts`);
  void getInvitation().then((invitation) => {
    if (invitation === null) return;
    setSentence(phones, phonesHint(invitation.startWith));
    // Without phones, the room sees the shop only if the stage shows it.
    if (invitation.startWith.length > 0) stage.search = "shop";
  });

  /** @param {import("./planner.js").Plan} plan */
  function onPlan(plan) {
    // The plan is folded away, but its warnings must be seen.
    warnings.replaceChildren(...(plan.warnings ?? []).map((text) => el("li", {}, ...sentence(text))));
    // A story's plan has one numbered line for each act, followed by notes.
    for (const note of Array.from(planner.effects.children).slice(ACTS)) note.classList.add("plan-note");
  }

  function render() {
    const latest = latestOf("story", feed.operations);
    // The story bar reports on a story that has left something behind.
    result.show(latest?.undo ? null : latest, feed.operations, false);
    verdict.show(latest);
    real.hidden = feed.mode !== "real";
    setSentence(real, `These clusters are real: the talk deletes the database's pods in ${cluster.value()}.`);
    for (const button of [talk, play, rehearse]) button.disabled = !planner.canStart();
  }

  return {
    element,
    /** @param {Feed} next */
    show(next) {
      feed = next;
      cluster.show(feed.clusters.map(({ name }) => name), cluster.value());
      scale.show(feed);
      planner.observe(feed);
    },
  };
}

/** @param {string[]} missingSettings */
function phonesHint(missingSettings) {
  if (missingSettings.length === 0) return "It shows the QR code for the phones.";
  return `For phones to join, restart with ${missingSettings.join(" ")}.`;
}

/** @param {string} classes @param {string} label @param {() => unknown} onclick @returns {HTMLButtonElement} */
function createButton(classes, label, onclick) {
  return el(`button.${classes}`, { type: "button", disabled: true, onclick }, label);
}
