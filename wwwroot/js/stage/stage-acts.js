// The act the room is told of: what has just happened, until a clicker's keys walk to another; when the room moves on, so does this.
import { setText } from "../shared/dom.js";
import { TITLES } from "../shared/acts.js";
import { followActs } from "../shared/act-now.js";
import { cancelOperation, tellStory } from "../shared/api.js";
import { clickerWord, followStory, isTold } from "../shared/story.js";
import { createWitness } from "./stage-witness.js";

const SENTENCES = {
  healthy: "Every refresh writes to Redis and reads from it.",
  break: "A Redis cluster goes down.",
  watch: "First connections are refused (500), then they hang (504).",
  federate: "One service reaches the databases of all clusters.",
  repair: "The database is recovered from its disk.",
  reset: "Everything goes back to the start.",
};
const READ_MS = 4000;
const ACTS = Object.keys(SENTENCES);

/** The act a clicker's key leads to; the same when it leads nowhere. */
export function walk(acts, told, key) {
  const step = { PageDown: 1, PageUp: -1 }[key] ?? 0;
  return acts[(acts.indexOf(told) + step + acts.length) % acts.length];
}

/** "3 of 6 · First …"; now: the act the room is in, when another one is told of. story: one that plays by itself, if any. */
export function actWords(act, now = act, story = null) {
  const held = story?.status === "paused" ? " Paused." : "";
  return `${ACTS.indexOf(act) + 1} of ${ACTS.length} · ${SENTENCES[act]}${act === now ? "" : ` Now: ${TITLES[now]}.`}${held}`;
}

/** Lets the room read an act: the next one waits until the last has stood for a moment. now(): milliseconds of any clock. */
export function unhurried(now) {
  let shown = null, since = 0;
  return (act) => {
    if (act !== shown && (shown === null || now() - since >= READ_MS)) [shown, since] = [act, now()];
    return shown;
  };
}

export function createStageActs(title, sentence) {
  const follow = followActs(), followTold = followStory(), calm = unhurried(() => performance.now()), witness = createWitness();
  let now = null, told = null, urgent = false, story = null;

  function show() {
    if (urgent) return;
    setText(title, TITLES[told]);
    setText(sentence, actWords(told, now, story));
  }

  // A clicker leads the story that plays, where this browser is a presenter's. Else its keys only turn the sentences.
  document.addEventListener("keydown", (event) => {
    if (told === null || event.ctrlKey || event.metaKey || event.altKey) return;
    const word = clickerWord(event.key, story, false);
    if (word === null && !["PageDown", "PageUp"].includes(event.key)) return;
    event.preventDefault();
    if (word === null) turn(event.key);
    else if (!event.repeat) void lead(word, event.key);
  });

  async function lead(word, key) {
    const answer = await (word === "stop" ? cancelOperation(story.id) : tellStory(story.id, word));
    if (answer.status === 401) turn(key);
  }

  function turn(key) {
    told = walk(ACTS, told, key);
    show();
  }

  return {
    show(feed) {
      story = followTold(feed);
      witness.show(story);
      // What plays by itself knows its act also where this page was opened in the middle of it.
      const seen = follow(feed), act = calm(isTold(story) ? story.story.act : seen);
      if (act !== now) told = now = act;
      urgent = false;
      if (told !== null) show();
    },
    /** Something else is more urgent than any act. */
    interrupt(words, more) {
      urgent = true;
      setText(title, words);
      setText(sentence, more);
    },
  };
}
