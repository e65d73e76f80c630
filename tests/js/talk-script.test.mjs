import assert from "node:assert/strict";
import { test } from "node:test";
import { finaleOf } from "../../wwwroot/js/console/talk/cues.js";
import { scriptOf } from "../../wwwroot/js/console/talk/script.js";
import { lessonOf } from "../../wwwroot/js/shared/lessons.js";
import { loadScene } from "./scenes.mjs";

const cue = (act, lines) => ({ act, sees: "", say: Object.entries(lines).map(([when, text]) => ({ when, text })) });
const cues = [
  cue("healthy", { WithPhones: "Scan.", WithoutPhones: "Look." }),
  cue("watch", { WhileItRefuses: "500.", WhileItIsSilent: "504." }),
  cue("federate", { Any: "Back.", WithCalico: "Calico.", WithAnotherFederation: "Via {federation}.", OnTheRouteGroup: "Client." }),
];

function allLines(scene, clusters = 2) {
  const { feed } = loadScene(scene), room = { story: feed.operations.find(({ story }) => story), ending: null };
  return scriptOf({ ...feed, clusters: feed.clusters.slice(0, clusters) }, room, { notes: { cues, slides: [] }, hasPhones: true }).all;
}

test("LinesOfAllActs_BeforeTheFailover_HaveEachLineThatMayComeWithItsCondition", () => {
  assert.deepEqual(allLines("talk-healthy"), [
    "**Healthy:** Scan.",
    "**Watch:** [While it refuses: 500.] [While it is silent: 504.]",
    "**Fail over:** Back. [With Calico: Calico.] [With another federation: Via a federated Service.] [On the route group: Client.]",
  ]);
});

test("LinesOfAllActs_NameOnlyTheMechanismInUse_AndNoneForOneCluster", () => {
  assert.equal(allLines("talk-fail-over")[2], "**Fail over:** Back. Calico.");
  assert.equal(allLines("talk-healthy", 1)[2], "**Fail over:** Back.");
});

test("Takeaways_AreOnlyThoseOfThisOutage_AndEndWithThePageToTakeHome", () => {
  const notes = { cues: [cue("reset", { Any: "**The usual one.**", WithPhones: "Save it.", WithoutPhones: "I send it." })] };
  const linesOf = (hasPhones) => finaleOf(notes, { takeaways: ["One."], waits: "", lesson: null, hasPhones }).lines;
  assert.deepEqual([linesOf(true), linesOf(false)], [["**One.**", "Save it."], ["**One.**", "I send it."]]);
});

test("Script_OfARehearsal_SaysSo_AndHasNoRunningOrder", () => {
  const { feed } = loadScene("rehearsal"), room = { story: feed.operations.find(({ story }) => story), ending: null };
  const { title, part } = scriptOf(feed, room, { notes: { cues: [cue("break", { Any: "Now." })], slides: [] }, hasPhones: true });
  assert.deepEqual([title, part], ["Rehearsal: Break", null]);
});

test("Finale_NamesItsPartOfTheRunningOrder_BeforeInAndAfterALesson", () => {
  const notes = { cues: [cue("reset", { Any: "**The usual one.**" })], lessons: [] };
  const partOf = (scene) => {
    const { feed } = loadScene(scene), story = feed.operations.find(({ story }) => story);
    return scriptOf(feed, { story, ending: feed.outage.ending, lesson: lessonOf(feed), waits: "" }, { notes, hasPhones: true }).part;
  };
  assert.deepEqual(["talk-takeaways", "talk-lesson-3", "talk-questions"].map(partOf), ["Takeaways", "cut-the-link", "Takeaways again"]);
});
