import assert from "node:assert/strict";
import { test } from "node:test";
import { captionOf } from "../../wwwroot/js/shared/caption.js";
import { sitesOf, staleSite } from "../../wwwroot/js/shared/diagram/model.js";
import { emptyHistory } from "../../wwwroot/js/shared/history.js";
import { feedOf, record, START } from "./clusters.mjs";

const DOWN = 15, SILENT = 35;

function feedWith(second, endpoints) {
  const feed = feedOf(record("story"), second);
  feed.clusters[0].diagnosis.endpoints = endpoints;
  return feed;
}

test("The caption explains 500 and 504 by the endpoints", () => {
  assert.match(captionOf(feedWith(DOWN, 0)).text, /has no endpoint.* 500\.$/);
  assert.match(captionOf(feedWith(SILENT, 1)).text, /has an endpoint.* 504\.$/);
});

test("The caption leaves out endpoints that explain nothing, were not recorded or are hidden", () => {
  for (const feed of [feedWith(DOWN, 1), feedWith(SILENT, 0), feedWith(DOWN), { ...feedWith(DOWN, 0), hiddenMode: true }]) {
    assert.doesNotMatch(captionOf(feed).text, /endpoint/);
  }
});

test("A stale or concealed diagram has no count", () => {
  const [site] = sitesOf(feedWith(DOWN, 0), START, emptyHistory);
  const [hidden] = sitesOf({ ...feedWith(DOWN, 0), hiddenMode: true }, START, emptyHistory);
  assert.deepEqual([site, staleSite(site), hidden].map(({ service }) => service.endpoints), [0, null, null]);
});
