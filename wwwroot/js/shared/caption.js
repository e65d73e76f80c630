// @ts-check
// The stage's headline and caption: what was done and observed, never what the script of the story expects. Pure.
import { TITLES } from "./acts.js";
import { connectionNews } from "./connection-caption.js";
import { serversOf } from "./diagram/model.js";
import { latency, listOf } from "./format.js";
import { AFTERMATH_MS, endsAfter, repairOf, sinceEnd } from "./incidents.js";
import { GROUP, OWN, activeFaults, blockingFault, clusterState, isFailing, pageState } from "./words.js";

/** @typedef {import("./incidents.js").Incident} Incident */
/**
 * `act` is null for what is no part of the story. `headline` is the takeaway of a state that has one.
 * @typedef {{ title: string, headline?: string, text: string, act: string | null }} Caption
 */
/**
 * What one cluster has to tell. A `title` replaces that of the act.
 * @typedef {{ text: string, title?: string, headline?: string }} News
 */

const FAULT = "Network fault";
const HEADLINES = {
  healthy: "The shop depends on its database.",
  breaking: "The database is losing its pods.",
  noPods: "No pod, no quorum, no database.",
  noQuorum: "No quorum, no database.",
  podsReturning: "The pods return. Nothing answers.",
  podsBack: "The pods are back. The database is not.",
  failover: "A replica brings the shop back.",
  repair: "It takes a person to repair the database.",
  reset: "Back to the start.",
  outage: "The database is out.",
};
const EFFECTS = { Down: " The shop fails with 500.", Silent: " The shop times out with 504." };

/**
 * @param {{ clusters: any[], operations: any[], outage: any }} feed
 * @param {number} now
 * @returns {Caption}
 */
export function captionOf(feed, now) {
  /** @type {News} */
  const news = connectionNews(feed.clusters) ?? newsOf(feed, now);
  const { act } = feed.outage;
  return { title: news.title ?? TITLES[act], headline: news.headline, text: news.text, act: news.title ? null : act };
}

/** @returns {News} */
function newsOf({ clusters, operations, outage: { act, cluster: name, ended } }, now) {
  if (operations.some(({ kind, status }) => kind === "reset" && status === "running")) {
    return { headline: HEADLINES.reset, text: "Restoring the initial state: every shop goes back to the database in its own cluster." };
  }

  const cluster = clusters.find((candidate) => candidate.name === name), incident = cluster?.diagnosis.incident;
  if (cluster && (isFailing(pageState(cluster)) || isFailing(clusterState(cluster)))) {
    const news = outage(cluster, clusters, incident, operations);
    if (!news.title && isFailing(clusterState(cluster))) news.headline ??= HEADLINES.outage;
    const more = clusters.filter((other) => other !== cluster && isFailing(clusterState(other))).map((other) => other.name);
    return more.length === 0 ? news : { ...news, text: `${news.text} Also failing: ${more.length > 1 ? `${more.length} more` : more[0]}.` };
  }
  if (incident?.endedAt === null) return degraded(cluster, incident);

  const unknown = clusters.filter((one) => clusterState(one) !== "Serving").map((other) => other.name);
  if (unknown.length > 0) return { title: "Connecting", text: `Waiting for the first probe of the database in ${listOf(unknown)}.` };
  const [inactive] = clusters.flatMap((one) => one.faults ?? []);
  if (inactive) return { title: FAULT, text: inactive.caption };
  const ending = incident && (ended || act === "repair") ? aftermath(name, incident, operations, now, act) : null;
  // A restart loses the incident, but a story still knows that it was repaired.
  return ending ?? (act === "repair" ? { ...routing(clusters, act), headline: HEADLINES.repair } : routing(clusters, act));
}

/**
 * @param {Incident} incident
 * @returns {News}
 */
function outage(cluster, clusters, incident, operations) {
  const { name } = cluster, { ready, total, quorum } = cluster.diagnosis.nodes, shop = pageState(cluster), fault = blockingFault(cluster);
  const service = cluster.route?.service ?? OWN, servers = serversOf(cluster, clusters);
  const target = servers.length === 1 ? servers[0] : "the other clusters", isFailedOver = shop === "Serving" && service !== OWN;
  const effect = isFailedOver ? ` The shop works via ${target}.` : EFFECTS[shop] ?? "";

  if (!isFailing(clusterState(cluster))) return { text: `The database in ${name} is serving, but ${service} does not reach it.${effect}` };
  if (operations.some((one) => one.kind === "repair" && one.status === "running" && one.clusters?.includes(name))) {
    return { headline: HEADLINES.repair, text: `rladmin is recovering the database in ${name}.` };
  }
  // A route is news only if it changed during the outage. In the second round it did not, and the caption tells the takeaways instead.
  if (isFailedOver && incident.failedOver) {
    const router = service === GROUP ? "the Redis client" : service;
    const text = `The database in ${name} is out, but its shop works: ${router} sends the requests to ${target}.`;
    return { headline: HEADLINES.failover, text };
  }
  if (fault) {
    const what = fault.latencyMs ? `delay of ${latency(fault.latencyMs)} holds up` : "partition cuts off";
    const pods = quorum && ready === total ? " Its pods are fine." : "";
    return { title: FAULT, text: `A network ${what} the database in ${name}.${pods}${effect}` };
  }
  const reachesOthers = (cluster.federated ?? []).some((endpoint) => endpoint.ready && endpoint.status === "Serving");
  if (service === OWN && reachesOthers && !incident.wasFederated) {
    return { text: `testdb-federated now reaches the other clusters, but the shop in ${name} does not use it yet.` };
  }
  // The operator never recovers a database, so the room must not expect that while it is still rebuilding the cluster.
  if (cluster.diagnosis.repair === "Needed" || (cluster.diagnosis.inRecovery && quorum && incident.lostQuorum)) {
    if (cluster.lesson !== "PodsBack" && ready < total) {
      return { headline: HEADLINES.podsReturning, text: `${name} has its quorum again, but its database needs a manual repair.${effect}` };
    }
    return { headline: HEADLINES.podsBack, text: `Now that the pods in ${name} are back, the database waits for a repair.${effect}` };
  }
  if (quorum === false && incident.recovery && incident.lostPods === total && ready > 0) {
    const text = `${name} has ${ready} of ${total} Redis pods ready, which is no quorum yet.${effect}`;
    return { headline: HEADLINES.podsReturning, text };
  }
  if (quorum === false) {
    const lost = incident.lostPods === 0 ? `has ${ready} of ${total} Redis pods ready` : `lost ${podCount(incident.lostPods, total)}`;
    const headline = ready === 0 ? HEADLINES.noPods : HEADLINES.noQuorum;
    return { headline, text: `${name} ${lost}.${effect}` };
  }
  if (cluster.diagnosis.inRecovery) {
    return { text: `The Redis cluster in ${name} is in recovery. Its database is out until a person repairs it.${effect}` };
  }
  if (incident.lostQuorum && incident.lostPods > 0) {
    return { text: `${name} has its quorum back, but its database is not serving yet.${effect}` };
  }
  if (incident.lostPods > 0) {
    const lost = podCount(incident.lostPods, total);
    return { title: "Pod lost", text: `${name} lost ${lost} but keeps its quorum. The database is failing over to another pod.` };
  }
  const symptom = clusterState(cluster) === "Down" ? "rejects the shop's requests" : "accepts connections but does not respond";
  return { text: `The database in ${name} ${symptom}.${effect}` };
}

