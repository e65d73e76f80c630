using System.Collections.Immutable;
using DemoApp.Kubernetes.Federation;
using k8s.Models;

namespace DemoApp.Kubernetes;

/// <summary>One right a command takes, in the namespace of its cluster, as RBAC names it.</summary>
/// <param name="Group">The API group; empty for the core group.</param>
/// <param name="Name">The one object it is about; null for any.</param>
internal sealed record AccessNeed(string Verb, string Group, string Resource, string? Name = null, string? Subresource = null)
{
    /// <summary>The resource as a rule of a Role has it: <c>pods/exec</c>.</summary>
    public string RuleResource => Subresource is null ? Resource : $"{Resource}/{Subresource}";

    public bool IsWrite => Verb is not ("get" or "list" or "watch");

    /// <summary>As the reviews of an API server ask it.</summary>
    public V1ResourceAttributes In(string space) => new()
    {
        NamespaceProperty = space,
        Verb = Verb,
        Group = Group,
        Resource = Resource,
        Subresource = Subresource,
        Name = Name,
    };

    /// <summary><c>patch redisenterpriseclusters/demo-clustera</c>, <c>get pods/exec of demo-clustera-0</c></summary>
    public override string ToString() => (Name, Subresource) switch
    {
        (null, _) => $"{Verb} {RuleResource}",
        (_, null) => $"{Verb} {Resource}/{Name}",
        _ => $"{Verb} {RuleResource} of {Name}",
    };
}

/// <summary>What each of <see cref="ClusterCommands"/> needs.</summary>
internal static class AccessNeeds
{
    private const string Core = "";
    private const string Chaos = "chaos-mesh.org";

    public static ImmutableArray<AccessNeed> PatchRec(string rec) => [new("patch", "app.redislabs.com", "redisenterpriseclusters", rec)];

    public static ImmutableArray<AccessNeed> Route { get; } = [new("patch", Core, "configmaps", ClusterConfig.RouteMap)];

    /// <summary>The first switch creates the ConfigMap, and RBAC cannot limit a create to a name.</summary>
    public static ImmutableArray<AccessNeed> FirstRoute { get; } = [.. Route, new("create", Core, "configmaps")];

    public static ImmutableArray<AccessNeed> Label(string service) =>
        [new("get", Core, "services", service), new("patch", Core, "services", service)];

    public static ImmutableArray<AccessNeed> Federate { get; } = [new("get", Core, "services", ClusterConfig.Federated), new(
        "create", Core, "services")];

    /// <summary>The federated service is made after testdb.</summary>
    public static ImmutableArray<AccessNeed> CopyService(string service) => [new("get", Core, "services", service), .. Federate];

    /// <summary>It looks first whose service it is. Of two that are missing, the first is named.</summary>
    public static ImmutableArray<AccessNeed> Unfederate { get; } = [new("delete", Core, "services", ClusterConfig.Federated), new(
        "get", Core, "services", ClusterConfig.Federated)];

    /// <param name="group">The API group that the cluster's ServiceExports are in.</param>
    public static ImmutableArray<AccessNeed> Export(string group) => [new("create", group, ServiceExport.Plural)];

    /// <inheritdoc cref="Export"/>
    public static ImmutableArray<AccessNeed> StopExport(string group, string service) =>
        [new("delete", group, ServiceExport.Plural, service), new("get", group, ServiceExport.Plural, service)];

    public static ImmutableArray<AccessNeed> DeleteFaults { get; } =
    [
        new("list", Chaos, "networkchaos"), new("delete", Chaos, "networkchaos"), new("list", Chaos, "podchaos"), new(
            "delete", Chaos, "podchaos"),
    ];

    public static ImmutableArray<AccessNeed> DeletePods(IEnumerable<string> pods) =>
        [.. pods.Select(pod => new AccessNeed("delete", Core, "pods", pod))];

    /// <summary>Exec by WebSocket is a GET, and from Kubernetes 1.35 on it takes the right to create as well.</summary>
    public static ImmutableArray<AccessNeed> Exec(string pod) =>
        [new("get", Core, "pods", pod, "exec"), new("create", Core, "pods", pod, "exec")];
}
