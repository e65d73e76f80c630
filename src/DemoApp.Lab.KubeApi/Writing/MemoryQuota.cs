using System.Text.Json.Nodes;
using DemoApp.Lab.KubeApi.Store;
using DemoApp.Lab.KubeApi.Types;
using Microsoft.AspNetCore.Http;

namespace DemoApp.Lab.KubeApi.Writing;

/// <summary>
/// Keeps the objects within <see cref="KubeApiOptions.ObjectMemory"/>. A full server still takes deletions, small edits, and what its
/// controllers need to keep the cluster running.
/// </summary>
internal sealed class MemoryQuota(ApiCluster cluster)
{
    /// <summary>A label or a field, with its entry in managedFields, adds less.</summary>
    private const int MaxSmallEditBytes = 4 << 10;

    /// <summary>A set can always replace this many pods, which covers the largest rec. One of a thousand replicas has to stop.</summary>
    private const int GuaranteedPods = 5;

    /// <param name="before">Null for a new object.</param>
    /// <exception cref="ApiError">403, as for a ResourceQuota.</exception>
    public void Check(HttpRequest request, ResourceType type, JsonObject? before, JsonObject after)
    {
        if (IsExempt(request) && !(before is null && IsFurtherPod(type, after)))
        {
            return;
        }

        var (used, limit, size) = (cluster.Store.Bytes, cluster.Options.ObjectMemory, ObjectSize.Estimate(after));
        if (used + size <= limit)
        {
            return;
        }

        var growth = size - (before is null ? 0 : ObjectSize.Estimate(before));
        var isSmallEdit = before is not null && growth <= MaxSmallEditBytes;
        if (used + growth > limit && !isSmallEdit)
        {
            throw ApiError.Forbidden(
                type, after.Name(),
                $"exceeded quota: this cluster's objects may take {limit >> 20} MB of the lab's memory. They take {used >> 20} MB, and this "
                    + $"one needs {(growth >> 10) + 1} kB more. Delete objects that you no longer need, or scale them down");
        }
    }

    private bool IsExempt(HttpRequest request)
    {
        if (request.Headers.ContainsKey(AuditEvent.SkipHeader))
        {
            return true;
        }
        return cluster.Options.ExemptUserAgent is { } agent && $"{request.Headers.UserAgent}".StartsWith(agent, StringComparison.Ordinal);
    }

    private bool IsFurtherPod(ResourceType type, JsonObject obj)
    {
        if (type != BuiltInTypes.Pods || obj.Metadata()["ownerReferences"] is not JsonArray owners)
        {
            return false;
        }

        var siblings = owners.SelectMany(owner => cluster.Store.OwnedBy(owner?["uid"].AsText() ?? ""));
        return siblings.Count(sibling => sibling.Id == Collections.IdOf(type)) >= GuaranteedPods;
    }
}
