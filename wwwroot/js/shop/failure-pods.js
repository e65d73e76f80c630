// @ts-check
// Shows the broken cluster's database pods on the fail page, in the shapes of the stage, and what the shop is waiting for.
import { causeOf } from "./failure-cause.js";

const list = /** @type {HTMLElement} */ (document.getElementById("pods"));
const note = /** @type {HTMLElement} */ (document.getElementById("pods-note"));
const cause = /** @type {HTMLElement} */ (document.getElementById("cause"));

/**
 * @param {any} cluster The cluster as the feed describes it.
 * @param {any} feed
 */
export function showCluster(cluster, feed) {
  showPods(cluster);
  const text = causeOf(cluster.name, feed);
  if (cause.textContent !== text) cause.textContent = text;
}

/** @param {any} cluster */
function showPods(cluster) {
  const { pods, ready, total, quorum } = cluster.diagnosis.nodes;
  list.replaceChildren(...pods.map((pod) => {
    const item = element("li", pod.state);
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
