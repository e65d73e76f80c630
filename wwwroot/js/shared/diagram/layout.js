// @ts-check
// Where the parts of the diagram go. Lengths are SVG units, in which the smallest text is 28 high. Pure.

/** @typedef {import("../svg.js").Box} Box */
/** @typedef {typeof ROOM} Metrics */
/** @typedef {[number, number]} Point */
/**
 * `stop` is where a request that fails ends.
 * @typedef {{ card: Box, name: Box, shop: Box, service: Box, database: Box, pods: Box, panel: Box | null, stop: Point }} Place
 */
/**
 * @typedef {object} Layout
 * @property {"columns" | "rows" | "stack"} kind
 * @property {number} width
 * @property {number} height
 * @property {number} minHeightPx The height below which the text would be too small.
 * @property {Place[]} places
 */

export const TEXT = 28;
const MIN_SCALE = 0.45, MAX_COLUMNS = 3, STOP_RADIUS = 17;
const CARD = { minWidth: 540, narrowWidth: 476, minHeight: 572, gap: 190, padding: 20 };
const ROW = { minWidth: 1800, heading: 42, minHeight: 62 };
const STACK = { width: 600, gutter: 30, gap: 70 };

/** The sizes for a projector. `foot` and `link` are left free in each card, below its pods and beside its name. */
export const ROOM = { maxWidth: 860, maxHeight: 680, maxRowHeight: 132, shop: 108, database: 68, pods: 70, panel: 204, foot: 0, link: 0 };

/** At a desk the cards fill their host, and have room for the console's controls. @param {boolean} hasButtons @returns {Metrics} */
export function deskMetrics(hasButtons) {
  const unlimited = { maxWidth: Infinity, maxHeight: Infinity, maxRowHeight: Infinity };
  return { ...unlimited, shop: 100, database: 58, pods: 36, panel: 156, foot: hasButtons ? 62 : 12, link: 110 };
}

/**
 * Up to three clusters are columns, more are rows, and a host too narrow for either gets a stack.
 * @param {number} count
 * @param {number} widthPx
 * @param {number} heightPx
 * @param {number} maxScale Pixels per unit.
 * @param {Metrics} metrics
 * @returns {Layout}
 */
export function layoutOf(count, widthPx, heightPx, maxScale, metrics = ROOM) {
  const columnsWidth = count * (count === MAX_COLUMNS ? CARD.narrowWidth : CARD.minWidth) + (count - 1) * CARD.gap;
  const [kind, minWidth, minHeight] = count <= MAX_COLUMNS
    ? /** @type {const} */ (["columns", columnsWidth, CARD.minHeight])
    : /** @type {const} */ (["rows", ROW.minWidth, ROW.heading + count * (ROW.minHeight + rowFoot(metrics))]);
  if (widthPx / minWidth < MIN_SCALE) return stack(count, widthPx, Math.min(maxScale, widthPx / STACK.width), metrics);
  const scale = Math.max(MIN_SCALE, Math.min(maxScale, widthPx / minWidth, heightPx / minHeight));
  const width = widthPx / scale, height = Math.max(minHeight, heightPx / scale);
  const places = (kind === "rows" ? rows : columns)(count, width, height, metrics);
  return { kind, width, height, minHeightPx: minHeight * MIN_SCALE, places };
}

/**
 * Returns the way from a cluster's service to a database, or to its `stop` if `to` is null.
 * All ways of a layout have the same number of points, so that CSS can move one into another.
 * @param {Layout} layout
 * @param {number} from
 * @param {number | null} to
 * @returns {Point[]}
 */
export function wayOf({ kind, places }, from, to) {
  const { service, stop } = places[from], target = places[to ?? from], { database } = target, isOwn = target === places[from];
  if (kind === "rows") {
    const lane = service.x + service.width + 26;
    const y = target.stop[1] + Math.sign(from - (to ?? from)) * Math.min(26, database.height / 2 - 10);
    return [[service.x + service.width, stop[1]], [lane, stop[1]], [lane, y], [to === null ? stop[0] - STOP_RADIUS : database.x, y]];
  }
  const isBackwards = (to ?? from) < from, bottom = service.y + service.height;
  const x = isOwn ? stop[0] : database.x + (isBackwards && kind === "columns" ? 0.84 : 0.16) * database.width;
  const end = to === null ? stop[1] - STOP_RADIUS : database.y;
  const aboveStop = stop[1] - (isBackwards ? 24 : 8);
  const lane = isOwn ? Math.min(end, aboveStop) : aboveStop;
  if (kind === "columns" && !isOwn) {
    // A failover leaves the Service at its side, so that the way down to the cluster's own database stays free.
    const [gapX, level] = exitOf(places, from, to ?? from), side = isBackwards ? service.x : service.x + service.width;
    return [[side, level], [side, level], [gapX, level], [gapX, lane], [x, lane], [x, end]];
  }
  const gutter = isOwn ? x : STACK.gutter / 2 - 4, targetLane = isOwn ? lane : target.stop[1] - 8;
  return [[stop[0], bottom], [stop[0], lane], [gutter, lane], [gutter, targetLane], [x, targetLane], [x, end]];
}

