// @ts-check
// The foot of the guide, which never scrolls: the four uses, the talk's start and Start over. Its panels take the list's place.
import { el, setNotice, setText } from "../../shared/dom.js";
import { setPress } from "../common/buttons.js";
import { controls } from "../common/connection.js";
import { createOtherActions } from "../operations/other-actions.js";
import { createStartPanel } from "../talk/start-panel.js";
import { offersUses } from "./choices.js";
import { createUses } from "./uses.js";

/** @import { Action } from "../../../../tests/checks/types/api.js" */
/** @import { Controls } from "./controls-model.js" */
/** @import { GuideModel } from "./model.js" */

/**
 * @param {import("./controls.js").Handlers & { onAction: (action: Action) => unknown,
 *   onCommand: (command: "pause" | "resume") => void, explanations: import("../operations/explanations.js").Explanation[] }} options
 */
export function createFoot({ onAction, onCommand, onChoice, explanations }) {
  const start = createStartPanel(), other = createOtherActions({ explanations });
  // "Try it" disappears when the guide becomes a strip again, so it has to move the focus. The other uses keep it.
  const uses = createUses({ onSelect: (panel) => (panel === null ? open(null) : onChoice({ panel })) });
  const toMore = el("button.text-button.to-more", { type: "button", onclick: () => open("more") });
  const back = createButton("Back to the guide", () => open(null));
  const toOther = createButton("Other failures…", () => open("other"));
  const startOver = createButton("Start over"), startOverGroup = controls("div", startOver);
  const pause = createButton(""), pauseGroup = controls("div", pause);
  const unfinished = el("p.act-error.story-bar", { hidden: true });
  const row = el("div.button-row.guide-buttons", {}, back, toOther, startOverGroup, pauseGroup);
  const { toTry, toPresent, others } = uses.buttons;
  const buttons = el("div.foot-buttons", {}, toMore, toTry, row, toPresent, start.buttons, others);

  /** The pressed button disappears, so the focus moves to the one that leads back. @param {import("./choices.js").Panel | null} panel */
  function open(panel) {
    onChoice({ panel });
    [back, toMore, toOther].find(({ hidden }) => !hidden)?.focus({ preventScroll: true });
  }

  return {
    panels: [unfinished, other.element, start.panel, ...uses.panels],
    elements: [start.notes, buttons],
    closePanel: () => open(null),
    /** @param {GuideModel} model @param {Controls["foot"]} foot @param {import("../../shared/api.js").Invitation | null} invitation */
    show({ feed, mode, layout: { panel, isStrip, filled } }, { offersStory, startOver: reset, toggle, unfinished: notice }, invitation) {
      toMore.hidden = !isStrip;
      setText(toMore, mode === "talk" ? "Notes and more" : "Lessons and more");
      back.hidden = panel !== "more" && panel !== "other";
      toOther.hidden = isStrip || panel === "other";
      startOverGroup.hidden = reset === null;
      setPress(startOver, reset && (() => {
        onChoice({ panel: null });
        return onAction(reset);
      }));
      pauseGroup.hidden = !toggle;
      setText(pause, toggle === "resume" ? "Resume" : "Pause");
      setPress(pause, toggle && (() => onCommand(toggle)));

      uses.show(panel, { isOffered: offersUses(feed) && !isStrip && panel !== "other", offersStory, hasDrills: feed.mode === "lab" });
      start.panel.hidden = !offersStory || (panel !== "present" && panel !== "checklist");
      start.notes.hidden = start.buttons.hidden = !offersStory || panel === "other";
      if (offersStory) start.show(feed, { filled, invitation });
      else start.clear();
      other.setOpen(panel === "other");
      other.show(feed);
      setNotice(unfinished, notice);
    },
  };
}

/** @param {string} label @param {() => void} [onPress] @returns {HTMLButtonElement} */
function createButton(label, onPress) {
  const button = el("button.button-quiet", { type: "button" }, label);
  setPress(button, onPress);
  return button;
}
