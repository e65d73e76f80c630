// Reads the feeds of the recorded scenes in tests/scenes.
import { readdirSync, readFileSync } from "node:fs";
import { brotliDecompressSync } from "node:zlib";
import { emptyFeed, reduce } from "../../wwwroot/js/shared/feed-state.js";

const FOLDER = new URL("../scenes/", import.meta.url), EXTENSION = ".json.br";

export const SCENES = readdirSync(FOLDER).filter((file) => file.endsWith(EXTENSION)).map((file) => file.slice(0, -EXTENSION.length));

/** Returns the feed and the desk that a presenter got, and the server's time a few seconds later. */
export function loadScene(name) {
  const { responses } = JSON.parse(brotliDecompressSync(readFileSync(new URL(name + EXTENSION, FOLDER))));
  const snapshot = responses.Presenter["GET /api/v1/live"].body;
  const desk = responses.Presenter["GET /api/v1/desk"]?.body ?? null;
  return { feed: reduce(emptyFeed, snapshot).feed, desk, now: Date.parse(snapshot.at) + 2000 };
}
