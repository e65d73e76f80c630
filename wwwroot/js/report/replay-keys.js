// @ts-check
// The keys of a replay. A clicker moves between its stops. The space bar and a clicker's blank key play and pause.
import { clickerStep, isBlankKey, isForClicker } from "../shared/keys.js";

/** These elements need the space bar, Home and End themselves. */
const OWN_KEYS = "select, summary, [tabindex='0']";

/** @param {ReturnType<typeof import("./replay-player.js").createPlayer>} player */
export function startKeys(player) {
  document.addEventListener("keydown", (event) => {
    const action = isForClicker(event) ? actionOf(event, player) : null;
    if (action === null) return;
    event.preventDefault();
    action();
  });
}

/** @param {KeyboardEvent} event @param {Parameters<typeof startKeys>[0]} player */
function actionOf(event, player) {
  const step = clickerStep(event, true), target = /** @type {Element} */ (event.target);
  if (step !== 0 && event.shiftKey) return () => player.skip(step);
  if (step !== 0) return step > 0 ? player.next : player.previous;
  if (isBlankKey(event)) return player.toggle;
  if (target.closest(OWN_KEYS)) return null;
  if (event.key === "Home") return () => player.seek(-Infinity);
  if (event.key === "End") return () => player.seek(Infinity);
  return event.key === " " && !target.closest("button, a") ? player.toggle : null;
}
