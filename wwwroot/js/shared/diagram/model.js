// @ts-check
// What the diagram shows of each cluster, as states and words. Pure.
import { duration, listOf } from "../format.js";
import { repairOf, sinceEnd } from "../incidents.js";
import { GROUP, OWN, activeFaults, blockingFault, clusterState, isFailing, isStarting, pageState } from "../words.js";

/** @import { Cluster, Feed, Nodes, Operation } from "../../../../tests/checks/types/api.js" */
/** @typedef {{ state: "active" | "resynced" | "behind" | "paused" | "cut" | "unknown", text: string, cutFrom: string[] }} Replication */
/**
 * Lists of strings are wordings of one fact, longest first.
 * @typedef {object} Site
 * @property {string} name
 * @property {boolean} connected
 * @property {boolean} isStarting Whether the lab is still starting it.
 * @property {boolean} isPlain Whether it is a Redis server without Kubernetes, and so without pods and a rec.
 * @property {{ state: string, status: string[], note: string[] }} shop
 * @property {string[]} failure Why a request ends before the database; empty if it is served.
 * @property {{ name: string, kind: string, endpoints: number | null, isMissing?: boolean }} service
 * @property {string[]} servedBy The clusters whose databases get this shop's requests.
 * @property {boolean} leadsToSilent Whether the Service of a shop that is served still leads to this cluster's silent database too.
 * @property {{ kind: string, text: string } | null} fault The network fault between the clients and this database.
 * @property {{ state: string, status: string[], rejects?: boolean }} database One that rejects commands is up, and may answer others.
 * @property {Nodes} pods
 * @property {string | null} rec
 * @property {Replication | null} replication Null if no database has reported a peer.
 */

/** @type {Record<string, string[]>} */
const STATUS = { Serving: ["200 OK"], Down: ["500 Error", "500"], Silent: ["504 Timeout", "504"] };
const BEHIND_MS = 1000, SAMPLE_MAX_AGE_MS = 5000;
const WORST_FIRST = ["paused", "unknown", "behind", "resynced", "active"];

/**
 * @param {Feed} feed
 * @param {number} now
 * @param {import("../history.js").History} history
 * @returns {Site[]}
 */
export function sitesOf({ clusters, operations, outage, hiddenMode }, now, history) {
  const repaired = outage.phase === "Repaired" ? outage.cluster : null;
  const replication = replicationOf(clusters, { repaired, operations }, now, history.samples);
  return clusters.map((cluster, i) => {
    const servedBy = serversOf(cluster, clusters), isPlain = cluster.kubernetes === false;
    return {
      name: cluster.name, connected: cluster.connected !== false, isStarting: isStarting(cluster), isPlain, servedBy,
      leadsToSilent: !hiddenMode && servedBy.length > 0 && !servedBy.includes(cluster.name) && hasSilentEndpoint(cluster),
      shop: shopOf(cluster, servedBy, now), failure: failureOf(cluster),
      service: serviceOf(cluster, hiddenMode), fault: faultOf(cluster),
      database: databaseOf(cluster, cluster.name === repaired, now),
      pods: cluster.diagnosis.nodes, rec: cluster.rec?.state ?? null, replication: replication[i],
    };
  });
}

/**
 * Returns the site as it is shown while the feed is stale: nothing is known but what the shop last returned.
 * @param {Site} site
 * @returns {Site}
 */
export function staleSite(site) {
  const note = site.shop.state in STATUS ? [`was ${site.shop.status[0]}`] : [];
  return {
    ...site, servedBy: [], leadsToSilent: false, failure: [], fault: null, rec: null,
    service: { ...site.service, endpoints: null, isMissing: false },
    shop: { state: "Unknown", status: ["Unknown"], note }, database: { state: "Unknown", status: ["unknown"] },
    pods: { ...site.pods, quorum: null, ready: 0, pods: site.pods.pods.map((pod) => ({ ...pod, state: "unknown" })) },
    replication: site.replication && { state: "unknown", text: "unknown", cutFrom: [] },
  };
}

/**
 * Returns the names of the clusters whose databases serve this cluster's shop. The federated service may use any that respond.
 * @param {Cluster} cluster
 * @param {Cluster[]} clusters
 * @returns {string[]}
 */
export function serversOf(cluster, clusters) {
  const { service = OWN, servedBy = null } = cluster.route ?? {};
  if (pageState(cluster) !== "Serving") return [];
  if (service === OWN) return [cluster.name];
  if (servedBy !== null) return [servedBy];
  const serving = clusters.filter((one) => clusterState(one) === "Serving").map((one) => one.name);
  if (service === GROUP) return serving.includes(cluster.name) ? [cluster.name] : serving.slice(0, 1);
  const endpoints = (cluster.federated ?? []).filter((endpoint) => endpoint.ready && endpoint.status === "Serving");
  const owners = endpoints.map(({ target }) => (target?.includes("/") ? target.split("/")[0] : target && cluster.name));
  const known = serving.filter((name) => owners.includes(name));
  // A mesh or a gateway does not name the pods behind its endpoints.
  return known.length > 0 ? known : serving;
}

