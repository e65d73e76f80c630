import assert from "node:assert/strict";
import { test } from "node:test";
import { teamGuideOf } from "../../wwwroot/js/console/guide/team-model.js";
import { emptyFeed, reduce } from "../../wwwroot/js/shared/feed-state.js";

const handout = ["connect", "failOver", "firstDrill"].map((id) =>
  ({ id, headline: `Do ${id}.`, text: "", commands: id === "firstDrill" ? "" : `kubectl ${id}`, after: "" }));
handout.push({ id: "watch", headline: "Wait.", text: "", commands: "kubectl wait\nkubectl exec", after: "The shop answers 504." });

handout.push(...["break", "repair"].map((id) =>
  ({ id, headline: `Do ${id}.`, text: "", commands: `kubectl ${id}`, after: `After ${id}.` })));
Object.assign(handout[1], { after: "It reconnects.", followUp: { headline: "Try clients.", text: "", commands: "kubectl job" } });

function guideAt(progress, { phase = "Watching", selected = null, operations = [], answers = {}, changedQuestion = null, service } = {}) {
  const whole = { steps: [], isDrilling: false, outage: null, drills: [], feedback: null, predictions: [], ...progress };
  const clusters = service ? [{ name: "a", route: { service }, diagnosis: { phase: "AwaitingRepair" } }] : [];
  const browser = { handout, answers, choices: { teamStep: selected, changedQuestion } };
  return teamGuideOf({ clusters, outage: { phase }, operations }, whole, { caption: { title: "Starting over", text: "" } }, browser);
}

for (const [situation, progress, state, expected] of [
  ["AtAStep_HasItsCommands", { step: "failOver" }, {}, ["Do failOver.", "kubectl failOver", "", null]],
  ["WithAnotherStepSelected_SaysWhereTheTeamIs", { step: "failOver" }, { selected: "connect" },
    ["Do connect.", "kubectl connect", "", "failOver"]],
  ["DuringAReset_HasNoCommands", { step: "failOver" }, { phase: "Resetting" }, ["Starting over", "", "", null]],
  ["BeforeADrill_LeadsToTheDrills", { step: "firstDrill" }, {}, ["Do firstDrill.", "", "Open the drills", null]],
  ["DuringADrill_LeadsToIt", { step: "firstDrill", isDrilling: true }, {}, ["Do firstDrill.", "", "Go to the running drill", null]],
]) {
  test(`Guide_${situation}`, () => {
    const { words, team, entries } = guideAt(progress, state);
    assert.deepEqual([words.headline, team.commands, team.drillLink, entries.note?.id ?? null], expected);
  });
}

const feedback = { text: "There is no Service.", command: "kubectl apply" };
const recap = { predicted: null, text: "The shop answers 504.", command: "kubectl exec" };
for (const [situation, progress, state, expected] of [
  ["AtFailOver_KeepWatchInView", { step: "failOver" }, {}, [recap, null]],
  ["AfterAnAttempt_AreItsFeedback", { step: "failOver", feedback }, {}, [null, feedback]],
  ["AtAnotherStep_LeaveWatchOut", { step: "connect" }, {}, [null, null]],
  ["BesideAStepThatIsOnlyRead_AreLeftOut", { step: "connect", feedback }, { selected: "failOver" }, [null, null]],
]) {
  test(`Notes_${situation}`, () => {
    const { team } = guideAt(progress, state);
    assert.deepEqual([team.recap, team.feedback], expected);
  });
}

const asked = (id, state, observed = null) => {
  const result = { decided: `It was ${observed}.`, void: "Not observed this time." }[state] ?? null;
  return { id, state, observed, result, answers: ["works", "all"].map((answer) => ({ id: answer, text: `“${answer}”` })) };
};
const podsAre = (state) => [asked("pods", state, state === "decided" ? "timesOut" : null)];
const [works, skipped] = [{ answers: { pods: "works" } }, { answers: { pods: "skipped" } }];
for (const [situation, step, state, browser, expected] of [
  ["WithoutAnAnswer_HidesTheCommands", "break", "open", {}, [true, null, ""]],
  ["AfterAnAnswer_ShowsThem", "break", "open", works, [false, "“works”", "kubectl break"]],
  ["AfterASkip_ShowsThem", "break", "open", skipped, [false, null, "kubectl break"]],
  ["ThatIsBeingChanged_IsAskedAgain", "break", "open", { ...works, changedQuestion: "pods" }, [true, "“works”", ""]],
  ["AfterATeammatesBreak_IsAskedAtWatch", "watch", "open", {}, [true, null, ""]],
  ["ThatHasClosed_HidesNothing", "watch", "closed", {}, [undefined, undefined, "kubectl wait\nkubectl exec"]],
  ["ThatAwaitsItsResult_KeepsTheAnswerInView", "watch", "closed", works, [false, "“works”", "kubectl wait\nkubectl exec"]],
  ["AtAStepWithoutOne_IsNotAsked", "connect", "open", {}, [undefined, undefined, "kubectl connect"]],
]) {
  test(`Question_${situation}`, () => {
    const { team: { question, commands } } = guideAt({ step, predictions: podsAre(state) }, browser);
    assert.deepEqual([question?.isAsking, question?.predicted, commands], expected);
  });
}

