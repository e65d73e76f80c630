using System.Net;
using System.Text.Json.Nodes;
using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;
using DemoApp.Kubernetes.Chaos;
using DemoApp.Kubernetes.Federation;

namespace DemoApp.Features.Operations.Kinds.Faults;

/// <summary>One kind of network fault: how to create it, and what users are told about it.</summary>
/// <param name="Kind">Its name in the API.</param>
/// <param name="Name">The name of its NetworkChaos object, and of its manifest in k8s/chaos.</param>
internal sealed record FaultType(string Kind, string Name, string Title, string Description)
{
    /// <summary>
    /// Chaos Mesh counts from the creation, rounded down to a second, so a shorter experiment could end before it begins.
    /// </summary>
    private const int MinDurationSeconds = 5;

    /// <summary>The fields of the object's spec as JSON, without the selector and the target.</summary>
    public required string Spec { get; init; }

    /// <summary>Describes the effect on a cluster for the plan.</summary>
    public required Func<ClusterSnapshot, string> Effect { get; init; }

    /// <summary>
    /// Describes the active fault on the stage. Its arguments are the cluster, the peers and the delay, such as "100 ms".
    /// </summary>
    public required Func<string, string, string?, string> Caption { get; init; }

    public required Explanation Explanation { get; init; }

    /// <summary>Labels the affected connection in the diagram. Its argument is the delay.</summary>
    public required Func<string?, string> Label { get; init; }

    /// <summary>
    /// Returns the step that looks for the effect, given the object's name and the max pause between two probes. It is null if the lab
    /// itself reports the effect.
    /// </summary>
    public Func<ClusterSnapshot, string, TimeSpan, OperationStep>? Verify { get; init; }

    /// <summary>Whether it acts on the link to the other clusters. Otherwise it acts between DemoApp and the database.</summary>
    public bool TargetsPeers { get; init; }

    public bool StopsTestdb { get; init; }

    /// <summary>Why real clusters cannot have this fault; null if they can.</summary>
    public string? LabOnlyReason { get; init; }

    /// <summary>A sentence about what remains after the fault has ended; null if nothing does.</summary>
    public string? EndNote { get; init; }

    /// <summary>Returns why the fault cannot work in the cluster, or null if it can.</summary>
    public string? WhyUnavailable(ClusterSnapshot cluster, IReadOnlyCollection<ClusterSnapshot> all, bool isLab)
    {
        if (!isLab && LabOnlyReason is not null)
        {
            return $"The fault {Kind} works only in the lab. {LabOnlyReason}";
        }
        if (!cluster.Chaos.IsServed)
        {
            return $"Faults need Chaos Mesh. {cluster.Name} does not serve its API, or DemoApp may not list networkchaos there.";
        }
        if (TargetsPeers)
        {
            return WhyLinkUnavailable(cluster, all);
        }
        if (!cluster.Chaos.HasClientPod)
        {
            return $"No DemoApp pod runs in {cluster.Name}. Chaos Mesh can only affect clients that run in the cluster.";
        }

        return null;
    }

    /// <param name="duration">After this time Chaos Mesh ends the fault by itself, even while DemoApp is down.</param>
    public JsonObject Manifest(ClusterSnapshot cluster, IReadOnlyCollection<ClusterSnapshot> all, TimeSpan? duration = null)
    {
        var spec = JsonNode.Parse(Spec)!.AsObject();
        spec["mode"] = "all";
        spec["selector"] = Selector("redis.io/role", "node");
        if (duration is { TotalSeconds: var seconds })
        {
            spec["duration"] = $"{Math.Max(MinDurationSeconds, Math.Ceiling(seconds))}s";
        }

        if (TargetsPeers)
        {
            spec["externalTargets"] = new JsonArray([.. Peers(cluster, all).Select(peer => JsonValue.Create(peer.ReplicationAddress))]);
        }
        else
        {
            // Without a target, Chaos Mesh would also cut the database pods off from each other.
            spec["target"] = new JsonObject
            {
                ["mode"] = "all",
                ["selector"] = Selector(ClusterConfig.StoredLabel, ClusterConfig.StoredLabelValue),
            };
        }
        return new()
        {
            ["apiVersion"] = $"{NetworkChaos.Group}/{NetworkChaos.Version}",
            ["kind"] = "NetworkChaos",
            ["metadata"] = new JsonObject { ["name"] = Name, ["labels"] = new JsonObject { [ManagedByLabel.Key] = ManagedByLabel.Value } },
            ["spec"] = spec,
        };
    }

    private static string? WhyLinkUnavailable(ClusterSnapshot cluster, IReadOnlyCollection<ClusterSnapshot> all)
    {
        if (all.Count == 1)
        {
            return $"{cluster.Name} has no other cluster to replicate with.";
        }
        if (Peers(cluster, all).FirstOrDefault(peer => peer.ReplicationAddress is null) is { } unknown)
        {
            return $"The address that {cluster.Name} uses to replicate to {unknown.Name} is not known. Set Clusters:n:ReplicationAddress.";
        }

        return Peers(cluster, all).Select(peer => WhyUnsafe(cluster, peer)).FirstOrDefault(why => why is not null);
    }

    /// <summary>Chaos Mesh drops every packet to an external target, also those to the cluster's own pods.</summary>
    private static string? WhyUnsafe(ClusterSnapshot cluster, ClusterSnapshot peer)
    {
        var address = peer.ReplicationAddress!;
        var network = IPAddress.TryParse(address, out var ip) ? $"{ip}/{ip.GetAddressBytes().Length * 8}" : address;
        if (!IPNetwork.TryParse(network, out var range))
        {
            // A host name cannot be compared with the pods' addresses.
            return null;
        }
        if (cluster.Pods.FirstOrDefault(pod => pod.Addresses.Any(range.Contains)) is { } ownPod)
        {
            return Explain(
                $"contains the pod {ownPod.Name} in {cluster.Name}, so the fault could cut the database's nodes off from each other");
        }
        if (!cluster.Pods.Any(pod => pod.IsNode))
        {
            return Explain($"may contain the database pods of {cluster.Name}, which DemoApp cannot see");
        }

        return null;

        string Explain(string problem) =>
            $"The ReplicationAddress of {peer.Name}, {address}, {problem}. Set its host name, or a narrower range.";
    }

    private static IEnumerable<ClusterSnapshot> Peers(ClusterSnapshot cluster, IEnumerable<ClusterSnapshot> all) =>
        all.Where(other => other.Name != cluster.Name);

    private static JsonObject Selector(string label, string value) => new() { ["labelSelectors"] = new JsonObject { [label] = value } };
}
