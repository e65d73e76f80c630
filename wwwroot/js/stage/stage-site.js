// A site as the room sees it: what a refresh of its page gets now, which is not always how its own database does. Pure.
import { SHAPES, clusterState, pageSentence, pageState, recWord } from "../shared/words.js";
import { duration } from "../shared/format.js";

const SECOND = 1000;

/**
 * { state, truth, behind, kubectl }: the word, one line of truth for the last row, what is still broken behind it, and kubectl's word.
 * sinceMs: how long the page has been so, or null.
 */
export function siteWords(cluster, sinceMs = null) {
  const own = clusterState(cluster), state = pageState(cluster);
  const behind = [
    state !== "Serving" && sinceMs >= SECOND ? `${state} for ${duration(sinceMs)}` : null,
    state === "Serving" && own !== "Serving" ? `Local testdb: ${SHAPES[own] ?? SHAPES.Unknown} ${own}` : null,
    cluster.connected ? null : "Kubernetes API not reachable",
  ];
  const rec = recWord(cluster);
  return { state, truth: pageSentence(cluster), behind: behind.filter(Boolean).join(" · "), kubectl: rec === null ? "" : `rec ${rec}` };
}

/** The same when the picture is old: nobody knows how the site is now. */
export function oldSiteWords(cluster, ageMs) {
  return { state: "Unknown", truth: `${pageState(cluster)} ${duration(ageMs)} ago`, behind: "", kubectl: "" };
}
