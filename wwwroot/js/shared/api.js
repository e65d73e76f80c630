// What the console asks of the application by HTTP. Failures come back as a sentence, never as an exception.
import { rooted } from "./root.js";

/** @import { Call, Drill, Finding, FindingReceipt, GetJson, Lessons, Me, Operation } from "../../../tests/checks/types/api.js" */
/** @import { OperationRequest, Plan, Refresh, Report, Round, SetupReport, StopAnswer, Story } from "../../../tests/checks/types/api.js" */

let notifyUnauthorized = () => {};

/**
 * Sets the page's one handler for an ended session. It runs on every 401, before the caller gets that response.
 * @param {() => void} handler
 */
export function onUnauthorized(handler) {
  notifyUnauthorized = handler;
}

/** Returns the body, or null if the request failed. The page's header already reports a lost connection. @type {GetJson} */
export async function getJson(path, signal) {
  const answer = await call(path, { signal });
  return answer.ok ? answer.body : null;
}

/** { presenter: boolean }, or null when the application did not answer. @returns {Promise<Me | null>} */
export function whoAmI() {
  return getJson("/api/v1/me");
}

/**
 * The OpenAPI document does not describe its endpoint.
 * @typedef {{ address: string, startWith: string[], advice?: string | null, link?: string | null }} Invitation
 */

/**
 * Returns the shop's address and the settings that phones still need, or null. `toForm` asks for the form for findings.
 * @returns {Promise<Invitation | null>}
 */
export function getInvitation(toForm = false) {
  return getJson(`/stage/invitation${toForm ? "?form" : ""}`);
}

/**
 * The plan of an operation: { ok, body: plan } or { ok: false, status, sentence }.
 * @param {OperationRequest} request @param {AbortSignal} [signal] @returns {Call<Plan>}
 */
export function planOperation(request, signal) {
  return call("/api/v1/operations?validateOnly=true", { ...json(request), signal });
}

/** @param {OperationRequest} request @returns {Call<Operation>} */
export function startOperation(request) {
  return call("/api/v1/operations", json(request));
}

/** @returns {Call<Operation>} */
export function cancelOperation(id) {
  return call(`/api/v1/operations/${encodeURIComponent(id)}/cancel`, { method: "POST" });
}

/**
 * A press names the act or the slide that the page takes for the next one, so a page that lags cannot skip anything.
 * @param {Story} operation @param {import("./story.js").Command} command @returns {Call<Operation>}
 */
export function tellStory({ id, story }, command) {
  const path = `/api/v1/operations/${encodeURIComponent(id)}`;
  if (command === "next") return call(`${path}/next?act=${story.next}`, { method: "POST" });
  if (typeof command === "string") return call(`${path}/${command}`, { method: "POST" });
  if (command.slide === null) return call(`${path}/slides`, { method: "DELETE" });
  return call(`${path}/slides/${encodeURIComponent(command.slide)}`, { method: "POST" });
}

/** The plan of what takes an operation back. @returns {Call<Plan>} */
export function planUndo(id) {
  return call(`/api/v1/operations/${encodeURIComponent(id)}/undo?validateOnly=true`, { method: "POST" });
}

/** @returns {Call<Operation>} */
export function undoOperation(id) {
  return call(`/api/v1/operations/${encodeURIComponent(id)}/undo`, { method: "POST" });
}

/** @returns {Call<SetupReport>} */
export function checkSetup() {
  return call("/api/v1/check", { method: "POST" });
}

/** @returns {Call<StopAnswer>} */
export function stopEverything(reason) {
  return call("/api/v1/operations/stop", json({ reason: reason || null }));
}

/** @returns {Call<StopAnswer>} */
export function liftStop() {
  return call("/api/v1/operations/stop", { method: "DELETE" });
}

/** @param {Finding} finding @returns {Call<FindingReceipt>} */
export function submitFinding(finding) {
  return call("/api/v1/findings", json(finding));
}

/**
 * Only the shop gives the cookie that an answer needs, and a narrow console has not loaded it. HEAD counts no visit.
 * @param {string} question @param {string} answer @returns {Call<null>}
 */
