// @ts-check
// The stage while the cause is hidden: the symptom, how many teams have answered, and the answer once the presenter presses A.
import { VERDICT_SYMBOLS, answeredWords, tallyOf } from "../drill/drill-words.js";
import { verdictBadge } from "../drill/verdict.js";
import { getDrill, getFindings, revealAnswer } from "../shared/api.js";
import { el, loadStyle, sentence } from "../shared/dom.js";
import { clockOf } from "../shared/format.js";
import { isLetter } from "../shared/keys.js";
import { asset } from "../shared/root.js";

/** @import { Drill, Feed, Round } from "../../../tests/checks/types/api.js" */

const POLL_MS = 1000;

/** @param {HTMLElement} diagram It stays empty while an incident is being caused, and the answer covers it. */
export function createStageDrill(diagram) {
  const panel = el("section.stage-answer", { "aria-label": "The answer", hidden: true });
  /** @type {Drill | null} */
  let drill = null;
  /** @type {Round | null} */
  let round = null;
  let polledAt = -Infinity, wasHidden = false, notice = "";

  document.addEventListener("keydown", (event) => {
    if (!wasHidden || event.ctrlKey || event.metaKey || event.altKey || event.repeat) return;
    const isA = isLetter(event, "a");
    if (isA && panel.hidden) void reveal();
    else if (isA || event.key === "Escape") panel.hidden = true;
  });

  async function reveal() {
    const response = await revealAnswer();
    if (response.ok) notice = "";
    else if (response.status === 401) notice = "Sign in at /admin to reveal the answer.";
    else notice = response.sentence;
    if (!response.ok) return;
    panel.replaceChildren(...answerParts(response.body));
    panel.hidden = false;
  }

  async function poll() {
    polledAt = performance.now();
    const [drills, findings] = await Promise.all([getDrill(), getFindings()]);
    if (drills.ok) drill = drills.body;
    if (!findings.ok) return;
    // The answer to an earlier incident must not stand over the next one.
    if (findings.body.id !== round?.id) [panel.hidden, notice] = [true, ""];
    round = findings.body;
  }

  return {
    /**
     * @param {Feed} feed
     * @returns {[string, string] | null} the headline and the caption; null unless the cause is hidden
     */
    show(feed) {
      if (feed.outage.phase === "Resetting") panel.hidden = true;
      if (!feed.hiddenMode) [drill, round] = [null, null];
      document.body.toggleAttribute("data-preparing", feed.hiddenMode && (drill === null || drill.status === "preparing"));
      if (!feed.hiddenMode) return null;
      if (!wasHidden) void loadStyle(asset("/css/stage-drill.css")).then(() => diagram.after(panel));
      wasHidden = true;
      if (performance.now() - polledAt > 0.8 * POLL_MS) void poll();

      const answered = notice || `${answeredWords(round?.teams ?? 0)}${round?.open ? " Key A reveals the answer." : ""}`;
      if (drill?.status === "preparing") return ["Drill", "Preparing the drill."];
      // The symptom is that of the start. The diagram shows the present, which the team's commands may have changed.
      if (drill?.status === "running") return [`Drill ${clockOf(drill.seconds)}`, `First alert: ${drill.symptom} ${answered}`];
      if (drill?.restoring) return [drill.status === "solved" ? "Solved" : "Drill over", "Restoring the lab. Key A shows the answer."];
      return ["Find the cause", answered];
    },
  };
}

/** @param {Round} round */
function answerParts({ answer, findings }) {
  const ranked = [...VERDICT_SYMBOLS.keys()].flatMap((verdict) => findings.filter((finding) => finding.verdict === verdict));
  const teams = ranked.map(({ team, verdict, text }) =>
    el("li", {}, verdictBadge(verdict), el("bdi", {}, team), el("bdi.soft", {}, text)));
  return [
    el("p", {}, el("b", {}, "The answer: "), ...sentence(answer)),
    el("h2", {}, tallyOf(findings)),
    el("ul.stage-teams", { data: { size: sizeOf(findings.length) } }, ...teams),
  ];
}

/** The fewer teams there are, the larger their verdicts. @param {number} teams */
function sizeOf(teams) {
  if (teams <= 4) return "large";
  return teams <= 14 ? "medium" : "small";
}
