// @ts-check
// Chooses the running order. The field stands before the talk and beside its clock, and the browser keeps the choice for both.
import { getPreference, setPreference } from "../../shared/preferences.js";
import { createSelect } from "../common/form-fields.js";

const LENGTH = "talk-minutes", USUAL_MINUTES = "12";

export function createOrderField() {
  /** @type {Partial<import("./cues.js").Notes>} */
  const { orders = [] } = JSON.parse(document.getElementById("guide")?.dataset.notes ?? "{}");
  const lengths = orders.map(({ minutes }) => String(minutes));
  const field = createSelect("Running order", () => setPreference(LENGTH, field.value()));
  return {
    element: field.element,
    show: () => field.show(lengths, getPreference(LENGTH) ?? USUAL_MINUTES, (minutes) => `${minutes} minutes`),
    chosen: () => orders[field.list.selectedIndex],
  };
}
