// @ts-check
// Draws on the fail page. The server words everything (FailurePage.cshtml, FailPages.cs), and has rendered the first state.
import { morph } from "./morph.js";
import { setText } from "../shared/dom/text.js";
import { rooted } from "../shared/root.js";

/** @import { Cluster } from "../../../tests/checks/types/api.js" */

/** These parts tell of one request, so they change together. */
const REQUEST_PARTS = ["route", "verdict", "your-request", "trace", "time"];

/** @param {string} id */
const byId = (id) => /** @type {HTMLElement} */ (document.getElementById(id));
/** Ages count on the server's clock, because the attendee's may be wrong. */
let serverOffset = 0;

/** Returns null unless it is the page of an outage. @param {Document | null} page @returns {import("./failure-machine.js").Facts | null} */
export function readFailure(page) {
  const { status, endpoints, database } = page?.getElementById("your-request")?.dataset ?? {};
  if (!status) return null;
  const rejects = status === "500" && database ? database === "Failing" : null;
  return { status: Number(status), hasEndpoint: endpoints ? endpoints !== "0" : null, rejects };
}

/** @param {Document} page The fail page of a later request. */
export function showFailure(page) {
  const isNewStatus = setText(/** @type {Element} */ (document.querySelector("title")), page.title);
  if (isNewStatus) scrollTo(0, 0);
  document.body.dataset.kind = page.body.dataset.kind;
  for (const id of REQUEST_PARTS) morph(byId(id), page.getElementById(id) ?? byId(id));
  // A page that holds a form has a warning in the place of the promise.
  if (!document.getElementById("kept")) byId("return").dataset.promise = page.getElementById("return")?.dataset.promise ?? "";
  setServerTime(page.body.dataset.at ?? "");
}

/** Only this script can keep the promise to return. @param {import("./failure-machine.js").Phase} phase */
export function showPromise(phase) {
  if (phase === "resendable") setText(byId("return"), "Redis is back. Press the button above to resend your request.");
  else setText(byId("return"), byId("return").dataset.promise);
}

/** The page must not call the network fine while DemoApp does not respond. @param {string | null} title Null once it does again. */
export function showObstacle(title) {
  document.body.classList.toggle("cut-off", title !== null);
  setText(byId("obstacle"), title === null ? "" : `${title}. This page may be out of date.`);
}

/** @param {Cluster["failPage"]} status */
export function showStatus({ pods, ready, quorum, cause }) {
  const list = /** @type {Element} */ (byId("pods").cloneNode());
  for (const { name, state } of pods) {
    const item = Object.assign(document.createElement("li"), { title: `${name}: ${state}` });
    item.dataset.state = state;
    item.append(Object.assign(document.createElement("span"), { textContent: item.title, className: "visually-hidden" }));
    list.append(item);
  }
  morph(byId("pods"), list);
  showPodsNote(ready, quorum);
  setText(byId("cause"), cause);
  document.body.classList.remove("unheard");
}

/** One lost request names no obstacle yet, but the page can no longer call the network fine. */
export function showConnectionLost() {
  showPodsNote("", "Connection lost, retrying.");
  document.body.classList.add("unheard");
}

/** @param {string} ready @param {string} quorum */
function showPodsNote(ready, quorum) {
  setText(byId("pods-ready"), ready);
  setText(byId("pods-quorum"), quorum);
}

/** Links to one shop that is up. The link stays as long as its shop does. @param {string[]} serving */
export function showOtherShop(serving) {
  const host = byId("other-shop"), paths = serving.map((name) => rooted(`/sites/${name}`));
  if (paths.includes(host.querySelector("a")?.pathname ?? "")) return;
  if (serving.length === 0) return host.replaceChildren();
  const link = Object.assign(document.createElement("a"), { href: paths[0] });
  link.append("Meanwhile, shop on ", Object.assign(document.createElement("code"), { textContent: serving[0] }));
  host.replaceChildren(link);
}

/** @param {string} time */
export function setServerTime(time) {
  serverOffset = Date.parse(time) - performance.now();
}

/** @param {string} time */
export function setOutageStart(time) {
  Object.assign(byId("since"), { dateTime: time, title: time });
}

export function showAge() {
  const seconds = Math.floor((serverOffset + performance.now() - Date.parse(byId("since").getAttribute("datetime") ?? "")) / 1000);
  if (seconds < 1) setText(byId("since"), "a moment");
  else setText(byId("since"), seconds < 120 ? `${seconds} s` : `${Math.floor(seconds / 60)} min`);
}
