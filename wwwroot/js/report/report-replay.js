// A kept run told again as the stage told it, from its record alone: no cluster is asked, nothing can be operated.
import { el, setText } from "../shared/dom.js";
import { TITLES } from "../shared/acts.js";
import { answersAt, clockOf, heldAt, momentsOf, pictureAt, spanOf, stopsOf } from "./replay-state.js";
import { startKeys } from "./replay-keys.js";
import { createPlayer } from "./replay-player.js";
import { createRecord } from "./replay-record.js";
import { createTrack } from "./replay-track.js";
import { actWords } from "../stage/stage-acts.js";
import { siteWords } from "../stage/stage-site.js";
import { showSites } from "../stage/stage-sites.js";
import { startThemes } from "../stage/stage-theme.js";
import { MOST_TILES, showWall } from "../stage/stage-wall.js";
import { refreshWords } from "../shared/audience.js";
import { rooted } from "../shared/root.js";

const SEEN_S = 5;  // refreshes of so many seconds are the room
const part = (id) => document.getElementById(id);
const id = decodeURIComponent(location.pathname.split("/").filter(Boolean).at(-1));
const wall = { list: part("wall"), words: part("wall-words") };

async function load() {
  let answer;
  try {
    answer = await fetch(`${rooted("/api/v1/reports/")}${encodeURIComponent(id)}?format=json`, { cache: "no-store" });
  } catch {
    return fail("The application did not answer. Reload the page.");
  }
  const body = await answer.json().catch(() => null);
  if (!answer.ok || body === null) return fail(body?.detail ?? `The application answered ${answer.status}.`);
  begin(body);
}

function begin(report) {
  const span = spanOf(report), moments = momentsOf(report);
  const site = report.sites.find(({ times }) => times.brokenAt !== null)?.site ?? report.start[0]?.name ?? "testdb";
  name(report, site);
  part("controls").hidden = part("record").hidden = false;
  Object.assign(part("slider"), { min: span.from, max: span.to });
  createTrack({ track: part("track"), marks: part("marks") }, { report, site, span, moments });
  const showRecord = createRecord({ charts: part("charts"), events: part("events") }, { report, span });
  const player = createPlayer({
    span, stops: stopsOf(moments, span), speed: () => Number(part("speed").value),
    onMove(offset) {
      show(report, moments, offset, span);
      showRecord(offset);
    },
    onPlaying: (isPlaying, isOver) => setText(part("play"), isPlaying ? "Pause" : isOver ? "Play again" : "Play"),
  });
  part("play").addEventListener("click", player.toggle);
  part("slider").addEventListener("input", () => player.seek(Number(part("slider").value)));
  startKeys(player);
  player.seek(span.from);
}

function name(report, site) {
  setText(part("title"), `Outage of ${site}`);
  document.title = `REPLAY · Outage of ${site} · Quorum Supply`;
  setText(part("facts"), `${report.mode.toUpperCase()} · ${new Date(report.beganAt).toLocaleString()} · ${report.cause}, ${report.by ? `by ${report.by}` : "observed"}`);
  part("report").href = `${rooted("/report/")}${encodeURIComponent(report.id)}`;
}

function show(report, moments, offset, span) {
  const { act } = moments.findLast((moment) => moment.offset <= offset) ?? moments[0];
  setText(part("act"), act === null ? "Unknown" : TITLES[act]);
  setText(part("act-words"), act === null ? "" : actWords(act));
  const held = heldAt(moments, offset);
  showSites(part("sites"), pictureAt(report, offset).clusters.map((cluster, i) => ({ name: cluster.name, ...siteWords(cluster, held[i] ?? null) })));
  const answers = answersAt(report, offset, SEEN_S);
  showWall(wall, answers.slice(0, MOST_TILES), refreshWords(answers, SEEN_S));
  part("slider").value = offset;
  part("slider").setAttribute("aria-valuetext", `${clockOf(offset)} from the break`);
  setText(part("clock"), `${clockOf(offset)} of ${clockOf(span.to)}`);
}

function fail(sentence) {
  setText(part("act"), "Nothing to replay");
  part("failed").hidden = false;
  part("failed").replaceChildren(sentence, " ", el("a", { href: rooted("/report") }, "Saved runs"));
}

startThemes(document.documentElement);
void load();
