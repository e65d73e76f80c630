// @ts-check
// Draws a talk's slide, on the stage and in the console. slides.css scales it to its host.
import { el, sentence } from "../dom.js";
import { recordText } from "../dom/text.js";
import { drawConnections } from "./connections.js";
import { drawDots } from "./dots.js";
import { slideOf } from "./model.js";
import { readSlideTable } from "./table.js";

/** @import { Audience, Experiment } from "../../../../tests/checks/types/api.js" */
/** @import { Check, QuestionSlide, ResultSlide, Slide, Tally } from "./model.js" */

/**
 * @param {HTMLElement} host
 * @param {{ heading: "h1" | "h2", onTurn: () => void }} options `onTurn` asks for the room's figures, which a new slide needs at once.
 */
export function createSlideView(host, { heading, onTurn }) {
  const table = readSlideTable();
  /** @type {string | null} */
  let turnedTo = null;

  return {
    /** @param {string | null} name @param {Pick<Audience, "predictions" | "experiment"> | null} audience @param {boolean} withPhones */
    show(name, audience, withPhones) {
      if (name !== turnedTo) {
        turnedTo = name;
        onTurn();
      }
      if (name === null) {
        host.hidden = true;
        return;
      }

      // Until its figures arrive, a slide leaves the screen as it is, so that the diagram does not flash between two slides.
      const slide = slideOf(table, name, audience, withPhones);
      if (slide === null) return;
      host.hidden = false;
      Object.assign(host.dataset, { slide: name, kind: slide.kind });
      if (recordText(host, JSON.stringify(slide))) host.replaceChildren(el("div.slide-page", {}, ...draw(slide, heading)));
    },
  };
}

/** @param {Slide} slide @param {string} heading */
function draw(slide, heading) {
  if (slide.kind === "question") return drawQuestion(slide, heading);
  if (slide.kind === "result") return drawResult(slide, heading);
  return drawExperiment(slide.experiment, heading);
}

/** @param {QuestionSlide} slide @param {string} heading */
function drawQuestion({ lead, headline, answers, foot }, heading) {
  const boxes = el("ul.slide-answers", {}, ...answers.map((answer) => el("li", {}, answer)));
  return [drawText("p.slide-lead", lead), drawText(`${heading}.slide-headline`, headline), boxes, drawText("p.slide-foot", foot)];
}

/** @param {ResultSlide} slide @param {string} heading */
function drawResult({ lead, headline, checks, tallies, foot }, heading) {
  // A show of hands leaves no counts.
  const hasCounts = tallies.some(({ count }) => count > 0);
  const picture = hasCounts ? drawBars("slide-tallies", tallies.map(drawTally)) : el("ul.slide-answers", {}, ...tallies.map(drawAnswer));
  return [
    drawText("p.slide-lead", lead),
    drawText(`${heading}.slide-headline`, headline),
    checks.length > 0 ? el("ul.slide-checks", {}, ...checks.map(drawCheck)) : null,
    picture,
    drawText("p.slide-foot", foot),
  ];
}

/** @param {Check} check */
function drawCheck({ name, status, text }) {
  return el("li", { "data-tone": status === "Refused" ? "Down" : status }, el("i"), el("b", {}, name), " ", el("span", {}, text));
}

/** @param {Tally} tally */
function labelOf({ text, hasHappened }) {
  return hasHappened ? `✓ ${text}` : text;
}

/** @param {Tally} tally */
function drawAnswer(tally) {
  return el("li", { "data-current": tally.hasHappened }, labelOf(tally));
}

/** @param {Tally} tally */
function drawTally(tally) {
  return drawBar({ label: labelOf(tally), share: tally.share, figure: tally.count.toLocaleString("en"), isCurrent: tally.hasHappened });
}

/** @param {Experiment} experiment @param {string} heading */
function drawExperiment(experiment, heading) {
  const { headline, explanation, code, showsCode, conclusion, note } = experiment;
  return [
    drawText(`${heading}.slide-headline`, headline),
    drawText("p.slide-lead", explanation),
    showsCode ? drawCode(code) : null,
    ...drawPicture(experiment),
    drawText("p.slide-conclusion", conclusion),
    drawText("p.slide-note", note),
  ];
}

/** @param {Experiment["code"]} code */
function drawCode(code) {
  const listing = el("pre.slide-code", {}, ...code.map(({ text, isNew }) => el(isNew ? "mark" : "span", {}, text)));
  listing.style.setProperty("--rows", String(code.length));
  listing.style.setProperty("--columns", String(Math.max(...code.map(({ text }) => text.length))));
  return listing;
}

/** @param {Experiment} experiment */
function drawPicture({ connections, bars, dots, legend }) {
  if (connections) return [drawConnections(connections)];
  if (dots.length === 0) return [drawWaits(bars)];
  const keys = legend.map(({ outcome, text }) => el("li", {}, el("i", { "data-outcome": outcome }), text));
  return [drawDots(dots), el("ul.slide-legend", {}, ...keys)];
}

/** @param {Experiment["bars"]} bars */
function drawWaits(bars) {
  const longest = Math.max(1, ...bars.map(({ waitedMs }) => waitedMs));
  return drawBars("slide-waits", bars.map(({ label, outcome, waitedMs, wait, isCurrent }) =>
    drawBar({ label, share: waitedMs / longest, figure: wait, isCurrent, outcome })));
}

/** @param {string} className @param {HTMLElement[]} bars */
function drawBars(className, bars) {
  const list = el(`ul.slide-bars.${className}`, {}, ...bars);
  list.style.setProperty("--rows", String(bars.length));
  return el("div.slide-picture", {}, list);
}

/** @param {{ label: string, share: number, figure: string, isCurrent: boolean, outcome?: string }} bar */
function drawBar({ label, share, figure, isCurrent, outcome }) {
  const track = el("span.slide-track", {}, el("i", { "data-outcome": outcome }), el("b", {}, figure));
  track.style.setProperty("--share", String(share));
  return el("li", { "data-current": isCurrent }, el("span", {}, label), " ", track);
}

/** @param {string} selector @param {string | null} text */
function drawText(selector, text) {
  return text ? el(selector, {}, ...sentence(text)) : null;
}
