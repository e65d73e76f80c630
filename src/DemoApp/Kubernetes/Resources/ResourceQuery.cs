using DemoApp.Kubernetes.Chaos;

namespace DemoApp.Kubernetes.Resources;

/// <summary>Selects the objects of one resource that are listed or watched.</summary>
/// <param name="Group">The API group. It is empty for the core group.</param>
/// <param name="Resource">The plural name, as a Role spells it.</param>
internal sealed record ResourceQuery(string Group, string Version, string Resource)
{
    public static readonly ResourceQuery Pods = new("", "v1", "pods");
    public static readonly ResourceQuery Services = new("", "v1", "services");
    public static readonly ResourceQuery Endpoints = new("", "v1", "endpoints");
    public static readonly ResourceQuery ConfigMaps = new("", "v1", "configmaps");
    public static readonly ResourceQuery Slices = new("discovery.k8s.io", "v1", "endpointslices");
    public static readonly ResourceQuery Recs = new("app.redislabs.com", "v1", "redisenterpriseclusters");
    public static readonly ResourceQuery Redbs = new("app.redislabs.com", "v1alpha1", "redisenterprisedatabases");
    public static readonly ResourceQuery Reaadbs = new("app.redislabs.com", "v1alpha1", "redisenterpriseactiveactivedatabases");
    public static readonly ResourceQuery Chaos = new(NetworkChaos.Group, NetworkChaos.Version, NetworkChaos.Plural);

    /// <summary>Whether the server should leave out everything but each object's metadata.</summary>
    public bool MetadataOnly { get; init; }

    private string Selector { get; init; } = "";

    public ResourceQuery Named(string name) => this with { Selector = $"&fieldSelector=metadata.name%3D{Uri.EscapeDataString(name)}" };

    public ResourceQuery Labelled(string selector) => this with { Selector = $"&labelSelector={Uri.EscapeDataString(selector)}" };

    public string ToUrl(string space)
    {
        var root = Group == "" ? "api" : $"apis/{Group}";
        var include = MetadataOnly ? "Metadata" : "Object";
        return $"{root}/{Version}/namespaces/{space}/{Resource}?includeObject={include}{Selector}";
    }
}
