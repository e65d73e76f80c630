// @ts-check
// The board's own API. It is not part of the demo's OpenAPI document, so its types are here.

/**
 * @typedef {{ state: string, from: number, to: number }} Band
 * @typedef {{ bands: Band[], downtimeSeconds: number | null, failoverSeconds: number | null, repairSeconds: number | null }} Outage
 * @typedef {{ steps: { title: string, isDone: boolean }[], outage: Outage | null }} Progress
 * @typedef {{ status: "running" | "succeeded" | "failed", message: string }} StartOver
 * @typedef {object} Team
 * @property {string} name
 * @property {string} console
 * @property {boolean} reachable
 * @property {boolean} isGone
 * @property {string | null} stepTitle
 * @property {number | null} shopStatus
 * @property {number | null} secondsOnStep
 * @property {boolean} mayNeedHelp
 * @property {boolean} showsResults
 * @property {boolean} showsOutage
 * @property {string | null} feedback
 * @property {string} note
 * @property {string} results
 * @property {Progress | null} progress
 * @property {StartOver | null} startOver
 * @typedef {{ id: string, text: string, count: number, observed: number }} TallyAnswer
 * @typedef {{ id: string, text: string, answers: TallyAnswer[], decided: number, summary: string }} Tally
 * @typedef {{ clients: { id: string, text: string, milliseconds: number, wait: string }[], summary: string }} Waits
 * @typedef {{ tallies: Tally[], waits: Waits }} Debrief
 * @typedef {{ teams: Team[], headline: string, debrief: Debrief, scaleSeconds: number }} Board
 */

const TOKEN = "board-token";
const TIMEOUT_MS = 5000;

/** Moves the sign-in link's token out of the address bar, which the room can see. */
export function takeToken() {
  const token = new URLSearchParams(location.hash.slice(1)).get("token");
  if (!token) return;
  sessionStorage.setItem(TOKEN, token);
  history.replaceState(null, "", location.pathname);
}

/** @returns {Promise<Board>} */
export const readBoard = () => call("/api/v1/board");

/** @returns {Promise<boolean>} */
export const isSignedIn = async () => (await call("/api/v1/me")).presenter;

/**
 * @param {string[]} teams
 * @param {boolean} forget
 * @returns {Promise<Board>}
 */
export const startOver = (teams, forget) => call("/api/v1/board/start-over", { teams, forget });

/**
 * @param {string} path
 * @param {object} [body] Makes it a POST.
 */
async function call(path, body) {
  const timeout = new AbortController();
  const timer = setTimeout(() => timeout.abort(), TIMEOUT_MS);
  try {
    const response = await fetch(path, {
      method: body ? "POST" : "GET",
      headers: { Authorization: `Bearer ${sessionStorage.getItem(TOKEN)}`, "Content-Type": "application/json" },
      body: JSON.stringify(body),
      signal: timeout.signal,
    });
    const json = await response.json();
    if (!response.ok) throw new Error(json.detail);
    return json;
  } finally {
    clearTimeout(timer);
  }
}
