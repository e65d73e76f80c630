// @ts-check
// Selects the rows of the speaker notes that belong to a state of the talk. Pure.

/** @import { Experiment, Lesson, Story } from "../../../../tests/checks/types/api.js" */
/** @import { Mechanism } from "../../shared/failover-words.js" */
/** @import { RunningOrder } from "./running-order.js" */
/** @typedef {{ act: string, sees: string, say: { text: string, when: string }[] }} Cue */
/** @typedef {{ id: string, playing: string, result: string }} LessonCue */
/** @typedef {{ id: string, say: Cue["say"] }} SlideCue */
/** @typedef {{ question: string, answer: string }} AudienceQuestion */
/** @typedef {{ cues: Cue[], slides: SlideCue[], lessons: LessonCue[], questions: AudienceQuestion[], orders: RunningOrder[] }} Notes */

/** The conditions that only a later act decides. @type {Record<string, string>} */
const WHILE = { WhileItRefuses: "While it refuses", WhileItIsSilent: "While it is silent" };
const MECHANISMS = { WithCalico: "With Calico", WithAnotherFederation: "With another federation", OnTheRouteGroup: "On the route group" };
const FIGURE = /\{\w+\}/g;

/**
 * Returns what to say in an act. Until the story has observed its outcome, that is only its first cue, or its only cue's first line.
 * @param {Cue[]} cues
 * @param {string} act
 * @param {Story} operation
 * @returns {Cue}
 */
export function cueOf(cues, act, operation) {
  const [first, second] = cues.filter((cue) => cue.act === act);
  if (operation.story.act === act) return second ?? first;
  return second ? first : { ...first, say: first.say.slice(0, 1) };
}

/**
 * Returns those lines of a cue that fit the setup.
 * @param {Pick<Cue, "say">} cue
 * @param {{ hasPhones: boolean, clusters: number, refuses?: boolean, mechanism?: Mechanism | null, replies?: string | null }} setup
 *   `refuses` and `mechanism` are about the broken cluster. `replies` is the condition that the experiment's requests meet.
 */
export function linesOf(cue, { hasPhones, clusters, refuses, mechanism, replies }) {
  const fitting = [
    "Any", hasPhones ? "WithPhones" : "WithoutPhones", clusters === 1 ? "OneCluster" : "SeveralClusters",
    refuses ? "WhileItRefuses" : "WhileItIsSilent", mechanism?.when, replies,
  ];
  return cue.say.filter(({ when }) => fitting.includes(when))
    .map(({ text }) => text.replace("{clusters}", String(clusters)).replace("{federation}", mechanism?.name ?? "a federated Service"));
}

/**
 * Returns what to say on the story's slide. A line is left out while a figure in it is not known, such as the score after a show of hands.
 * @param {SlideCue[]} cues
 * @param {import("../../shared/slides/table.js").SlideTable} table
 * @param {Story} operation
 * @param {Experiment | null | undefined} experiment
 * @param {Parameters<typeof linesOf>[1]} setup
 */
export function slideLinesOf(cues, table, { story }, experiment, setup) {
  const cue = cues.find(({ id }) => id === story.slide) ?? { say: [] };
  const figures = figuresOf(story.predictions?.find(({ id }) => id === table[story.slide ?? ""]?.resultOf));
  const isMeasured = experiment && experiment.slide === story.slide;
  // Phones that could join may all be locked, so the experiment itself says who takes part.
  const observed = isMeasured ? { replies: repliesOf(experiment), hasPhones: !experiment.areTestClients } : {};
  return linesOf(cue, { ...setup, ...observed })
    .filter((line) => line.match(FIGURE)?.every((name) => name in figures) ?? true)
    .map((line) => line.replace(FIGURE, (name) => figures[name]));
}

/** @param {NonNullable<Story["story"]["predictions"]>[number] | undefined} prediction @returns {Record<string, string>} */
function figuresOf(prediction) {
  if (!prediction?.observed) return {};
  const { observed, result, counts } = prediction, answered = Object.values(counts ?? {}).reduce((sum, count) => sum + count, 0);
  const score = answered > 0 && { "{right}": String(counts?.[observed] ?? 0), "{answered}": String(answered) };
  return { "{result}": result ?? "", ...score };
}

/** The dots also stand for test clients, but in a large room they are only a sample. @param {Experiment} experiment */
function repliesOf({ failed, dots }) {
  if (failed > 0 || dots.includes("failed")) return "IfSomeFail";
  return dots.length > 0 ? "IfAllReply" : null;
}

/**
 * Returns a cue's lines for reading ahead. A line that depends on what is still to happen stands in brackets, with its condition.
 * @param {Cue} cue
 * @param {Parameters<typeof linesOf>[1]} setup
 */
export function previewOf(cue, setup) {
  const mayFailOver = !setup.mechanism && setup.clusters > 1;
  const undecided = mayFailOver ? { ...WHILE, ...MECHANISMS } : WHILE;
  const say = cue.say.map((line) => {
    if (!(line.when in undecided)) return line;
    return { when: "Any", text: `[${undecided[line.when]}: ${line.text}]` };
  });
  return linesOf({ ...cue, say }, setup);
}

/**
 * Returns what the room will see next without a press. That happens only while the pods return.
 * @param {Cue[]} cues
 * @param {string} act The act that the room is in.
 * @param {Story} operation
 * @returns {Cue | undefined}
 */
export function upcomingCue(cues, act, operation) {
  if (operation.story.next !== "watch") return undefined;
  const [returning, back] = cues.filter((cue) => cue.act === "watch");
  return { break: returning, watch: back }[act];
}

/**
 * Returns the heading and the lines at a story's closing screen, or in a lesson that follows it.
 * @param {Notes} notes
 * @param {{ takeaways: string[], waits: string, lesson: Lesson | null, hasPhones: boolean }} finale
 *   `waits` is the measured sentence, or "".
 */
export function finaleOf(notes, { takeaways, waits, lesson, hasPhones }) {
  if (lesson === null) {
    const { say } = notes.cues[notes.cues.length - 1];
    // The notes have the lab's takeaways, which give way to those of this outage. How the room gets the page depends on its phones.
    const aboutPage = say.find(({ when }) => when === (hasPhones ? "WithPhones" : "WithoutPhones"))?.text ?? "";
    const lines = [...takeaways.map((takeaway) => `**${takeaway}**`), waits, aboutPage];
    return { title: "Takeaways", lines: lines.filter(Boolean) };
  }
  const cue = notes.lessons.find(({ id }) => id === lesson.id);
  if (lesson.finishedAt === null) return { title: lesson.title, lines: [cue?.playing ?? lesson.text] };
  // The line for a result asserts what was announced.
  return { title: lesson.title, lines: [`**${lesson.headline}**`, lesson.asAnnounced && cue ? cue.result : lesson.text] };
}
