using System.Collections.Immutable;
using DemoApp.Features.Operations.Model;

namespace DemoApp.Features.Operations.Engine;

/// <summary>Decides which operations supersede which.</summary>
internal static class OperationOrder
{
    /// <summary>
    /// Returns whether no later operation has changed the same subject. A story that ended early owns the remaining drift until a new
    /// operation starts; one that only heals a part of it does not count.
    /// </summary>
    public static bool IsLatest(OperationView view, ImmutableArray<OperationView> all)
    {
        var effective = all.Where(other => other.Status is not (OperationStatus.Failed or OperationStatus.Cancelled));
        return view.Story is null
            ? !effective.Any(other => Follows(other, view))
            : view.Status != OperationStatus.Succeeded && !effective.Any(other => other.StartedAt > view.FinishedAt
                && (other.Subject == OperationSubject.Everything || !other.Kind.Reverts));
    }

    /// <summary>An operation that was undone keeps its result, which then says so. It does not outdate the one before it.</summary>
    public static bool IsOutdated(OperationView view, ImmutableArray<OperationView> all, Func<bool> isInEffect)
    {
        return view.Story is null
            && (all.Any(other => other.Undoes is null && Follows(other, view) && UndoOf(other)?.Status != OperationStatus.Succeeded)
                || (view.Status == OperationStatus.Succeeded && UndoOf(view) is null && !isInEffect()));

        OperationView? UndoOf(OperationView undone) => all.FirstOrDefault(other => other.Undoes == undone.Id);
    }

    /// <summary>Returns the clusters in which a later operation has done the same again, and so decides how that ends.</summary>
    public static string[] RepeatedIn(OperationView view, ImmutableArray<OperationView> all) =>
    [
        .. all.Where(other => (other.Kind, other.Fault) == (view.Kind, view.Fault) && other.Order > view.Order)
            .SelectMany(other => other.Clusters),
    ];

    private static bool Follows(OperationView later, OperationView view) =>
        later.Order > view.Order && later.Story is null && later.Parent != view.Id && later.Clusters.Any(view.Clusters.Contains)
        && (later.Subject == view.Subject || later.Subject == OperationSubject.Everything || view.Subject == OperationSubject.Everything);
}
