// @ts-check
// Draws what connects the parts: the way of each shop's requests, replication between the databases, and the faults on both.
import { label, shape, textWidth } from "../svg.js";
import { drawState } from "./cluster.js";
import { exitOf, TEXT, wayOf } from "./layout.js";
import { linksOf } from "./model.js";

/** @typedef {import("./model.js").Replication} Replication */
/** @typedef {import("./model.js").Site} Site */
/** @typedef {import("./layout.js").Layout} Layout */
/** @typedef {import("./layout.js").Point} Point */

const CORNER = 24, ARROW = 22, BOLT = 23;
const STILL_CONNECTED = ["still gets connections", "still an endpoint", "still reached"];

/** The arrowheads of requests that are served, by the local database or by a remote one. @param {string} id */
export function drawArrowheads(id) {
  const size = { markerUnits: "userSpaceOnUse", markerWidth: ARROW + 2, markerHeight: 34, refX: 2, refY: 17 };
  return shape("defs", {}, ...["local", "remote"].map((reach) =>
    shape("marker", { id: `${id}-${reach}`, orient: "auto", ...size },
      shape(`path.arrowhead.${reach}`, { d: `M0 0L${ARROW + 2} 17L0 34z` }))));
}

/**
 * @param {Site[]} sites
 * @param {Layout} layout
 * @param {number} from
 * @param {string} arrowId
 */
export function drawRequests(sites, layout, from, arrowId) {
  const site = sites[from], { shop, service, stop } = layout.places[from];
  // The main line is the one that moves at a failover. It stays at the local database while that one serves.
  const targets = site.servedBy.map((name) => sites.findIndex((one) => one.name === name)).filter((i) => i >= 0)
    .sort((a, b) => Math.abs(a - from) - Math.abs(b - from));
  /** @type {Point[]} */
  const toService = layout.kind === "rows"
    ? [[shop.x + shop.width, stop[1]], [service.x, stop[1]]] : [[stop[0], shop.y + shop.height], [stop[0], service.y]];
  /** @param {Point[]} points @param {string} reach */
  const line = (points, reach, attributes = {}) =>
    shape(`g.${reach}`, {}, shape("path.wire", { d: pathOf(points), ...attributes }), shape("path.requests", { d: pathOf(points) }));
  /** @param {number | undefined} to */
  const reachOf = (to) => (to === undefined || to === from ? "local" : "remote");
  const served = targets.map((to) =>
    line(shortened(wayOf(layout, from, to), ARROW), reachOf(to), { "marker-end": `url(#${arrowId}-${reachOf(to)})` }));
  const [main = line(wayOf(layout, from, null), "local"), ...branches] = served;
  const isFailover = targets.length > 0 && !targets.includes(from);
  return shape("g.way", { "data-tone": site.shop.state, "data-fault": site.fault?.kind ?? "" },
    targets.includes(from) ? null : drawOtherWay(site, layout, from),
    line(toService, reachOf(targets[0])), shape("g", {}, ...branches), main,
    isFailover && layout.kind === "columns" ? nameFailover(exitOf(layout.places, from, targets[0])) : null);
}

/**
 * Draws the way to a cluster's own database while that does not serve its shop.
 * @param {Site} site @param {Layout} layout @param {number} index
 */
function drawOtherWay({ leadsToSilent, servedBy }, layout, index) {
  if (leadsToSilent) return shape("path.to-silent", { d: pathOf(wayOf(layout, index, index)) });
  if (layout.kind === "rows") return null;
  const { service, stop, database } = layout.places[index];
  const top = servedBy.length > 0 ? service.y + service.height : stop[1] + 20;
  return shape("path.unused", { d: `M${stop[0]} ${top}V${database.y}` });
}

/** @param {Point} exit */
function nameFailover([x, y]) {
  return label("failover", { x, y: y - 30, size: TEXT, anchor: "middle", style: "bold failover" });
}

/**
 * Marks where a request fails, or where connections still reach a silent database, and shows a fault in front of the database.
 * @param {Site} site
 * @param {Layout} layout
 * @param {number} index
 */
export function drawOutcome({ name, shop, failure, servedBy, leadsToSilent, fault }, { kind, places }, index) {
  const { stop: [x, y], database } = places[index];
  const right = kind === "rows" ? database.x - 6 : database.x + database.width;
  const isFailover = servedBy.length > 0 && !servedBy.includes(name);
  if (fault) {
    const wordings = fault.kind === "dead-connections" ? [fault.text, "dead TCP", "fault"]
      : [fault.kind === "slow" ? `delay ${fault.text}` : `network ${fault.text}`, fault.text];
    const left = kind === "rows" ? x - 14 : x + (isFailover ? 16 : -BOLT);
    return drawFault(wordings, left, kind === "rows" || isFailover ? y : y - 8, right - left);
  }
  const beside = { x: x + 28, y, size: TEXT, width: right - x - 30 };
  if (leadsToSilent) {
    // In a row, the line itself passes through the place of the words.
    return kind === "rows" ? null : shape("g", { "data-tone": "Silent" }, label(STILL_CONNECTED, { ...beside, style: "bold toned" }));
  }
  return shape("g", { "data-tone": shop.state },
    shop.state === "Down" ? shape("path.cross", { d: `M${x - 13} ${y - 13}l26 26m0 -26l-26 26` }) : null,
    shop.state === "Silent" ? drawState("Silent", x, y, 19) : null,
    failure.length > 0 ? label(failure, { ...beside, style: "bold toned" }) : null,
    isFailover && kind !== "columns" ? label("failover", { ...beside, style: "bold failover" }) : null);
}

