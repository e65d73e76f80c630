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
    public static T Read<T>(string path)
    {
        var stream = new YamlStream();
        stream.Load(new StringReader(ManifestFiles.Text(path)));
        return KubernetesJson.Deserialize<T>(stream.Documents[0].RootNode.ToJson()!.ToJsonString());
    }
}
