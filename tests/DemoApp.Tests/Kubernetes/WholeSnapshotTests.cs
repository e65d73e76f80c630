using System.Collections.Immutable;
using System.Net;
using System.Text.Json;
using DemoApp.Kubernetes;
using DemoApp.Kubernetes.Chaos;
using DemoApp.Kubernetes.Federation;
using DemoApp.Kubernetes.Resources;
using DemoApp.Kubernetes.Watches;
using k8s.Models;
using Xunit;

namespace DemoApp.Tests.Kubernetes;

/// <summary>Compares every field of a snapshot. The examples' values all differ, so that a field from the wrong source shows.</summary>
public sealed class WholeSnapshotTests
{
    private static readonly DateTimeOffset Noon = new(2026, 1, 1, 12, 0, 0, TimeSpan.Zero);

    private static readonly ClusterConfig Config = new("east", null, "east-context", "databases", "rec", "shop-service")
    {
        Database = "shopdb",
        ReplicationAddress = "10.9.0.0/16",
    };

    [Fact]
    public void Cluster_WithEveryKindOfObject_HasEachFieldFromItsSource()
    {
        var reports = new ClusterReports
        {
            Probe = new() { IsReachable = true, ObservedAt = Noon },
            IsDiscovered = true,
            Watches = ImmutableDictionary<ResourceQuery, WatchStatus>.Empty
                .Add(ResourceQuery.Pods, new() { SyncedAt = Noon.AddSeconds(-40), Error = new("list", "timed out", IsForbidden: false) })
                .Add(ResourceQuery.Recs, new() { SyncedAt = Noon, Error = new("watch", "forbidden", IsForbidden: true) }),
            Tables = new()
            {
                Recs = Tables.Create<RecResource>(
                    """
                    {"metadata":{"name":"rec","generation":7,"creationTimestamp":"2026-01-01T09:00:00Z",
                      "labels":{"demoapp/disposable":"true"}},
                     "spec":{"nodes":5,"clusterRecovery":true,"persistentSpec":{"enabled":false}},
                     "status":{"state":"RecoveryReset","specStatus":"Invalid","licenseStatus":{"licenseState":"Expired"}}}
                    """),
                Slices = Tables.Create<V1EndpointSlice>(
                    """
                    {"metadata":{"name":"own","labels":{"kubernetes.io/service-name":"shop-service"}},"ports":[{"port":11069}],
                     "endpoints":[
                      {"addresses":["10.0.0.1"],"targetRef":{"name":"rec-0"},"conditions":{"ready":true}},
                      {"addresses":["10.0.0.2"],"targetRef":{"name":"rec-1"},"conditions":{"ready":false,"serving":false}},
                      {"addresses":["10.0.0.3"],"targetRef":{"name":"rec-2"},"conditions":{"ready":false,"terminating":true}},
                      {"addresses":["10.0.0.4"],"conditions":{"ready":true}}]}
                    """,
                    """
                    {"metadata":{"name":"shared","labels":{"kubernetes.io/service-name":"testdb-federated"}},"ports":[{"port":12069}],
                     "endpoints":[
                      {"addresses":["10.1.0.1"],"targetRef":{"name":"west/rec-0"},"conditions":{"ready":true}},
                      {"addresses":["10.1.0.2"],"targetRef":{"name":"west/rec-1"},"conditions":{"ready":false}}]}
                    """),
                Federated = Tables.Create<V1Service>(
                    """
                    {"metadata":{"name":"testdb-federated","uid":"uid-federated","labels":{"app.kubernetes.io/managed-by":"demoapp"},
                      "annotations":{"service.cilium.io/global":"true"}},"spec":{"ports":[{"port":13069}]}}
                    """),
                Routes = Tables.Create<V1ConfigMap>("""{"metadata":{"name":"demoapp-route"},"data":{"service":"group"}}"""),
                Redbs = Tables.Create<DatabaseResource>(
                    """{"metadata":{"name":"cache"},"spec":{"replication":true},"status":{"status":"pending"}}""",
                    """{"metadata":{"name":"orders"},"spec":{"persistence":"aofAlways"},"status":{"status":"recovery"}}"""),
                Reaadbs = Tables.Create<DatabaseResource>(
                    """
                    {"metadata":{"name":"shopdb"},"spec":{"participatingClusters":[{"name":"east"},{"name":"west"}]},
                     "status":{"replicationStatus":"down"}}
                    """),
                Chaos = Tables.Create<ChaosResource>(
                    """
                    {"metadata":{"name":"lag","creationTimestamp":"2026-01-01T11:00:00Z"},
                     "spec":{"action":"delay","direction":"both","externalTargets":["10.8.0.0/16"],"delay":{"latency":"250ms"}},
                     "status":{"experiment":{"containerRecords":[{"id":"databases/rec-0","selectorKey":".","phase":"Injected"}]}}}
                    """),
                Federations = [new(FederationProduct.Linkerd, "multicluster.linkerd.io", "v1alpha3")],
                OtherRecs = [new("other-rec", "other-namespace")],
            },
        };
        var expected = new ClusterSnapshot(
            "east", "kubectl --context east-context -n databases", Connected: true, ObservedAt: Noon.AddSeconds(-40), Error: null,
            Rec: new("rec", "RecoveryReset", "Invalid", ClusterRecovery: true)
            {
                CreatedAt = Noon.AddHours(-3),
                Nodes = 5,
                Generation = 7,
                IsPersistent = false,
                IsDisposable = true,
                License = "Expired",
            },
            RecTable: new([], [[]]),
            Pods: [],
            Endpoints: ["10.0.0.1:11069", "10.0.0.4:11069"],
            Federated: [new("10.1.0.1:12069", "west/rec-0", Ready: true), new("10.1.0.2:12069", "west/rec-1", Ready: false)],
            Route: "group")
        {
            Database = "shopdb",
            Service = "shop-service",
            Namespace = "databases",
            RecName = "rec",
            ReplicationAddress = "10.9.0.0/16",
            OtherRecs = [new("other-rec", "other-namespace")],
            ReadyPods = [new("rec-0", 11069)],
            TerminatingPods = [new("rec-2", 11069)],
            FederatedBy = FederationProduct.Cilium,
            FederatedPort = 13069,
            FederatedUid = "uid-federated",
            OwnsFederatedService = true,
            IsMeshed = true,
            Federations = [new(FederationProduct.Linkerd, "multicluster.linkerd.io", "v1alpha3")],
            IsListed = true,
            Stale = [new("pods", Noon.AddSeconds(-40), "timed out")],
            NotAllowed = [new(new("watch", "app.redislabs.com", "redisenterpriseclusters"), "east", "databases", Allowed: false, null)],
            Databases =
            [
                new("cache", IsPersistent: false, IsActiveActive: false) { Persistence = "disabled", HasReplica = true, IsPending = true },
                new("orders", IsPersistent: true, IsActiveActive: false)
                {
                    Persistence = "aofAlways", HasReplica = false, IsInRecovery = true,
                },
                new("shopdb", IsPersistent: false, IsActiveActive: true)
                {
                    Persistence = "disabled", Participants = ["east", "west"], HasReplica = false, IsReplicationDown = true,
                },
            ],
            Chaos = new(IsServed: true, MayCreate: false, HasClientPod: false,
            [
                new NetworkChaos("lag", "delay", IsInjected: true)
                {
                    Direction = "both",
                    ExternalTargets = ["10.8.0.0/16"],
                    LatencyMs = 250,
                    CreatedAt = Noon.AddHours(-1),
                    TouchesDatabase = true,
                    IsAtDatabase = true,
                },
            ]),
        };

        var snapshot = SnapshotBuilder.Build(ClusterSnapshot.Unseen(Config), Config, reports);

        Assert.Equivalent(expected, snapshot, strict: true);
    }

