using k8s.Models;

namespace DemoApp.Kubernetes.Federation;

/// <summary>The label that marks the federation objects DemoApp created. DemoApp never deletes other objects.</summary>
internal static class ManagedByLabel
{
    public const string Key = "app.kubernetes.io/managed-by";
    public const string Value = "demoapp";

    private const string Mirrored = "mirror.linkerd.io/mirrored-service";

    /// <summary>Returns whether Linkerd created the Service. Linkerd copies the labels of the source Service, including this one.</summary>
    public static bool IsMirrored(V1ObjectMeta service) => service.Labels?.ContainsKey(Mirrored) == true;

    public static bool IsOn(V1ObjectMeta metadata) => !IsMirrored(metadata) && metadata.Labels?.Contains(new(Key, Value)) == true;
}
