using System.Net;
using DemoApp.Lab.Controllers.Watching;
using k8s;
using Microsoft.Extensions.Logging;

namespace DemoApp.Lab.Controllers.Databases;

/// <summary>Creates the RedisEnterpriseActiveActiveDatabase (REAADB) of testdb, and reports its replication status.</summary>
/// <param name="others">The names of the other clusters.</param>
internal sealed class ReaadbController(ClusterContext cluster, IDatabaseHost host, IEnumerable<string> others)
{
    public const string Plural = "redisenterpriseactiveactivedatabases";
    public const string KindName = "RedisEnterpriseActiveActiveDatabase";

    /// <summary>A link that is back within this time is not reported as down.</summary>
    private static readonly TimeSpan ReportDelay = TimeSpan.FromMilliseconds(100);

    private readonly ReconcileLoop loop = new("reaadb", cluster.Time, cluster.Loggers.CreateLogger<ReconcileLoop>());
    private bool? reported;
    private bool isReportDue;

    public async Task InstallAsync(CancellationToken ct)
    {
        if (cluster.Variant.LacksReaadb)
        {
            return;
        }

        var spec = CreateSpec();
        await cluster.Client.CustomObjects.CreateNamespacedCustomObjectAsync(
            CreateReaadb(), LabNames.RecGroup, DatabaseResource.Version, cluster.Namespace, Plural, cancellationToken: ct)
            .Unless(HttpStatusCode.Conflict);
        // An existing object may list the clusters of an earlier start.
        await cluster.Client.CustomObjects.PatchNamespacedCustomObjectAsync(
            Patches.Merge(new { spec }), LabNames.RecGroup, DatabaseResource.Version, cluster.Namespace, Plural, cluster.Database,
            cancellationToken: ct);
        await ReportAsync(ct);
    }

    /// <summary>Returns what <see cref="InstallAsync"/> creates, with the path of its collection.</summary>
    public IEnumerable<(string Collection, object Manifest)> List() => cluster.Variant.LacksReaadb
        ? []
        : [($"apis/{LabNames.RecGroup}/{DatabaseResource.Version}/namespaces/{cluster.Namespace}/{Plural}", CreateReaadb())];

    /// <summary>Writes the status although the replication has not changed.</summary>
    public void ReportAgain()
    {
        Volatile.Write(ref isReportDue, true);
        loop.Wake();
    }

    public Task RunAsync(CancellationToken ct)
    {
        host.WatchReplication(() => loop.WakeAfter(ReportDelay, ct));
        return loop.RunAsync([], ReportAsync, ct);
    }

    private object CreateSpec() => new
    {
        redisEnterpriseCluster = new { name = cluster.Rec },
        participatingClusters = others.Append(cluster.Rec).Order(StringComparer.Ordinal).Select(name => new { name }),
        globalConfigurations = new { persistence = RedbReconciler.Persistence, replication = true },
    };

    private object CreateReaadb() => new
    {
        apiVersion = $"{LabNames.RecGroup}/{DatabaseResource.Version}",
        kind = KindName,
        metadata = new { name = cluster.Database, labels = new { app = LabNames.AppValue } },
        spec = CreateSpec(),
    };

    private async Task ReportAsync(CancellationToken ct)
    {
        if (Interlocked.Exchange(ref isReportDue, false))
        {
            reported = null;
        }

        var up = host.IsReplicating;
        if (up == reported)
        {
            return;
        }

        var status = new
        {
            status = "active",
            specStatus = "Valid",
            linkedRedbs = new[] { cluster.Database },
            replicationStatus = up ? "up" : "down",
        };
        await cluster.Client.CustomObjects.PatchNamespacedCustomObjectStatusAsync(
            Patches.Merge(new { status }), LabNames.RecGroup, DatabaseResource.Version, cluster.Namespace, Plural, cluster.Database,
            cancellationToken: ct).Unless(HttpStatusCode.NotFound);
        reported = up;
    }
}
