import assert from "node:assert/strict";
import { test } from "node:test";
import { linesOf } from "../../wwwroot/js/console/talk/cues.js";
import { describeFailover, mechanismOf } from "../../wwwroot/js/shared/failover-words.js";

const cluster = (service, federatedBy, sides = [true, false]) =>
  ({ route: { service }, federatedBy, federated: sides.map((isLocal) => ({ isLocal })) });

test("Caption_NamesTheMechanismInUse_AndBothClustersOnlyIfTheServiceHasThem", () => {
  const expected = [
    [cluster("testdb-federated", "Calico"), "Calico's federated Service has the endpoints of both clusters"],
    [cluster("testdb-federated", "Calico", [false]), "Calico's federated Service sends the requests to b"],
    [cluster("testdb-federated", "Cilium"), "Cilium's global Service sends the requests to b"],
    [cluster("group", "Calico"), "the Redis client itself sends the requests to b"],
  ];
  for (const [failedOver, text] of expected) assert.equal(describeFailover(failedOver, "b", 2), text);
  assert.doesNotMatch(describeFailover(expected[0][0], "b", 3), /both/);
});

test("SpokenLine_IsThatOfTheMechanismInUse", () => {
  const texts = { WithCalico: "Calico", WithAnotherFederation: "{federation}", OnTheRouteGroup: "client" };
  const cue = { say: Object.entries(texts).map(([when, text]) => ({ when, text })) };
  const setups = [["testdb", "Calico"], ["testdb-federated", "Calico"], ["testdb-federated", "Linkerd"], ["group", "Calico"]];
  assert.deepEqual(
    setups.map((setup) => linesOf(cue, { clusters: 2, mechanism: mechanismOf(cluster(...setup)) })),
    [[], ["Calico"], ["Linkerd's federated Service"], ["client"]]);
});
