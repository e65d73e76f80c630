// The page the service worker shows where the browser would show its own: the words of this moment, and back as soon as the demo answers.
import { awayWords } from "./away.js";
import { ask, watchNetwork } from "./network.js";
import { requestReload, rooted } from "../shared/root.js";

/** To where the attendee wanted to go; who came to this file itself wanted the shop. */
const back = () => (location.pathname === rooted("/away.html") ? location.replace(rooted("/")) : requestReload("retry"));

const main = document.getElementById("away");
const suspect = watchNetwork({
  onAway: (verdict) => main.replaceChildren(...awayWords(verdict)),
  onBack: back,
});

// The demo may be back already: this page is only here because an answer failed.
void ask().then((verdict) => (verdict === "here" ? back() : suspect()));
