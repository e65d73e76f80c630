using System.Net;
using System.Text.Json.Nodes;
using DemoApp.Lab.Controllers;
using DemoApp.Lab.Controllers.Chaos;
using DemoApp.Lab.Controllers.Databases;
using DemoApp.Lab.Controllers.Meshes;
using DemoApp.Lab.Controllers.Meshes.ClusterSets;

namespace DemoApp.Lab.Hosting.Apis;

/// <summary>Keeps the lab out of a namespace with a real Redis Enterprise, or with other objects that it would take over.</summary>
internal sealed class RealOperatorGuard(ManifestSender api, string ns, string cluster)
{
    /// <summary>The lab's controllers change or delete every object of these collections.</summary>
    private static readonly (string Api, string Query)[] Controlled =
    [
        ($"apis/{LabNames.RecGroup}/{DatabaseResource.Version}", DatabaseResource.Plural),
        ($"apis/{LabNames.RecGroup}/{DatabaseResource.Version}", ReaadbController.Plural),
        ($"apis/{ChaosResource.Group}/{ChaosResource.Version}", ChaosResource.NetworkPlural),
        ($"apis/{ChaosResource.Group}/{ChaosResource.Version}", ChaosResource.PodPlural),
        ($"apis/{ServiceExportResource.Group}/{ServiceExportResource.Version}", ServiceImportResource.Plural),
        ("api/v1", $"services?labelSelector={LinkerdMesh.MirroredLabel}"),
    ];

    /// <summary>Only reads.</summary>
    /// <exception cref="IOException">The namespace has an operator, a rec or such an object that the lab did not create.</exception>
    public async Task CheckAsync(CancellationToken ct)
    {
        if (await FindForeignObjectAsync(ct) is { } found)
        {
            throw new IOException(
                $"cluster {cluster} has a real Redis Enterprise ({found} in namespace {ns}), so the lab stops and has changed nothing. "
                + "Set Lab:Kubeconfig to empty clusters, or list this one under Clusters to run the demo on it (docs/own-clusters.md).");
        }
        if (!await HasLabAsync(ct) && await FindControlledObjectAsync(ct) is { } other)
        {
            throw new IOException(
                $"cluster {cluster} has {other} in namespace {ns}, which the lab would change or delete, so it stops and has changed "
                + "nothing. Move that object to another namespace, or set Lab:Kubeconfig to empty clusters.");
        }
    }

    private async Task<bool> HasLabAsync(CancellationToken ct) =>
        await FindOperatorAsync(ct) is not null || await FindAsync($"api/v1/nodes/{LabNames.Node}", ct) is not null;

    private Task<JsonNode?> FindOperatorAsync(CancellationToken ct) =>
        FindAsync($"apis/apps/v1/namespaces/{ns}/deployments/{LabNames.OperatorDeployment}", ct);

    private async Task<string?> FindControlledObjectAsync(CancellationToken ct)
    {
        foreach (var (group, query) in Controlled)
        {
            if ((await FindAsync($"{group}/namespaces/{ns}/{query}", ct))?["items"] is JsonArray and [var item, ..])
            {
                return $"{query.Split('?')[0]}/{item?["metadata"]?["name"]}";
            }
        }

        return null;
    }

    private async Task<string?> FindForeignObjectAsync(CancellationToken ct)
    {
        var deployment = await FindOperatorAsync(ct);
        if (deployment is not null && !RunsOnLabNode(deployment))
        {
            return $"Deployment {LabNames.OperatorDeployment}";
        }

        // The operator may run in another namespace or be uninstalled, so its recs count too.
        var hasLab = await HasLabAsync(ct);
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
