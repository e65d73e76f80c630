// @ts-check
// Draws the parts of one cluster: shop, service, database and pods.
import { label, shape, textWidth } from "../svg.js";
import { TEXT } from "./layout.js";
import { describeEndpoints } from "./model.js";

/** @typedef {import("./model.js").Site} Site */
/** @typedef {import("./layout.js").Place} Place */
/** @typedef {import("../svg.js").Box} Box */

/** The operator's states of a recovery mean nothing to a room. @type {Record<string, string>} */
const REC_WORDS = { RecoveryReset: "deletes its pods", RecoveringFirstPod: "starts one pod", Initializing: "starts the rest" };

/**
 * @param {Site} site
 * @param {Place} place
 * @param {string} letter Tells this cluster from others with almost the same name; may be empty.
 * @param {Site[]} sites All clusters. Their cards get the same titles, so the longest state decides how short those are.
 */
export function drawCluster(site, place, letter, sites) {
  const { card, name, service, panel } = place, isRow = panel === null, isCompact = place.pods.height < 2 * TEXT;
  const hooks = {
    "data-cluster": site.name, "data-shop": site.shop.state, "data-database": site.database.state, "data-state": site.database.state,
    "data-served-by": site.servedBy.join(" "), "data-ready": site.pods.ready,
  };
  return shape("g", hooks,
    shape("rect.card", { x: card.x + 2, y: card.y + 2, width: card.width - 4, height: card.height - 4, rx: isRow ? 12 : 20 }),
    drawName(site.name, isRow ? "" : letter, name, isRow || isCompact),
    (isRow ? drawShortShop : drawShop)(site.shop, place.shop),
    shape(site.service.endpoints === 0 || site.service.isMissing ? "rect.service.no-endpoint" : "rect.service", { ...service, rx: 22 }),
    (isRow ? drawShortService : drawService)(site.service, service),
    panel && shape("rect.panel", { ...panel, rx: 12 }),
    drawDatabase(site.database, place.database, isRow, sites),
    ...(site.isPlain ? [drawServer(place.pods)] : [drawPods(site, place.pods, isRow, isCompact), panel && drawRec(site, panel, sites)]));
}

/** @param {Site["service"]} service @param {Box} box */
function drawService(service, box) {
  const { kind, name } = service, note = noteOf(service);
  const indent = kind ? textWidth(kind, TEXT) + 14 : 0, width = Math.min(box.width - 24 - indent, textWidth(name, TEXT, "code"));
  const centre = box.x + box.width / 2, x = centre - (indent + width) / 2, y = middle(box) - (note === null ? 0 : 17);
  return shape("g", {},
    label(kind, { x, y, size: TEXT, style: "soft" }),
    label(name, { x: x + indent, y, size: TEXT, width, style: "code" }),
    note === null ? null : label(note, { x: centre, y: y + 32, size: TEXT, anchor: "middle", style: "bold" }));
}

/** @param {Site["service"]} service */
function noteOf({ endpoints, isMissing }) {
  if (isMissing) return "does not exist";
  return endpoints === null ? null : describeEndpoints(endpoints);
}

/** @param {Site["service"]} service @param {Box} box */
function drawShortService({ name, endpoints, isMissing }, box) {
  const note = isMissing ? "gone" : endpoints;
  const wordings = note === null ? name : [`${name} (${note})`, `${name.replace("testdb-", "…")} (${note})`];
  return label(wordings, { x: box.x + box.width / 2, y: middle(box), size: TEXT, width: box.width - 24, anchor: "middle", style: "code" });
}

/** @param {Box} box The place of the pods. */
function drawServer({ x, y, width, height }) {
  return label("Your Redis server", { x: x + width / 2, y: y + 0.75 * height, size: 32, width, anchor: "middle", style: "soft" });
}

/**
 * Returns each name's last character if the names differ only in that, which the last row of a room cannot see. Otherwise they get none.
 * @param {string[]} names
 */
export function lettersOf(names) {
  const areAlike = names.length > 1 && names.every((name) => name.slice(0, -1) === names[0].slice(0, -1));
  return names.map((name) => (areAlike ? name.slice(-1).toUpperCase() : ""));
}