/** @param {number} count */
export function describeEndpoints(count) {
  if (count === 0) return "no endpoint";
  return count === 1 ? "1 endpoint" : `${count} endpoints`;
}

/**
 * Returns the replication between each cluster and the next, which is that of its worse end.
 * @param {Site[]} sites
 * @returns {Replication[]}
 */
export function linksOf(sites) {
  const ends = sites.flatMap((site) => site.replication ?? []);
  return ends.slice(1).map((to, i) => {
    const from = ends[i];
    if (from.cutFrom.includes(sites[i + 1].name)) return from;
    const worst = WORST_FIRST.flatMap((state) => [from, to].filter((end) => end.state === state));
    return worst[0] ?? { state: "active", text: "active", cutFrom: [] };
  });
}

/**
 * The text alternative of the diagram. It names replication where it is drawn: at each cluster in rows, and otherwise between them.
 * @param {Site[]} sites
 * @param {import("./layout.js").Layout["kind"]} layout
 */
export function describeDiagram(sites, layout) {
  if (layout === "rows") return sites.map(describeSite);
  return [
    ...sites.map((site) => describeSite({ ...site, replication: null })),
    ...linksOf(sites).map(({ text }, i) => `Replication between ${sites[i].name} and ${sites[i + 1].name}: ${text}.`),
  ];
}

/**
 * The text alternative of one cluster.
 * @param {Site} site
 */
export function describeSite(site) {
  const { name, connected, isPlain, shop, service, servedBy, fault, database, pods, rec, replication } = site;
  const source = servedBy.length > 0 ? `, served by the database in ${listOf(servedBy)}` : "";
  return [
    `${name}:`,
    shop.state in STATUS ? `the shop returns ${shop.status[0]} via ${service.name}${source}.` : "the shop's state is unknown.",
    service.isMissing && "That Service does not exist.",
    service.endpoints !== null && `The Service has ${describeEndpoints(service.endpoints)}.`,
    site.leadsToSilent && "It still leads to the silent database.",
    `Database: ${database.status[0]}.`,
    fault && `Network fault: ${fault.text}.`,
    pods.quorum !== null && `${pods.ready} of ${pods.total} pods ready, ${pods.quorum ? "quorum" : "no quorum"}.`,
    rec && `Redis Enterprise cluster (rec): ${rec}.`,
    replication && `Replication: ${replication.text}.`,
    site.isStarting && "The lab is starting.",
    !connected && !isPlain && !site.isStarting && "Kubernetes API unreachable.",
  ].filter(Boolean).join(" ");
}

/** @param {Cluster} cluster @param {string[]} servedBy @param {number} now */
function shopOf(cluster, servedBy, now) {
  const state = pageState(cluster), others = servedBy.filter((name) => name !== cluster.name), age = ageOf(cluster.route, now);
  const via = others.length === 1 ? [`via ${others[0]}`, "failover"] : ["via other clusters", "failover"];
  const shop = { state: state in STATUS ? state : "Unknown", status: STATUS[state] ?? [state] };
  if (isFailing(state) && age) return { ...shop, note: [`for ${age}`, age] };
  return { ...shop, note: others.length > 0 && others.length === servedBy.length ? via : [] };
}

/** @param {Cluster} cluster @param {boolean} isHidden A missing endpoint can be the cause that a drill asks for. */
function serviceOf(cluster, isHidden) {
  const route = cluster.route?.service ?? OWN;
  if (cluster.kubernetes === false) return { name: "Redis client", kind: "", endpoints: null };
  if (route === GROUP) return { name: route, kind: "Client", endpoints: null };
  if (cluster.diagnosis.lacksService) return { name: route, kind: "Service", endpoints: null, isMissing: true };
  const name = route === OWN ? cluster.database?.name ?? OWN : route;
  return { name, kind: "Service", endpoints: isHidden ? null : cluster.diagnosis.endpoints ?? null };
}

/** @param {Cluster} cluster */
function hasSilentEndpoint({ route, federated }) {
  if (route?.service === OWN || route?.service === GROUP) return false;
  return (federated ?? []).some(({ ready, isLocal, status }) => ready && isLocal && status === "Silent");
}

