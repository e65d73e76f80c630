// @ts-check
// The lab's drills that have ended. Each links to its debrief, which /drill?debrief=ID shows in place of the last drill's.
import { drillWords } from "../console/guide/team-model.js";
import { getDebrief, getEndedDrills } from "../shared/api.js";
import { el, keyed, setText } from "../shared/dom.js";
import { rooted } from "../shared/root.js";
import { debriefParts } from "./debrief.js";

/** @param {HTMLElement} section @returns {Promise<boolean>} False if DemoApp did not send the list. */
export async function showEarlierDrills(section) {
  const response = await getEndedDrills();
  if (!response.ok) return false;
  const drills = response.body;
  section.hidden = drills.length === 0;
  const createItem = (/** @type {string} */ id) => el("li", {}, el("a", { href: rooted(`/drill?debrief=${encodeURIComponent(id)}`) }));
  keyed(/** @type {HTMLElement} */ (section.querySelector("ol")), drills.map(({ id }) => id), createItem)
    .forEach(({ node }, i) => setText(node.firstChild, drillWords(drills[i])));
  return true;
}

/** @param {string} id @param {Record<"headline" | "lead" | "debrief", HTMLElement>} hosts */
export async function showEarlierDebrief(id, { headline, lead, debrief }) {
  const response = await getDebrief(id), back = el("a", { href: rooted("/drill") }, "Back to the drills");
  if (!response.ok) {
    setText(headline, "No such debrief");
    lead.replaceChildren(`${response.sentence} `, back);
    return;
  }
  setText(headline, `Drill ${response.body.incident}: ${response.body.title}`);
  lead.replaceChildren("This is the debrief of a drill that has ended. ", back);
  debrief.replaceChildren(...debriefParts(response.body));
  debrief.hidden = false;
}