/** @param {string} name @param {string} letter @param {Box} box @param {boolean} isSmall */
function drawName(name, letter, box, isSmall) {
  const [size, letterSize, width, height] = isSmall ? [TEXT, TEXT, 42, 36] : [32, 42, 64, 42];
  const indent = letter ? width + 12 : 0, y = middle(box);
  const badge = shape("g.letter", {},
    shape("rect", { x: box.x - 2, y: y - height / 2, width, height, rx: 10 }),
    label(letter, { x: box.x - 2 + width / 2, y, size: letterSize, anchor: "middle", style: "bold" }));
  return shape("g", {}, letter ? badge : null, label(name, { x: box.x + indent, y, size, width: box.width - indent, style: "code bold" }));
}

/**
 * The column headings of the row layout.
 * @param {Place} place The first row.
 * @param {boolean} hasReplication
 */
export function drawHeadings({ card, name, shop, service, database, pods }, hasReplication) {
  const headings = { Cluster: name.x, Shop: shop.x, "Service (endpoints)": service.x + 12, Database: database.x, "Redis pods": pods.x };
  const all = Object.entries(hasReplication ? { ...headings, Replication: database.x + database.width + 22 } : headings);
  return shape("g", {}, ...all.map(([text, x]) => label(text, { x, y: card.y - 22, size: TEXT, style: "soft" })));
}

/**
 * The shape of a state: a circle serves, a square is down, a diamond is silent, and a dashed ring is unknown.
 * @param {string} state @param {number} x @param {number} y @param {number} radius
 */
export function drawState(state, x, y, radius) {
  const side = radius * 0.9, tip = radius * 0.92;
  if (state === "Down") return shape("rect.symbol", { x: x - side, y: y - side, width: 2 * side, height: 2 * side });
  if (state === "Serving") return shape("circle.symbol", { cx: x, cy: y, r: radius });
  const outline = { "stroke-width": Math.max(4, radius / 4) };
  if (state === "Silent") {
    return shape("path.symbol.hollow", { d: `M${x} ${y - tip}l${tip} ${tip} ${-tip} ${tip} ${-tip} ${-tip}z`, ...outline });
  }
  return shape("circle.symbol.hollow.dashed", { cx: x, cy: y, r: side, pathLength: 16, ...outline });
}

/**
 * @param {Site["shop"]} shop
 * @param {Box} box
 */
function drawShop({ state, status, note }, box) {
  const x = box.x + 108, y = middle(box), right = box.x + box.width - 22;
  return shape("g.node", { "data-tone": state },
    shape("rect.surface", { ...box, rx: 12 }),
    drawState(state, box.x + 56, y, 32),
    label("Shop", { x, y: y - 29, size: TEXT }),
    label(status, { x, y: y + 17, size: 56, width: right - x, style: "bold status" }),
    note.length > 0 ? label(note, { x: right, y: y - 29, size: TEXT, width: right - x - 90, anchor: "end", style: "bold" }) : null);
}

/**
 * @param {Site["shop"]} shop
 * @param {Box} box
 */
function drawShortShop({ state, status }, box) {
  return shape("g.node", { "data-tone": state },
    shape("rect.surface", { ...box, rx: 10 }),
    drawState(state, box.x + 30, middle(box), 15),
    label(status, { x: box.x + 56, y: middle(box), size: 32, width: box.width - 64, style: "bold status" }));
}

/**
 * @param {Site["database"]} database
 * @param {Box} box
 * @param {boolean} isRow
 * @param {Site[]} sites
 */
function drawDatabase({ state, status }, box, isRow, sites) {
  const x = box.x + (isRow ? 56 : 64), y = middle(box), right = box.x + box.width - (isRow ? 8 : 22);
  const spaceBeside = (/** @type {string} */ text) => right - x - textWidth(text, 32, "bold") - 16;
  // The status matters more than the title, which shrinks first.
  const widestStatus = Math.max(...sites.map(({ database }) => textWidth(database.status[database.status.length - 1], 30, "bold")));
  const title = widestStatus <= spaceBeside("Database") ? "Database" : "DB";
  const place = isRow ? { x, width: right - x } : { x: right, width: spaceBeside(title), anchor: "end" };
  return shape("g.node", { "data-tone": state },
    shape("rect.surface", { ...box, rx: isRow ? 10 : 12 }),
    drawState(state, box.x + (isRow ? 30 : 36), y, isRow ? 15 : 17),
    isRow ? null : label(title, { x, y, size: 32, style: "bold" }),
    label(status, { ...place, y, size: isRow ? TEXT : 30, style: "bold status" }));
}

