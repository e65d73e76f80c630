// @ts-check
// Starts a cluster's next action. In the lab one click is enough. The plan comes first, in a dialog, if the clusters are real, if it has a
// warning, if a guard objects, or if a reset would cut something short.
import { planOperation, startOperation } from "../../shared/api.js";
import { el, setNotice, setText } from "../../shared/dom.js";
import { controls } from "../common/connection.js";
import { createPlanner } from "./planner.js";

/** @import { Action, Feed, OperationRequest } from "../../../../tests/checks/types/api.js" */

/** @param {{ onToggle: (isOpen: boolean) => void, warning?: string }} options With a `warning`, every action gets the dialog. */
export function createActionDialog({ onToggle, warning = "" }) {
  /** @type {OperationRequest | null} */
  let request = null;
  let isLab = false, isUnderWay = false, isBusy = false, isAbandoned = false;
  const planner = createPlanner("action", { request: () => request, onPlan() {}, render });
  const title = el("h2", { id: "action-title" }), confirm = el("button.button", { type: "submit" });
  const cancel = el("button.button-quiet", { type: "button", autofocus: true, onclick: () => dialog.close() }, "Cancel");
  const note = warning ? el("p", {}, el("strong", {}, warning)) : null;
  const form = el("form.act-body", { onsubmit }, title, note, planner.reasons, planner.effects, planner.guard, planner.error,
    el("div.dialog-buttons", {}, cancel, controls("div", confirm)));
  /** @type {HTMLDialogElement} */
  const dialog = el("dialog.action-dialog", { "aria-labelledby": "action-title", onclose }, form);

  function onclose() {
    dialog.remove();
    onToggle(false);
  }

  function render() {
    confirm.disabled = !planner.canStart();
    for (const list of [planner.reasons, planner.effects]) list.toggleAttribute("data-outdated", planner.isOutdated());
  }

  /** @param {SubmitEvent} event */
  async function onsubmit(event) {
    event.preventDefault();
    const operation = await planner.start(request);
    if (operation !== null) dialog.close();
  }

  /** @param {Action} action @returns {Promise<string | null>} */
  async function startOrAsk(action) {
    const chosen = await choose(action);
    const isReset = action.request.kind === "reset";
    const isHarmless = chosen.planned.ok && chosen.planned.body.allowed && !chosen.planned.body.warnings?.length;
    const isRoutine = isLab && !warning && !(isReset && isUnderWay) && isHarmless;
    const response = isRoutine ? await startOperation(chosen.request) : null;
    if (response?.ok) return response.body.id ?? null;
    if (isAbandoned) return null;
    ({ request } = chosen);
    setText(title, action.label);
    setText(confirm, isReset ? action.label : action.name);
    planner.forget();
    planner.showResponse(request, chosen.planned);
    planner.onChoice();
    if (response) setNotice(planner.error, response.sentence);
    document.body.append(dialog);
    dialog.showModal();
    onToggle(true);
    return null;
  }

  return {
    /** Returns the id of the operation if it has started without the dialog, and otherwise null. @param {Action} action */
    async start(action) {
      if (isBusy) return null;
      [isBusy, isAbandoned] = [true, false];
      return startOrAsk(action).finally(() => { isBusy = false; });
    },
    /** @param {Feed} feed */
    show(feed) {
      isLab = feed.mode === "lab";
      isUnderWay = Boolean(feed.outage.guide?.isUnderWay);
      if (dialog.open) planner.observe(feed);
    },
    /** An action that still waits for its plan opens no dialog after this, as when that request finds the session ended. */
    close() {
      isAbandoned = true;
      dialog.close();
    },
  };
}

/** Returns the action's fallback if only that is allowed, and otherwise its request, each with its plan. @param {Action} action */
async function choose({ request, fallback }) {
  const planned = await planOperation(request);
  if ((planned.ok && planned.body.allowed) || !fallback) return { request, planned };
  const second = await planOperation(fallback);
  return second.ok && second.body.allowed ? { request: fallback, planned: second } : { request, planned };
}
