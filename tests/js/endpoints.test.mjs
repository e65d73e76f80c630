import assert from "node:assert/strict";
import { test } from "node:test";
import { captionOf } from "../../wwwroot/js/shared/caption.js";
import { countEndpoints, sitesOf, staleSite } from "../../wwwroot/js/shared/diagram/model.js";
import { emptyHistory, historyOf } from "../../wwwroot/js/shared/history.js";
import { feedOf, reportOf, START } from "./clusters.mjs";

const HEALTHY = 5, DOWN = 15, SILENT = 35, FAILED_OVER = 55, ONE = "10.0.0.1:6379";

function feedWith(second, endpoints) {
  const report = reportOf("story");
  report.start[0].values.Endpoints = endpoints;
  return feedOf(historyOf({ ...report, seconds: { at: [], sites: [] } }, START), second);
}

test("The caption explains 500 and 504 by the endpoints", () => {
  assert.match(captionOf(feedWith(DOWN, "none")).text, /has no endpoint.* 500\.$/);
  assert.match(captionOf(feedWith(SILENT, ONE)).text, /has an endpoint.* 504\.$/);
});

test("The caption leaves out endpoints that explain nothing, were not recorded or are hidden", () => {
  for (const feed of [feedWith(DOWN, ONE), feedWith(SILENT, "none"), feedWith(DOWN), { ...feedWith(DOWN, "none"), hiddenMode: true }]) {
    assert.doesNotMatch(captionOf(feed).text, /endpoint/);
  }
});

test("An empty list counts only if it was observed", () => {
  const [cluster] = feedWith(DOWN, "none").clusters;
  assert.equal(countEndpoints(cluster), 0);
  const changes = [
    { rec: null }, { connected: false }, { stale: [{}] }, { missingRights: [{ resource: "endpointslices" }] },
    { route: { service: "group" } },
  ];
  for (const change of changes) assert.equal(countEndpoints({ ...cluster, ...change }), null);
  assert.equal(countEndpoints(feedWith(HEALTHY, "none").clusters[0]), null);
});

test("The federated Service counts its ready endpoints", () => {
  const [cluster] = feedWith(FAILED_OVER, "none").clusters;
  cluster.federated[0].ready = false;
  assert.equal(countEndpoints(cluster), 1);
});

test("A stale or concealed diagram has no count", () => {
  const [site] = sitesOf(feedWith(DOWN, "none"), START, emptyHistory);
  const [hidden] = sitesOf({ ...feedWith(DOWN, "none"), hiddenMode: true }, START, emptyHistory);
  assert.deepEqual([site, staleSite(site), hidden].map(({ service }) => service.endpoints), [0, null, null]);
});
