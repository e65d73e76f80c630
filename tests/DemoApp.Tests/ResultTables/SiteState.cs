using System.Collections.Immutable;
using System.Globalization;
using System.Net;
using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;
using DemoApp.Kubernetes.Chaos;
using DemoApp.Kubernetes.Federation;
using DemoApp.Redis;

namespace DemoApp.Tests.ResultTables;

/// <summary>One observation of a cluster, its database and its shop's route. <see cref="With"/> has the words that a row may use.</summary>
internal sealed record SiteState(ClusterSnapshot Cluster, TestdbHealth Health, SiteRoute Route)
{
    private string Name => Cluster.Name;

    private RecSnapshot Rec => Cluster.Rec!;

    private DatabaseSnapshot Database => Cluster.Databases[0];

    /// <summary>Returns three ready nodes with a replicating Active-Active database, Calico and Chaos Mesh.</summary>
    public static SiteState Healthy(string name, int index, DateTimeOffset now)
    {
        var cluster = ClusterSnapshot.Unseen(new ClusterConfig(name, null, name, "redis", name, TestdbRoute.Own)) with
        {
            Connected = true,
            IsListed = true,
            ObservedAt = now,
            Rec = new(name, "Running", "Valid", ClusterRecovery: false)
            {
                Nodes = 3,
                Generation = 7,
                License = "Valid",
                IsDisposable = true,
            },
            Pods = CreatePods(name, count: 3, ready: 3),
            Endpoints = [$"{name}:6379"],
            Route = TestdbRoute.Own,
            Databases =
            [
                new("testdb", IsPersistent: true, IsActiveActive: true)
                {
                    Persistence = "aofEverySecond", HasReplica = true, Participants = ["a", "b"], IsReplicating = true,
                },
            ],
            Federations = [new(FederationProduct.Calico, "projectcalico.org", "v3")],
            Chaos = new(IsServed: true, MayCreate: true, HasClientPod: true, []),
            ReplicationAddress = $"{name}.example",
        };
        var route = new SiteRoute(name, TestdbRoute.Own, [TestdbRoute.Own, TestdbRoute.Federated, TestdbRoute.Group])
        {
            Settings = new($"Clusters:{index}"),
            Address = $"{name}:6379",
        };
        return new(cluster, new(name, TestdbStatus.Serving, now, null, null, now), route);
    }

    public SiteState With(string word, string value) => word switch
    {
        // The database
        "refused" => With(Health with { Status = TestdbStatus.Refused, Detail = "connection refused" }),
        "silent" => With(Health with { Status = TestdbStatus.Silent, Detail = "no reply" }),
        "unprobed" => With(Health with { Status = TestdbStatus.Unknown }),
        "old-probe" => With(Health with { ObservedAt = Health.ObservedAt.AddSeconds(-9) }),
        "never-answered" => With(Health with { NeverAnswered = true }),
        "wrong-password" => With(Health with { Status = TestdbStatus.Refused, Talks = true, Detail = "answers, but rejects the password" }),
        "full" => With(Health with { Status = TestdbStatus.Refused, Talks = true, IsOutOfMemory = true, Detail = "answers, but is full" }),
        "tunnel-broken" => With(Health with { Status = TestdbStatus.Refused, TunnelError = "forbidden" }),
        "no-endpoint" => With(Cluster with { Endpoints = [] }),

        // Its custom resources
        "no-persistence" => With(Database with { IsPersistent = false, Persistence = "disabled" }),
        "no-replica" => With(Database with { HasReplica = false }),
        "standalone" => With(Database with { IsActiveActive = false, IsReplicating = false }),
        "not-replicating" => With(Database with { IsReplicating = false, IsReplicationDown = true }),
        "in-recovery" => With(Database with { IsInRecovery = true }),
        "no-redb" => With(Cluster with { Databases = [] }),
        "declared-active-active" => With(new DatabaseSnapshot("testdb", false, true) { IsReplicating = true }),
        "hosts" => With(Cluster with
        {
            Databases = Cluster.Databases.Add(new(value, true, false) { Persistence = "snapshotEvery12Hour", HasReplica = true }),
        }),
        "hosts-cache" => With(Cluster with { Databases = Cluster.Databases.Add(new(value, false, false) { HasReplica = false }) }),

        // The rec
        "unlabelled" => With(Rec with { IsDisposable = false }),
        "flag" => With(Rec with { ClusterRecovery = true }),
        "recovering" => With("flag", "").With("state", "RecoveringFirstPod").With("pods", "0").With("refused", ""),
        "state" => With(Rec with { State = value == "unset" ? null : value }),
        "nodes" => With(Rec with { Nodes = value == "unset" ? null : Number(value) }),
        "invalid-spec" => With(Rec with { SpecStatus = "Invalid" }),
        "no-volumes" => With(Rec with { IsPersistent = false }),
        "license" => With(Rec with { License = value }),
        "no-rec" => With(Cluster with { Rec = null, Pods = [] }),
        "rec-forbidden" => With(Cluster with { Rec = null, NotAllowed = [Forbid("app.redislabs.com", "redisenterpriseclusters")] }),

        // The pods
        "pods" => With(Cluster with { Pods = CreatePods(Name, Number(value), ready: Number(value)) }),
        "ready" => With(Cluster with { Pods = CreatePods(Name, Cluster.Pods.Length, Number(value)) }),
        "rollout" => With(Cluster with { Pods = Cluster.Pods.SetItem(0, Cluster.Pods[0] with { Revision = "2" }) }),
        "pods-forbidden" => With(Cluster with { Pods = [], NotAllowed = [Forbid("", "pods")] }),

        // The API server
        "unreachable" => With(Cluster with { Connected = false, Error = "connection refused" }),
        "connecting" => With(Cluster with { Connected = false }),
        "unlisted" => With(ClusterSnapshot.Unseen(new(Name, null, Name, "redis", Name, TestdbRoute.Own))),
        "stale" => With(Cluster with { Stale = [new("pods", null, "timed out")] }),
        "plain" => With(ClusterSnapshot.Unseen(new(Name, null, null, "redis", Name, TestdbRoute.Own) { HasKubernetes = false })),

        // The shop's route
        "route" => With(Cluster with { Route = value }).With(Route with { Service = value }),
        "shop-refused" => With(Route with { Status = TestdbStatus.Refused }),
        "shop-serving" => With(Route with { Status = TestdbStatus.Serving }),
        "shop-silent" => With(Route with { Status = TestdbStatus.Silent }),
        "stored-route" => With(Cluster with { Route = value }),
        "lacks-route" => With(Route with { Known = Route.Known.Remove(value) }),
        "no-route-map" => With(Cluster with { LacksRouteMap = true }),
        "port-forward" => With(Route with { Settings = Route.Settings with { PortForward = true } }),
        "same-server" => With(Route with { SameServerAs = [value] }),

        // The federation
        "federated" => Federate("a:6379", "b:6379"),
        "federated-alone" => Federate($"{Name}:6379"),
        "federated-remote" => Federate("b:6379"),
        "federated-by-others" => With(With("federated", "").Cluster with { OwnsFederatedService = false, IsFederatedByOthers = true }),
        "federated-by-mesh" => With(With("federated", "").Cluster with { OwnsFederatedService = false, IsMeshed = true }),
        "port" => With(Cluster with { FederatedPort = Number(value) }),
        "product" => With(Cluster with { Federations = [new(Enum.Parse<FederationProduct>(value), "multicluster.x-k8s.io", "v1alpha1")] }),
        "no-product" => With(Cluster with { Federations = [] }),
        "undiscovered" => With(Cluster with { Federations = null }),

        // Chaos Mesh. The words "pending", "deleted" and "foreign" change the fault before them.
        "fault" => With(Cluster.Chaos with { Faults = Cluster.Chaos.Faults.Add(CreateFault(value)) }),
        "pending" => WithLastFault(fault => fault with { IsInjected = false }),
        "deleted" => WithLastFault(fault => fault with { IsDeleted = true }),
        "foreign" => WithLastFault(fault => fault with { Name = value, IsOwn = false }),
        "no-chaos-mesh" => With(ChaosSnapshot.None),
        "no-client-pod" => With(Cluster.Chaos with { HasClientPod = false }),
        "replication-address" => With(Cluster with { ReplicationAddress = value == "unset" ? null : value }),
        _ => throw new ArgumentException($"There is no word '{word}'. Correct the row, or add the word to {nameof(SiteState)}."),
    };

