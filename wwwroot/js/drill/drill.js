// @ts-check
// The entry point of /drill: the symptom, the clock, checks, hints and findings while a drill runs, and then its debrief.
import { createFindingForm } from "../console/guide/finding-form.js";
import { setPress } from "../console/common/buttons.js";
import { createSelect } from "../console/common/form-fields.js";
import { kubectlSetupParts } from "../console/common/kubectl-setup.js";
import { getDrill, getFindings, giveUp, startOperation, takeHint } from "../shared/api.js";
import { createDiagram } from "../shared/diagram.js";
import { el, keyed, sentence, setNotice, setSentence, setText } from "../shared/dom.js";
import { clockOf } from "../shared/format.js";
import { subscribe } from "../shared/live.js";
import { rooted } from "../shared/root.js";
import { pollWhileVisible } from "../shared/visible-poll.js";
import { conditionLists } from "./conditions.js";
import { commandList, debriefParts } from "./debrief.js";
import { leadOf } from "./drill-words.js";
import { showEarlierDebrief, showEarlierDrills } from "./earlier-drills.js";
import { findOwn, rememberFinding, verdictParts } from "./verdict.js";

/** @import { Call, Drill, Round } from "../../../tests/checks/types/api.js" */

const POLL_MS = 500;

/** @param {string} id */
const part = (id) => /** @type {HTMLElement} */ (document.getElementById(id));
const diagram = createDiagram(part("diagram")), finding = createFindingForm(rememberFinding), incident = createSelect("Drill");
const startButton = el("button.button", { type: "button" }), resetButton = el("button.button", { type: "button" }, "Reset the lab");
/** @type {Drill | null} */
let drill = null;
/** @type {ReturnType<typeof subscribe> | null} */
let live = null;
/** @type {Round | null} */
let round = null;
let isLost = false, isStale = false, isActing = false;
/** The state of the last drill for which the earlier ones were listed. */
let listedAt = "";
/** What each part was last drawn from. */
const drawn = new Map();

part("finding").append(finding.element);
part("start").append(incident.element, startButton, resetButton);
part("kubeconfig").append(...kubectlSetupParts(part("kubeconfig").dataset.setup));
setPress(startButton, () => act(() => startOperation({ kind: "drill", incident: parseInt(incident.value(), 10) || null })));
setPress(resetButton, () => act(() => startOperation({ kind: "reset" })));
setPress(part("hint"), () => act(takeHint));
setPress(part("give-up"), () => {
  if (window.confirm("Give up? This shows the solution and restores the lab.")) void act(giveUp);
});

live = subscribe({
  onSnapshot: show,
  onChange: show,
  onStatus(status) {
    isStale = status.link === "stale";
    show();
  },
});
const earlier = new URLSearchParams(location.search).get("debrief");
if (earlier === null) {
  pollWhileVisible(document.body, poll, POLL_MS);
} else {
  void showEarlierDebrief(earlier, { headline: part("headline"), lead: part("lead"), debrief: part("debrief") });
  void showEarlierDrills(part("earlier"));
}

async function poll() {
  const isHidden = live?.feed.hiddenMode;
  const [response, findings] = await Promise.all([getDrill(), isHidden ? getFindings() : null]);
  isLost = !response.ok;
  if (response.ok) {
    // A refusal is about the state that the drill was in.
    if (response.body.status !== drill?.status) setNotice(part("error"), "");
    drill = response.body;
  }
  if (findings === null) round = null;
  else if (findings.ok) round = findings.body;
  show();
  if (drill !== null) await listEarlierDrills(drill);
}

/** The list changes only with the last drill, so it is not polled. @param {Drill} last */
async function listEarlierDrills({ id, status, restoring, debrief }) {
  const state = JSON.stringify([id, status, restoring, debrief?.outcome]);
  if (state !== listedAt && await showEarlierDrills(part("earlier"))) listedAt = state;
}

