// @ts-check
// The checks that solve a drill, each with its mark.
import { el } from "../shared/dom.js";

/** @import { Condition } from "../../../tests/checks/types/api.js" */

/** @param {Condition[]} conditions @returns {HTMLElement[]} a list for each cluster */
export function conditionLists(conditions) {
  const clusters = new Set(conditions.map(({ cluster }) => cluster));
  return [...clusters].map((name) => el("div", {},
    el("code", {}, name),
    el("ul.drill-conditions", {}, ...conditions.filter(({ cluster }) => cluster === name).map(item))));
}

/** @param {Condition} condition */
function item({ met, text }) {
  const [mark, label] = markOf(met);
  return el("li", { data: { met: String(met) } }, el("span", { role: "img", "aria-label": label }, mark), text);
}

/** @param {boolean | null} met */
function markOf(met) {
  if (met === null) return ["–", "Not checked:"];
  return met ? ["✓", "Met:"] : ["✗", "Not met:"];
}
