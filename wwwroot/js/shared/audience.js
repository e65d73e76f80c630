// The room in one line: how many there are, and what their last refresh got.
import { getJson } from "./api.js";
import { el, setText } from "./dom.js";
import { pollWhileVisible } from "./visible-poll.js";

const EVERY_MS = 1000, TIMEOUT_MS = 4000, PROMPT_MS = 15_000;

const OUTCOMES = [["ok", "the shop"], ["refused", "500"], ["silent", "504"], ["other", "another error"]];

/** "All 3 attendees see 500", or "2 see 500 · 1 has not refreshed". Stale attendees last refreshed before their shop changed. */
export function audienceWords({ attendees, outcomes, fresh = outcomes, stale = 0 }) {
  if (attendees === 0) return "No attendees yet";
  const parts = OUTCOMES.filter(([key]) => fresh[key] > 0).map(([key, what]) => ({ count: fresh[key], what }));
  if (parts.length === 1 && stale === 0) {
    return parts[0].count === 1 ? `1 attendee sees ${parts[0].what}` : `All ${parts[0].count} attendees see ${parts[0].what}`;
  }
  const seen = parts.map(({ count, what }) => `${count} ${count === 1 ? "sees" : "see"} ${what}`);
  if (stale > 0) seen.push(`${stale} ${stale === 1 ? "has" : "have"} not refreshed`);
  return seen.join(" · ");
}

/** Whether to ask the room to refresh: their phones do not do it by themselves, and many still show an earlier state. */
export function shouldRefresh({ attendees, stale = 0, refreshSeconds = 0 }) {
  return refreshSeconds === 0 && stale > 0 && stale >= attendees / 3;
}

/**
 * Returns whether to show the prompt. It asks once after each change of the shops, because some phones are in a pocket and never refresh.
 * @returns {(audience: any, shops: string, now: number) => boolean} `shops` is a text that changes with the state of any shop.
 */
export function followRefreshPrompt() {
  let askedFor = null, since = 0;
  return (audience, shops, now) => {
    if (!shouldRefresh(audience)) {
      askedFor = shops === askedFor ? askedFor : null;
      return false;
    }
    if (shops !== askedFor) [askedFor, since] = [shops, now];
    return now - since < PROMPT_MS;
  };
}

/** A report knows requests, but not who made them: "Last 5 s: 1 got the shop · 2 got 500". */
export function refreshWords(answers, seconds) {
  if (answers.length === 0) return `No requests in the last ${seconds} s`;
  const counts = OUTCOMES.map(([key, what]) => [answers.filter((answer) => answer.toLowerCase() === key).length, what]);
  return `Last ${seconds} s: ${counts.filter(([count]) => count > 0).map(([count, what]) => `${count} got ${what}`).join(" · ")}`;
}

/** What the application knows of them, or null when it did not answer: the link's own words say that nothing comes. */
export function askAudience(tiles = 0) {
  return getJson(`/api/v1/audience?tiles=${tiles}`, AbortSignal.timeout(TIMEOUT_MS));  // a dead network says nothing
}

/** `current` returns the latest figures, or null before the first. `ask` gets new ones between two polls. */
export function createAudienceLine(onAnswer) {
  const element = el("p.audience-line");
  let current = null;

  async function ask() {
    const audience = await askAudience();
    element.classList.toggle("stale", audience === null);
    if (audience === null) return;
    current = audience;
    setText(element, audienceWords(audience));
    onAnswer();
  }

  pollWhileVisible(element, ask, EVERY_MS);
  return { element, ask, current: () => current };
}