    [Fact]
    public void Pods_HaveEachCellInItsField_AndTheNodesComeFirst()
    {
        var pods = ReadTable<V1Pod>(
            """
            {"columnDefinitions":[{"name":"Name"},{"name":"Ready"},{"name":"Status"},{"name":"Restarts"},{"name":"Age"}],"rows":[
             {"cells":["operator","1/1","Running",0,"5h"],"object":{
               "metadata":{"name":"operator","uid":"uid-other","creationTimestamp":"2026-01-01T07:00:00Z"}}},
             {"cells":["rec-0","1/2","Terminating","3 (2m ago)","4h"],"object":{
               "metadata":{"name":"rec-0","uid":"uid-node","creationTimestamp":"2026-01-01T08:00:00Z",
                 "deletionTimestamp":"2026-01-01T11:59:00Z","finalizers":["example.com/hold"],
                 "labels":{"redis.io/role":"node","controller-revision-hash":"rec-6d5f"}},
               "status":{"podIP":"10.0.0.1","podIPs":[{"ip":"fd00::1"}],
                 "conditions":[{"type":"Ready","status":"False","lastTransitionTime":"2026-01-01T11:58:00Z"}]}}}]}
            """);
        PodSnapshot[] expected =
        [
            new("rec-0", Ready: "1/2", Status: "Terminating", Restarts: "3 (2m ago)", Age: "4h", CreatedAt: Noon.AddHours(-4))
            {
                Uid = "uid-node",
                IsNode = true,
                Revision = "rec-6d5f",
                IsDeleting = true,
                Finalizers = ["example.com/hold"],
                UnreadySince = Noon.AddMinutes(-2),
            },
            new("operator", Ready: "1/1", Status: "Running", Restarts: "0", Age: "5h", CreatedAt: Noon.AddHours(-5))
            {
                Uid = "uid-other",
                IsOfOtherWorkload = true,
            },
        ];

        var built = Build(new() { Pods = pods }).Pods;

        // Assert.Equivalent ignores the order, and cannot read an IPAddress.
        Assert.Equivalent(expected, built.Select(pod => pod with { Addresses = [] }), strict: true);
        Assert.Equal(["rec-0", "operator"], built.Select(pod => pod.Name));
        Assert.Equal([IPAddress.Parse("fd00::1"), IPAddress.Parse("10.0.0.1")], built[0].Addresses);
    }

