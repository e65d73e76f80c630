using k8s.Models;

namespace DemoApp.Kubernetes.Resources;

/// <summary>An object of any kind, of which only the metadata is read.</summary>
internal sealed record PartialObject(V1ObjectMeta Metadata);
