// @ts-check
// Shows an experiment's slide at a desk, with a stopwatch for the request that is under way.
import { el, setText } from "../../shared/dom.js";
import { createSlideView } from "../../shared/slides/view.js";
import { setPress } from "../common/buttons.js";
import { controls } from "../common/connection.js";

const TICK_MS = 100;

/** @param {HTMLElement} panel @param {{ onSend: (slide: string) => unknown }} handlers */
export function createDeskSlide(panel, { onSend }) {
  const host = el("div.slide", { hidden: true }), view = createSlideView(host, { heading: "h2", onTurn() {} });
  const again = el("button.button-quiet", { type: "button" }, "Send again"), time = el("b", { role: "timer" });
  const stopwatch = el("p.desk-stopwatch", { hidden: true }, time, " and still waiting");
  const said = el("p.visually-hidden", { role: "status" });
  const element = el("div.desk-slide", { hidden: true }, host, el("div.desk-slide-foot", {}, controls("div", again), stopwatch, said));
  /** @type {string | null} */
  let timed = null;
  let ticker = 0;
  panel.prepend(element);

  /** The server measures the wait that counts. @param {string | null} slide */
  function runStopwatch(slide) {
    if (slide === timed) return;
    timed = slide;
    clearInterval(ticker);
    stopwatch.hidden = true;
    if (slide === null) return;
    const startedAt = performance.now();
    ticker = setInterval(() => {
      stopwatch.hidden = false;
      setText(time, `${((performance.now() - startedAt) / 1000).toFixed(1)} s`);
    }, TICK_MS);
  }

  return {
    /** @param {import("../guide/desk-steps.js").DeskModel["slide"]} shown */
    show(shown) {
      element.hidden = shown === null;
      runStopwatch(shown?.isWaiting ? shown.experiment.slide : null);
      if (shown === null) return;
      const { experiment, isWaiting } = shown;
      view.show(experiment.slide, { experiment, predictions: [] }, false);
      setText(said, isWaiting ? "" : experiment.headline);
      setPress(again, isWaiting ? null : () => void onSend(experiment.slide));
    },
    remove() {
      runStopwatch(null);
      element.remove();
    },
  };
}
