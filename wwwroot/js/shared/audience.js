// The room in one line: how many there are, and what their last refresh got.
import { el, setText } from "./dom.js";
import { rooted } from "./root.js";

const EVERY_MS = 1000, PATIENCE_MS = 4000;

/** "3 attendees: 1 sees the shop · 2 see 500" */
export function audienceWords({ attendees, outcomes }) {
  if (attendees === 0) return "Nobody has refreshed the page yet.";
  return `${attendees} ${attendees === 1 ? "attendee" : "attendees"}: ${said(outcomes, ["sees", "see"])}`;
}

/** Of a record, which knows refreshes and not who made them: "3 refreshes in 5 s: 1 got the shop · 2 got 500" */
export function refreshWords(answers, seconds) {
  if (answers.length === 0) return `No refresh in ${seconds} s.`;
  const count = (outcome) => answers.filter((answer) => answer === outcome).length;
  const outcomes = { ok: count("Ok"), refused: count("Refused"), silent: count("Silent"), other: count("Other") };
  return `${answers.length} ${answers.length === 1 ? "refresh" : "refreshes"} in ${seconds} s: ${said(outcomes, ["got", "got"])}`;
}

function said({ ok, refused, silent, other }, [one, many]) {
  return [[ok, "the shop"], [refused, "500"], [silent, "504"], [other, "something else"]].filter(([count]) => count > 0)
    .map(([count, what]) => `${count} ${count === 1 ? one : many} ${what}`).join(" · ");
}

/** What the application knows of them, or null when it did not answer: the link's own words say that nothing comes. */
export async function askAudience(tiles = 0) {
  try {
    const response = await fetch(`${rooted("/api/v1/audience")}?tiles=${tiles}`, {
      cache: "no-store", headers: { Accept: "application/json" }, signal: AbortSignal.timeout(PATIENCE_MS),  // a dead network says nothing
    });
    return response.ok ? await response.json() : null;
  } catch {
    return null;
  }
}

/** Asks only while it is looked at. */
export function createAudienceLine() {
  const element = el("p.audience-line");
  setInterval(async () => {
    if (!element.isConnected || document.visibilityState !== "visible") return;
    const audience = await askAudience();
    element.classList.toggle("stale", audience === null);
    if (audience) setText(element, audienceWords(audience));
  }, EVERY_MS);
  return element;
}
