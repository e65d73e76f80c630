// @ts-check
// The panel of an act: choices, button, result, plan and kubectl equivalent. Results come from the feed, not from the response.
import { el, setSentence, setText } from "../../shared/dom.js";
import { FORMS } from "./act-forms.js";
import { controls } from "../common/connection.js";
import { showCopyLines } from "../common/copy-line.js";
import { briefSteps, showSteps } from "./operations.js";
import { createPlanner } from "./planner.js";
import { createResultLine } from "./result-line.js";
import { isAbout, isInClusters, latestOf } from "./results.js";

/** @import { Feed, Operation } from "../../../../tests/checks/types/api.js" */

/** @param {string} act */
export function createActPanel(act) {
  const choices = FORMS[act](onChoice);
  const planner = createPlanner(act, {
    request: choices.request, render, onPlan: (plan) => showCopyLines(lines, plan.kubectl ?? [], "the kubectl equivalent"),
  });
  const { reasons, effects } = planner;
  const label = el("span");
  const button = el("button.button", { type: "submit", disabled: true }, label);
  const result = createResultLine();
  const hint = el("p.plan-hint", { hidden: true }), title = el("h3"), steps = el("ol.steps"), lines = el("div.copy-lines");
  const planBlock = el("div.act-plan", { hidden: true }, title, reasons, effects, steps);
  const kubectlBlock = el("div.act-kubectl", { hidden: true }, el("h3", {}, "kubectl equivalent"), lines);
  const fields = controls("div.act-controls", choices.element, planner.guard, button);
  const element = el("div.act-body", {}, el("form.act-choose", { onsubmit }, fields, planner.error, result.element),
    hint, planBlock, kubectlBlock);
  /** @type {Feed} */
  let feed;

  /** @param {Feed} next */
  function show(next) {
    feed = next;
    choices.show(feed);
    planner.observe(feed);
  }

  function onChoice() {
    choices.show(feed);
    planner.onChoice();
  }

  /** @param {SubmitEvent} event */
  function onsubmit(event) {
    event.preventDefault();
    void planner.start(choices.request());
  }

  /** Shows the plan. The steps replace it while an operation runs, and after one that cannot be repeated. */
  function render() {
    const latest = latestOf(act, feed.operations), request = choices.request(), refused = planner.isRefused();
    const done = refused && feed.stop === null && latest?.status === "succeeded" && isAbout(latest, request);
    const shown = latest?.status === "running" || done ? latest : null;
    // A result from another cluster would look like the result of this button.
    const isRelevant = latest !== null && (shown !== null || isInClusters(latest, request));
    result.show(isRelevant ? latest : null, feed, isRelevant && request !== null && !isAbout(latest, request));

    hint.hidden = request !== null || shown !== null;
    setSentence(hint, choices.hint?.() ?? "");
    planBlock.hidden = !hint.hidden;
    kubectlBlock.hidden = planBlock.hidden || lines.children.length === 0 || (refused && shown === null);
    // The previous choice's plan keeps its space until the new one arrives, so that the panel does not jump, but it cannot be read.
    const isOutdated = planner.isOutdated();
    for (const part of [reasons, effects, lines]) part.toggleAttribute("data-outdated", isOutdated);
    setText(title, shown ? stepsTitle(shown) : planTitle(isOutdated, refused));
    steps.hidden = shown === null;
    effects.hidden = shown !== null;
    reasons.hidden = shown !== null || reasons.children.length === 0;
    if (shown) showSteps(steps, briefSteps(shown.steps));
    setSentence(label, choices.label());
    button.disabled = !planner.canStart();
  }

  return { element, show, request: choices.request };
}

/** @param {boolean} isOutdated @param {boolean} refused */
function planTitle(isOutdated, refused) {
  if (isOutdated) return "Planning …";
  return refused ? "Not possible now" : "What will happen";
}

/** @param {Operation} operation */
function stepsTitle({ status, steps }) {
  const over = steps.filter((step) => step.status === "succeeded" || step.status === "skipped").length;
  return status === "succeeded" ? "What happened" : `Progress: ${over} of ${steps.length} done`;
}
