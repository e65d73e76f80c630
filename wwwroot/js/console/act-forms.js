// What a presenter chooses in each act. A form says which request its choices make: null when something is missing, with a hint.
import { el, keyed, setSentence } from "../shared/dom.js";
import { FEDERATED, OWN, federateNext, repairable, serves } from "../shared/acts.js";
import { breakLabel, pageSentence } from "../shared/words.js";
import { createAudienceLine } from "../shared/audience.js";

/** changed() is called when a choice has changed. A form: { element, show(feed), request(), label(), hint() }. */
export function createForm(act, changed) {
  return (FORMS[act] ?? FORMS.watch)(changed);
}

const FORMS = { break: breakForm, federate: federateForm, repair: repairForm, reset: resetForm, healthy: healthyForm, watch: watchForm, story: storyForm };

function breakForm(changed) {
  const clusters = choices("Clusters to break", "checkbox", changed);
  const how = choices("How", "radio", changed);
  const WORDS = { recovery: "put into recovery", 1: "kill 1 pod", 2: "kill 2 pods", 3: "kill 3 pods" };
  const WAYS = ["recovery", "1", "2", "3"];
  let first = true;
  how.show(WAYS, ["recovery"], (way) => WORDS[way]);
  const limit = select("Heal automatically", changed);
  const LIMITS = ["never", "federate PT1M", "federate PT2M", "federate PT5M", "repair PT1M", "repair PT2M", "repair PT5M"];
  let limited = LIMITS[0];
  const pods = () => (how.chosen()[0] === "recovery" ? null : Number(how.chosen()[0]));
  return {
    element: el("div.act-fields", {}, createAudienceLine(), clusters.element, how.element, limit.element),
    show(feed) {
      const all = feed.clusters.map((cluster) => cluster.name);
      const chosen = first && all.length > 0 ? [(feed.clusters.find((cluster) => cluster.home) ?? feed.clusters[0]).name] : clusters.chosen();
      first &&= all.length === 0;
      clusters.show(all, chosen);
      limited = limit.value() || limited;
      limit.show(LIMITS, limited, limitWords);
      limit.element.hidden = pods() !== null;
      how.show(WAYS.filter((way) => way === "recovery" || Number(way) <= nodesOf(feed)), how.chosen(), (way) => WORDS[way]);
    },
    request() {
      const chosen = clusters.chosen();
      if (chosen.length === 0) return null;
      if (pods() === null) return { kind: "break", clusters: chosen, ...limitFields(limit.value()) };
      return chosen.length === 1 ? { kind: "killPods", cluster: chosen[0], pods: pods() } : null;
    },
    hint: () => (clusters.chosen().length === 0 ? "Choose at least one cluster." : "Pods can be killed in one cluster at a time. Choose one."),
    label: () => (pods() === null ? breakLabel(clusters.chosen()) : `Kill ${pods()} of ${clusters.chosen()[0] ?? "a cluster"}`),
  };
}

/** "federate PT2M" -> what a request holds of it; nothing for "never". */
function limitFields(choice) {
  const [then, timeLimit] = choice.split(" ");
  return timeLimit ? { timeLimit, then } : {};
}

function limitWords(choice) {
  const { then, timeLimit } = limitFields(choice);
  if (!timeLimit) return "never";
  return `after ${timeLimit.slice(2, -1)} min: ${then}`;
}

function federateForm(changed) {
  const what = choices("What", "radio", changed);
  const service = select("Through", changed), page = select("Page of", changed);
  const route = el("div.act-row", {}, page.element, service.element);
  const WORDS = { federate: "Federate testdb", route: "Route a page", unfederate: "Remove the federation" };
  const ALL = "every cluster";
  let offered = null;
  return {
    element: el("div.act-fields", {}, what.element, route),
    show(feed) {
      // What was chosen stands until the next step is another one: also in the story's second telling.
      const next = federateNext(feed.clusters), anew = next !== null && next.kind !== offered;
      if (anew) offered = next.kind;
      what.show(Object.keys(WORDS), anew ? [next.kind] : what.chosen(), (word) => WORDS[word]);
      page.show([...feed.clusters.map((cluster) => cluster.name), ALL], anew ? next.page : page.value());
      service.show([OWN, FEDERATED, "group"], anew ? FEDERATED : service.value());
      route.hidden = what.chosen()[0] !== "route";
    },
    request() {
      const kind = what.chosen()[0];
      if (kind !== "route") return { kind };
      return page.value() === ALL ? { kind, service: service.value() } : { kind, cluster: page.value(), service: service.value() };
    },
    hint: () => "",
    label: () => (what.chosen()[0] === "route" ? `Route ${page.value() === ALL ? "every page" : page.value()} through ${service.value()}` : WORDS[what.chosen()[0]]),
  };
}

function repairForm(changed) {
  const cluster = choices("Database to recover", "radio", changed);
  return {
    element: el("div.act-fields", {}, cluster.element),
    show(feed) {
      const all = feed.clusters.map((one) => one.name);
      // Once all serve, the one that was repaired stays chosen: its result stands beside it.
      const worst = repairable(feed.clusters)[0] ?? feed.clusters.find((one) => !serves(one));
      const chosen = cluster.chosen().length > 0 ? cluster.chosen() : all.slice(0, 1);
      cluster.show(all, cluster.byHand() || !worst ? chosen : [worst.name]);
    },
    request: () => (cluster.chosen().length === 0 ? null : { kind: "repair", cluster: cluster.chosen()[0] }),
    hint: () => "Choose a cluster.",
    label: () => `Repair ${cluster.chosen()[0] ?? "a database"}`,
  };
}

