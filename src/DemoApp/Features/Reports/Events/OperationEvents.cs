using DemoApp.Features.Operations;

namespace DemoApp.Features.Reports.Events;

/// <summary>An operation's begin and end as lines of the timeline. Its steps are seen in what they change.</summary>
internal static class OperationEvents
{
    /// <returns>Null for a step on the way.</returns>
    public static TimelineEvent? Of(OperationView operation, bool isNew, DateTimeOffset at)
    {
        if (operation.Status == "running" && !isNew)
        {
            return null;
        }
        var cluster = operation.Clusters is [var only] ? only : null;
        var of = operation.Clusters.IsEmpty ? "" : $" of {string.Join(" and ", operation.Clusters)}";
        var failed = operation.Status == "failed" ? operation.Steps.FirstOrDefault(step => step.Status == "failed")?.Detail : null;
        return operation.Status == "running"
            ? new(0, operation.StartedAt, EventKind.Operation, cluster, $"{operation.Kind}{of} started", By: operation.By)
            : new(0, operation.FinishedAt ?? at, EventKind.Operation, cluster,
                $"{operation.Kind}{of} {operation.Status}{(failed is null ? "" : $": {failed}")}", By: operation.By);
    }
}
