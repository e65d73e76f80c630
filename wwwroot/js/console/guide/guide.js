// @ts-check
// Holds this browser's choices, and draws the guide from its model. guide.css reads the rest from the attributes.
import { el, setSentence, setText } from "../../shared/dom.js";
import { rooted } from "../../shared/root.js";
import { NO_CHOICES, updateChoices } from "./choices.js";
import { createEntryList } from "./entry-list.js";
import { guideOf } from "./model.js";
import { createReader } from "./reader.js";
import { closeFolds } from "./reveal.js";
import { readAnswers } from "./team-answers.js";

/** @import { Feed } from "../../../../tests/checks/types/api.js" */
/** @import { Entry } from "./entry-list.js" */
/** @import { Browser, GuideModel, Room } from "./model.js" */

/**
 * @param {Record<"guide" | "entries" | "reader" | "announcements", HTMLElement>} hosts
 * @param {{ onChange: () => void, onReopen: (entry: Entry) => void }} handlers The server reopens an entry that is done.
 */
export function createGuide(hosts, { onChange, onReopen }) {
  const title = el("h2", {}, "Connecting"), text = el("p"), advice = el("p.guide-advice"), figures = el("div.guide-figures", { hidden: true });
  const toOverview = el("a.to-overview", { href: "#overview", hidden: true }, "Show the result in Overview");
  const replay = el("a.quiet-link", { target: "_blank" }, "Replay"), open = el("a.quiet-link", { target: "_blank" }, "Report");
  const links = el("span.run-links", { hidden: true }, replay, open);
  const prompt = el("p.guide-prompt", { id: "guide-question" });
  const toTakeHome = el("a", { href: rooted("/takeaways"), target: "_blank" }, "Your page to take home");
  const toHandout = el("button.text-button", { type: "button", onclick: openHandout }, "Go deeper with kubectl");
  const onward = el("p.guide-onward", { hidden: true }, toTakeHome, " ", toHandout);
  const caption = el("div", { id: "caption" }, title, text, figures), controls = el("div", { id: "act" });
  const panel = el("div.entry-panel", {}, el("div.guide-words", {}, caption, toOverview, advice, prompt, onward), controls);
  const list = createEntryList(hosts.entries, { panel, links, onSelect }), reader = createReader(hosts.reader);
  const [headline, failure] = hosts.announcements.children;
  const handout = hosts.guide.dataset.handout ? JSON.parse(hosts.guide.dataset.handout) : undefined;
  const explanations = JSON.parse(hosts.guide.dataset.explanations ?? "[]");
  let choices = NO_CHOICES;
  /** A presenter's or a team's controls, which load after the sign-in. @type {{ show: (model: GuideModel) => void } | null} */
  let signedIn = null;

  /** @param {Partial<typeof choices>} choice */
  function choose(choice) {
    choices = { ...choices, ...choice };
    onChange();
  }

  /** The panel takes the pressed button's place, so the focus moves to its use. */
  function openHandout() {
    choose({ panel: "teach" });
    /** @type {HTMLElement | null} */ (hosts.guide.querySelector(".use[aria-current]"))?.focus({ preventScroll: true });
  }

  /** @param {Entry} entry @param {GuideModel} model */
  function onSelect(entry, { mode, entries }) {
    if (mode === "team") return choose({ teamStep: entry.id === choices.teamStep ? null : entry.id });
    if (entry.id !== "ending" && entries.steps.includes(entry)) return choose({ act: entry.id === choices.act ? null : entry.id });
    const hasResult = entries.reopens && entry.isDone, isLesson = entries.lessons.includes(entry);
    if (hasResult) onReopen(entry);
    return choose({ lesson: isLesson && !hasResult && entry.id !== choices.lesson ? entry.id : null });
  }

  /** Draws the whole guide, in every mode. @param {GuideModel} model */
  function view(model) {
    const { mode, layout: { panel: openPanel, filled, isStrip }, entries: { reportId } } = model;
    Object.assign(hosts.guide.dataset, { mode, panel: openPanel ?? "none", filled: filled ?? "none", form: isStrip ? "strip" : "list" });
    hosts.guide.toggleAttribute("data-spoken", mode === "talk" || mode === "finale");
    showWords(model);
    links.hidden = !reportId;
    if (reportId) [replay.href, open.href] = [rooted(`/replay/${reportId}`), rooted(`/report/${reportId}`)];
    list.show(model);
    reader.show(model);
    signedIn?.show(model);
  }

  /** @param {GuideModel} model */
  function showWords({ mode, desk, words, announcement, isStale }) {
    setText(title, words.headline);
    title.hidden = words.headline === "";
    setSentence(text, words.text);
    setSentence(advice, words.advice);
    setSentence(prompt, words.prompt);
    onward.hidden = !words.offersTakeHome;
    toTakeHome.hidden = Boolean(desk?.takeHome);
    toHandout.hidden = mode !== "desk";
    figures.hidden = words.result !== "guide";
    toOverview.hidden = words.result !== "overview";
    caption.classList.toggle("stale", isStale);
    caption.classList.toggle("visually-hidden", words.isHidden === true);
    setText(headline, announcement.headline);
    setText(failure, announcement.failure);
  }

  return {
    /** Holds the presenter's controls in the open entry. */
    controls,
    /** Holds the figures of an ending that the overview has no place for. */
    figures,
    choose,
    /** @param {typeof signedIn} parts @param {boolean} hasEnded whether this browser had a session that is no longer valid */
    setSession(parts, hasEnded) {
      signedIn = parts;
      reader.showSession(parts !== null, hasEnded);
    },
    /** @param {Feed} feed @param {Room} room @param {Omit<Browser, "choices">} browser */
    show(feed, room, browser) {
      const { failedAt } = choices;
      choices = updateChoices(choices, feed, { story: room.story, isOnTop: browser.isOnTop });
      if (browser.isOnTop && choices.failedAt > failedAt) closeFolds(hosts.guide);
      const answers = readAnswers(feed.progress?.predictions ?? []);
      const model = guideOf(feed, room, { ...browser, choices, handout, answers, explanations });
      view(model);
      return model;
    },
  };
}
