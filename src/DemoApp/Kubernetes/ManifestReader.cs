using System.Collections.Concurrent;
using DemoApp.Kubernetes.Kubeconfigs;
using DemoApp.Platform.Files;
using k8s;
using YamlDotNet.RepresentationModel;

namespace DemoApp.Kubernetes;

/// <summary>
/// Reads an object from one of DemoApp's manifests. The first call of <see cref="KubernetesYaml"/> scans every model type, which can take
/// a second. An ending drafts the lessons' plans, and the database probes would wait that long for it.
/// </summary>
internal static class ManifestReader
{
    /// <summary>During an outage the guide drafts the failover's plan at every change, so each manifest is parsed only once.</summary>
    private static readonly ConcurrentDictionary<string, string> JsonByPath = [];

    /// <returns>A new object, which the caller may change.</returns>
    public static T Read<T>(string path) => KubernetesJson.Deserialize<T>(JsonByPath.GetOrAdd(path, ReadAsJson));

    private static string ReadAsJson(string path)
    {
        var stream = new YamlStream();
        stream.Load(new StringReader(ManifestFiles.Text(path)));
        return stream.Documents[0].RootNode.ToJson()!.ToJsonString();
    }
}
