// @ts-check
// Puts the presenter's controls into the guide, and sends what its buttons and a clicker's keys ask for.
import { cancelOperation, closeLesson, showLessonResult } from "../../shared/api.js";
import { isForClicker } from "../../shared/keys.js";
import { createLessonClicker, isFinale } from "../../shared/lessons.js";
import { hasPhones } from "../../shared/slides/model.js";
import { readSlideTable } from "../../shared/slides/table.js";
import { createStoryClicker } from "../../shared/story-clicker.js";
import { shownSlide } from "../../shared/story.js";
import { createActionDialog } from "../operations/action-dialog.js";
import { followInvitation } from "../talk/invitation.js";
import { createSlideTab } from "../talk/slide-tab.js";
import { createTalkView } from "../talk/talk-view.js";
import { createArrivals } from "./arrivals.js";
import { createCommands } from "./commands.js";
import { createFoot } from "./foot.js";
import { createNextAction } from "./next-action.js";
import { closeFolds, revealAct } from "./reveal.js";

/** @import { Action, Audience, Call } from "../../../../tests/checks/types/api.js" */
/** @import { GuideModel, Room } from "./model.js" */
/**
 * `guide` carries the server's texts in its dataset.
 * @typedef {Record<"guide" | "talk" | "panels" | "entry" | "foot" | "slide", HTMLElement>} Hosts
 */
/** @typedef {{ onChoice: (choice: Partial<import("./choices.js").Choices>) => void }} Handlers */
/** @typedef {Handlers & { onSlide: (slide: string | null) => void }} TalkHandlers */

/**
 * @param {Hosts} hosts
 * @param {TalkHandlers} handlers
 * @param {{ ask: () => unknown, current: () => Audience | null }} audience
 * @param {Record<"element" | "error", HTMLElement>} desk Its buttons stand above the next act's.
 */
export function createGuideControls(hosts, { onChoice, onSlide }, audience, desk) {
  const { dataset } = hosts.guide, notes = JSON.parse(dataset.notes ?? "{}"), explanations = JSON.parse(dataset.explanations ?? "[]");
  const slideTable = readSlideTable();
  const dialog = createActionDialog({ onToggle: (hasDialog) => onChoice({ hasDialog }) });
  const talk = createTalkView({ notes, onCommand: tell }), next = createNextAction({ onPress, desk });
  const commands = createCommands(dataset.kubeconfig);
  const foot = createFoot({ onAction: startAction, onCommand: tell, onChoice, explanations });
  const clicker = createStoryClicker(), lessons = createLessonClicker(), invitation = followInvitation(), arrivals = createArrivals();
  const slide = createSlideTab(hosts.slide, { onTurn: audience.ask, offerTab: onSlide });
  /** @type {GuideModel | null} */
  let shown = null;

  /** @returns {import("../talk/script.js").Speaker} */
  function speaker() {
    return { notes, slideTable, audience: audience.current(), hasPhones: hasPhones(invitation.current(), audience.current()) };
  }

  /** Resolves when the page shows the effect: the operation, or the dialog. @param {Action} action */
  async function startAction(action) {
    // The overview shows what an act does.
    onChoice({ slide: null });
    await arrivals.waitFor(await dialog.start(action));
  }

  /** @param {Promise<Awaited<Call<unknown>> | null>} request A press that was dropped has no response. */
  async function send(request) {
    const response = await request;
    if (response !== null) next.showError(response.ok ? "" : response.sentence);
  }

  /** @param {import("../../shared/story.js").Command | "stop" | "wait"} command */
  function tell(command) {
    const story = shown?.room.story;
    if (!story) return;
    if (command === "wait") next.highlightCue();
    else void send(command === "stop" ? cancelOperation(story.id) : clicker.send(command));
  }

  /** @param {import("./controls-model.js").Press} press */
  function onPress(press) {
    if ("action" in press) return startAction(press.action);
    if ("command" in press) return tell(press.command);
    return send(closeLesson());
  }

  /** Outside a talk the keys are left to the page, so that they scroll it. @param {KeyboardEvent} event */
  function onKey(event) {
    if (shown === null) return;
    if (event.key === "Escape") return onEscape(shown);
    if (!isForClicker(event)) return;
    if (shown.mode === "talk") onTalkKey(event, shown.room);
    else if (isFinale(shown.feed)) onFinaleKey(event, shown);
  }

  /** @param {GuideModel} model */
  function onEscape({ layout: { panel } }) {
    // The browser itself closes a dialog or a menu, and one press closes only what is on top.
    if (document.querySelector("dialog[open], :popover-open")) return;
    closeFolds(hosts.guide);
    if (panel === null) onChoice({ lesson: null });
    else foot.closePanel();
  }

  /** @param {KeyboardEvent} event @param {Room} room */
  function onTalkKey(event, { now }) {
    const command = clicker.commandOf(event, true, now);
    if (command === null) return;
    event.preventDefault();
    if (!event.repeat) tell(command);
  }

  /** @param {KeyboardEvent} event @param {GuideModel} model */
  function onFinaleKey(event, { preview }) {
    const command = lessons.commandOf(event, canScroll(hosts.guide));
    if (command === "scroll") next.showError("Page Down scrolls this window. To start the lesson, press → or the button.");
    if (command === null || command === "scroll") return;
    event.preventDefault();
    // The clicker starts the lesson that the stage announces, so the guide first has to show that one.
    if (preview) onChoice({ lesson: null });
    else if (!event.repeat && command !== "wait") void send(lessons.send(command));
  }

  /** After a click with the mouse in a talk, Space must not press that button again. @param {MouseEvent} event */
  function releaseFocus({ target, detail: clicks }) {
    if (shown?.mode === "talk" && clicks > 0 && target instanceof Element) target.closest("button")?.blur();
  }

  // Capturing lets the clicker take the arrow keys before the tabs do.
  document.addEventListener("keydown", onKey, { capture: true });
  hosts.entry.onclick = hosts.foot.onclick = releaseFocus;
  hosts.talk.replaceChildren(talk.element);
  hosts.entry.replaceChildren(...next.elements, commands.element, ...talk.folds);
  hosts.panels.replaceChildren(...foot.panels);
  hosts.foot.replaceChildren(...foot.elements);

  return {
    startAction,
    button: next.button,
    /** @param {{ id: string }} entry */
    reopen: ({ id }) => send(id === "ending" ? closeLesson() : showLessonResult(id)),
    speaker,
    /** @param {GuideModel} model */
    show(model) {
      const { feed, room, controls } = model;
      if (!controls) return;
      const hasNewLines = controls.script && controls.script.lines.join() !== shown?.controls?.script?.lines.join();
      shown = model;
      void invitation.update(feed.epoch);
      arrivals.show(feed);
      clicker.show(room.story);
      lessons.show(feed);
      if (controls.script) talk.show(controls.script, room);
      slide.show(shownSlide(room.story), speaker());
      next.show(model, controls);
      commands.show(controls);
      foot.show(model, controls.foot, invitation.current());
      dialog.show(feed);
      if (hasNewLines) revealAct(hosts.guide);
    },
    remove() {
      dialog.close();
      slide.remove();
      document.removeEventListener("keydown", onKey, { capture: true });
      for (const host of [hosts.talk, hosts.panels, hosts.entry, hosts.foot]) host.replaceChildren();
    },
  };
}

/** Returns whether the page or the guide has something to scroll. @param {Element} guide */
function canScroll(guide) {
  const boxes = [guide, ...guide.querySelectorAll(".guide-text"), document.documentElement];
  return boxes.some(({ scrollHeight, clientHeight }) => scrollHeight > clientHeight + 1);
}
