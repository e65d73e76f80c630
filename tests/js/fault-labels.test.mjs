// A scene's text has a drawing's words, but not their places. These tests check where the labels beside a request's way are.
import assert from "node:assert/strict";
import { test } from "node:test";
import { deskMetrics, layoutOf, ROOM, wayOf } from "../../wwwroot/js/shared/diagram/layout.js";
import { drawOutcome, drawRequests } from "../../wwwroot/js/shared/diagram/lines.js";

Object.assign(globalThis, {
  document: { createElement: () => ({ getContext: () => ({ measureText: (text) => ({ width: 55 * text.length }) }) }) },
  getComputedStyle: () => ({ getPropertyValue: () => "" }),
});

const FAULTS = [{ kind: "silent", text: "partition" }, { kind: "slow", text: "200 ms" }, { kind: "dead-connections", text: "dead connections" }];
const HOSTS = [[1824, 690], [1300, 690], [900, 400], [358, 0]];

/** Yields each cluster of each layout, with its shop served by each database in turn. */
function* ways() {
  for (const count of [2, 3, 4]) {
    const layouts = [ROOM, deskMetrics(true)].flatMap((metrics) => HOSTS.map((host) => layoutOf(count, ...host, 1, metrics)));
    const clusters = [...Array(count).keys()];
    for (const layout of layouts) yield* clusters.flatMap((from) => clusters.map((to) => ({ layout, from, to })));
  }
}

function draw({ layout, from, to }, fault) {
  return drawOutcome({ name: `c${from}`, shop: { state: "Serving" }, failure: [], servedBy: [`c${to}`], fault }, layout, from);
}

const nameOf = ({ layout, from, to }) => `${from} served by ${to}, in ${layout.places.length} ${layout.kind} of ${Math.round(layout.width)}`;

test("FaultLabel_InEveryLayout_LiesInItsCard_InFrontOfTheDatabase", () => {
  for (const way of ways()) {
    const { card, service, database } = way.layout.places[way.from];
    for (const fault of FAULTS) {
      const { x, y, width, height } = draw(way, fault).children[0].attributes;
      const isInCard = x >= card.x && x + width <= card.x + card.width;
      const isInFront = way.layout.kind === "rows"
        ? x >= service.x + service.width && x + width <= database.x
        : y + height / 2 > service.y + service.height && y + height / 2 < database.y;
      assert.ok(isInCard && isInFront, nameOf(way));
    }
  }
});

test("Labels_BesideAFailoverInColumns_KeepClearOfItsLine", () => {
  const failovers = [...ways()].filter(({ layout, from, to }) => layout.kind === "columns" && from !== to);
  assert.ok(failovers.length > 0);
  for (const way of failovers) {
    const [, , [gap, level]] = wayOf(way.layout, way.from, way.to);
    const sites = way.layout.places.map((_, index) => ({ name: `c${index}`, shop: { state: "Serving" }, servedBy: [`c${way.to}`] }));
    const word = drawRequests(sites, way.layout, way.from, "arrow").children.find((child) => child?.children === "failover").attributes;
    assert.ok(word.x === gap && word.y + word["font-size"] / 2 < level, `the word, ${nameOf(way)}`);
    for (const fault of FAULTS) {
      const { x, y, width } = draw(way, fault).children[0].attributes;
      assert.ok(y > level && (gap < x || gap > x + width), `the fault, ${nameOf(way)}`);
    }
  }
});