/**
 * @param {Site[]} sites
 * @param {Layout} layout
 * @param {string} arrowId
 */
export function drawReplication(sites, { kind, places }, arrowId) {
  const all = sites.flatMap((site) => site.replication ?? []);
  if (all.length < 2) return null;
  if (kind === "rows") return drawBus(all, places);
  return shape("g", {}, ...linksOf(sites).map((link, i) => {
    const from = places[i], to = places[i + 1], isStack = kind === "stack";
    const level = from.database.y + from.database.height / 2, inset = from.card.x + 90;
    /** @type {Point[]} */
    const ends = isStack
      ? [[inset, from.card.y + from.card.height], [inset, to.card.y]]
      : [[from.database.x + from.database.width, level], [to.database.x, level]];
    const x = (ends[0][0] + ends[1][0]) / 2, y = (ends[0][1] + ends[1][1]) / 2;
    // After a resync, an arrow points to the database that received the data.
    const isResynced = link.state === "resynced", points = isResynced ? shortened(link === all[i] ? ends.toReversed() : ends, ARROW) : ends;
    const centered = { x, size: TEXT, width: to.card.x - from.card.x - from.card.width - 12, anchor: "middle" };
    const [first, second] = isStack
      ? [{ x: x + 36, y, size: TEXT }, { x: x + 52 + textWidth("replication", TEXT), y, size: TEXT }]
      : [{ ...centered, y: y + 108 }, { ...centered, y: y + 142 }];
    return shape("g.replication", { "data-link": link.state },
      shape("path", { d: pathOf(points), "marker-end": isResynced ? `url(#${arrowId}-local)` : "none" }),
      link.state === "cut" ? drawBolt(x, y) : null,
      isStack ? null : label("Active-", { ...centered, y: y + 42, style: "soft" }),
      isStack ? null : label("Active", { ...centered, y: y + 75, style: "soft" }),
      label("replication", { ...first, style: "soft" }),
      label(link.text, { ...second, style: "bold" }));
  }));
}

/** In rows, every database joins one vertical line. @param {Replication[]} all @param {Layout["places"]} places */
function drawBus(all, places) {
  const left = places[0].database.x + places[0].database.width, x = left + 34;
  return shape("g", {},
    shape("g.replication", { "data-link": "bus" }, shape("path", { d: `M${x} ${places[0].stop[1]}V${places[places.length - 1].stop[1]}` })),
    ...places.map(({ stop: [, y], pods }, i) => shape("g.replication", { "data-link": all[i].state },
      shape("path", { d: `M${left} ${y}H${x}` }),
      all[i].state === "cut" ? drawBolt(x - 9, y) : null,
      label(all[i].text, { x: x + 20, y, size: TEXT, width: pods.x - x - 30, style: all[i].state === "active" ? "soft" : "bold" }))));
}

/** @param {string[]} wordings @param {number} left @param {number} y @param {number} maxWidth */
function drawFault(wordings, left, y, maxWidth) {
  const fitting = wordings.find((one) => textWidth(one, TEXT, "bold") + 60 <= maxWidth) ?? wordings[wordings.length - 1];
  const width = Math.min(maxWidth, textWidth(fitting, TEXT, "bold") + 60);
  return shape("g.fault", {},
    shape("rect", { x: left, y: y - BOLT, width, height: 2 * BOLT, rx: BOLT }),
    drawBolt(left + BOLT, y),
    label(fitting, { x: left + 42, y, size: TEXT, width: width - 54, style: "bold" }));
}

/** @param {number} x @param {number} y */
function drawBolt(x, y) {
  return shape("g.fault", {},
    shape("circle", { cx: x, cy: y, r: BOLT }), shape("path.bolt", { d: `M${x + 4} ${y - 16}l-14 19h9l-3 13 14 -19h-9z` }));
}

/**
 * Rounds the corners. The commands depend only on the number of points, which CSS needs to interpolate between two paths.
 * @param {Point[]} points
 */
function pathOf(points) {
  const corners = points.slice(1, -1).map((corner, i) => {
    const before = points[i], after = points[i + 2], radius = Math.min(CORNER, distance(before, corner) / 2, distance(corner, after) / 2);
    return `L${towards(corner, before, radius)}Q${corner} ${towards(corner, after, radius)}`;
  });
  return `M${points[0]}${corners.join("")}L${points.at(-1)}`;
}

/** Leaves room for the arrowhead. @param {Point[]} points @param {number} length */
function shortened(points, length) {
  return [...points.slice(0, -1), towards(points[points.length - 1], points[points.length - 2], length)];
}

/** @param {Point} from @param {Point} to @param {number} length @returns {Point} */
function towards(from, to, length) {
  const share = length / (distance(from, to) || 1);
  return [from[0] + (to[0] - from[0]) * share, from[1] + (to[1] - from[1]) * share];
}

/** @param {Point} from @param {Point} to */
function distance([x1, y1], [x2, y2]) {
  return Math.hypot(x2 - x1, y2 - y1);
}
