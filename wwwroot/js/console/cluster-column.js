// One cluster's details: state, database, rec, pods, endpoints, route, and the line that repairs it. The rows of all columns align.
import { el, keyed, mark, setSentence, setState, setText } from "../shared/dom.js";
import { createTable } from "./table.js";
import { createCopyLine } from "./copy-line.js";
import { kubectlAge, latency, timeOfDay } from "../shared/format.js";
import { clusterStaleness, clusterState, databaseSentence, needsRepair, pageState, refusedRoute, repairCommand } from "../shared/words.js";

const POD_COLUMNS = ["NAME", "READY", "STATUS", "RESTARTS", "AGE"];
const POD_AGE = POD_COLUMNS.length - 1;

export function createClusterColumn(name) {
  const id = `cluster-${name}`;
  const state = el("span.state.cluster-state");
  const note = el("p.cluster-note.small", { hidden: true });
  const words = el("p.database-words");
  const repair = createCopyLine(`the line that recovers the data of ${name}`);
  const next = el("section.cluster-next", { hidden: true }, el("h3", {}, "Repair it by hand"),
    el("p.small", {}, "The operator does not recover databases. This command brings testdb back:"), repair.element);
  const rec = block("rec", `rec of ${name}`, "rec-block");
  const pods = block("pods", `Pods of ${name}`);
  const endpoints = el("p.endpoints");
  const federated = el("ul.federated", { hidden: true });
  const route = el("code.route-service");
  const routeState = el("span.state");
  const routeRefused = el("p.small", { hidden: true });
  const element = el("article.cluster", { "aria-labelledby": id },
    el("header.cluster-head", {}, el("h2", { id }, el("code", {}, name)), state, words, note),
    rec.element, pods.element,
    el("section.block", {}, el("h3", {}, "endpoints"), endpoints, federated),
    el("section.block", {}, el("h3", {}, "route"), el("p.route", {}, route, routeState), routeRefused),
    // Last, for what comes and goes must not move what is being read.
    el("div", {}, next));
  let cluster = null;

  /** A new observation, or a second has passed. since(iso): age by the server's clock, in ms or null. lost: nothing from the app itself. */
  function show(observed, since, lost) {
    cluster = observed;
    const staleness = clusterStaleness(cluster, since(cluster.observedAt));
    element.classList.toggle("is-stale", lost || staleness !== null);
    showState(state, clusterState(cluster), lost);
    const notes = [lost ? null : staleness, cluster.error, ...(cluster.notAllowed ?? [])].filter(Boolean).join(" ");
    setSentence(note, notes);
    note.hidden = notes === "";
    showDatabase(since, lost);
    // Who is to find out what was done (Story:Hidden) is not told whether a recovery was ordered, and gets no hint here either.
    next.hidden = (cluster.rec && cluster.rec.clusterRecovery === undefined) || !needsRepair(cluster);
    if (!next.hidden) repair.show(repairCommand(cluster));
    showRec(since);
    showPods(since);
    showEndpoints();
    showRoute(lost);
  }

  function showDatabase(since, lost) {
    const database = cluster.database;
    setText(words, lost ? `${clusterState(cluster)} when the connection was lost.` : databaseSentence(database, cluster.route, since(database?.since)));
    const exact = [database?.since ? `since ${timeOfDay(database.since)}` : "", database?.detail ?? ""].filter(Boolean).join(" · ");
    if (words.title !== exact) words.title = exact;
  }

  function showRec(since) {
    const { columns = [], rows = [] } = cluster.recTable ?? {};
    rec.empty(rows.length > 0 ? null : cluster.connected === false
      ? "Waiting for the API server."
      : unseen("redisenterpriseclusters") ? "Hidden: a permission is missing, see above."
      : "No rec in this namespace.");
    const age = columns.indexOf("AGE");
    const lived = since(cluster.rec?.createdAt);
    const aged = (cells) => (lived === null ? cells : cells.map((cell, c) => (c === age ? kubectlAge(lived) : cell)));
    rec.table.show(columns, rows.map((cells, i) => ({ key: cells[0] ?? String(i), cells: aged(cells) })), [age]);
  }

  function unseen(resource) {
    return (cluster.notAllowed ?? []).some((sentence) => sentence.includes(` ${resource} `));
  }

  function showPods(since) {
    const list = cluster.pods ?? [];
    pods.empty(list.length > 0 ? null : unseen("pods") ? "Hidden: a permission is missing, see above." : "No pods. The StatefulSet is bringing them back one by one.");
    pods.table.show(POD_COLUMNS, list.map((pod) => {
      const age = since(pod.createdAt);
      return { key: `${pod.name} ${pod.createdAt ?? ""}`, cells: [pod.name, pod.ready, pod.status, String(pod.restarts ?? ""), age === null ? pod.age : kubectlAge(age)] };
    }), [POD_AGE]);
  }

  function showEndpoints() {
    const list = cluster.database?.endpoints ?? [];
    const text = list.length > 0 ? list.join("\n") : "<none>";
    if (setText(endpoints, text)) mark(endpoints);
    endpoints.classList.toggle("is-none", list.length === 0);
    showFederated();
  }

  /** Behind testdb-federated each endpoint by its name, and whether it answers: a dead one among them is the half-healed trap. */
  function showFederated() {
    const all = cluster.federated ?? [];
    federated.hidden = !cluster.federated;
    const rows = keyed(federated, ["", ...all.map((one) => one.address)], (key) => (key === ""
      ? el("li.soft", {}, el("code", {}, "testdb-federated"), el("span"))
      : el("li", {}, el("code"), el("span.state"), el("span.soft.small"))));
    setText(rows[0].node.lastChild, all.length === 0 ? " has no endpoint yet" : all.some((one) => one.status !== "Serving") ? " still includes an endpoint that does not answer" : "");
    rows.slice(1).forEach(({ node }, i) => {
      const one = all[i], [name, state, detail] = node.children;
      setText(name, one.target ?? one.address);
      name.title = one.address;
      if (setState(state, one.status)) mark(state);
      setText(detail, one.status === "Serving" ? latency(one.latencyMs) ?? "" : one.detail);
    });
  }

  function showRoute(lost) {
    if (setText(route, cluster.route?.service ?? "")) mark(route);
    showState(routeState, pageState(cluster), lost);
    const refused = refusedRoute(cluster.route);
    setText(routeRefused, refused ?? "");
    routeRefused.hidden = refused === null;
  }

  return { element, show, get name() { return name; } };
}

function showState(node, word, lost) {
  if (setState(node, lost ? "Unknown" : word) && !lost) mark(node);
}

function block(title, label, kind = "") {
  const table = createTable(label);
  const emptyText = el("p.empty.small", { hidden: true });
  return {
    table,
    element: el(`section.block${kind && `.${kind}`}`, {}, el("h3", {}, title), table.element, emptyText),
    /** text: what would fill the table, or null to show it. */
    empty(text) {
      table.element.hidden = text !== null;
      emptyText.hidden = text === null;
      setText(emptyText, text);
    },
  };
}
