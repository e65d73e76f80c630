// @ts-check
// Turns a slide's name and the room's figures into what the slide shows. The server words the results and the experiment. Pure.

/** @import { Audience, Experiment } from "../../../../tests/checks/types/api.js" */
/** @typedef {Audience["predictions"][number]} Prediction */
/** @typedef {{ text: string, count: number, share: number, hasHappened: boolean }} Tally `share` is 1 for the most frequent answer. */
/** @typedef {{ kind: "question", lead: string, headline: string, answers: string[], foot: string }} QuestionSlide */
/** @typedef {NonNullable<Prediction["explanation"]>["checks"][number]} Check */
/** @typedef {{ kind: "result", lead: string, headline: string, checks: Check[], tallies: Tally[], foot: string }} ResultSlide */
/** @typedef {QuestionSlide | ResultSlide | { kind: "experiment", experiment: Experiment }} Slide */

/**
 * Whether the room takes part on its phones. They may also have come through an address that DemoApp does not know, such as a tunnel's.
 * @param {import("../api.js").Invitation | null} invitation
 * @param {Pick<Audience, "attendees"> | null} audience
 */
export function hasPhones(invitation, audience) {
  return invitation?.startWith.length === 0 || (audience?.attendees ?? 0) > 0;
}

/**
 * Returns null while the room's figures are older than the slide.
 * @param {import("./table.js").SlideTable} table
 * @param {string} name
 * @param {Pick<Audience, "predictions" | "experiment"> | null} audience
 * @param {boolean} withPhones
 * @returns {Slide | null}
 */
export function slideOf(table, name, audience, withPhones) {
  if (audience?.experiment?.slide === name) return { kind: "experiment", experiment: audience.experiment };
  const row = table[name];
  const prediction = audience?.predictions.find(({ id }) => id === (row?.asks ?? row?.resultOf));
  if (prediction === undefined) return null;
  if (row?.asks) return questionOf(prediction, withPhones);
  return prediction.state === "open" ? null : resultOf(prediction);
}

/**
 * Returns the largest size at which that many dots fit their container, as CSS. It tries each number of rows, so a resize needs no script.
 * @param {number} count
 */
export function dotSizeOf(count) {
  const rowCounts = Array.from({ length: Math.ceil(Math.sqrt(count)) }, (_, i) => i + 1);
  return `max(${rowCounts.map((rows) => `min(99.9cqw / ${Math.ceil(count / rows)}, 100cqh / ${rows})`).join(", ")})`;
}

/** @param {Prediction} prediction @param {boolean} withPhones @returns {QuestionSlide} */
function questionOf({ text, answers, answered }, withPhones) {
  return {
    kind: "question",
    lead: withPhones ? "Predict, on your phone" : "Predict, by show of hands",
    headline: text,
    answers: answers.map((answer) => answer.text),
    foot: withPhones ? answeredWords(answered) : "",
  };
}

/** @param {number} answered */
function answeredWords(answered) {
  if (answered === 0) return "Nobody has answered yet";
  return `${answered.toLocaleString("en")} ${answered === 1 ? "has" : "have"} answered`;
}

/** @param {Prediction} prediction @returns {ResultSlide} */
function resultOf({ text, answers, answered, counts, observed, result, explanation }) {
  const most = Math.max(1, ...Object.values(counts ?? {}));
  const tallies = answers.map((answer) => {
    const count = counts?.[answer.id] ?? 0;
    return { text: answer.text, count, share: count / most, hasHappened: answer.id === observed };
  });
  const right = tallies.find(({ hasHappened }) => hasHappened)?.count;
  const hasScore = right !== undefined && answered > 0;
  const foot = hasScore ? `${right.toLocaleString("en")} of ${answered.toLocaleString("en")} predicted that` : "";
  // The checks need the room of the question, which the headline and the answers make plain.
  if (explanation) return { kind: "result", lead: "", headline: explanation.headline, checks: explanation.checks, tallies, foot };
  return { kind: "result", lead: text, headline: result ?? "The outage is about to show the answer.", checks: [], tallies, foot };
}
