using System.Net;
using DemoApp.Lab.Controllers;
using DemoApp.Lab.Controllers.Databases;
using k8s;

namespace DemoApp.Lab.Hosting;

/// <summary>Creates or updates the RedisEnterpriseActiveActiveDatabase (REAADB) that lists the clusters of testdb.</summary>
internal sealed class ReaadbInstaller(IKubernetes client, string ns, string rec, IEnumerable<string> others)
{
    public const string Plural = "redisenterpriseactiveactivedatabases";

    public async Task ApplyAsync(CancellationToken ct)
    {
        await client.CustomObjects.CreateNamespacedCustomObjectAsync(
            Database(), LabNames.RecGroup, DatabaseResource.Version, ns, Plural, cancellationToken: ct).Unless(HttpStatusCode.Conflict);
        // An existing object may list the clusters of an earlier start.
        await client.CustomObjects.PatchNamespacedCustomObjectAsync(
            Patches.Merge(new { spec = Spec() }), LabNames.RecGroup, DatabaseResource.Version, ns, Plural, LabNames.Database,
            cancellationToken: ct);
        var status = new { status = "active", specStatus = "Valid", linkedRedbs = new[] { LabNames.Database }, replicationStatus = "up" };
        await client.CustomObjects.PatchNamespacedCustomObjectStatusAsync(
            Patches.Merge(new { status }), LabNames.RecGroup, DatabaseResource.Version, ns, Plural, LabNames.Database,
            cancellationToken: ct);
    }

    private object Database() => new
    {
        apiVersion = $"{LabNames.RecGroup}/{DatabaseResource.Version}",
        kind = "RedisEnterpriseActiveActiveDatabase",
        metadata = new
        {
            name = LabNames.Database,
            @namespace = ns,
            labels = new Dictionary<string, string> { [LabNames.AppLabel] = LabNames.AppValue },
        },
        spec = Spec(),
    };

    private object Spec() => new
    {
        redisEnterpriseCluster = new { name = rec },
        participatingClusters = others.Append(rec).Order(StringComparer.Ordinal).Select(name => new { name }),
        globalConfigurations = new { persistence = RedbReconciler.Persistence },
    };
}