for (const [situation, state, browser, expected] of [
  ["AfterAnAnswer_HasItAndTheResult", "decided", works, ["“works”", "It was timesOut."]],
  ["AfterASkip_HasTheResult", "decided", skipped, [null, "It was timesOut."]],
  ["OfAVoidAnswer_SaysSo", "void", works, ["“works”", "Not observed this time."]],
  ["OfAVoidQuestionWithoutAnAnswer_IsTheHandouts", "void", {}, [null, "The shop answers 504."]],
]) {
  test(`Recap_${situation}`, () => {
    const { team } = guideAt({ step: "failOver", predictions: podsAre(state) }, browser);
    assert.deepEqual([team.recap.predicted, team.recap.text], expected);
  });
}

test("Question_BesideFeedback_KeepsItsRecap_UnlessTheLabNeedsAReset", () => {
  const predictions = [...podsAre("decided"), asked("connections", "open")];
  const teamWith = (needsReset) => guideAt({ step: "failOver", predictions, feedback: { ...feedback, needsReset } }).team;
  assert.deepEqual([teamWith(false).question.isAsking, teamWith(false).recap.text], [true, "It was timesOut."]);
  assert.deepEqual([teamWith(true).question, teamWith(true).recap], [null, null]);
});

test("Afterwards_IsSaidOnlyOfAStepThatIsDone", () => {
  const after = (isDone) => guideAt({ step: "connect", steps: [{ id: "break", isDone }] }, { selected: "break" }).team.after;
  assert.deepEqual([after(false), after(true)], ["", "After break."]);
});

const failedOver = {
  step: "failOver", steps: [{ id: "failOver", isDone: true }], outage: { cluster: "a", status: "running" },
  predictions: [asked("connections", "decided", "some")],
};
for (const [situation, progress, browser, expected] of [
  ["AfterItsTick_HasTheClients", {}, {}, ["failOver", "kubectl job", "It was some.", true]],
  ["BeforeThePodsWereBack_AsksFirst_AndSaysWhatBecameOfTheFirstAnswer", { predictions: [...podsAre("void"), asked("connections", "open")] },
    works, ["failOver", "", "Not observed this time.", false]],
  ["ForAVisitorWhoReadsOn_SaysWhyAtRepair", {}, { selected: "repair" }, ["repair", "kubectl repair", "It reconnects.", false]],
  ["WithAnUnusualResult_DoesNotContradictIt", { predictions: [asked("connections", "decided", "all")] }, { selected: "repair" },
    ["repair", "kubectl repair", "It was all.", false]],
  ["WithFeedbackOnTheRepair_GivesWay", { step: "repair", feedback }, {}, ["repair", "kubectl repair", undefined, false]],
  ["AfterGoOn_SaysWhyAtRepair", { step: "repair" }, {}, ["repair", "kubectl repair", "It reconnects.", false]],
  ["ByTheRouteGroup_HasNoClients", { step: "repair", predictions: [] }, { service: "group" },
    ["repair", "kubectl repair", undefined, false]],
]) {
  test(`FailOver_${situation}`, () => {
    const { entries, team } = guideAt({ ...failedOver, ...progress }, { service: "testdb-federated", ...browser });
    assert.deepEqual([entries.open, team.commands, team.recap?.text, team.leadsToRepair], expected);
  });
}

test("Results_AfterAnOutageAndADrill_LinkToTheReportAndTheDebrief", () => {
  const drills = [{ id: "d1", title: "A busy day", outcome: "workedAround", seconds: 125 }];
  const resultsOf = (status) => guideAt({ step: "firstDrill", outage: { status, report: "r1", downtimeSeconds: 72 }, drills }).team.results;
  const debrief = { path: "/drill?debrief=d1", text: "A busy day: worked around in 2:05" };
  assert.deepEqual(resultsOf("repaired"),
    [{ path: "/report/r1", text: "Your outage: 1:12 of downtime" }, { path: "/takeaways", text: "Takeaways to keep" }, debrief]);
  assert.deepEqual(resultsOf("abandoned"), [debrief]);
});

test("Reset_ThatHasEnded_IsShownUntilTheTeamMovesOn", () => {
  const reset = { kind: "reset", finishedAt: "2030-05-06T12:01:00Z" };
  const shown = (since, latest) => guideAt({ step: "connect", since }, { operations: [latest] }).team.reset;
  assert.equal(shown("2030-05-06T12:00:00Z", reset), reset);
  assert.equal(shown("2030-05-06T12:01:01Z", reset), reset);
  assert.equal(shown("2030-05-06T12:01:10Z", reset), null);
  assert.equal(shown("2030-05-06T12:00:00Z", { ...reset, finishedAt: null }), null);
});

test("Feed_WithAProgressMessage_ReplacesThatOfTheSnapshot", () => {
  const { feed } = reduce(emptyFeed, { kind: "snapshot", sequence: 4, progress: { step: "watch" } });
  const next = reduce(feed, { kind: "progress", sequence: 5, progress: { step: "failOver" } });
  assert.deepEqual([feed.progress.step, next.feed.progress.step, next.change], ["watch", "failOver", "progress"]);
});