/**
 * Returns where a failover's line turns down, in the gap beside a column.
 * @param {Place[]} places @param {number} from @param {number} to @returns {Point}
 */
export function exitOf(places, from, to) {
  const { card: { x, width }, service } = places[from];
  return [to < from ? x - CARD.gap / 2 : x + width + CARD.gap / 2, service.y + service.height / 2];
}

/** @param {number} count @param {number} width @param {number} height @param {Metrics} metrics */
function columns(count, width, height, metrics) {
  const cardWidth = Math.min(metrics.maxWidth, (width - (count - 1) * CARD.gap) / count), cardHeight = Math.min(metrics.maxHeight, height);
  const left = (width - count * cardWidth - (count - 1) * CARD.gap) / 2, top = (height - cardHeight) / 2;
  return Array.from({ length: count }, (_, i) => card(box(left + i * (cardWidth + CARD.gap), top, cardWidth, cardHeight), metrics));
}

/** @param {number} count @param {number} widthPx @param {number} scale @param {Metrics} metrics @returns {Layout} */
function stack(count, widthPx, scale, metrics) {
  const cardHeight = CARD.minHeight + metrics.foot, pitch = cardHeight + STACK.gap, gutter = count > 1 ? STACK.gutter : 0;
  const width = Math.min(metrics.maxWidth, widthPx / scale), height = count * pitch - STACK.gap;
  const places = Array.from({ length: count }, (_, i) => card(box(gutter, i * pitch, width - gutter, cardHeight), metrics));
  return { kind: "stack", width, height, minHeightPx: height * scale, places };
}

/** @param {Box} frame @param {Metrics} metrics @returns {Place} */
function card(frame, metrics) {
  const x = frame.x + CARD.padding, width = frame.width - 2 * CARD.padding, middle = x + width / 2, spare = frame.height - CARD.minHeight;
  // A card that is taller than a projector's also gives its name and its database more room.
  const extra = 0.1 * Math.max(0, frame.height - ROOM.maxHeight), panelHeight = metrics.panel + extra;
  const shop = box(x, frame.y + 58 + extra / 2, width, metrics.shop + 0.3 * spare - extra);
  const service = box(middle - 218, shop.y + shop.height + 22 + 0.2 * spare + 1.5 * extra, 436, 76);
  const panel = box(x, frame.y + frame.height - CARD.padding - metrics.foot - panelHeight, width, panelHeight);
  const database = box(x, panel.y, width, metrics.database + extra);
  return {
    card: frame, name: box(x + 2, frame.y + 8 + extra / 4, width - 4 - metrics.link, 46), shop, service, database, panel,
    pods: box(x + 20, database.y + database.height + 14, width - 40, metrics.pods),
    stop: [middle, (service.y + service.height + database.y) / 2],
  };
}

/** A row has no room beside its name, so the link shares a line with the buttons. @param {Metrics} metrics */
function rowFoot({ link }) {
  return link > 0 ? 72 : 0;
}

/** @param {number} count @param {number} width @param {number} height @param {Metrics} metrics @returns {Place[]} */
function rows(count, width, height, metrics) {
  const pitch = Math.min(metrics.maxRowHeight, (height - ROW.heading) / count), foot = rowFoot(metrics);
  const top = ROW.heading + (height - ROW.heading - count * pitch) / 2;
  const unit = width / ROW.minWidth, gap = Math.min(14, (pitch - foot) / 10), inner = Math.min(76, pitch - foot - gap - 10);
  return Array.from({ length: count }, (_, i) => {
    const middle = top + (i + 0.5) * pitch - foot / 2, frame = box(0, top + i * pitch + gap / 2, width, pitch - gap);
    /** @param {number} x @param {number} cellWidth */
    const cell = (x, cellWidth, tall = inner) => box(x * unit, middle - tall / 2, cellWidth * unit, tall);
    return {
      card: frame, name: cell(18, 226), shop: cell(256, 204), service: cell(486, 300, 44),
      database: cell(1000, 270), pods: cell(1486, 300), panel: null, stop: [836 * unit, middle],
    };
  });
}

/** @param {number} x @param {number} y @param {number} width @param {number} height @returns {Box} */
function box(x, y, width, height) {
  return { x, y, width, height };
}