/** Ignores further presses until the page shows what this one has done. @param {() => Call<unknown>} send */
async function act(send) {
  if (isActing) return;
  isActing = true;
  try {
    const response = await send();
    setNotice(part("error"), response.ok ? "" : response.sentence);
    await poll();
  } finally {
    isActing = false;
  }
}

function show() {
  if (drill === null || live === null) return;
  const feed = live.feed, isRunning = drill.status === "running", isPreparing = drill.status === "preparing";
  const isOpen = isRunning || (feed.hiddenMode && !isPreparing && !drill.restoring);
  const [headline, lead] = leadOf(drill, feed.hiddenMode, document.body.dataset.role === "team");
  setSentence(part("headline"), headline);
  setSentence(part("lead"), isLost ? "DemoApp does not respond. A drill resumes when it is back." : lead);
  setText(part("clock"), isRunning ? clockOf(drill.seconds) : "");
  keyed(part("shops"), feed.clusters.map(({ name }) => name),
    (name) => el("a", { href: rooted(`/sites/${encodeURIComponent(name)}`), target: "_blank" }, `Shop in ${name}`));

  // Watching the incident being caused would give it away.
  part("diagram").hidden = part("side").hidden = !isOpen;
  part("finding").hidden = !isOpen || Boolean(round?.answer);
  if (isOpen && feed.sequence !== null) {
    diagram.update(feed, live.now(), { stale: isStale, concealed: true });
    finding.show(feed);
  }

  const { conditions, debrief } = drill;
  part("checks").hidden = conditions.length === 0;
  draw("conditions", conditions, () => conditionLists(conditions));
  showVerdict(drill);

  part("help").hidden = !isRunning;
  part("hint").hidden = drill.hintsLeft === 0;
  setText(part("hint"), drill.hintsLeft === 1 ? "Show the last hint: the fix" : `Show a hint (${drill.hintsLeft} left)`);
  // The last hint changes with the clusters, so its content is its key.
  const hints = new Map(drill.hints.map((hint) => [JSON.stringify(hint), hint]));
  keyed(part("hints"), [...hints.keys()],
    (key) => el("li", {}, el("p", {}, ...sentence(hints.get(key)?.text)), commandList(hints.get(key)?.commands ?? [])));

  part("debrief").hidden = debrief === null;
  draw("debrief", debrief, () => (debrief ? debriefParts(debrief) : []));
  showNext(drill, isRunning || isPreparing);
}

/**
 * Rebuilds a part only if its data has changed, so that a selection survives.
 * @param {string} id @param {unknown} data @param {() => HTMLElement[]} build
 */
function draw(id, data, build) {
  const json = JSON.stringify(data);
  if (drawn.get(id) !== json) part(id).replaceChildren(...build());
  drawn.set(id, json);
}

/** A debrief has the cause itself, so only a revealed round adds the answer. @param {Drill} current */
function showVerdict({ id, status, debrief }) {
  const isRevealed = Boolean(round?.answer) && status !== "preparing" && !(debrief && round?.id === id);
  const own = round?.open ? undefined : findOwn((isRevealed ? round : debrief)?.findings ?? []);
  const answer = isRevealed ? round?.answer ?? null : null;
  const wasHidden = part("verdict").hidden;
  part("verdict").hidden = !own && !answer;
  draw("verdict", [own, answer], () => verdictParts(own, answer));
  // A phone is usually scrolled down to the form.
  if (wasHidden && own) window.scrollTo(0, 0);
}

/** @param {Drill} current @param {boolean} isBusy */
function showNext({ available, incidents, restoring, needsReset, debrief }, isBusy) {
  part("next").hidden = isBusy || !available;
  startButton.disabled = restoring;
  setText(startButton, debrief ? "Next" : "Start a drill");
  resetButton.hidden = !needsReset;
  const titles = incidents.map(({ number, title, bestSeconds }) =>
    `${number}. ${title}${bestSeconds === null ? "" : ` (best ${clockOf(bestSeconds)})`}`);
  incident.show(["The next unsolved one", ...titles], incident.value());
}
