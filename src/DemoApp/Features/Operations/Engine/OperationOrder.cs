using System.Collections.Immutable;
using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Model;

namespace DemoApp.Features.Operations.Engine;

/// <summary>Decides which operations supersede which.</summary>
internal static class OperationOrder
{
    /// <summary>
    /// Returns whether no later operation has changed the same subject. A background operation that ended early owns the remaining drift
    /// until a new one starts; one that only heals a part of it does not count.
    /// </summary>
    public static bool IsLatest(OperationView view, ImmutableArray<OperationView> all)
    {
        var effective = all.Where(other => other.Status is not (OperationStatus.Failed or OperationStatus.Cancelled));
        if (!view.Kind.IsBackground)
        {
            return !effective.Any(other => Supersedes(other, view));
        }

        if (view.Status == OperationStatus.Succeeded)
        {
            return false;
        }

        var startedAfterEnd = effective.Where(other => other.StartedAt > view.FinishedAt);
        return !startedAfterEnd.Any(other => other.Subject == OperationSubject.Everything || !other.Kind.Reverts);
    }

    /// <summary>An operation that was undone keeps its result, which then says so. It does not outdate the one before it.</summary>
    public static bool IsOutdated(OperationView view, ImmutableArray<OperationView> all, Func<bool> isInEffect)
    {
        if (view.Kind.IsBackground)
        {
            return false;
        }

        var successors = all.Where(other => other.Undoes is null && Supersedes(other, view));
        if (successors.Any(successor => UndoOf(successor)?.Status != OperationStatus.Succeeded))
        {
            return true;
        }

        return view.Status == OperationStatus.Succeeded && UndoOf(view) is null && !isInEffect();

        OperationView? UndoOf(OperationView undone) => all.FirstOrDefault(other => other.Undoes == undone.Id);
    }

    /// <summary>Returns the clusters in which a later operation has done the same again, and so decides how that ends.</summary>
    public static string[] RepeatedIn(OperationView view, ImmutableArray<OperationView> all) =>
    [
        .. all.Where(other => (other.Kind, other.Fault) == (view.Kind, view.Fault) && other.Order > view.Order)
            .SelectMany(other => other.Clusters),
    ];

    /// <summary>
    /// Lists the operations with which a person has moved on, the latest first. A part of another operation does not count, nor does a
    /// remedy. A background operation counts from its end, so it comes after everything that started while it ran.
    /// </summary>
    public static IEnumerable<OperationView> Requested(ImmutableArray<OperationView> all) => all
        .Where(view => view.Kind.Intent is not (Intent.Repair or Intent.Heal))
        .Where(view => !all.Any(parent => parent.Id == view.Parent))
        .OrderByDescending(CountsFrom)
        .ThenByDescending(view => view.Order);

    private static DateTimeOffset CountsFrom(OperationView view) =>
        view.Kind.IsBackground ? view.FinishedAt ?? DateTimeOffset.MaxValue : view.Order;

    private static bool Supersedes(OperationView later, OperationView view)
    {
        if (later.Order <= view.Order || later.Kind.IsBackground || later.Parent == view.Id)
        {
            return false;
        }

        return later.Clusters.Any(view.Clusters.Contains) && Overlap(later.Subject, view.Subject);
    }

    private static bool Overlap(OperationSubject first, OperationSubject second) =>
        first == second || first == OperationSubject.Everything || second == OperationSubject.Everything;
}
