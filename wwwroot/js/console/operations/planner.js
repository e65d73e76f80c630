// @ts-check
// Keeps the plan of a panel's request up to date, and starts the operation.
import { planOperation, startOperation } from "../../shared/api.js";
import { el, sentence, setNotice } from "../../shared/dom.js";
import { createGuard } from "./act-guard.js";

/** @import { Call, Feed, OperationRequest, Plan } from "../../../../tests/checks/types/api.js" */

const DEBOUNCE_MS = 150;

/**
 * @param {string} name Tells the panel's fields from those of other panels.
 * @param {{ request: () => OperationRequest | null, onPlan: (plan: Partial<Plan>) => void, render: () => void }} panel
 */
export function createPlanner(name, { request, onPlan, render }) {
  const guard = createGuard(name, replan), error = el("p.act-error", { role: "alert", hidden: true });
  const reasons = el("ul.plan-reasons"), effects = el("ol.plan-list");
  /** @type {Partial<Plan> | null} */
  let plan = null;
  /** @type {AbortController | null} */
  let planning = null;
  let plannedRequest = "", plannedChoice = "", observed = "", starting = false, timer = 0;

  /** The plan depends on the observed state, so it is requested again whenever that changes. @param {Feed} feed */
  function observe(feed) {
    const state = JSON.stringify([
      feed.clusters.map((cluster) => [
        cluster.name, cluster.diagnosis.phase, cluster.database.status, cluster.rec?.state, cluster.rec?.nodes,
        cluster.connected, cluster.stale?.length, cluster.route?.service,
        cluster.federated?.map(({ address, status }) => [address, status]), cluster.faults, cluster.faultKinds,
      ]),
      feed.operations.map(({ id, status }) => [id, status]), feed.stop]);
    if (state === observed) return render();
    observed = state;
    replan();
  }

  function onChoice() {
    setNotice(error, null);
    guard.clear();
    replan();
  }

  /** Drops the plan. A panel gets no feed while it is out of view, so its plan is outdated when it returns. */
  function forget() {
    planning?.abort();
    clearTimeout(timer);
    plan = null;
    plannedRequest = observed = "";
    guard.clear();
    guard.show(null, "");
    for (const list of [reasons, effects]) list.replaceChildren();
  }

  function replan() {
    // The old plan stays valid for the same request: disabling the button on every change in the feed would swallow clicks.
    // The server refuses whatever has become impossible in the meantime.
    if (JSON.stringify(confirmed(request())) !== plannedRequest) plan = null;
    render();
    planning?.abort();
    clearTimeout(timer);
    timer = setTimeout(requestPlan, DEBOUNCE_MS);
  }

  async function requestPlan() {
    const body = confirmed(request());
    if (body === null) return showPlan({ allowed: false });
    const { signal } = (planning = new AbortController());
    const response = await planOperation(body, signal);
    if (!signal.aborted) showResponse(body, response);
  }

  /** @param {OperationRequest} body @param {Awaited<Call<Plan>>} response */
  function showResponse(body, response) {
    plannedRequest = JSON.stringify(body);
    showPlan(response.ok ? response.body : { allowed: false, reasons: [response.sentence] });
  }

  /** @param {Partial<Plan>} next */
  function showPlan(next) {
    plan = next;
    plannedChoice = JSON.stringify(request());
    const possible = plan.allowed || Boolean(plan.confirm);
    const unchecked = (plan.unknownRights ?? []).map((why) => `Permissions could not be checked: ${why}`);
    const listItem = (/** @type {string} */ text) => el(next.warnings?.includes(text) ? "li.plan-warning" : "li", {}, ...sentence(text));
    guard.show(plan.confirm ?? null, plan.risk ?? "");
    reasons.replaceChildren(...(possible ? [] : plan.reasons ?? []).map(listItem));
    effects.replaceChildren(...(possible ? [...(plan.willHappen ?? []), ...unchecked] : []).map(listItem));
    onPlan(plan);
    render();
  }

  /** Returns the operation, or null if it did not start. @param {OperationRequest | null} body */
  async function start(body) {
    if (!canStart() || body === null) return null;
    starting = true;
    render();
    setNotice(error, null);
    const response = await startOperation(confirmed(body));
    starting = false;
    if (response.ok) guard.clear();
    else if (response.status === 0) setNotice(error, `${response.sentence} If the operation did start, its result will appear here.`);
    else setNotice(error, `Not started. ${response.sentence}`);
    plannedRequest = "";
    replan();
    return response.ok ? response.body : null;
  }

  function canStart() {
    return !starting && plan?.allowed === true;
  }

  /** @template {OperationRequest | null} T @param {T} body */
  function confirmed(body) {
    return body !== null && guard.typed() ? { ...body, confirm: guard.typed() } : body;
  }

  return {
    guard: guard.element, error, reasons, effects, observe, onChoice, forget, showResponse, start, canStart,
    isRefused: () => plan?.allowed === false && !plan.confirm,
    needsConfirmation: () => plan?.allowed === false && Boolean(plan.confirm),
    /** Returns whether the lists still show the plan of an earlier choice. */
    isOutdated: () => JSON.stringify(request()) !== plannedChoice,
  };
}
