// @ts-check
// The entry point of /drill: the symptom, the clock, hints and findings while a drill runs, and then its debrief.
import { createFindingForm } from "../console/finding-form.js";
import { createSelect } from "../console/form-fields.js";
import { getDrill, giveUp, startOperation, takeHint } from "../shared/api.js";
import { createDiagram } from "../shared/diagram.js";
import { el, keyed, sentence, setSentence, setText } from "../shared/dom.js";
import { subscribe } from "../shared/live.js";
import { rooted } from "../shared/root.js";
import { pollWhileVisible } from "../shared/visible-poll.js";
import { commandList, debriefParts } from "./debrief.js";
import { clock, leadOf } from "./drill-words.js";

const POLL_MS = 500;

const part = (id) => /** @type {HTMLElement} */ (document.getElementById(id));
const diagram = createDiagram(part("diagram")), finding = createFindingForm(), incident = createSelect("Incident");
const startButton = el("button.button", { type: "submit" });
const resetButton = el("button.button", { type: "button", onclick: () => void act(startOperation({ kind: "reset" })) }, "Reset the lab");
/** @type {import("./drill-words.js").Drill | null} */
let drill = null;
/** @type {ReturnType<typeof subscribe> | null} */
let live = null;
let isLost = false, isStale = false, shownDebrief = "";

part("finding").append(finding.element);
part("start").append(incident.element, startButton, resetButton);
const kubeconfig = part("kubeconfig").dataset.line;
if (kubeconfig) part("kubeconfig").append(el("p.soft", {}, "In your terminal:"), commandList([kubeconfig]));
part("start").addEventListener("submit", (event) => {
  event.preventDefault();
  void act(startOperation({ kind: "drill", incident: parseInt(incident.value(), 10) || null }));
});
part("hint").addEventListener("click", () => void act(takeHint()));
part("give-up").addEventListener("click", () => {
  if (window.confirm("Give up? This shows the solution and restores the lab.")) void act(giveUp());
});

live = subscribe({
  onSnapshot: show,
  onChange: show,
  onStatus(status) {
    isStale = status.link === "stale";
    show();
  },
});
pollWhileVisible(document.body, poll, POLL_MS);

async function poll() {
  const response = await getDrill();
  isLost = !response.ok;
  if (response.ok) drill = response.body;
  show();
}

/** @param {Promise<any>} request */
async function act(request) {
  const response = await request;
  part("error").hidden = response.ok;
  setSentence(part("error"), response.ok ? "" : response.sentence);
  await poll();
}

function show() {
  if (drill === null || live === null) return;
  const feed = /** @type {any} */ (live.feed), isRunning = drill.status === "running", isPreparing = drill.status === "preparing";
  const isOpen = isRunning || (feed.hiddenMode && !isPreparing && !drill.restoring);
  const [headline, lead] = leadOf(drill, feed.hiddenMode);
  setSentence(part("headline"), headline);
  setSentence(part("lead"), isLost ? "DemoApp does not respond. A drill resumes when it is back." : lead);
  setText(part("clock"), isRunning ? clock(drill.seconds) : "");
  keyed(part("shops"), feed.clusters.map(({ name }) => name),
    (name) => el("a", { href: rooted(`/sites/${encodeURIComponent(name)}`), target: "_blank" }, `Shop in ${name}`));

  // Watching the incident being caused would give it away.
  part("diagram").hidden = part("side").hidden = part("finding").hidden = !isOpen;
  if (isOpen && feed.sequence !== null) {
    diagram.update(feed, live.now(), { stale: isStale, concealed: true });
    finding.show(feed);
  }

  part("help").hidden = !isRunning;
  part("hint").hidden = drill.hintsLeft === 0;
  setText(part("hint"), drill.hintsLeft === 1 ? "Show the last hint: the fix" : `Show a hint (${drill.hintsLeft} left)`);
  const hints = new Map(drill.hints.map((hint, index) => [`${drill?.id}-${index}`, hint]));
  keyed(part("hints"), [...hints.keys()],
    (key) => el("li", {}, el("p", {}, ...sentence(hints.get(key)?.text)), commandList(hints.get(key)?.commands ?? [])));

  part("debrief").hidden = drill.debrief === null;
  const debrief = JSON.stringify(drill.debrief);
  if (drill.debrief && shownDebrief !== debrief) part("debrief").replaceChildren(...debriefParts(drill.debrief));
  shownDebrief = debrief;
  showNext(drill, isRunning || isPreparing);
}

/** @param {import("./drill-words.js").Drill} current @param {boolean} isBusy */
function showNext({ available, incidents, restoring, needsReset, debrief }, isBusy) {
  part("next").hidden = isBusy || !available;
  startButton.disabled = restoring;
  setText(startButton, debrief ? "Next" : "Start a drill");
  resetButton.hidden = !needsReset;
  const titles = incidents.map(({ number, title, bestSeconds }) =>
    `${number}. ${title}${bestSeconds === null ? "" : ` (best ${clock(bestSeconds)})`}`);
  incident.show(["The next unsolved one", ...titles], incident.value());
}
