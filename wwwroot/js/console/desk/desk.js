// @ts-check
// The questions and the experiments of a presenter outside a talk. It asks the server what fits, and sends what the buttons ask for.
import { getJson, sendDeskAnswer, sendDeskRequests } from "../../shared/api.js";
import { getPreference, setPreference } from "../../shared/preferences.js";
import { createDeskButtons } from "./desk-buttons.js";
import { createDeskSlide } from "./desk-slide.js";

/** @import { Desk, Feed } from "../../../../tests/checks/types/api.js" */
/** @import { GuideModel } from "../guide/model.js" */
/**
 * @typedef {object} DeskState
 * @property {Desk | null} view null until the server has answered
 * @property {string | null} sending the slide whose requests this browser waits for
 * @property {string | null} heldWait what the guide has just stopped waiting for, until the view has caught up with the feed
 * @property {string | null} takenHome when the last outage began whose page to take home this browser has opened
 */

/** The calm poll tells the server that somebody may break a cluster, so that it keeps the plain client connected. */
const OUTAGE_POLL_MS = 1000, CALM_POLL_MS = 30_000, TIMEOUT_MS = 4000;
const TAKEN_HOME = "taken-home";

/**
 * @param {HTMLElement} slidePanel
 * @param {import("../guide/controls.js").TalkHandlers & { onChange: () => void }} handlers
 */
export function createDesk(slidePanel, { onChoice, onSlide, onChange }) {
  const buttons = createDeskButtons({ onAnswer: answer, onTry: send, onTakeHome: noteTakenHome });
  const slide = createDeskSlide(slidePanel, { onSend: send });
  /** @type {DeskState} */
  const state = { view: null, sending: null, heldWait: null, takenHome: getPreference(TAKEN_HOME) };
  /** @type {string | null} */
  let position = null;
  /** @type {string | null} */
  let lastWait = null;
  let isInOutage = false, timer = 0, lastCall = 0;

  async function poll() {
    clearTimeout(timer);
    const call = ++lastCall, view = await getJson("/api/v1/desk", AbortSignal.timeout(TIMEOUT_MS));
    if (call !== lastCall) return;
    timer = setTimeout(poll, isInOutage || view === null ? OUTAGE_POLL_MS : CALM_POLL_MS);
    state.view = view ?? state.view;
    state.heldWait = null;
    onChange();
  }

  function stopPolling() {
    clearTimeout(timer);
    lastCall++;
    position = lastWait = state.view = state.heldWait = null;
  }

  /**
   * A poll that began earlier may be older than this response, so a new one replaces it.
   * @param {Awaited<ReturnType<typeof sendDeskAnswer>>} response
   */
  function receive(response) {
    if (position === null) return;
    if (response.ok) state.view = response.body;
    buttons.showError(response.ok ? "" : response.sentence);
    void poll();
    onChange();
  }

  /** @param {string} question @param {string} id */
  async function answer(question, id) {
    onChoice({ slide: null });
    receive(await sendDeskAnswer(question, id));
  }

  /** @param {string} beganAt */
  function noteTakenHome(beganAt) {
    state.takenHome = beganAt;
    setPreference(TAKEN_HOME, beganAt);
    onChange();
  }

  /** @param {string} name */
  async function send(name) {
    state.sending = name;
    // Withdrawing the slide first opens its tab again, if another one has been selected since.
    onSlide(null);
    onChoice({ slide: name });
    // On a phone, the slide lies below the window.
    slidePanel.scrollIntoView({ block: "nearest" });
    const response = await sendDeskRequests(name);
    if (state.sending === name) state.sending = null;
    receive(response);
  }

  return {
    buttons,
    /** Asks again whenever the outage has moved on, and returns what the guide's model needs. @param {Feed} feed @param {boolean} isOn */
    follow(feed, isOn) {
      if (!isOn) {
        stopPolling();
        return state;
      }

      const { phase, screen, cluster, guide } = feed.outage, wait = guide?.next.waiting ?? null;
      const now = [feed.epoch, phase, screen, cluster, wait, guide?.next.action?.label].join();
      isInOutage = feed.clusters.some(({ diagnosis }) => diagnosis.incident?.endedAt === null);
      if (now !== position) {
        // The act's button would otherwise be the filled one for a moment, and then give way under the pointer.
        if (isInOutage && wait === null) state.heldWait ??= lastWait;
        position = now;
        void poll();
      }
      lastWait = wait;
      return state;
    },
    /** @param {GuideModel} model */
    show({ desk, layout }) {
      buttons.show(desk, layout);
      slide.show(desk?.slide ?? null);
      onSlide(desk?.slide?.experiment.slide ?? null);
    },
    remove() {
      stopPolling();
      slide.remove();
      onSlide(null);
    },
  };
}
