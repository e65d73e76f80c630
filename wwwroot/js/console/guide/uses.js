// @ts-check
// DemoApp's four uses, in the words of the README and the manual. To try it is the guide itself, and each other use has a panel.
import { el, sentence } from "../../shared/dom.js";
import { rooted } from "../../shared/root.js";
import { showCopyLines, wordBoxes } from "../common/copy-line.js";
import { nameManualPage } from "../common/manual-page.js";

/** @import { Panel } from "./choices.js" */

/** @param {{ onSelect: (panel: Panel | null) => void }} handlers */
export function createUses({ onSelect }) {
  /** @param {string} title @param {Panel | null} panel */
  const createButton = (title, panel) => el("button.use", { type: "button", onclick: () => onSelect(panel) }, title);
  const toTry = createButton("Try it", null), toPresent = createButton("Present it", "present");
  const toTeach = createButton("Teach with it", "teach"), toTest = createButton("Test your service", "test");
  const others = el("div.other-uses", {}, toTeach, toTest);
  const toDrill = el("p", {}, el("a", { href: rooted("/drill") }, "Solve a drill yourself"), ", with kubectl.");
  const present = createPanel("To present it", "speaker-notes.md",
    paragraph("A talk shows this outage on a projector, and the room predicts it on their phones. Start over, and then start the talk."),
    paragraph("To let phones in, restart DemoApp for a room:"),
    command("demoapp --room"), explainDemoapp());
  const teach = createPanel("Teach with it", "workshop.md",
    paragraph("In 45 minutes, each team breaks a cluster with kubectl, fails over, and repairs it. Then it solves two drills, "
      + "in which the cause is hidden."),
    paragraph("A team's guide is the kubectl handout, and checks each command. To follow it yourself, restart DemoApp with a team's name:"),
    command("demoapp --team Ada"), explainDemoapp());
  teach.append(toDrill);
  const test = createPanel("Test your service", "your-app.md",
    paragraph("DemoApp starts your service on a temporary Redis, takes that Redis away, and says whether the service recovers."),
    el("p", {}, "The service may be in any language. It must take its Redis from ", el("code", {}, "REDIS_URL"), ", or in .NET from ",
      el("code", {}, "ConnectionStrings:redis"), "."),
    paragraph("In your service's folder, name a page that uses Redis, and the command that starts the service:"),
    command("demoapp test --url http://localhost:5000/cart -- npm start"),
    el("p.small.soft", {}, "To get ", el("code", {}, "demoapp"), " there, run these lines in DemoApp's checkout:"),
    command("dotnet pack src/DemoApp", "dotnet tool install --global DemoApp --source src/DemoApp/bin/Release"));

  return {
    /** The foot puts a use's own buttons beside the first two. */
    buttons: { toTry, toPresent, others },
    panels: [present, teach, test],
    /** @param {Panel | null} open @param {{ isOffered: boolean, offersStory: boolean, hasDrills: boolean }} state */
    show(open, { isOffered, offersStory, hasDrills }) {
      const current = { more: toTry, other: toTry, present: toPresent, checklist: toPresent, teach: toTeach, test: toTest }[open ?? "more"];
      for (const button of [toTry, toPresent, toTeach, toTest]) button.ariaCurrent = button === current ? "true" : null;
      toTry.hidden = toPresent.hidden = others.hidden = !isOffered;
      // Where a talk can start, its own panel takes this one's place.
      present.hidden = open !== "present" || offersStory;
      teach.hidden = open !== "teach";
      test.hidden = open !== "test";
      toDrill.hidden = !hasDrills;
    },
  };
}

/** @param {string} title @param {string} page @param {HTMLElement[]} content */
function createPanel(title, page, ...content) {
  return el("div.guide-panel", { hidden: true }, el("h2", {}, title), ...content, nameManualPage(page));
}

function explainDemoapp() {
  return el("p.small.soft", {}, "In the checkout, ", el("code", {}, "demoapp"), " stands for ",
    el("code.whole-words", {}, ...wordBoxes("dotnet run --project src/DemoApp --")), ".");
}

/** @param {string} text */
function paragraph(text) {
  return el("p", {}, ...sentence(text));
}

/** @param {string[]} lines */
function command(...lines) {
  const box = el("div.copy-lines");
  showCopyLines(box, lines, "the command");
  return box;
}
