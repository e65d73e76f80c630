using System.Text.Json;

namespace DemoApp.Kubernetes.Federation;

/// <summary>The label by which DemoApp knows again what it made for a federation. What others made it never deletes.</summary>
internal static class ManagedByLabel
{
    public const string Key = "app.kubernetes.io/managed-by";
    public const string Value = "demoapp";

    private const string Mirrored = "mirror.linkerd.io/mirrored-service";

    /// <summary>Whether Linkerd made it. It copies the labels of the service that it made it of.</summary>
    public static bool IsMirrored(JsonElement service) => KubernetesRow.Text(service, "metadata", "labels", Mirrored) is not null;

    /// <returns>Null: nobody is named.</returns>
    public static bool? IsOn(JsonElement obj) =>
        IsMirrored(obj) ? false
        : KubernetesRow.Text(obj, "metadata", "labels", Key) is { } manager ? manager == Value
        : null;
}
