using System.Globalization;
using System.Net;
using DemoApp.Lab.Controllers.Rec;
using DemoApp.Lab.Controllers.Watching;
using k8s;
using k8s.Models;

namespace DemoApp.Lab.Controllers.Databases;

/// <summary>Reconciles the REDB of testdb: creates it if it is missing, applies its memorySize and updates its status.</summary>
internal sealed class RedbReconciler(ClusterContext cluster, Informers informers, IDatabaseHost host)
{
    /// <summary>The lab's databases append to a log that is flushed to disk every second.</summary>
    public const string Persistence = "aofEverySecond";

    public const string RedisVersion = "7.4";

    /// <param name="warn">Reports an invalid spec.</param>
    public async Task ReconcileAsync(
        RecResource rec, DatabasePhase phase, Func<string, Task> warn, CancellationToken cancellationToken)
    {
        if (cluster.Variant.LacksRedb)
        {
            return;
        }

        if (informers.Databases.Find(cluster.Database) is not { } database)
        {
            await cluster.Client.CustomObjects.CreateNamespacedCustomObjectAsync(
                NewRedb(cluster, rec), LabNames.RecGroup, DatabaseResource.Version, cluster.Namespace, DatabaseResource.Plural,
                cancellationToken: cancellationToken).Unless(HttpStatusCode.Conflict);
            return;
        }

        if (database.Spec?.Persistence is null)
        {
            // An earlier release left this field out, which in a REDB means no persistence.
            await cluster.Client.CustomObjects.PatchNamespacedCustomObjectAsync(
                Patches.Merge(new { spec = new { persistence = Persistence } }), LabNames.RecGroup, DatabaseResource.Version,
                cluster.Namespace, DatabaseResource.Plural, cluster.Database, cancellationToken: cancellationToken)
                .Unless(HttpStatusCode.NotFound);
        }

        var memorySize = database.Spec?.MemorySize;
        var memory = memorySize is { Length: > 0 } ? MemorySize.ParseUpToMax(memorySize) : host.DefaultMemory;
        host.Memory = memory ?? host.Memory;
        var (status, spec) = (ToStatus(phase), memory is null ? "Invalid" : "Valid");
        if (database.Status?.Status == status && database.Status.SpecStatus == spec)
        {
            return;
        }

        await cluster.Client.CustomObjects.PatchNamespacedCustomObjectStatusAsync(
            Patches.Merge(new { status = Status(rec, status, spec) }),
            LabNames.RecGroup, DatabaseResource.Version, cluster.Namespace, DatabaseResource.Plural, cluster.Database,
            cancellationToken: cancellationToken).Unless(HttpStatusCode.NotFound);
        if (memory is null && database.Status?.SpecStatus is not "Invalid")
        {
            await warn($"spec.memorySize is \"{memorySize}\". Use {MemorySize.Allowed}. The limit stays {MemorySize.Format(host.Memory)}.");
        }
    }

    private static string ToStatus(DatabasePhase phase) => phase switch
    {
        DatabasePhase.Active => "active",
        DatabasePhase.Awaiting or DatabasePhase.Recovering or DatabasePhase.Lost => "recovery",
        _ => "pending",
    };

    private object Status(RecResource rec, string status, string spec) => new
    {
        status,
        specStatus = spec,
        version = RedisVersion,
        databaseUID = LabNames.DatabaseUid.ToString(CultureInfo.InvariantCulture),
        redisEnterpriseCluster = rec.Metadata.Name,
        shardStatuses = new { active = 1 },
        internalEndpoints = new[]
        {
            new { host = $"{cluster.Database}.{rec.Metadata.NamespaceProperty}.svc.cluster.local", port = LabNames.DatabasePort },
        },
    };

    public static object NewRedb(ClusterContext cluster, RecResource rec) => new
    {
        apiVersion = $"{LabNames.RecGroup}/{DatabaseResource.Version}",
        kind = DatabaseResource.KindName,
        metadata = new
        {
            name = cluster.Database,
            @namespace = cluster.Namespace,
            labels = new Dictionary<string, string> { [LabNames.AppLabel] = LabNames.AppValue },
            ownerReferences = new[] { Owners.Reference(rec) },
        },
        spec = new
        {
            redisEnterpriseCluster = new { name = rec.Metadata.Name },
            databasePort = LabNames.DatabasePort,
            shardCount = 1,
            replication = true,
            persistence = Persistence,
        },
    };
}
