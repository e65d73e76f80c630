// The applications that use testdb, as the databases list their clients, and how each came through the last outage.
import { el, keyed, loadStyle, setSentence, setText } from "../../shared/dom.js";
import { ageWords, askApplications, clustersOf, failoverWords, figuresOf, outageWords, silenceWords } from "../../shared/application-words.js";
import { asset } from "../../shared/root.js";
import { pollWhileVisible } from "../../shared/visible-poll.js";

const EVERY_MS = 2000;
const COLUMNS = [
  ["name", "App"], ["connections", "Connections"], ["commands", "Commands/s"], ["unanswered", "Unanswered"], ["wait", "Longest wait"],
  ["errors", "Errors"], ["back", "Recovered in"], ["finding", "Why"],
];
const CALM = "Break a cluster to see how each app handles the outage.";

/** `address` is the host and port of testdb in the home cluster. */
export function createApplications(address) {
  const alone = `Only the shop is connected. Point your own app at ${address || "testdb"} to see how it handles an outage.`;
  void loadStyle(asset("/css/applications.css"));
  const head = el("thead", {}, el("tr", {}, ...COLUMNS.map(([part, title]) => el("th", { scope: "col", data: { part } }, title))));
  const table = el("table.applications-table", {}, head);
  const about = el("p.soft.small");
  const scroll = el("div.table-scroll", { tabindex: "0", role: "region", "aria-label": "Apps connected to testdb, by cluster", hidden: true }, table);
  const element = el("section.record.applications", { "aria-labelledby": "applications-title" },
    el("h2", { id: "applications-title" }, "Apps connected to testdb"), about, scroll);
  let known = { all: [], at: 0 }, heardAt = 0;

  async function ask() {
    const answer = await askApplications();
    if (answer) [known, heardAt] = [answer, performance.now()];
    show(known.all, known.at + performance.now() - heardAt);
  }

  function show(all, now) {
    const clusters = clustersOf(all), isCalm = clusters.every(({ outage }) => outage === null) && !all.some((one) => one.failover);
    scroll.hidden = clusters.length === 0;
    about.hidden = !isCalm;
    setText(about, clusters.length === 0 ? alone : CALM);
    table.toggleAttribute("data-calm", isCalm);  // This hides the columns that are empty before the first outage.
    const bodies = keyed(table, ["head", ...clusters.map(({ site }) => site)], (site) => (site === "head" ? head : el("tbody", { "aria-label": site })));
    clusters.forEach((cluster, i) => showCluster(bodies[i + 1].node, cluster, now));
  }

  pollWhileVisible(element, ask, EVERY_MS);
  return element;
}

function showCluster(body, { site, applications, outage }, now) {
  const [title, ...rows] = keyed(body, ["", ...applications.map((one) => one.name)], (name) => (name === "" ? makeTitle(site) : makeRow()));
  setText(title.node.querySelector("span"), [outageWords(outage, now), silenceWords(applications), ageWords(applications, now)].filter(Boolean).join(" "));
  rows.forEach(({ node }, i) => showRow(node, applications[i], now));
}

const makeTitle = (site) => el("tr.applications-site", {}, el("th", { scope: "rowgroup", colspan: COLUMNS.length }, el("code", {}, site), " ", el("span")));

const makeRow = () => el("tr", {}, el("th", { scope: "row", data: { part: "name" } }, el("span"), el("small")),
  ...COLUMNS.slice(1).map(([part, title]) => el("td", { data: { part, title } })));

function showRow(row, one, now) {
  const figures = figuresOf(one, now), [name, ...cells] = row.cells;
  row.toggleAttribute("data-own", one.isOwn);
  row.toggleAttribute("data-gone", one.goneSince !== null);
  setText(name.firstChild, one.name);
  name.title = one.name;  // A long name is truncated.
  setText(name.lastChild, one.isOwn ? "this shop, for comparison" : one.library ?? "library unknown");
  for (const cell of cells) {
    const { part } = cell.dataset;
    if (part === "finding") showFinding(cell, one);
    else setText(cell, figures[part]);
    cell.toggleAttribute("data-unknown", figures[part] === "unknown");
  }
}

function showFinding(cell, one) {
  if (!cell.firstChild) cell.append(el("strong"), el("span"));
  setSentence(cell.firstChild, failoverWords(one));
  setSentence(cell.lastChild, one.finding);
}
