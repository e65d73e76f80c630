// One act: choose, read what will happen, press. Nothing is painted from the answer: the feed shows what came of it.
import { el, sentence, setSentence, setText } from "../shared/dom.js";
import { planOperation, startOperation } from "../shared/api.js";
import { controls } from "./connection.js";
import { showCopyLines } from "./copy-line.js";
import { showSteps } from "./operations.js";
import { createForm } from "./act-forms.js";
import { createGuard } from "./act-guard.js";
import { createResultLine } from "./result-line.js";
import { latestOf, operationTitle } from "./results.js";
import { KINDS, unknownRights } from "../shared/acts.js";
import { isTold } from "../shared/story.js";
import { createVerdict } from "./story-verdict.js";

const SETTLE_MS = 150, ACTS = 6;

/** act: its id. onSignedOut: the application no longer knows this presenter. */
export function createActPanel(act, { onSignedOut }) {
  const guard = createGuard(act, () => replan(true));
  const label = el("span"), button = el("button.button", { type: "submit", disabled: true }, label);
  const error = el("p.act-error", { role: "alert", hidden: true });
  const result = createResultLine({ onSignedOut }), verdict = createVerdict();
  const planTitle = el("h3", {}, "What will happen");
  const reasons = el("ul.plan-reasons", { hidden: true });
  const happenings = el("ol.plan-list");
  const steps = el("ol.steps", { hidden: true });
  const lines = el("div.copy-lines");
  const choose = createForm(act, () => replan(true));
  const form = el("form.act-choose", { onsubmit: press }, controls("div.act-controls", choose.element, guard.element, button), error, result.element);
  const element = el("div.act-body", {}, form,
    el("div.act-plan", {}, planTitle, reasons, happenings, steps),
    el("div.act-kubectl", { hidden: true }, el("h3", {}, "The same with kubectl"), lines), verdict.element);
  const silent = choose.label() === null;
  button.hidden = planTitle.parentElement.hidden = silent;
  element.classList.toggle("is-silent", silent);

  let feed = null, fingerprint = "", pressed = false, plan = null, planned = null, timer = 0, asking = null;

  function showFeed(next) {
    feed = next;
    choose.show(feed);
    render();
    // What may be done depends on what is seen, so the plan is asked for again whenever that changes.
    const print = JSON.stringify([
      feed.clusters.map((cluster) => [cluster.name, cluster.state, cluster.rec?.state, cluster.connected, cluster.route?.service, cluster.federated]),
      feed.operations.map((operation) => [operation.id, operation.status]), feed.stop]);
    if (print !== fingerprint) {
      fingerprint = print;
      replan(false);
    }
  }

  /** The plan of what is chosen; in its place the steps of what runs, or of what has just been done and needs no second time. */
  function render() {
    const latest = latestOf(KINDS[act], feed.operations);
    const refused = plan?.allowed === false && typeof plan.confirm !== "string";
    const done = refused && feed.stop === null && latest?.status === "succeeded" && isAbout(latest, choose.request());
    const told = latest?.status === "running" || isTold(latest) || done ? latest : null;
    // What a story has left is said above the acts.
    result.show(latest?.kind === "story" && (isTold(latest) || latest.undo) ? null : latest, feed.operations);
    verdict.show(latest);
    setText(planTitle, told ? (done ? "What happened" : operationTitle(told, true)) : refused ? "Not possible now" : "What will happen");
    steps.hidden = told === null;
    happenings.hidden = told !== null;
    reasons.hidden = told !== null || reasons.children.length === 0;
    if (told) showSteps(steps, told.steps ?? []);
    setSentence(label, choose.label());
    button.disabled = pressed || plan?.allowed !== true;
  }

  function replan(byHand) {
    if (silent) return;
    if (byHand) say(null);
    if (byHand && feed) choose.show(feed);
    // The plan of the same request stands until the next one comes: a button that went out with every change that is seen would swallow a
    // press on stage. What has become impossible meanwhile, the application refuses with a reason.
    if (JSON.stringify(wanted()) !== planned) plan = null;
    if (feed) render();
    clearTimeout(timer);
    timer = setTimeout(ask, SETTLE_MS);
  }

  async function ask() {
    asking?.abort();
    asking = null;
    const request = wanted();
    if (request === null) return show({ allowed: false, reasons: [choose.hint()] });
    const mine = (asking = new AbortController());
    const answer = await planOperation(request, mine.signal);
    if (mine !== asking || answer.aborted) return;
    if (answer.status === 401) return onSignedOut();
    planned = JSON.stringify(request);
    show(answer.ok ? answer.body : { allowed: false, reasons: [answer.sentence] });
  }

  function show(next) {
    plan = next;
    const last = typeof plan.confirm === "string";
    guard.show(last ? plan.confirm : null, feed?.clusters.find((cluster) => cluster.name === plan.confirm)?.rec?.state);
    // Asking for the name says it all; the same reason in a list beside it would only shout.
    reasons.replaceChildren(...(plan.allowed || last ? [] : plan.reasons ?? []).map(line));
    // Of what cannot be started nothing will happen.
    happenings.replaceChildren(...(plan.allowed || last ? [...(plan.willHappen ?? []), ...unknownRights(plan)] : []).map(line));
    // Beyond the acts of the story it is about the whole of it.
    if (act === "story") for (const rest of Array.from(happenings.children).slice(ACTS)) rest.classList.add("plan-rest");
    showCopyLines(lines, plan.kubectl ?? [], "a kubectl line of this act");
    lines.parentElement.hidden = (plan.kubectl ?? []).length === 0;
    render();
  }

  async function press(event) {
    event.preventDefault();
    const request = wanted();
    if (button.disabled || request === null) return;
    pressed = true;
    render();
    say(null);
    const answer = await startOperation(request);
    pressed = false;
    if (answer.status === 401) return onSignedOut();
    if (answer.ok) guard.clear();
    else say(`Not started. ${answer.sentence}`);
    planned = null;
    replan(false);
  }

  /** What the choices ask for, with the name typed for it; null while something is missing. */
  function wanted() {
    const request = choose.request();
    return request !== null && guard.typed() && ["break", "killPods", "story"].includes(request.kind) ? { ...request, confirm: guard.typed() } : request;
  }

  function say(text) {
    setSentence(error, text);
    error.hidden = !text;
  }

  return { element, show: showFeed };
}

function line(text) {
  return el("li", {}, ...sentence(text));
}

function isAbout(operation, request) {
  const names = [request?.cluster ?? request?.clusters ?? []].flat();
  return names.every((name) => operation.clusters.includes(name));
}