    private static int Number(string text) => int.Parse(text, CultureInfo.InvariantCulture);

    /// <summary>The last pods are the unready ones, because a pod kill takes the first.</summary>
    private static ImmutableArray<PodSnapshot> CreatePods(string cluster, int count, int ready) =>
    [
        .. Enumerable.Range(0, count).Select(n => new PodSnapshot($"{cluster}-{n}", n < ready ? "2/2" : "1/2", "Running", "0", "9d", null)
        {
            Uid = $"uid-{n}",
            IsNode = true,
            Addresses = [IPAddress.Parse($"10.244.0.{n + 1}")],
        }),
    ];

    private NetworkChaos CreateFault(string kind)
    {
        var peer = Name == "a" ? "b" : "a";
        NetworkChaos fault = kind switch
        {
            "silent" => new("testdb-silent", "partition", true) { DropsAll = true, HasTarget = true },
            "slow" => new("testdb-slow", "delay", true) { LatencyMs = 100, HasTarget = true },
            "linkCut" => new("link-cut", "partition", true) { DropsAll = true, ExternalTargets = [$"{peer}.example"] },
            "dead-connections" => new("testdb-dead-connections", kind, true) { HasTarget = true },
            _ => new(kind, "corrupt", true) { HasTarget = true },
        };
        return fault with { IsOwn = true, TouchesDatabase = true, IsAtDatabase = true };
    }

    private AccessAnswer Forbid(string group, string resource) => new(new("list", group, resource), Name, "redis", Allowed: false, null);

    private SiteState Federate(params string[] addresses) => With(Cluster with
    {
        Federated = [.. addresses.Select(address => new EndpointSnapshot(address, null, Ready: true))],
        OwnsFederatedService = true,
    });

    private SiteState WithLastFault(Func<NetworkChaos, NetworkChaos> change) =>
        With(Cluster.Chaos with { Faults = [.. Cluster.Chaos.Faults.SkipLast(1), change(Cluster.Chaos.Faults[^1])] });

    private SiteState With(ClusterSnapshot cluster) => this with { Cluster = cluster };

    private SiteState With(TestdbHealth health) => this with { Health = health };

    private SiteState With(SiteRoute route) => this with { Route = route };

    private SiteState With(RecSnapshot rec) => With(Cluster with { Rec = rec });

    private SiteState With(ChaosSnapshot chaos) => With(Cluster with { Chaos = chaos });

    private SiteState With(DatabaseSnapshot database) => With(Cluster with { Databases = Cluster.Databases.SetItem(0, database) });
}