/**
 * Something is wrong, but the database serves.
 * @param {Incident} incident
 * @returns {News}
 */
function degraded(cluster, incident) {
  const { name } = cluster, { ready, total, quorum } = cluster.diagnosis.nodes, [fault] = activeFaults(cluster);
  if (cluster.diagnosis.inRecovery) {
    const text = `Cluster recovery has started in ${name}: the operator deletes all its Redis pods.`;
    return { headline: HEADLINES.breaking, text };
  }
  if (clusterState(cluster) !== "Serving") return { title: "Connecting", text: `Waiting for the next probe of the database in ${name}.` };
  if (fault) return { title: FAULT, text: fault.caption };
  if (quorum === false) return { text: `${name} has ${ready} of ${total} Redis pods ready, too few for a quorum.` };
  if (incident.lostPods === 0 || incident.recovery || incident.lostQuorum) {
    const text = `${ready} of ${total} Redis pods are ready in ${name}. That is a quorum, so the database is serving.`;
    return { title: "Pods starting", text };
  }
  const title = cluster.rec?.state === "RunningRollingUpdate" ? "Rolling update" : "Pod lost";
  const lost = podCount(incident.lostPods, total);
  return { title, text: `${name} lost ${lost}. The other ${ready} keep the quorum, so the database is serving.` };
}

/**
 * Tells how the incident ended, unless a reset or a change of route has come since.
 * @param {Incident} last
 * @returns {News | null}
 */
function aftermath(name, last, operations, now, act) {
  const isSuperseded = sinceEnd(last, now) > AFTERMATH_MS
    || operations.some((operation) => ["Route", "Everything"].includes(operation.subject) && endsAfter(operation, last.endedAt ?? ""));
  if (isSuperseded && act !== "repair") return null;

  const repair = repairOf(name, last, operations);
  if (repair?.source) {
    const source = repair.source === "peers" ? `resynced from ${repair.peers}` : "restored from disk";
    return { headline: HEADLINES.repair, text: `The database in ${name} is serving again. Its data was ${source}.` };
  }
  if (repair || (last.recovery && act === "repair")) {
    return { headline: HEADLINES.repair, text: `The database in ${name} was repaired and is serving again.` };
  }
  if (last.recovery) return null;
  const title = "Recovered";
  if (last.faults.length > 0) return { title, text: `The network fault in ${name} has ended. Nothing had to be repaired.` };
  if (last.lostQuorum) return { title, text: `${name} has its pods and its quorum back, and the database is serving again.` };
  if (last.lostPods > 0) {
    const pods = last.lostPods > 1 ? "pods" : "pod";
    return { title, text: `Kubernetes replaced the lost ${pods} in ${name}. The quorum held, so nothing had to be repaired.` };
  }
  return last.downtime ? { title, text: `The database in ${name} is serving again.` } : null;
}

/** @returns {News} */
function routing(clusters, act) {
  const routed = clusters.filter((one) => (one.route?.service ?? OWN) !== OWN);
  if (routed.length > 0) {
    const shops = routed.length === 1 ? `The shop in ${routed[0].name} uses` : `${routed.length} shops use`;
    const way = routed[0].route.service === GROUP
      ? "a Redis client that can fail over to another cluster" : "testdb-federated, which reaches them all";
    return { text: `Every database is serving. ${shops} ${way}.` };
  }
  if (clusters.some((one) => one.federated)) {
    return { text: "Every database is serving. testdb-federated reaches them all, but no shop uses it yet." };
  }
  if (act === "reset") {
    return { headline: HEADLINES.reset, text: "Everything is back in its initial state: every shop uses the database in its own cluster." };
  }
  const where = clusters.length > 1 ? " in the shop's own cluster" : "";
  return { headline: HEADLINES.healthy, text: `Every page view reads and writes the Redis database${where}.` };
}

function podCount(lost, total) {
  return lost === total ? `all ${total} Redis pods` : `${lost} of ${total} Redis pods`;
}
