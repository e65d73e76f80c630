// Draws the diagram, the bands and the chart of counts into a small stand-in for the page, and reads what people would see and hear.
import assert from "node:assert/strict";
import { test } from "node:test";
import { bandsOf } from "../../wwwroot/js/shared/band-data.js";
import { createBands } from "../../wwwroot/js/shared/bands.js";
import { drawCounts } from "../../wwwroot/js/shared/count-chart.js";
import { createDiagram } from "../../wwwroot/js/shared/diagram.js";
import { emptyHistory } from "../../wwwroot/js/shared/history.js";
import { at, feedOf, iso, record, reportOf } from "./clusters.mjs";
import { loadScene, SCENES } from "./scenes.mjs";

class Node {
  children = [];
  attributes = new Map();
  classList = new Set();
  style = {};
  constructor(localName) { this.localName = localName; }
  append(...nodes) { this.children.push(...nodes); }
  getAttributeNames() { return [...this.attributes.keys()]; }
  getAttribute(name) { return this.attributes.get(name); }
  setAttribute(name, value) { this.attributes.set(name, value); }
  removeAttribute(name) { this.attributes.delete(name); }
  toggleAttribute() {}
  getContext() { return { measureText: (text) => ({ width: 55 * text.length }) }; }
  find(localName) { return this.children.flatMap((child) => (child.localName === localName ? [child] : child.find(localName))); }
}

let resized = () => {};
Object.assign(globalThis, {
  document: { fonts: [], createElement: (name) => new Node(name), createElementNS: (_, name) => new Node(name) },
  getComputedStyle: () => ({ fontSize: "16px", getPropertyValue: () => "" }),
  requestAnimationFrame: (redraw) => redraw(),
  ResizeObserver: class { constructor(callback) { resized = callback; } observe() {} },
});

const createHost = (clientWidth, clientHeight) => Object.assign(new Node("div"), { clientWidth, clientHeight });
const seen = (host) => host.find("text").map(({ textContent }) => textContent);
const heard = (host) => host.find("li").map(({ textContent }) => textContent);

/** Yields the diagram of each scene, in hosts that give columns or rows of several widths, and a stack. */
function* diagrams() {
  for (const scene of SCENES) {
    const { feed, now } = loadScene(scene), sites = Object.fromEntries(feed.clusters.map(({ name }) => [name, { lagMs: 3 }]));
    const history = { ...emptyHistory, samples: [{ at: now, until: now, sites }] };
    for (const [width, height] of [[1824, 690], [1300, 690], [1000, 690], [900, 400], [660, 300], [358, 0]]) {
      const host = createHost(width, height);
      createDiagram(host).update(feed, now, { history });
      yield { host, name: `${scene} at ${width}` };
    }
  }
}

test("Cards_SideBySide_HaveTheSameTitles", () => {
  const wordings = new Set();
  for (const { host, name } of diagrams()) {
    for (const title of [/^(Redis .*cluster.*|rec)$/, /^(Database|DB)$/]) {
      const titles = seen(host).filter((text) => title.test(text));
      assert.ok(new Set(titles).size <= 1, `${name}: ${titles}`);
      titles.forEach((text) => wordings.add(text));
    }
  }
  assert.ok(wordings.has("Redis Enterprise cluster (rec)") && wordings.has("Redis cluster (rec)"), [...wordings].join());
});

test("Rec_InRecovery_HasPlainWordsBesideItsState", () => {
  const { feed, now } = loadScene("desk-break"), host = createHost(1824, 690), [broken, other] = feed.clusters;
  const clusters = [{ ...broken, rec: { ...broken.rec, state: "RecoveringFirstPod" } }, other];
  createDiagram(host).update({ ...feed, clusters }, now, { history: emptyHistory });
  assert.match(seen(host).join("|"), /luster starts one pod\|RecoveringFirstPod/);
});

test("Replication_SoundsAsItIsDrawn", () => {
  const states = new Set();
  for (const { host, name } of diagrams()) {
    const drawn = seen(host).filter((text, i, all) => text !== "unknown" || all[i - 1] === "replication")
      .filter((text) => /^(active|paused|resynced|link cut|unknown|lag .*)$/.test(text));
    const spoken = heard(host).flatMap((sentence) => /Replication[^:]*: ([^.]+)/.exec(sentence)?.[1] ?? []);
    assert.deepEqual(spoken, drawn, name);
    spoken.forEach((state) => states.add(state));
  }
  assert.ok(["paused", "link cut", "lag 3 ms"].every((state) => states.has(state)), [...states].join());
});

test("Bands_OnTheScaleOfALongerRun_SoundAsTheyDoAlone", () => {
  const [alone, compared] = [0, 600_000].map((minMs) => {
    const host = createHost(800, 120);
    createBands(host).showRun({ ...reportOf("by-buttons"), seconds: { at: [], sites: [] } }, "a", minMs);
    return heard(host);
  });
  assert.deepEqual(compared, alone);
  assert.equal(alone[1], "Database in a: serving for at least 2 s, then down for 8 s, then silent for 15 s, then serving for 4 s.");
});

test("Step_WhoseLabelHasMovedAside_HasALineFromItsTimeToThatLabel", () => {
  const host = createHost(400, 120), history = record("story");
  createBands(host, { showsSteps: true }).update(feedOf(history, 95), at(95), { history });
  const steps = host.children[0].children.at(-1).children.map(({ children: [text, path] }) => {
    const [mark, , bend] = path.getAttribute("d").match(/[\d.]+/g).map(Number);
    return { hasMoved: mark !== bend, gap: Math.round(text.getAttribute("x") - bend) };
  });
  assert.deepEqual(steps.map(({ gap }) => gap), [5, 5, 5]);
  assert.ok(steps.some(({ hasMoved }) => hasMoved));
});

test("Timeline_WhileALessonPlays_NamesOnlyItsSteps", () => {
  const history = record("story"), feed = feedOf(history, 95);
  const stepsWith = (status) => {
    const operations = [{ lesson: {}, status, startedAt: iso(60) }];
    return bandsOf({ ...feed, operations }, at(95), history).steps.map(({ name }) => name);
  };
  assert.deepEqual(["running", "succeeded"].map(stepsWith), [["Fail back"], ["Break", "Fail over", "Fail back"]]);
});

test("Counts_AreLabelledAsAtTheEndOfTheCut_EvenIfTheyWereFartherApartBefore", () => {
  const host = createHost(800, 300);
  const counts = [[false, 20, 20], [true, 20, 20], [true, 45, 24], [true, 50, 34], [false, 64, 64]]
    .map(([isCut, a, b], seconds) => ({ seconds, isCut, visits: { a, b } }));
  drawCounts(host, { counts, figures: [{ id: "commonTotal", text: "64" }], asAnnounced: true });
  resized();
  assert.deepEqual(seen(host).slice(0, 4), ["link cut", "a: 50", "b: 34", "64 in both"]);
  assert.deepEqual(heard(host), ["While the link was cut, the counts reached 50 in a and 34 in b. At the end, there were 64 in both."]);
});
