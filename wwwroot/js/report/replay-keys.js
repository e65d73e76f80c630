// The keys of a replay: a clicker's PageDown and PageUp go from moment to moment, its key for a black screen, as the space bar, plays and pauses.

const KEYS = {
  PageDown: (player) => player.next(), PageUp: (player) => player.previous(),
  " ": (player) => player.toggle(), b: (player) => player.toggle(), ".": (player) => player.toggle(),
  ArrowRight: (player) => player.skip(1), ArrowLeft: (player) => player.skip(-1),
  Home: (player) => player.seek(-Infinity), End: (player) => player.seek(Infinity),
};
/** What has keys of its own; on a button and a link that is the space bar alone. */
const OWN_KEYS = "select, summary, [tabindex='0']";

export function startKeys(player) {
  document.addEventListener("keydown", (event) => {
    const act = KEYS[event.key];
    if (!act || event.ctrlKey || event.metaKey || event.altKey || event.target.closest(OWN_KEYS)) return;
    if (event.key === " " && event.target.closest("button, a")) return;
    event.preventDefault();
    act(player);
  });
}