    [Fact]
    public void RecTable_HasTheColumnsThatKubectlPrints_InTheirOrder()
    {
        var recs = ReadTable<RecResource>(
            """
            {"columnDefinitions":[{"name":"Name"},{"name":"Nodes"},{"name":"Version","priority":1},{"name":"Spec Status"}],"rows":[
             {"cells":["rec",3,"7.22.0","Valid"],"object":{"metadata":{"name":"rec"}}},
             {"cells":["spare",5,"8.0.2","Invalid"],"object":{"metadata":{"name":"spare"}}}]}
            """);

        var table = Build(new() { Recs = recs }).RecTable;

        Assert.Equal(
            ["NAME|NODES|SPEC STATUS", "rec|3|Valid", "spare|5|Invalid"],
            table.Rows.Prepend(table.Columns).Select(row => string.Join('|', row)));
    }

    [Fact]
    public void PodsAndEndpoints_BeyondAHundred_AreLeftOut_ButNoDatabasePod()
    {
        var pods = Enumerable.Range(1, 100).Select(n => $$"""{"metadata":{"name":"app-{{n}}"} }""")
            .Append("""{"metadata":{"name":"rec-0","labels":{"redis.io/role":"node"}}}""");
        var addresses = JsonSerializer.Serialize(Enumerable.Range(1, 101).Select(n => new { ip = $"10.0.0.{n}" }));
        var endpoints = $$"""{"metadata":{"name":"shop-service"},"subsets":[{"addresses":{{addresses}},"ports":[{"port":1}]}]}""";
        var slice = $$"""
            {"metadata":{"name":"shared","labels":{"kubernetes.io/service-name":"testdb-federated"} },"ports":[{"port":1}],
             "endpoints":[{"addresses":{{JsonSerializer.Serialize(Enumerable.Range(1, 101).Select(n => $"10.1.0.{n}"))}} }]}
            """;

        var snapshot = Build(new()
        {
            Pods = Tables.Create<V1Pod>([.. pods]),
            Endpoints = Tables.Create<V1Endpoints>(endpoints),
            Slices = Tables.Create<V1EndpointSlice>(slice),
        });

        Assert.Equal((100, 100, 100), (snapshot.Pods.Length, snapshot.Endpoints.Length, snapshot.Federated?.Length));
        Assert.Equal("rec-0", snapshot.Pods[0].Name);
    }

    private static ClusterSnapshot Build(ClusterTables tables) =>
        SnapshotBuilder.Build(ClusterSnapshot.Unseen(Config), Config, new() { Tables = tables });

    private static ResourceTable<T> ReadTable<T>(string json) =>
        ResourceTable<T>.From(JsonSerializer.Deserialize<TableResponse>(json, JsonSerializerOptions.Web));
}
