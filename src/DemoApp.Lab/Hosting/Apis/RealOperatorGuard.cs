using System.Net;
using System.Text.Json.Nodes;
using DemoApp.Lab.Controllers;

namespace DemoApp.Lab.Hosting.Apis;

/// <summary>Keeps the lab out of a namespace with a real Redis Enterprise, whose rec and pods the lab's operator would take over.</summary>
internal sealed class RealOperatorGuard(ManifestSender api, string ns, string cluster)
{
    /// <summary>Only reads.</summary>
    /// <exception cref="IOException">The namespace has an operator, a rec or database pods that the lab did not create.</exception>
    public async Task CheckAsync(CancellationToken ct)
    {
        if (await FindForeignObjectAsync(ct) is { } found)
        {
            throw new IOException(
                $"cluster {cluster} has a real Redis Enterprise ({found} in namespace {ns}), so the lab stops and has changed nothing. "
                + "Set Lab:Kubeconfig to empty clusters, or list this one under Clusters to run the demo on it (docs/own-clusters.md).");
        }
    }

    private async Task<string?> FindForeignObjectAsync(CancellationToken ct)
    {
        var deployment = await FindAsync($"apis/apps/v1/namespaces/{ns}/deployments/{LabNames.OperatorDeployment}", ct);
        if (deployment is not null && !RunsOnLabNode(deployment))
        {
            return $"Deployment {LabNames.OperatorDeployment}";
        }

        // The operator may run in another namespace or be uninstalled, so its recs count too.
        var hasLab = deployment is not null || await FindAsync($"api/v1/nodes/{LabNames.Node}", ct) is not null;
        var recs = await FindAsync($"apis/{LabNames.RecGroup}/{LabNames.RecVersion}/namespaces/{ns}/{LabNames.RecPlural}", ct);
        foreach (var name in (recs?["items"] as JsonArray ?? []).Select(rec => $"{rec?["metadata"]?["name"]}"))
        {
            if (!hasLab || (await FindAsync($"apis/apps/v1/namespaces/{ns}/statefulsets/{name}", ct) is { } set && !RunsOnLabNode(set)))
            {
                return $"{LabNames.RecKind} {name}";
            }
        }

        return null;
    }

    private static bool RunsOnLabNode(JsonNode workload) =>
        $"{workload["spec"]?["template"]?["spec"]?["nodeSelector"]?["kubernetes.io/hostname"]}" == LabNames.Node;

    private async Task<JsonNode?> FindAsync(string path, CancellationToken ct)
    {
        try
        {
            return await api.GetAsync(path, ct);
        }
        catch (HttpRequestException e) when (e.StatusCode == HttpStatusCode.NotFound)
        {
            return null;
        }
    }
}
