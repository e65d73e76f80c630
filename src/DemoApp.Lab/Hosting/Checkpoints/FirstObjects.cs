using System.Text.Json;
using System.Text.Json.Nodes;
using DemoApp.Lab.Controllers;
using DemoApp.Lab.Controllers.Databases;
using DemoApp.Lab.Controllers.Pods.Nodes;
using DemoApp.Lab.Controllers.Rec;
using DemoApp.Lab.KubeApi;
using k8s;
using k8s.Models;

namespace DemoApp.Lab.Hosting.Checkpoints;

/// <summary>
/// The objects that a new cluster has. They come from the code that creates them and not from a file, so they fit this release and its
/// settings, whichever release has made the data directory.
/// </summary>
internal static class FirstObjects
{
    /// <param name="installed">What the lab's start installs, each with the path of its collection.</param>
    /// <returns>The objects by their paths, with the server's defaults.</returns>
    public static Dictionary<string, JsonObject> List(
        KubeApiServer server, ClusterContext cluster, IEnumerable<(string Collection, object Manifest)> installed)
    {
        var objects = server.ListSeededObjects();
        Add(installed);
        Add(ListOperatorObjects(cluster, Read<RecResource>(LabNames.RecKind)));
        var node = objects.Values.Single(item => item.Kind() == "Node");

        // The node's machine id is made from its uid.
        node["metadata"]!["uid"] = $"{Guid.NewGuid()}";
        node["status"] = ToJson(NodeReport.Status(Read<V1Node>("Node"), cluster.Node, cluster.Time.Seconds()));
        return objects;

        void Add(IEnumerable<(string Collection, object Manifest)> manifests)
        {
            foreach (var (collection, manifest) in manifests)
            {
                var item = ToJson(manifest);
                if (collection.Contains($"/namespaces/{cluster.Namespace}/", StringComparison.Ordinal))
                {
                    item["metadata"]!["namespace"] = cluster.Namespace;
                }

                server.ApplyDefaults(item);
                objects.Add($"{collection}/{item.Text("name")}", item);
            }
        }

        T Read<T>(string kind) => KubernetesJson.Deserialize<T>(objects.Values.Single(item => item.Kind() == kind).ToJsonString());
    }

    private static IEnumerable<(string Collection, object Manifest)> ListOperatorObjects(ClusterContext cluster, RecResource rec)
    {
        var (core, apps) = ($"api/v1/namespaces/{cluster.Namespace}", $"apis/apps/v1/namespaces/{cluster.Namespace}");
        yield return ($"{apps}/statefulsets", NodeSet.Of(rec, RecSpec.DefaultNodes, cluster.Variant.StartsPodsInParallel));
        yield return ($"{apps}/deployments", RecParts.Rigger(rec));
        foreach (var service in DatabaseServices.List(cluster, rec).Append(RecParts.Service(rec)))
        {
            yield return ($"{core}/services", service);
        }

        if (!cluster.Variant.LacksRedb)
        {
            var redis = $"apis/{LabNames.RecGroup}/{DatabaseResource.Version}/namespaces/{cluster.Namespace}";
            yield return ($"{redis}/{DatabaseResource.Plural}", RedbReconciler.NewRedb(cluster, rec));
        }
    }

    private static JsonObject ToJson(object manifest) =>
        manifest as JsonObject ?? JsonSerializer.Deserialize<JsonObject>(KubernetesJson.Serialize(manifest))!;
}