function resetForm() {
  return { element: el("p.soft", {}, "Back to the initial state, whatever has happened."), show() {}, request: () => ({ kind: "reset" }), hint: () => "", label: () => "Reset everything" };
}

/** All six acts by themselves: how long between them, how often, and on which cluster. */
function storyForm(changed) {
  const cluster = choices("Cluster to break", "radio", changed), how = choices("How often", "radio", changed);
  const pause = select("Pause between the acts", changed);
  const HOW = { once: "once", repeat: "again and again", rehearsal: "as a rehearsal" };
  const PAUSES = { next: "until I press Next act", PT5S: "5 seconds", PT10S: "10 seconds", PT20S: "20 seconds", PT30S: "30 seconds", PT1M: "1 minute" };
  how.show(Object.keys(HOW), ["once"], (one) => HOW[one]);
  return {
    element: el("div.act-fields", {}, createAudienceLine(), cluster.element, how.element, pause.element),
    show(feed) {
      const all = feed.clusters.map((one) => one.name), before = cluster.chosen();
      cluster.show(all, before.length > 0 ? before : all.slice(0, 1));
      how.show(Object.keys(HOW), how.chosen(), (one) => HOW[one]);
      pause.show(Object.keys(PAUSES), pause.value() || "PT10S", (one) => PAUSES[one]);
      pause.element.hidden = how.chosen()[0] === "rehearsal";
    },
    request() {
      const [kind] = how.chosen();
      if (cluster.chosen().length === 0) return null;
      return { kind: "story", cluster: cluster.chosen()[0], ...(kind === "rehearsal" ? { rehearsal: true } : { pause: pause.value() }), ...(kind === "repeat" ? { repeat: true } : {}) };
    },
    hint: () => "Choose a cluster.",
    label: () => (how.chosen()[0] === "rehearsal" ? "Rehearse the story" : "Play the story"),
  };
}

/** While all is well a cluster can be given more nodes: how many may fail is the lesson of the quorum. */
function healthyForm(changed) {
  const cluster = choices("Cluster", "radio", changed), nodes = choices("Nodes", "radio", changed);
  const NODES = ["3", "5"];
  return {
    element: el("div.act-fields", {}, createAudienceLine(), cluster.element, nodes.element),
    show(feed) {
      const all = feed.clusters.map((one) => one.name), before = cluster.chosen()[0];
      cluster.show(all, before ? [before] : all.slice(0, 1));
      const now = feed.clusters.find((one) => one.name === cluster.chosen()[0])?.rec?.nodes;
      // What was chosen stands, also once it is so: a second press would take it back.
      nodes.show(NODES, nodes.chosen().length > 0 || now === undefined ? nodes.chosen() : [now === 3 ? "5" : "3"]);
    },
    request: () => (cluster.chosen().length + nodes.chosen().length < 2 ? null : { kind: "scale", cluster: cluster.chosen()[0], nodes: Number(nodes.chosen()[0]) }),
    hint: () => "Choose a cluster and its number of nodes.",
    label: () => `Scale ${cluster.chosen()[0] ?? "a cluster"} to ${nodes.chosen()[0] ?? "…"} nodes`,
  };
}

/** Nothing to press: what a refresh gets now, cluster by cluster. */
function watchForm() {
  const list = el("ul.watch-list");
  return {
    element: el("div.act-fields", {}, el("h3", {}, "What a refresh gets now"), list, el("h3", {}, "The room"), createAudienceLine()),
    show(feed) {
      const rows = keyed(list, feed.clusters.map((cluster) => cluster.name), (name) => el("li", {}, el("code", {}, name), el("span")));
      rows.forEach(({ node }, i) => setSentence(node.lastChild, pageSentence(feed.clusters[i])));
    },
    request: () => null,
    hint: () => "",
    label: () => null,
  };
}

function nodesOf(feed) {
  return Math.max(1, ...feed.clusters.map((cluster) => (cluster.pods ?? []).filter((pod) => pod.name.startsWith(`${cluster.rec?.name}-`) && /-\d+$/.test(pod.name)).length));
}

let groups = 0;

function choices(legend, type, changed) {
  const box = el("div.choices"), group = `choice-${++groups}`;
  let byHand = false;
  return {
    element: el("fieldset", {}, el("legend", {}, legend), box),
    show(all, chosen, word = (value) => value) {
      keyed(box, all, (value) => el("label", {}, el("input", { type, name: group, value, onchange: () => { byHand = true; changed(); } }), el("span", {}, word(value))));
      for (const label of box.children) label.firstChild.checked = chosen.includes(label.dataset.key);
    },
    chosen: () => Array.from(box.children).filter((label) => label.firstChild.checked).map((label) => label.dataset.key),
    byHand: () => byHand,
  };
}

function select(label, changed) {
  const list = el("select", { onchange: changed });
  return {
    element: el("label.field", {}, el("span", {}, label), list),
    show(all, chosen, word = (value) => value) {
      keyed(list, all, (value) => el("option", { value }, word(value)));
      if (list.value !== chosen && all.includes(chosen)) list.value = chosen;
    },
    value: () => list.value,
  };
}
