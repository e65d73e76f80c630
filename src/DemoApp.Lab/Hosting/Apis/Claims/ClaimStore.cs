using System.Net;
using DemoApp.Lab.Controllers;
using k8s;
using k8s.Autorest;
using k8s.Models;

namespace DemoApp.Lab.Hosting.Apis.Claims;

/// <summary>Reads and writes the Lease of a claim. What another lab wrote meanwhile is never written over.</summary>
internal sealed class ClaimStore(Kubernetes client, string holder, TimeProvider time)
{
    private const string Namespace = KubeconfigFile.Namespace;
    private static readonly TimeSpan Farewell = TimeSpan.FromSeconds(2);

    public async Task<V1Lease?> ReadAsync(CancellationToken ct)
    {
        try
        {
            return await client.CoordinationV1.ReadNamespacedLeaseAsync(ClaimLease.Name, Namespace, cancellationToken: ct);
        }
        catch (HttpOperationException e) when (e.Is(HttpStatusCode.NotFound))
        {
            return null;
        }
    }

    /// <param name="there">What was read last; null: nothing was there.</param>
    /// <param name="acquired">Since when this lab has the cluster.</param>
    /// <returns>The Lease as it is now; null: it has changed since it was read.</returns>
    public async Task<V1Lease?> TryWriteAsync(V1Lease? there, DateTime acquired, CancellationToken ct)
    {
        var lease = new V1Lease
        {
            ApiVersion = "coordination.k8s.io/v1",
            Kind = "Lease",
            Metadata = there?.Metadata ?? new() { Name = ClaimLease.Name, NamespaceProperty = Namespace },
            Spec = new()
            {
                HolderIdentity = holder, LeaseDurationSeconds = ClaimLease.DurationSeconds, AcquireTime = acquired,
                RenewTime = time.Microseconds(),
            },
        };
        try
        {
            return there is null
                ? await client.CoordinationV1.CreateNamespacedLeaseAsync(lease, Namespace, cancellationToken: ct)
                : await client.CoordinationV1.ReplaceNamespacedLeaseAsync(lease, ClaimLease.Name, Namespace, cancellationToken: ct);
        }
        catch (HttpOperationException e) when (e.Is(HttpStatusCode.Conflict) || e.Is(HttpStatusCode.NotFound))
        {
            return null;
        }
    }

    /// <summary>Takes the Lease away, if it is still this one. A cluster that does not answer forgets it by itself.</summary>
    public async Task LeaveAsync(V1Lease own)
    {
        using var limit = new CancellationTokenSource(Farewell, time);
        var how = new V1DeleteOptions { Preconditions = new() { ResourceVersion = own.Metadata.ResourceVersion } };
        try
        {
            await client.CoordinationV1.DeleteNamespacedLeaseAsync(ClaimLease.Name, Namespace, how, cancellationToken: limit.Token);
        }
        catch (Exception e) when (IsOfServer(e))
        {
            // It is not renewed any more.
        }
    }

    public static bool IsOfServer(Exception e) =>
        e is HttpOperationException or HttpRequestException or IOException or OperationCanceledException;
}
