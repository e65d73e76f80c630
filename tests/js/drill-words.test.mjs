import assert from "node:assert/strict";
import { test } from "node:test";
import { answeredWords, leadOf, outcomeOf, tallyOf } from "../../wwwroot/js/drill/drill-words.js";
import { clockOf } from "../../wwwroot/js/shared/format.js";
import { withoutCause, withoutDiagnosis } from "../../wwwroot/js/shared/conceal.js";

const debrief = {
  incident: 4, title: "A title", hintsUsed: 1, writes: 30, lostWrites: 0, outcome: "repaired", damage: [], remaining: [],
  listsChanges: true,
};

test("the clock shows minutes and whole seconds", () => {
  assert.deepEqual([0, 59.9, 125, 3600].map(clockOf), ["0:00", "0:59", "2:05", "60:00"]);
});

test("the headline tells a solved drill from one that was given up", () => {
  assert.deepEqual(leadOf({ status: "solved", seconds: 42, debrief, restoring: true }, true),
    ["Repaired in 42 s, with 1 hint", "Drill 4: A title. The lab is being restored."]);
  assert.equal(leadOf({ status: "givenUp", seconds: 5, debrief: { ...debrief, hintsUsed: 0 } }, false)[0],
    "Given up after 5 s, without hints");
  assert.equal(leadOf({ status: "none", available: false }, false)[1], "Drills exist only in the lab.");
});

test("the headline names a workaround, damage, and a lab that was left as it is", () => {
  const headline = (outcome) => leadOf({ status: "solved", seconds: 9, debrief: { ...debrief, outcome } }, false)[0].split(" 9 s")[0];
  assert.deepEqual(["workedAround", "damaged", null].map(headline), ["Worked around in", "Fixed with damage in", "Solved in"]);
  assert.match(leadOf({ status: "givenUp", seconds: 5, debrief, needsReset: true }, false)[1], /A reset restores it/);
});

test("the debrief claims no more than was checked", () => {
  assert.deepEqual(outcomeOf(debrief), ["No damage was seen.", "All 30 acknowledged test writes were kept."]);
  assert.equal(outcomeOf({ ...debrief, sampledKeys: 1000 })[1], "The database had too many keys to check all, so DemoApp checked 1000.");
  assert.deepEqual(outcomeOf({ ...debrief, damage: ["Deleted."] }), ["Deleted.", "A drill with damage sets no best time."]);
  assert.deepEqual(outcomeOf({ ...debrief, damage: null, lostWrites: 7, remaining: ["Still down."] }), [
    "Still down.", "DemoApp did not see your changes, so it cannot tell whether they did damage.",
    "7 of 30 acknowledged test writes were missing at the end.",
  ]);
  assert.deepEqual(outcomeOf({ ...debrief, lostWrites: null, listsChanges: false }), [
    "No damage was seen.", "The data was not checked at the end.",
    "These API servers do not report your commands, so the timeline lacks them.",
  ]);
});

test("a phone in the audience is told who types", () => {
  assert.match(leadOf({ status: "running" }, true, true)[1], /^The presenter types/);
  assert.match(leadOf({ status: "running" }, true, false)[1], /^Find the fault with kubectl/);
});

test("the reveal counts the verdicts, best first", () => {
  assert.equal(tallyOf(["wrong", "right", "right"].map((verdict) => ({ verdict }))), "2 right, 1 wrong");
  assert.equal(tallyOf([]), "No team answered");
});

test("the stage counts teams", () => {
  assert.deepEqual([0, 1, 2].map(answeredWords), ["No team has answered yet.", "1 team has answered.", "2 teams have answered."]);
});

test("a concealed screen has no operations, faults or diagnosis", () => {
  const feed = withoutCause({ operations: [{ kind: "fault" }], clusters: [{ name: "a", faults: [{}] }] });
  assert.deepEqual(feed, { operations: [], clusters: [{ name: "a", faults: [] }] });
  assert.deepEqual(withoutDiagnosis({ database: { state: "Silent", status: ["silent, needs repair"] } }).database.status, ["silent"]);
  const full = { database: { state: "Down", status: ["returns errors"], rejects: true } };
  assert.deepEqual(withoutDiagnosis(full).database.status, ["returns errors"]);
});