export async function sendAnswer(question, answer) {
  await call("/", { method: "HEAD" });
  return call(`/api/v1/predictions/${encodeURIComponent(question)}`, json({ answer }));
}

/** @param {string} question @param {string} answer @returns {Call<import("../../../tests/checks/types/api.js").Desk>} */
export function sendDeskAnswer(question, answer) {
  return call(`/api/v1/desk/predictions/${encodeURIComponent(question)}`, json({ answer }));
}

/** Resolves when the slide's requests have ended. @param {string} slide @returns {ReturnType<typeof sendDeskAnswer>} */
export function sendDeskRequests(slide) {
  return call(`/api/v1/desk/slides/${encodeURIComponent(slide)}`, { method: "POST" });
}

/** Moves a team that has tried the ten clients on to the repair. The feed brings the new step. @returns {Call<unknown>} */
export function moveTeamOn() {
  return call("/api/v1/progress/next", { method: "POST" });
}

/** @returns {Call<Round>} */
export function getFindings() {
  return call("/api/v1/findings", {});
}

/** @returns {Call<Round>} */
export function revealAnswer() {
  return call("/api/v1/findings/reveal", { method: "POST" });
}

/** Without an id, it returns the report of the current run, or else of the last one. @returns {Call<Report>} */
export function getReport(id = "") {
  return call(id ? `/api/v1/reports/${id}` : "/api/v1/report", {});
}

/** @param {string} id @returns {Call<Lessons>} */
export function showLessonResult(id) {
  return call(`/api/v1/lessons/${id}/result`, { method: "POST" });
}

/** Ends the lesson that is playing, or closes its result. @returns {Call<Lessons>} */
export function closeLesson() {
  return call("/api/v1/lessons", { method: "DELETE" });
}

/** @returns {Call<Drill>} */
export function getDrill() {
  return call("/api/v1/drill", {});
}

/** @returns {Call<import("../../../tests/checks/types/api.js").Progress["drills"]>} */
export function getEndedDrills() {
  return call("/api/v1/progress/drills", {});
}

/** @param {string} id A drill that has ended. @returns {Call<import("../../../tests/checks/types/api.js").Debrief>} */
export function getDebrief(id) {
  return call(`/api/v1/progress/drills/${encodeURIComponent(id)}`, {});
}

/** @returns {Call<Drill>} */
export function takeHint() {
  return call("/api/v1/drill/hints", { method: "POST" });
}

/** @returns {Call<Drill>} */
export function giveUp() {
  return call("/api/v1/drill/give-up", { method: "POST" });
}

/** seconds: the auto-refresh interval of the attendees' phones; 0 turns it off. @returns {Call<Refresh>} */
export function setRefreshRate(seconds) {
  return call("/api/v1/audience/refresh", { ...json({ seconds }), method: "PUT" });
}

function json(body) {
  return { method: "POST", headers: { "Content-Type": "application/json" }, body: JSON.stringify(body) };
}

async function call(url, options) {
  let response, text;
  try {
    response = await fetch(rooted(url), { cache: "no-store", credentials: "same-origin", ...options, headers: { Accept: "application/json", ...options.headers } });
    text = await response.text();  // an answer may still be cut, or no longer be wanted, after its first line came
  } catch {
    return { ok: false, status: 0, sentence: "DemoApp did not respond." };
  }
  if (response.status === 401) notifyUnauthorized();
  const body = read(text);
  if (response.ok && (body !== null || text === "")) return { ok: true, status: response.status, body };
  return { ok: false, status: response.status, body, sentence: sentenceOf(response.status, body) };
}

/** null for what is no JSON: something before the application has answered. */
function read(text) {
  try {
    return JSON.parse(text);
  } catch {
    return null;
  }
}

function sentenceOf(status, problem) {
  const ended = "Your session has ended. Sign in again.";
  if (status === 401) return ended;
  // A right that is missing in a cluster is told by name; without a word it is the sign-in's.
  const said = problem?.detail ?? problem?.title;
  if (said) return said;
  if (status === 403) return ended;
  return status === 429 ? "Too many requests. Wait a moment and try again." : `DemoApp returned status ${status} without a reason.`;
}
