// @ts-check
// A team's drills that have ended. Each links to its debrief, which /drill?debrief=ID shows in place of the last drill's.
import { drillWords } from "../console/guide/team-model.js";
import { getDebrief } from "../shared/api.js";
import { el, keyed, setText } from "../shared/dom.js";
import { rooted } from "../shared/root.js";
import { debriefParts } from "./debrief.js";

/** @import { Progress } from "../../../tests/checks/types/api.js" */

/** @param {HTMLElement} section @param {Progress["drills"]} drills */
export function showEarlierDrills(section, drills) {
  section.hidden = drills.length === 0;
  const createItem = (/** @type {string} */ id) => el("li", {}, el("a", { href: rooted(`/drill?debrief=${encodeURIComponent(id)}`) }));
  keyed(/** @type {HTMLElement} */ (section.querySelector("ol")), drills.map(({ id }) => id), createItem)
    .forEach(({ node }, i) => setText(node.firstChild, drillWords(drills[i])));
}

/** @param {string} id @param {Record<"headline" | "lead" | "debrief", HTMLElement>} hosts */
export async function showEarlierDebrief(id, { headline, lead, debrief }) {
  const response = await getDebrief(id), back = el("a", { href: rooted("/drill") }, "Back to the drills");
  if (!response.ok) {
    setText(headline, "No such debrief");
    lead.replaceChildren(`${response.sentence} `, back);
    return;
  }
  setText(headline, `Incident ${response.body.incident}: ${response.body.title}`);
  lead.replaceChildren("This is the debrief of a drill that has ended. ", back);
  debrief.replaceChildren(...debriefParts(response.body));
  debrief.hidden = false;
}
