// A kept run at one moment of it, as the feed would have told it then. Pure: no clock, no network, no document.
import { followActs } from "../shared/act-now.js";
import { pageState } from "../shared/words.js";

const OWN = "testdb", GROUP = "group";
const ANSWERS = [["ok", "Ok"], ["refused", "Refused"], ["silent", "Silent"], ["busy", "Other"], ["other", "Other"]];
/** A moment that is over sooner is none to stop at. */
const SHORTEST = 1;

/** Seconds from the break at which the record begins and ends. */
export function spanOf(report) {
  const began = Date.parse(report.beganAt) / 1000;
  const seconds = report.seconds.at;
  const ended = Date.parse(report.endedAt ?? report.events.at(-1)?.at ?? report.beganAt) / 1000;
  return { from: Math.min(0, seconds.length > 0 ? seconds[0] - began : 0), to: Math.max(1, ended - began) };
}

/** { clusters, operations } so many seconds after the break: of the operations, those that ran. */
export function pictureAt(report, offset) {
  const until = momentOf(report, offset), known = startOf(report);
  for (const event of report.events) {
    if (Date.parse(event.at) > until) break;
    learn(known, event);
  }
  return pictureOf(report, known, until);
}

/** [{ offset, act, states }]: each time the room saw something else, from the begin of the record. */
export function momentsOf(report) {
  const known = startOf(report), follow = followActs(), moments = [];
  function look(offset) {
    const picture = pictureOf(report, known, momentOf(report, offset)), last = moments.at(-1);
    const act = follow(picture), states = picture.clusters.map(pageState);
    if (last?.act !== act || last.states.join() !== states.join()) moments.push({ offset, act, states });
  }
  look(spanOf(report).from);
  for (const event of report.events) {
    learn(known, event);
    look((Date.parse(event.at) - Date.parse(report.beganAt)) / 1000);
  }
  return moments;
}

/** For how many milliseconds the page of each site has been as it is at that moment. */
export function heldAt(moments, offset) {
  const told = moments.filter((moment) => moment.offset <= offset);
  return (told.at(-1)?.states ?? []).map((state, i) => (offset - told[told.findLastIndex(({ states }) => states[i] !== state) + 1].offset) * 1000);
}

/** Offsets at which a clicker stops: the moments that last, and the end. */
export function stopsOf(moments, span) {
  const lasting = moments.filter(({ offset }, i) => (moments[i + 1]?.offset ?? span.to) - offset >= SHORTEST);
  return [...lasting.map(({ offset }) => offset), span.to];
}

/** Events that had happened by then, newest first. */
export function eventsAt(report, offset) {
  const until = momentOf(report, offset);
  return report.events.filter((event) => Date.parse(event.at) <= until).reverse();
}

/** What refreshes got in the whole seconds just before that moment, newest first: ["Ok", "Refused", …], one a refresh. */
export function answersAt(report, offset, seconds) {
  const { at, step, sites } = report.seconds, now = momentOf(report, offset) / 1000;
  const answers = [];
  for (let i = at.length - 1; i >= 0; i--) {
    if (at[i] + step > now || at[i] + step <= now - seconds) continue;
    for (const site of sites) for (const [column, outcome] of ANSWERS) answers.push(...Array(site[column][i] ?? 0).fill(outcome));
  }
  return answers;
}

/** "0:07", "-0:12", "2:05": minutes and seconds from the break. */
export function clockOf(offset) {
  const whole = Math.floor(Math.abs(offset));
  return `${offset < 0 && whole > 0 ? "−" : "+"}${Math.floor(whole / 60)}:${String(whole % 60).padStart(2, "0")}`;
}

function startOf(report) {
  return new Map(report.start.map((cluster) => [cluster.name, { ...cluster.values }]));
}

function learn(known, { cluster, kind, value }) {
  const values = known.get(cluster);
  if (values && value !== null && value !== undefined) values[kind] = value;
}

function pictureOf(report, known, until) {
  const running = (report.operations ?? []).filter((one) => Date.parse(one.startedAt) <= until && !(Date.parse(one.finishedAt) <= until));
  return {
    clusters: [...known].map(([name, values]) => clusterOf(name, values, [...known.values()])),
    operations: running.map(({ kind }) => ({ kind, status: "running" })),
  };
}

function clusterOf(name, values, all) {
  const service = values.Route ?? OWN, federated = lines(values.Federated).map((line) => ({ line, ready: true }));
  return {
    name, connected: values.Reach !== "no",
    rec: (values.Rec ?? "none") === "none" ? null : { state: values.Rec, clusterRecovery: values.Recovery === "true" },
    database: { name: OWN, status: values.Database ?? "Unknown" },
    route: { service, status: statusOf(service, values, all) }, federated: federated.length > 0 ? federated : null,
    pods: lines(values.Pods), endpoints: lines(values.Endpoints),
  };
}

/** A record says how each database did, not how a route did that leads to several: it serves while one of them does. */
function statusOf(service, values, all) {
  if (service === OWN) return values.Database ?? "Unknown";
  const behind = service === GROUP ? all.map((one) => one.Database) : lines(values.Federated).map((line) => line.split(" ").at(-1));
  return ["Serving", "Silent", "Refused"].find((status) => behind.includes(status)) ?? "Unknown";
}

function momentOf(report, offset) {
  return Date.parse(report.beganAt) + offset * 1000;
}

function lines(value) {
  return !value || value === "none" ? [] : value.split("\n");
}