/** @param {Cluster} cluster */
function failureOf(cluster) {
  const state = pageState(cluster);
  if (isFailing(state) && cluster.database?.tunnelBroken) return ["no port-forward", "no tunnel"];
  if (state === "Down") return cluster.database?.rejects ? ["error reply", "error"] : ["refused"];
  return state === "Silent" ? ["no response", "no reply"] : [];
}

/** @param {Cluster} cluster @param {boolean} isRepaired @param {number} now */
function databaseOf(cluster, isRepaired, now) {
  const state = clusterState(cluster), word = state.toLowerCase(), age = ageOf(cluster.database, now);
  if (state === "Serving" && isRepaired) return { state, status: ["repaired, serving", "repaired"] };
  if (!isFailing(state)) return { state: state === "Serving" ? state : "Unknown", status: [word] };
  if (isStarting(cluster)) return { state: "Unknown", status: ["starting"] };
  if (cluster.database?.tunnelBroken) return { state: "Unknown", status: ["unknown"] };
  if (cluster.database?.rejects) return { state, status: ["returns errors", "errors"], rejects: true };
  if (cluster.diagnosis.obstacle === "NoEndpoint") return { state, status: ["unreachable"] };
  if (cluster.diagnosis.phase === "AwaitingRepair") return { state, status: [`${word}, needs repair`, "needs repair"] };
  return { state, status: age ? [`${word} for ${age}`, `${word} ${age}`, word] : [word] };
}

/** @param {Cluster["route" | "database"]} observed @param {number} now */
function ageOf(observed, now) {
  const age = now - Date.parse(observed?.since);
  return age >= 1000 ? duration(age) : null;
}

/** @param {Cluster} cluster */
function faultOf(cluster) {
  const faults = activeFaults(cluster).filter((fault) => !fault.cutsLink), worst = faults.find((fault) => fault.blocks) ?? faults[0];
  return worst ? { kind: worst.kind, text: worst.label } : null;
}

/**
 * A database reports only the lag of its slowest peer, so the figure says nothing about the others while one link is down.
 * @param {Cluster[]} clusters
 * @param {{ repaired: string | null, operations: Operation[] }} outage
 * @param {number} now
 * @param {import("../history.js").Sample[]} samples
 * @returns {(Replication | null)[]}
 */
function replicationOf(clusters, { repaired, operations }, now, samples) {
  const cuts = clusters.flatMap((one) => (one.faults ?? []).filter((fault) => fault.cutsLink)
    .flatMap((fault) => (fault.peers ?? []).map((peer) => [one.name, peer])));
  const hasPeers = cuts.length > 0 || samples.some((one) => Object.values(one.sites).some(({ lagMs }) => lagMs !== null));
  if (clusters.length < 2 || !hasPeers) return clusters.map(() => null);
  const sample = samples.findLast((one) => one.at <= now && one.until > now - SAMPLE_MAX_AGE_MS);
  // For a few seconds after an outage, the lag that a peer reports is still the length of that outage.
  const isCatchingUp = clusters.some(({ diagnosis: { incident } }) => incident?.downtime && sinceEnd(incident, now) < SAMPLE_MAX_AGE_MS);
  const isInterrupted = cuts.length > 0 || isCatchingUp || clusters.some((one) => clusterState(one) !== "Serving");

  return clusters.map((cluster) => {
    const state = clusterState(cluster), { incident, nodes } = cluster.diagnosis, lagMs = sample?.sites[cluster.name]?.lagMs ?? null;
    const cutFrom = cuts.filter((ends) => ends.includes(cluster.name)).flat().filter((name) => name !== cluster.name);
    // A database that is down beside its pods may only be full, or behind a broken service. That says nothing about its replication.
    const lacksPods = incident?.lostPods && nodes.ready < nodes.total;
    const isStopped = lacksPods || incident?.recovery || incident?.lostQuorum;
    if (cutFrom.length > 0) return { state: "cut", text: "link cut", cutFrom };
    if (isFailing(state) && isStopped) return { state: "paused", text: "paused", cutFrom };
    // A database that is only cut off from its clients keeps replicating.
    if (state !== "Serving" && !blockingFault(cluster)) return { state: "unknown", text: "unknown", cutFrom };
    const repair = cluster.name === repaired && incident ? repairOf(repaired, incident, operations) : null;
    if (repair?.source === "peers") return { state: "resynced", text: "resynced", cutFrom };
    if (isInterrupted || lagMs === null) return { state: "active", text: "active", cutFrom };
    // The gap between two clusters has room for one unit of time.
    if (lagMs >= BEHIND_MS) return { state: "behind", text: `lag ${duration(lagMs).split(" ", 2).join(" ")}`, cutFrom };
    return { state: "active", text: `lag ${lagMs} ms`, cutFrom };
  });
}
