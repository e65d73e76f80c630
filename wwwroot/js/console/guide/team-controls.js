// @ts-check
// Puts a team's controls into the guide, in place of the presenter's: the step's question and commands, the team's results, and the foot.
import { moveTeamOn } from "../../shared/api.js";
import { el, keyed, setNotice, setText } from "../../shared/dom.js";
import { recordText } from "../../shared/dom/text.js";
import { rooted } from "../../shared/root.js";
import { setFilled, setPress } from "../common/buttons.js";
import { controls } from "../common/connection.js";
import { createCopier, wordBoxes } from "../common/copy-line.js";
import { kubectlSetupParts } from "../common/kubectl-setup.js";
import { createActionDialog } from "../operations/action-dialog.js";
import { createResultLine } from "../operations/result-line.js";
import { createFeedback, createRecap } from "./team-notes.js";
import { createQuestion } from "./team-question.js";

/** @import { Action } from "../../../../tests/checks/types/api.js" */

const START_OVER = /** @type {Action} */ ({ name: "Start over", label: "Start over", request: { kind: "reset" } });
const WHOLE_TEAM = "This affects your whole team, so ask the others first. Your results are kept.";

/** @param {import("./controls.js").Hosts} hosts @param {import("./controls.js").Handlers} handlers */
export function createTeamControls(hosts, { onChoice }) {
  const dialog = createActionDialog({ onToggle: (hasDialog) => onChoice({ hasDialog }), warning: WHOLE_TEAM });
  const setup = el("div.copy-lines.small.team-setup", {}, ...kubectlSetupParts(hosts.guide.dataset.kubeconfig));
  const commands = el("pre.team-commands", { tabindex: "0", role: "group", "aria-label": "The commands" });
  const copy = el("button.guide-button", { type: "button" }, "Copy the commands"), copier = createCopier(copy, commands);
  const toDrills = el("a.guide-button", { href: rooted("/drill") }), after = el("p.small.soft.team-after");
  const recap = createRecap(), feedback = createFeedback(), question = createQuestion(onChoice, copy);
  const toRepair = el("button.text-button.team-onward", { type: "button" }, "Go on: why the shop does not hang");
  const reset = createResultLine(), results = el("ul.team-results", { "aria-label": "Your results" });
  const connect = el("button.button-quiet", { type: "button" }, "Connect kubectl");
  const startOver = el("button.button-quiet", { type: "button" }, START_OVER.label);

  setPress(startOver, () => dialog.start(START_OVER));
  hosts.entry.replaceChildren(
    recap.element, feedback.element, setup, commands,
    el("div.guide-action", {}, question.form, el("div.guide-next", {}, copy, toDrills), question.receipt, toRepair, after, copier.status),
    reset.element);
  hosts.foot.replaceChildren(
    results, el("div.foot-buttons", {}, el("div.button-row.guide-buttons", {}, connect, controls("div", startOver))));

  return {
    /** @param {import("./model.js").GuideModel} model */
    show({ feed, team, layout, entries }) {
      if (!team) return;
      recap.show(team.recap);
      feedback.show(team.feedback);
      setup.hidden = !team.showsSetup;
      if (recordText(commands, team.commands)) {
        showCommands(commands, team.commands);
        copier.clear();
      }
      commands.hidden = copy.hidden = team.commands === "";
      setPress(copy, () => { void copier.copy(team.commands); });
      question.show(team.question);
      toRepair.hidden = !team.leadsToRepair;
      setPress(toRepair, () => {
        // A visitor only reads ahead. So does the team if its call is lost, until its first command of the repair.
        if (team.movesTeam) void moveTeamOn();
        onChoice({ teamStep: "repair" });
        copy.focus({ preventScroll: true });
      });
      setNotice(toDrills, team.drillLink);
      for (const button of [copy, toDrills]) setFilled(button, layout.filled === "next");
      setNotice(after, team.after && `Afterwards: ${team.after}`);
      reset.show(team.reset, feed, false);

      keyed(results, team.results.map(({ path }) => path), (path) => el("li", {}, el("a", { href: rooted(path), target: "_blank" })))
        .forEach(({ node }, i) => setText(node.firstChild, team.results[i].text));
      connect.ariaExpanded = String(team.showsSetup);
      setPress(connect, () => onChoice({ teamStep: entries.open === "connect" ? null : "connect" }));
      dialog.show(feed);
    },
    remove() {
      dialog.close();
      for (const host of [hosts.entry, hosts.foot]) host.replaceChildren();
    },
  };
}

/** @param {HTMLElement} block @param {string} commands */
function showCommands(block, commands) {
  block.replaceChildren(...commands.split("\n").map((line) => el("code", {}, ...wordBoxes(line))));
  block.scrollTo(0, 0);
}
