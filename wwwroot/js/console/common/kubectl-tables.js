// @ts-check
// A cluster's rec and pods, as kubectl prints them.
import { el, setNotice, setText } from "../../shared/dom.js";
import { kubectlAge } from "../../shared/format.js";
import { clusterStaleness, isForbidden } from "../../shared/words.js";
import { createTable } from "./table.js";

/** @import { Cluster, Since } from "../../../../tests/checks/types/api.js" */

const POD_COLUMNS = ["NAME", "READY", "STATUS", "RESTARTS", "AGE"];
/** The licence columns take half of the table's width and never change during an outage. */
const LICENSE_COLUMN = /^(LICENSE|SHARDS)/;
const FORBIDDEN = "Not shown: a permission is missing.";

/**
 * @param {HTMLElement} host
 * @param {{ owner: string, onlyDatabase: boolean }} options `owner` completes the tables' accessible names.
 */
export function createKubectlTables(host, { owner, onlyDatabase }) {
  const rec = createBlock("rec", owner), pods = createBlock("pods", owner);
  host.append(rec.element, pods.element);

  /** @param {Cluster} cluster @param {Since} since */
  function showRec(cluster, since) {
    const { columns = [], rows = [] } = cluster.recTable ?? {};
    const kept = columns.filter((column) => !LICENSE_COLUMN.test(column)), age = since(cluster.rec?.createdAt);
    /** @param {string[]} row @param {string} column */
    const cell = (row, column) => (column === "AGE" && age !== null ? kubectlAge(age) : row[columns.indexOf(column)]);
    rec.show(kept, rows.map((row, i) => ({ key: row[0] ?? String(i), cells: kept.map((column) => cell(row, column)) })),
      whyEmpty(cluster, "redisenterpriseclusters") ?? "No rec in this namespace.");
  }

  /** @param {Cluster} cluster @param {Since} since */
  function showPods(cluster, since) {
    const rows = (onlyDatabase ? databasePods(cluster) : cluster.pods).map((pod) => {
      const age = since(pod.createdAt);
      const cells = [pod.name, pod.ready, pod.status, String(pod.restarts), age === null ? pod.age : kubectlAge(age)];
      return { key: `${pod.name} ${pod.createdAt}`, cells };
    });
    pods.show(POD_COLUMNS, rows, whyEmpty(cluster, "pods") ?? "No pods.");
  }

  /**
   * @param {Cluster} cluster
   * @param {Since} since
   * @param {boolean} lost whether the browser has lost its connection to the server
   * @param {string} podsComment says which pods the server has left out
   */
  return (cluster, since, lost, podsComment = "") => {
    const isStale = lost || clusterStaleness(cluster, since(cluster.observedAt)) !== null;
    host.classList.toggle("is-stale", isStale);
    // The style sheet keeps a line free for each pod, so that nothing moves when rows come and go.
    host.style.setProperty("--pods", String(cluster.diagnosis.nodes.total));
    setText(rec.comment, `# the Redis Enterprise cluster in ${cluster.name}${isStale ? ", not current" : ""}`);
    setText(pods.comment, onlyDatabase ? "# only the database's pods" : podsComment);
    showRec(cluster, since);
    showPods(cluster, since);
  };
}

/** @param {Cluster} cluster */
export function databasePods({ pods, diagnosis }) {
  return pods.filter((pod) => diagnosis.nodes.pods.some(({ name }) => name === pod.name));
}

/** Returns null if the list is known to be empty. @param {Cluster} cluster @param {string} resource */
function whyEmpty(cluster, resource) {
  if (!cluster.connected) return "Waiting for the API server.";
  return isForbidden(cluster, resource) ? FORBIDDEN : null;
}

/** @param {string} resource @param {string} owner */
function createBlock(resource, owner) {
  const table = createTable(`The ${resource} of ${owner}`), comment = el("span.comment"), empty = el("p", { hidden: true });
  return {
    element: el("div", { data: { resource } }, el("p.prompt", {}, `$ kubectl get ${resource} `, comment), table.element, empty),
    comment,
    /** @param {string[]} columns @param {{ key: string, cells: string[] }[]} rows @param {string} emptyText */
    show(columns, rows, emptyText) {
      table.element.hidden = rows.length === 0;
      setNotice(empty, rows.length === 0 ? emptyText : "");
      table.show(columns, rows, [columns.indexOf("AGE")]);
    },
  };
}
