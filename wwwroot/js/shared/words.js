// What the screens say of what the feed observed: one word for each state, and sentences. Pure.
import { duration } from "./format.js";
import { STALE_AFTER_MS } from "./feed-state.js";

/** @import { Cluster } from "../../../tests/checks/types/api.js" */

/** The routes of a shop: its local database, the service for all clusters' databases, and failover in the Redis client. */
export const OWN = "testdb", FEDERATED = "testdb-federated", GROUP = "group";

/** Every state there is, by its one word, with its shape. Serving answers; Down refuses connections: 500; Silent accepts them and does not
 *  reply: 504; Unknown: no current picture. */
export const SHAPES = { Serving: "●", Down: "■", Silent: "◇", Unknown: "○" };

/** The word for a status of the API: of a database, a route or an endpoint. One this page has never heard of is shown as it is. */
export function stateWord(status) {
  return status === "Refused" ? "Down" : status ?? "Unknown";
}

/** Returns the state of the cluster's own database. */
export function clusterState(cluster) {
  return stateWord(cluster.database?.status);
}

/** What a refresh of a cluster's page meets: another cluster's database may serve it. */
export function pageState(cluster) {
  return stateWord(cluster.route?.status ?? cluster.database?.status);
}

/** What the ConfigMap asks for and there is no such service; null when nothing is refused. */
export function refusedRoute(route) {
  return route?.refused ? `The ConfigMap demoapp-route asks for ${route.refused}, which does not exist here. Still using ${route.service}.` : null;
}

/** Returns whether the cluster's own database serves. */
export function serves(cluster) {
  return clusterState(cluster) === "Serving";
}

/** Returns whether the lab is still starting the cluster, which is no outage. */
export function isStarting(cluster) {
  return cluster.diagnosis?.phase === "Starting";
}

export function isFailing(state) {
  return state === "Down" || state === "Silent";
}

/**
 * The faults that affect traffic now. A cluster also lists those that are pending, or that have ended and still exist.
 * @returns {Cluster["faults"]}
 */
export function activeFaults(cluster) {
  return (cluster.faults ?? []).filter((fault) => fault.active);
}

/**
 * The network fault that makes the database look silent, or null. The remedy is to end it: rladmin cannot help.
 * @returns {Cluster["faults"][number] | null}
 */
export function blockingFault(cluster) {
  return cluster.faults?.find((fault) => fault.blocks) ?? null;
}

/** Whether DemoApp lacks the right to watch a resource, such as "pods". */
export function isForbidden(cluster, resource) {
  return (cluster.missingRights ?? []).some((right) => right.resource === resource);
}

/** How old the app's own view of a cluster is, once that is worth saying; null while fresh. */
export function clusterStaleness(cluster, sinceObservedMs) {
  if (cluster.kubernetes === false || isStarting(cluster)) return null;
  if (cluster.stale?.length > 0) {
    const resources = cluster.stale.map(({ resource }) => resource).join(", ");
    const causes = [...new Set(cluster.stale.map(({ error }) => error))].join("; ");
    const wasListed = sinceObservedMs !== null && cluster.stale.some(({ syncedAt }) => syncedAt);
    const age = wasListed ? `Stale data, ${duration(sinceObservedMs)} old. ` : "";
    return `${age}Cannot read ${resources}: ${causes}.`;
  }
  if (sinceObservedMs === null || sinceObservedMs <= STALE_AFTER_MS) {
    return cluster.connected === false ? "API server unreachable, retrying." : null;
  }
  return `API server unreachable for ${duration(sinceObservedMs)}.`;
}

/** Heartbeats come every second: two of them missing on a link that was cut is a loss, and not only a change of transport. */
export function connectionLost({ link, ageMs }) {
  return link === "stale" || (link === "reconnecting" && ageMs >= 2000);
}

/** The link between this browser and the application. */
export function linkWords({ link, transport, ageMs }) {
  const age = ageMs === null ? null : duration(ageMs);
  switch (link) {
    case "live": return `live via ${transport === "signalr" ? "SignalR" : "SSE"} · ${age}`;
    case "reconnecting": return "reconnecting";
    case "stale": return `connection lost ${age} ago`;
    default: return "connecting";
  }
}

/** "Break demo-clustera", "Break demo-clustera and demo-clusterb", "Break 3 clusters". */
export function breakLabel(names) {
  if (names.length === 0) return "Break a cluster";
  if (names.length <= 2) return `Break ${names.join(" and ")}`;
  return `Break ${names.length} clusters`;
}
