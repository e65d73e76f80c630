// The timeline, newest first: what the application remembers from before, what the feed tells this page, and what only the application
// sees.
import { el } from "../shared/dom.js";
import { timeOfDay } from "../shared/format.js";
import { changesOf, spoken, TIMELINE_KEPT } from "../shared/timeline.js";

const RECORDED = new Set(["Operation", "Attendees"]);

export function createTimeline() {
  const list = el("ol.timeline", { tabindex: "0", "aria-labelledby": "timeline-title" });
  const empty = el("p.empty.small", {}, "No changes yet. Each one appears here with its time.");
  const element = el("section.record", { "aria-labelledby": "timeline-title" }, el("h2", { id: "timeline-title" }, "Timeline"),
    list, empty);
  const known = new Map();
  let since = Infinity;

  function observe(clusters, at) {
    since = Math.min(since, Date.parse(at));
    for (const cluster of clusters) {
      for (const change of changesOf(known.get(cluster.name), cluster, at)) list.prepend(line(change));
      known.set(cluster.name, cluster);
    }
    trim();
  }

  function trim() {
    while (list.children.length > TIMELINE_KEPT) list.lastChild.remove();
    list.hidden = list.children.length === 0;
    empty.hidden = !list.hidden;
  }

  /** What is on the application's record and not on the feed, or was before the feed began here; oldest first. */
  function add(events, isBefore) {
    const news = events.filter((event) => (isBefore ? Date.parse(event.at) < since : RECORDED.has(event.kind))).map(spoken).filter(Boolean);
    for (const event of news) {
      const at = Date.parse(event.at);
      const older = Array.from(list.children).find((node) => Date.parse(node.firstChild.dateTime) <= at);
      const text = event.by ? `${event.text}, by ${event.by}` : event.text;
      list.insertBefore(line({ ...event, cluster: event.cluster ?? "", text }), older ?? null);
    }
    trim();
  }

  return { element, observe, add };
}

function line({ at, cluster, text, state }) {
  const words = state ? el("span.state", { data: { state } }, text) : el("span", {}, text);
  return el("li", {}, el("time", { datetime: at, title: at }, timeOfDay(at)), el("code", {}, cluster), words);
}
