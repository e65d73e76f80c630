// @ts-check
// Shows the broken cluster's database pods on the fail page, in the shapes of the stage, and what the shop is waiting for.
import { emptyHistory, historyOf } from "../shared/history.js";
import { isRecovering, podsOf } from "../shared/pods.js";
import { rooted } from "../shared/root.js";
import { causeOf } from "./failure-cause.js";

const list = /** @type {HTMLElement} */ (document.getElementById("pods"));
const note = /** @type {HTMLElement} */ (document.getElementById("pods-note"));
const cause = /** @type {HTMLElement} */ (document.getElementById("cause"));
let history = emptyHistory, isHistoryRequested = false;
/** @type {{ cluster: any, feed: any }} */
let latest;

/**
 * @param {any} cluster The cluster as the feed describes it.
 * @param {any} feed
 */
export function showCluster(cluster, feed) {
  list.closest(".pods")?.toggleAttribute("hidden", cluster.kubernetes === false);
  showPods(cluster);
  latest = { cluster, feed };
  // A page that opens during the recovery loads it then, so that it knows the cause at the moment when the pods are back.
  const needsHistory = cluster.needsRepair || (isRecovering(cluster) && cluster.database?.status === "Silent");
  if (needsHistory && !isHistoryRequested) void loadHistory();
  const text = causeOf(cluster.name, feed, history);
  if (cause.textContent !== text) cause.textContent = text;
}

/** Only the past tells a database that waits for a person from one that is about to return. A room of phones asks for it once each. */
async function loadHistory() {
  isHistoryRequested = true;
  try {
    const response = await fetch(rooted("/api/v1/timeline"), { cache: "no-store" });
    history = historyOf(await response.json(), 0);
    showCluster(latest.cluster, latest.feed);
  } catch {
    // The stored operations still tell of a break by the console.
  }
}

/** @param {any} cluster */
function showPods(cluster) {
  const { pods, ready, total, quorum } = podsOf(cluster);
  list.replaceChildren(...pods.map((pod) => {
    const item = element("li", pod.label);
    item.dataset.state = pod.state;
    item.title = pod.name;
    item.prepend(element("span", `${pod.name}: `, "visually-hidden"));
    return item;
  }));
  if (quorum === null) note.textContent = "DemoApp cannot see the pods right now.";
  else note.replaceChildren(element("b", `${ready} of ${total} ready`), " ", element("span", verdict(quorum, ready === total)));
}

/** @param {boolean} hasQuorum @param {boolean} areAllReady */
function verdict(hasQuorum, areAllReady) {
  if (!hasQuorum) return "no quorum";
  // This page is shown only while requests fail, so green pods need an explanation.
  return areAllReady ? "but requests still fail" : "quorum, but requests still fail";
}

/** @param {string} tag @param {string} textContent */
function element(tag, textContent, className = "") {
  return Object.assign(document.createElement(tag), { textContent, className });
}
