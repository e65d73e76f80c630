// @ts-check
// The stage's headline and caption: what was done and observed, never what the script of the story expects. Pure.
import { TITLES } from "./acts.js";
import { connectionNews } from "./connection-caption.js";
import { serversOf } from "./diagram/model.js";
import { latency, listOf } from "./format.js";
import { incidentsAt } from "./history.js";
import { AFTERMATH_MS, awaitsRepair, isFailing, repairOf } from "./incidents.js";
import { isRecovering, podsOf } from "./pods.js";
import { GROUP, OWN, activeFaults, blockingFault, clusterState, pageState } from "./words.js";

/** @typedef {import("./incidents.js").Incident} Incident */
/**
 * `act` is null for what is no part of the story. `lesson` is the headline of a state that teaches something.
 * @typedef {{ title: string, lesson?: string, text: string, act: string | null }} Caption
 */
/**
 * What one cluster has to tell. A `title` replaces that of the act.
 * @typedef {{ text: string, title?: string, lesson?: string, act?: string }} News
 */

const FAULT = "Network fault";
const LESSONS = {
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
 * @param {{ clusters: any[], operations: any[] }} feed
 * @param {number} now
 * @param {string} act The act that the room is in.
 * @param {import("./history.js").History} history
 * @returns {Caption}
 */
export function captionOf(feed, now, act, history) {
  /** @type {News} */
  const news = connectionNews(feed.clusters) ?? newsOf(feed, now, act, incidentsAt(history, feed.clusters, now));
  const shown = news.act ?? act;
  return { title: news.title ?? TITLES[shown], lesson: news.lesson, text: news.text, act: news.title ? null : shown };
}

/** @returns {News} */
function newsOf({ clusters, operations }, now, act, incidents) {
  if (operations.some((one) => one.kind === "reset" && one.status === "running")) {
    const text = "Restoring the initial state: every shop goes back to the database in its own cluster.";
    return { act: "reset", lesson: LESSONS.reset, text };
  }
  // A shop that fails matters most, then a database that fails, then whatever else is going on.
  const rank = (cluster) => (isFailing(pageState(cluster)) ? 2 : 0) + (isFailing(clusterState(cluster)) ? 1 : 0);
  const [worst] = clusters.filter((one) => rank(one) > 0 || incidents[one.name].incident?.endedAt === null)
    .sort((a, b) => rank(b) - rank(a));
  if (worst) {
    const { incident } = incidents[worst.name];
    if (rank(worst) === 0) return degraded(worst, incident);
    const news = { act: actOfOutage(worst, act), ...outage(worst, clusters, incident, operations) };
    if (!news.title && isFailing(clusterState(worst))) news.lesson ??= LESSONS.outage;
    const more = clusters.filter((one) => one !== worst && isFailing(clusterState(one))).map(({ name }) => name);
    return more.length === 0 ? news : { ...news, text: `${news.text} Also failing: ${more.length > 1 ? `${more.length} more` : more[0]}.` };
  }
  const unknown = clusters.filter((one) => clusterState(one) !== "Serving").map(({ name }) => name);
  if (unknown.length > 0) return { title: "Connecting", text: `Waiting for the first probe of the database in ${listOf(unknown)}.` };
  const [inactive] = clusters.flatMap((one) => one.faults ?? []);
  if (inactive) return { title: FAULT, text: inactive.caption };
  const isRouted = clusters.some((one) => one.federated || (one.route?.service ?? OWN) !== OWN);
  const calmAct = act === "break" || act === "watch" ? isRouted ? "federate" : "healthy" : act;
  const calm = { act: calmAct, ...routing(clusters, act) };
  // A restart loses the history of the incident, but a story still knows that it was repaired.
  return aftermath(incidents, operations, now, act) ?? (act === "repair" ? { ...calm, lesson: LESSONS.repair } : calm);
}

/** The act may lag behind, or date from before a restart. The headline must not contradict the diagram. */
function actOfOutage(cluster, act) {
  const shown = { Down: "break", Silent: "watch" }[pageState(cluster)];
  if (act === "healthy" || act === "reset" || act === "repair") return shown ?? "federate";
  const isFirstLesson = cluster.lesson === "NoPods" || podsOf(cluster).quorum === false || isRecovering(cluster);
  return act === "watch" && shown === "break" && isFirstLesson ? "break" : act;
}

/**
 * @param {Incident} incident
 * @returns {News}
 */
function outage(cluster, clusters, incident, operations) {
  const { name } = cluster, { ready, total, quorum } = podsOf(cluster), shop = pageState(cluster), fault = blockingFault(cluster);
  const service = cluster.route?.service ?? OWN, servers = serversOf(cluster, clusters);
  const target = servers.length === 1 ? servers[0] : "the other clusters", isFailedOver = shop === "Serving" && service !== OWN;
  const effect = isFailedOver ? ` The shop works via ${target}.` : EFFECTS[shop] ?? "";

  if (!isFailing(clusterState(cluster))) return { text: `The database in ${name} is serving, but ${service} does not reach it.${effect}` };
  if (operations.some((one) => one.kind === "repair" && one.status === "running" && one.clusters?.includes(name))) {
    return { act: "repair", lesson: LESSONS.repair, text: `rladmin is recovering the database in ${name}.` };
  }
  // A route is news only if it changed during the outage. In the second round it did not, and the caption tells the lessons instead.
  // After a restart, the route before the outage is not known.
  if (isFailedOver && (service !== incident.routeBefore || incident.readyBefore === null)) {
    const router = service === GROUP ? "the Redis client" : service;
    const text = `The database in ${name} is out, but its shop works: ${router} sends the requests to ${target}.`;
    return { lesson: LESSONS.failover, text };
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
  if (awaitsRepair(cluster, incident, operations) || (isRecovering(cluster) && quorum && incident.lostQuorum)) {
    const back = cluster.lesson === "PodsBack" || ready === total ? "back" : "coming back";
    const lesson = back === "back" ? LESSONS.podsBack : LESSONS.podsReturning;
    return { lesson, text: `The pods in ${name} are ${back}, but the database is not: it needs a manual repair.${effect}` };
  }
  if (quorum === false && incident.recovery && incident.lostPods === total && ready > 0) {
    return { lesson: LESSONS.podsReturning, text: `The pods in ${name} are coming back, but there is no quorum yet.${effect}` };
  }
  if (quorum === false) {
    const lost = incident.lostPods === 0 ? `has ${ready} of ${total} Redis pods ready` : `lost ${podCount(incident.lostPods, total)}`;
    const lesson = ready === 0 ? LESSONS.noPods : LESSONS.noQuorum;
    return { lesson, text: `${name} ${lost}. Without a quorum there is no database.${effect}` };
  }
  if (isRecovering(cluster)) {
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
  const { name } = cluster, { ready, total, quorum } = podsOf(cluster), [fault] = activeFaults(cluster);
  if (isRecovering(cluster)) {
    const text = `Cluster recovery has started in ${name}: the operator deletes all its Redis pods.`;
    return { act: "break", lesson: LESSONS.breaking, text };
  }
  if (clusterState(cluster) !== "Serving") return { title: "Connecting", text: `Waiting for the next probe of the database in ${name}.` };
  if (fault) return { title: FAULT, text: fault.caption };
  if (quorum === false) return { act: "break", text: `${name} has ${ready} of ${total} Redis pods ready, too few for a quorum.` };
  if (incident.lostPods === 0 || incident.recovery || incident.lostQuorum) {
    const text = `${ready} of ${total} Redis pods are ready in ${name}. That is a quorum, so the database is serving.`;
    return { title: "Pods starting", text };
  }
  const title = cluster.rec?.state === "RunningRollingUpdate" ? "Rolling update" : "Pod lost";
  const lost = podCount(incident.lostPods, total);
  return { title, text: `${name} lost ${lost}. The other ${ready} keep the quorum, so the database is serving.` };
}

/**
 * Tells how the latest incident ended, unless a reset or a change of route has come since.
 * @param {import("./incidents.js").Incidents} incidents
 * @returns {News | null}
 */
function aftermath(incidents, operations, now, act) {
  const [last] = Object.entries(incidents)
    .flatMap(([name, { incident }]) => (incident?.endedAt ? [{ ...incident, name, end: incident.endedAt }] : []))
    .sort((a, b) => b.end - a.end);
  if (!last || act === "reset" || (act !== "repair" && now - last.end > AFTERMATH_MS)) return null;
  const { name, end } = last;
  const isSuperseded = operations.some((one) => ["Route", "Everything"].includes(one.subject) && !(Date.parse(one.finishedAt) < end));
  if (isSuperseded && act !== "repair") return null;

  const repair = repairOf(name, last, operations);
  if (repair?.source) {
    const source = repair.source === "peers" ? `resynced from ${repair.peers}` : "restored from disk";
    return { act: "repair", lesson: LESSONS.repair, text: `The database in ${name} is serving again. Its data was ${source}.` };
  }
  if (repair || (last.recovery && act === "repair")) {
    return { act: "repair", lesson: LESSONS.repair, text: `The database in ${name} was repaired and is serving again.` };
  }
  // A cluster that was never seen healthy has only finished starting.
  if (last.recovery || last.readyBefore === null) return null;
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
    return { lesson: LESSONS.reset, text: "Everything is back in its initial state: every shop uses the database in its own cluster." };
  }
  const where = clusters.length > 1 ? " in the shop's own cluster" : "";
  return { lesson: LESSONS.healthy, text: `Every page view reads and writes the Redis database${where}.` };
}

function podCount(lost, total) {
  return lost === total ? `all ${total} Redis pods` : `${lost} of ${total} Redis pods`;
}
