import assert from "node:assert/strict";
import { test } from "node:test";
import { briefSteps, operationNotes } from "../../wwwroot/js/console/operations/operations.js";
import { resultSentence } from "../../wwwroot/js/console/operations/results.js";
import { stopSentence } from "../../wwwroot/js/console/header/stop.js";

const operation = (id, kind, change = {}) => ({
  id, kind, status: "succeeded", clusters: ["a"], steps: [], verbs: { title: "Route a", doing: "Repairing a" }, ...change,
});

test("Result_IsTheApplicationsWord_AndWhileItRunsWhatIsBeingDone", () => {
  assert.equal(resultSentence(operation("1", "repair", { result: "Repaired in 3 s." }), []), "Repaired in 3 s.");
  assert.equal(resultSentence(operation("1", "repair", { status: "running", result: null }), []), "Repairing a …");
});

test("Result_OfWhatWasTakenBack_SaysSo", () => {
  const routed = operation("1", "route", { result: "Route switched in 0.4 s." });
  const undo = (change) => operation("2", "route", { undoes: "1", seconds: 1.2, ...change });
  const said = (change) => resultSentence(routed, [undo(change), routed]);
  assert.equal(said({ status: "running" }), "Undoing …");
  assert.equal(said({}), "Undone in 1 s.");
  assert.equal(said({ status: "failed", result: "Failed: no answer. Try again." }), "Not undone. Failed: no answer. Try again.");
});

test("Notes_SayWhoWhenItHealsWhatItUndoesAndThatARestartWouldForgetIt", () => {
  const limit = { at: "2026-01-01T12:03:00Z", then: "repair", action: "repair", status: "waiting", operations: [] };
  assert.match(operationNotes({ status: "running", kept: true, timeLimit: limit })[0], /^time limit: will repair at /);
  assert.deepEqual(operationNotes({ status: "succeeded", kept: true, timeLimit: { ...limit, status: "not needed" } }), []);
  assert.deepEqual(operationNotes({ timeLimit: { ...limit, retrying: "the disk is full" } }),
    ["time limit reached, retrying: the disk is full"]);
  assert.deepEqual(operationNotes({ status: "running", kept: false, undoes: "1", by: "presenter" }, [operation("1", "route")]),
    ["by presenter", 'undoes "Route a"', "not saved: lost if DemoApp restarts"]);
});

test("Steps_OfManyClusters_ShrinkToThoseThatMatterNow", () => {
  const statuses = (...cycle) => briefSteps(Array.from({ length: 18 }, (_, i) => ({ status: cycle[i % 3] }))).map(({ status }) => status);
  assert.deepEqual(statuses("succeeded", "running", "pending"), Array(6).fill("running"));
  assert.deepEqual(statuses("skipped", "succeeded", "skipped"), Array(6).fill("succeeded"));
  assert.equal(briefSteps([{ status: "succeeded" }, { status: "running" }]).length, 2);
});

test("Stop_SaysWhoAndWhatStillWorks", () => {
  const stop = { since: "2026-01-01T12:00:03Z", by: "presenter", reason: "wrong cluster", kept: true };
  assert.match(stopSentence(stop, true), /^By presenter at .* Until the stop is lifted, you can only repair, reset, or end a fault\.$/);
  assert.match(stopSentence({ ...stop, kept: false }, false), /the presenter can only repair, reset, or end a fault\. Not saved yet/);
});

test("Notes_UnderTheEmergencyStop_PromiseNoAction", () => {
  const limit = { at: "2026-01-01T12:03:00Z", action: "fail over", status: "waiting" };
  const notes = (change) => operationNotes({ timeLimit: { ...limit, ...change } }, [], { by: "presenter" });
  assert.deepEqual(notes({}), ["time limit: suspended until the emergency stop is lifted"]);
  assert.deepEqual(notes({ status: "started", retrying: "the disk is full" }), notes({}));
  assert.deepEqual(notes({ status: "not needed" }), []);
});

test("Notes_WhileALessonRuns_DoNotAnnounceItsSafetyLimit", () => {
  const part = { parent: "1", timeLimit: { at: "2026-01-01T12:10:00Z", action: "repair", status: "waiting" } };
  const notes = (status) => operationNotes(part, [operation("1", "lesson", { lesson: {}, status })]);
  assert.deepEqual(notes("running"), []);
  assert.match(notes("failed")[0], /will repair/);
});