/**
 * @param {Site} site
 * @param {Box} box
 * @param {boolean} isRow
 * @param {boolean} isCompact Whether the count and the quorum share one line.
 */
function drawPods({ pods: { pods, ready, total, needed, quorum }, connected, isStarting }, box, isRow, isCompact) {
  const maxPitch = isRow || isCompact ? 42 : 76;
  const podsWidth = box.width * (isRow ? 0.44 : 0.5);
  const pitch = Math.min(maxPitch, podsWidth / Math.max(1, total));
  const radius = pitch * 0.42, y = middle(box);
  const x = box.x + total * pitch + (isRow ? 6 : 12), place = { x, size: TEXT, width: box.x + box.width - x };
  const count = [`${ready} of ${total} Redis pods ready`, `${ready} of ${total} pods ready`, `${ready} of ${total} pods`, `${ready}/${total}`];
  const { tone, verdict } = isStarting && !quorum ? STARTING : describeQuorum(quorum, needed, connected);

  function drawWords() {
    const style = "bold toned";
    if (isRow || quorum === null) return [label(verdict, { ...place, y, style }), null];
    if (!isCompact) return [label(count, { ...place, y: y - 18 }), label(verdict, { ...place, y: y + 17, style })];
    const word = verdict[verdict.length - 1], width = place.width - textWidth(word, TEXT, style) - 16;
    return [label(count, { ...place, y, width }), label(word, { x: box.x + box.width, y, size: TEXT, anchor: "end", style })];
  }

  return shape("g", { "data-tone": tone },
    ...drawWords(),
    ...pods.map((pod, i) => {
      const cx = box.x + i * pitch + radius;
      return shape("g.pod", { "data-pod": pod.state },
        shape("circle", { cx, cy: y, r: radius - 2, pathLength: 20 }),
        shape("path", { d: `M${cx} ${y - radius + 2}a${radius - 2} ${radius - 2} 0 0 0 0 ${2 * radius - 4}z` }));
    }));
}

const STARTING = { tone: "Unknown", verdict: ["starting"] };

/** @param {boolean | null} quorum @param {number} needed @param {boolean} connected */
function describeQuorum(quorum, needed, connected) {
  if (quorum) return { tone: "Serving", verdict: ["quorum"] };
  if (quorum !== null) return { tone: "Down", verdict: [`no quorum (needs ${needed})`, "no quorum"] };
  if (connected) return { tone: "Unknown", verdict: ["pods unknown", "pods: ?"] };
  return { tone: "Unknown", verdict: ["Kubernetes API unreachable", "API unreachable", "no API"] };
}

/**
 * @param {Site} site
 * @param {Box} panel
 * @param {Site[]} sites
 */
function drawRec({ rec }, panel, sites) {
  const x = panel.x + 20, y = panel.y + panel.height - 27, width = panel.width - 40;
  const stateWidth = Math.min(width - 70, Math.max(...sites.map((site) => textWidth(site.rec ?? "", TEXT, "code"))));
  const doing = REC_WORDS[rec ?? ""], explained = doing ? [`The cluster ${doing}`, `Cluster ${doing}`, `rec ${doing}`] : [];
  const names = [...explained, "Redis Enterprise cluster (rec)", "Redis cluster (rec)", "Redis cluster", "rec"];
  return shape("g", {},
    label(names, { x, y, size: TEXT, width: width - stateWidth - 16, style: "soft" }),
    rec === null ? null : label(rec, { x: x + width, y, size: TEXT, width: stateWidth, anchor: "end", style: "code" }));
}

/** @param {Box} box */
function middle(box) {
  return box.y + box.height / 2;
}
