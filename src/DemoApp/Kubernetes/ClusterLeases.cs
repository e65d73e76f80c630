using k8s;
using k8s.Models;

namespace DemoApp.Kubernetes;

/// <summary>
/// Leases of coordination.k8s.io in the namespace of one cluster. Each write names the version it was made from, so of two that
/// write at once one is told that the other was quicker.
/// </summary>
internal sealed class ClusterLeases(ApiCalls calls)
{
    private const string For = "demoapp/operation";
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(2);
    private readonly string space = calls.Config.Namespace;

    /// <returns>Null: there is none.</returns>
    public Task<LeaseState?> ReadAsync(string name, CancellationToken ct) => calls.AskAsync<LeaseState?>(
        $"Lease {name}",
        async limit =>
        {
            V1Lease? found = null;
            await ApiCalls.FoundAsync(
                async () => found = await calls.Client.CoordinationV1.ReadNamespacedLeaseAsync(name, space, cancellationToken: limit));
            return found is null ? null : Of(found);
        },
        ct, Limit);

    /// <summary>Takes or renews a lease that was seen; null where there was none.</summary>
    /// <returns>The lease as it is now; null: another was quicker.</returns>
    public Task<LeaseState?> HoldAsync(
        string name, string holder, string operation, TimeSpan duration, LeaseState? seen, CancellationToken ct) =>
        WriteAsync(name, holder, operation, duration, seen, ct);

    /// <summary>Lets go, so that the next need not wait. One that another holds by now is left to it.</summary>
    /// <returns>False: it was written since it was seen.</returns>
    public async Task<bool> ReleaseAsync(LeaseState held, CancellationToken ct) =>
        await WriteAsync(held.Name, "", held.Operation, TimeSpan.FromSeconds(1), held, ct) is not null;

    private Task<LeaseState?> WriteAsync(
        string name, string holder, string operation, TimeSpan duration, LeaseState? seen, CancellationToken ct) =>
        calls.AskAsync<LeaseState?>(
            $"Lease {name}",
            async limit =>
            {
                var now = calls.Time.GetUtcNow().UtcDateTime;
                var lease = new V1Lease
                {
                    Metadata = new()
                    {
                        Name = name, ResourceVersion = seen?.Version, Annotations = new Dictionary<string, string> { [For] = operation },
                        Labels = new Dictionary<string, string> { [ClusterConfig.StoredLabel] = ClusterConfig.StoredLabelValue },
                    },
                    Spec = new()
                    {
                        HolderIdentity = holder, LeaseDurationSeconds = Math.Max(1, (int)duration.TotalSeconds), RenewTime = now,
                        AcquireTime = seen?.Holder == holder ? seen.AcquiredAt : now,
                    },
                };
                V1Lease? written = null;
                var done = await ApiCalls.UncontestedAsync(async () => written = seen is null
                    ? await calls.Client.CoordinationV1.CreateNamespacedLeaseAsync(lease, space, cancellationToken: limit)
                    : await calls.Client.CoordinationV1.ReplaceNamespacedLeaseAsync(lease, name, space, cancellationToken: limit));
                return done ? Of(written!) : null;
            },
            ct, Limit);

    private static LeaseState Of(V1Lease lease) => new(
        lease.Metadata.Name, lease.Spec?.HolderIdentity is { Length: > 0 } holder ? holder : null,
        lease.Metadata.Annotations?.TryGetValue(For, out var operation) == true ? operation : "", lease.Metadata.ResourceVersion,
            lease.Spec?.AcquireTime);
}

/// <param name="Holder">Null: nobody holds it.</param>
/// <param name="Operation">What it is or was held for.</param>
/// <param name="Version">Changes with every renewal.</param>
internal sealed record LeaseState(string Name, string? Holder, string Operation, string Version, DateTime? AcquiredAt);
