using System.Text.Json.Nodes;
using DemoApp.Lab.Controllers.Federation;
using k8s;
using k8s.Models;

namespace DemoApp.Lab.Hosting.Checkpoints;

/// <summary>Tells what users have created from what the cluster, a federation product or DemoApp has.</summary>
internal static class UserObjects
{
    /// <param name="item">An object that is no part of the first state.</param>
    public static bool IsUsers(JsonObject item)
    {
        var isMadeByCluster = (item.Kind(), item.Text("name"))
            is ("ControllerRevision", _) or ("ServiceAccount", "default") or ("ConfigMap", "kube-root-ca.crt") or ("Service", "kubernetes");
        var isMadeByMesh = item.Kind() == "ServiceImport" || item.Label("mirror.linkerd.io/mirrored-service") is not null;
        return !(isMadeByCluster || isMadeByMesh || item.IsDerived() || item.IsOwned() || item.IsDeleting() || item.IsDemoApps());
    }

    /// <summary>Returns whether a federated Service of a user selects a Service, and would not without the label.</summary>
    /// <param name="candidates">The objects of all clusters, because a federation reaches into each.</param>
    public static bool IsSelectedBy(string label, JsonObject service, IEnumerable<JsonObject> candidates)
    {
        if (service.Label(label) is null)
        {
            return false;
        }

        var labels = service["metadata"]!["labels"]!.AsObject().ToDictionary(pair => pair.Key, pair => $"{pair.Value}");
        var otherLabels = labels.Where(pair => pair.Key != label).ToDictionary();
        return candidates
            .Where(item => item.Kind() == "Service" && item.Text("namespace") == service.Text("namespace") && IsUsers(item))
            .Select(item => FederatedService.Of(KubernetesJson.Deserialize<V1Service>(item.ToJsonString())))
            .Any(federated => federated is FederatedService.By(var selector) && selector.Matches(labels) && !selector.Matches(otherLabels));
    }
}
