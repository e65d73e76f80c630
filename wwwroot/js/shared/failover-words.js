// @ts-check
// Names the mechanism by which a shop reaches another cluster, for the caption and for the presenter's lines. Pure.
import { GROUP, OWN } from "./words.js";

/** @import { Cluster } from "../../../tests/checks/types/api.js" */
/** @typedef {{ when: "WithCalico" | "WithAnotherFederation" | "OnTheRouteGroup", name: string }} Mechanism `when` is a TalkSetup. */

const SERVICES = {
  Calico: "Calico's federated Service",
  MultiClusterServices: "a multi-cluster Service",
  Linkerd: "Linkerd's federated Service",
  Cilium: "Cilium's global Service",
};

/** @param {Cluster | undefined} cluster @returns {Mechanism | null} Null while the shop uses its own Service. */
export function mechanismOf(cluster) {
  const service = cluster?.route?.service ?? OWN, product = cluster?.federatedBy;
  if (service === OWN) return null;
  if (service === GROUP) return { when: "OnTheRouteGroup", name: "the Redis client itself" };
  // A replay does not know the product.
  const name = product ? SERVICES[product] : "a federated Service";
  return { when: product === "Calico" ? "WithCalico" : "WithAnotherFederation", name };
}

/** @param {Cluster} cluster Its shop has failed over. @param {string} target @param {number} clusters */
export function describeFailover(cluster, target, clusters) {
  const mechanism = mechanismOf(cluster), sides = (cluster.federated ?? []).map(({ isLocal }) => isLocal);
  const hasBoth = clusters === 2 && sides.includes(true) && sides.includes(false);
  if (mechanism?.when === "WithCalico" && hasBoth) return `${mechanism.name} has the endpoints of both clusters`;
  return `${mechanism?.name} sends the requests to ${target}`;
}
