// @ts-check
// The panel of an act: choices, button, result, plan and kubectl equivalent. Results come from the feed, not from the response.
import { planOperation, startOperation } from "../shared/api.js";
import { el, sentence, setSentence, setText } from "../shared/dom.js";
import { isTold } from "../shared/story.js";
import { FORMS } from "./act-forms.js";
import { createGuard } from "./act-guard.js";
import { controls } from "./connection.js";
import { showCopyLines } from "./copy-line.js";
import { briefSteps, showSteps } from "./operations.js";
import { createResultLine } from "./result-line.js";
import { isAbout, isInClusters, latestOf } from "./results.js";
import { createVerdict } from "./story-verdict.js";

/** @import { Feed } from "./types.js" */
/**
 * @typedef {object} Plan
 * @property {boolean} allowed
 * @property {string[]} [reasons]
 * @property {string[]} [willHappen]
 * @property {string[]} [warnings] those lines of willHappen that are warnings
 * @property {string[]} [unknownRights] why rights could not be checked
 * @property {string[]} [kubectl]
 * @property {string | null} [risk] why a name must be typed
 * @property {string | null} [confirm] the name to type, if only that is missing
 */

const DEBOUNCE_MS = 150, ACTS = 6;

/** @param {string} act @param {{ onSignedOut: () => void }} options */
export function createActPanel(act, { onSignedOut }) {
  const choices = FORMS[act](onChoice), guard = createGuard(act, replan);
  const label = el("span");
  const button = el(choices.optional ? "button.button-quiet" : "button.button", { type: "submit", disabled: true }, label);
  const error = el("p.act-error", { role: "alert", hidden: true });
  const result = createResultLine({ onSignedOut }), verdict = createVerdict();
  const hint = el("p.plan-hint", { hidden: true }), title = el("h3");
  const reasons = el("ul.plan-reasons"), effects = el("ol.plan-list"), steps = el("ol.steps"), lines = el("div.copy-lines");
  const planBlock = el("div.act-plan", { hidden: true }, title, reasons, effects, steps);
  const kubectlBlock = el("div.act-kubectl", { hidden: true }, el("h3", {}, "kubectl equivalent"), lines);
  const fields = controls("div.act-controls", choices.element, guard.element, button);
  const element = el("div.act-body", {}, el("form.act-choose", { onsubmit: start }, fields, error, result.element),
    hint, verdict.element, planBlock, kubectlBlock);

  /** @type {Feed} */
  let feed;
  /** @type {Plan | null} */
  let plan = null;
  /** @type {AbortController | null} */
  let planning = null;
  let plannedRequest = "", plannedChoice = "", observed = "", dismissedVerdict = "", starting = false, timer = 0;

  const latestOperation = () => latestOf(act, feed.operations);

  /** @param {Feed} next */
  function show(next) {
    feed = next;
    choices.show(feed);
    // The plan depends on the observed state, so it is requested again whenever that changes.
    const state = JSON.stringify([
      feed.clusters.map((cluster) => [
        cluster.name, cluster.state, cluster.rec?.state, cluster.rec?.nodes, cluster.connected, cluster.route?.service,
        cluster.federated, cluster.faults, cluster.faultKinds,
      ]),
      feed.operations.map(({ id, status }) => [id, status]), feed.stop]);
    if (state === observed) return render();
    observed = state;
    replan();
  }

  function onChoice() {
    showError(null);
    guard.clear();
    dismissedVerdict = latestOperation()?.id ?? "";
    choices.show(feed);
    replan();
  }

  /** Shows the plan. The steps replace it while an operation runs, and after one that cannot be repeated. */
  function render() {
    const latest = latestOperation(), request = choices.request();
    const refused = plan?.allowed === false && !plan.confirm;
    const done = refused && feed.stop === null && latest?.status === "succeeded" && isAbout(latest, request);
    const shown = latest?.status === "running" || isTold(latest) || done ? latest : null;
    // The story bar reports on a story that is playing or that ended early.
    const inStoryBar = latest?.kind === "story" && (isTold(latest) || latest.undo);
    // A result from another cluster would look like the result of this button.
    const isRelevant = latest !== null && !inStoryBar && (shown !== null || isInClusters(latest, request));
    result.show(isRelevant ? latest : null, feed.operations, isRelevant && request !== null && !isAbout(latest, request));
    // A rehearsal's checklist takes the plan's place until the user changes a choice.
    verdict.show(latest?.id === dismissedVerdict ? null : latest);

    hint.hidden = request !== null || shown !== null;
    setSentence(hint, choices.hint?.() ?? "");
    planBlock.hidden = !hint.hidden || !verdict.element.hidden;
    kubectlBlock.hidden = planBlock.hidden || lines.children.length === 0 || (refused && shown === null);
    // The previous choice's plan keeps its space until the new one arrives, so that the panel does not jump, but it cannot be read.
    const isOutdated = JSON.stringify(request) !== plannedChoice;
    for (const part of [reasons, effects, lines]) part.toggleAttribute("data-outdated", isOutdated);
    setText(title, shown ? stepsTitle(shown) : planTitle(isOutdated, refused));
    steps.hidden = shown === null;
    effects.hidden = shown !== null;
    reasons.hidden = shown !== null || reasons.children.length === 0;
    if (shown) showSteps(steps, briefSteps(shown.steps));
    setSentence(label, choices.label());
    button.disabled = starting || plan?.allowed !== true;
  }

  function replan() {
    // The old plan stays valid for the same request: disabling the button on every change in the feed would swallow clicks.
    // The server refuses whatever has become impossible in the meantime.
    if (JSON.stringify(confirmedRequest()) !== plannedRequest) plan = null;
    render();
    planning?.abort();
    clearTimeout(timer);
    timer = setTimeout(requestPlan, DEBOUNCE_MS);
  }

  async function requestPlan() {
    const request = confirmedRequest();
    if (request === null) return showPlan({ allowed: false });
    const { signal } = (planning = new AbortController());
    const response = await planOperation(request, signal);
    if (signal.aborted) return;
    if (response.status === 401) return onSignedOut();
    plannedRequest = JSON.stringify(request);
    showPlan(response.ok ? response.body : { allowed: false, reasons: [response.sentence] });
  }

  /** @param {Plan} next */
  function showPlan(next) {
    plan = next;
    plannedChoice = JSON.stringify(choices.request());
    const possible = plan.allowed || Boolean(plan.confirm);
    const unchecked = (plan.unknownRights ?? []).map((why) => `Permissions could not be checked: ${why}`);
    const listItem = (/** @type {string} */ text) => el(next.warnings?.includes(text) ? "li.plan-warning" : "li", {}, ...sentence(text));
    guard.show(plan.confirm ?? null, plan.risk ?? "");
    reasons.replaceChildren(...(possible ? [] : plan.reasons ?? []).map(listItem));
    effects.replaceChildren(...(possible ? [...(plan.willHappen ?? []), ...unchecked] : []).map(listItem));
    // A story's plan has one numbered line for each act, followed by notes.
    if (act === "story") for (const note of Array.from(effects.children).slice(ACTS)) note.classList.add("plan-note");
    showCopyLines(lines, plan.kubectl ?? [], "the kubectl equivalent");
    render();
  }

  /** @param {SubmitEvent} event */
  async function start(event) {
    event.preventDefault();
    const request = confirmedRequest();
    if (button.disabled || request === null) return;
    starting = true;
    render();
    showError(null);
    const response = await startOperation(request);
    starting = false;
    if (response.status === 401) return onSignedOut();
    if (response.ok) guard.clear();
    else if (response.status === 0) showError(`${response.sentence} If the operation did start, its result will appear here.`);
    else showError(`Not started. ${response.sentence}`);
    plannedRequest = "";
    replan();
  }

  function confirmedRequest() {
    const request = choices.request();
    return request !== null && guard.typed() ? { ...request, confirm: guard.typed() } : request;
  }

  /** @param {string | null} text */
  function showError(text) {
    setSentence(error, text);
    error.hidden = !text;
  }

  return { element, show, request: choices.request };
}

/** @param {boolean} isOutdated @param {boolean} refused */
function planTitle(isOutdated, refused) {
  if (isOutdated) return "Planning …";
  return refused ? "Not possible now" : "What will happen";
}

/** @param {import("./types.js").Operation} operation */
function stepsTitle({ status, steps }) {
  const over = steps.filter((step) => step.status === "succeeded" || step.status === "skipped").length;
  return status === "succeeded" ? "What happened" : `Steps: ${over} of ${steps.length} done`;
}
