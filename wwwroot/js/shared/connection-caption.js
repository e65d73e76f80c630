// @ts-check
// The captions for what is no act of the story: a plain Redis, the lab's start, and a broken connection to the clusters. Pure.
import { clusterState, isFailing, isStarting, pageState } from "./words.js";

/** @import { Cluster } from "../../../tests/checks/types/api.js" */

/** @type {Record<string, { title: string, text: string }>} */
const PLAIN = {
  Serving: { title: "Healthy", text: "Every page view reads and writes the Redis server." },
  Down: { title: "Redis is down", text: "The shop cannot connect to Redis, and fails at once with 500." },
  Silent: { title: "Redis is silent", text: "Redis does not respond, so the shop times out with 504." },
};

const STARTING = { title: "The lab is starting", text: "Its clusters are coming up. That is no outage, and needs no action." };

/** @param {Cluster} cluster */
function isTroubled(cluster) {
  return cluster.diagnosis.incident?.endedAt === null || isFailing(clusterState(cluster)) || isFailing(pageState(cluster));
}

/**
 * @param {Cluster[]} clusters
 * @returns {{ title: string, text: string } | null} Null if the story's captions apply.
 */
export function connectionNews(clusters) {
  const plain = clusters.find((cluster) => cluster.kubernetes === false);
  if (plain?.database?.rejects) return { title: "Redis returns errors", text: `Redis ${plain.database.detail ?? "rejects the shop"}.` };
  if (plain) return PLAIN[clusterState(plain)] ?? null;

  if (clusters.some(isStarting)) {
    // An outage that has outlasted the restart keeps its caption.
    const hasOutage = clusters.some((cluster) => !isStarting(cluster) && isTroubled(cluster));
    return hasOutage ? null : STARTING;
  }
  if (clusters.length > 0 && clusters.every((cluster) => cluster.connected === false && isFailing(clusterState(cluster)))) {
    return { title: "No connection", text: "DemoApp reaches no API server and no database. Its own network may be down." };
  }
  const cutOff = clusters.find((cluster) => cluster.database?.tunnelBroken);
  if (!cutOff) return null;
  const shop = pageState(cutOff) === "Serving" ? "The shop works via another cluster." : "The shop fails.";
  return { title: "Port-forward broken", text: `DemoApp cannot reach the database in ${cutOff.name}, which may be healthy. ${shop}` };
}
