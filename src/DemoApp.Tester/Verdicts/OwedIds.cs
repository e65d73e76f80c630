using DemoApp.Tester.Requests;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Verdicts;

/// <summary>Decides which ids must still be under the key that got them at the end of a scenario.</summary>
internal sealed class OwedIds(Observation seen)
{
    /// <summary>Replication is asynchronous, so a replica may also lack what its master got this shortly before they were parted.</summary>
    private static readonly TimeSpan ReplicationLag = TimeSpan.FromMilliseconds(500);

    private readonly Dictionary<long, string> urls =
        FindRequests(seen).Where(seen.Baseline.IsAccepted).ToDictionary(request => request.Number, request => request.Url);

    public IEnumerable<Placement> Filter(List<Placement> placements)
    {
        var inUse = placements.Where(placement => placement.Write.SentAt >= seen.ReturnedAt)
            .Select(placement => placement.Pattern).ToHashSet();
        return placements.Where(IsJudged).GroupBy(placement => (Url: urls[placement.Token], placement.Pattern))
            .Where(alike => seen.Baseline.Retention.KeepsIds(alike.Key.Url, alike.Key.Pattern, inUse))
            .SelectMany(alike => alike);
    }

    public bool IsLostToFault(Placement placement)
    {
        if (seen.Scenario.LosesData)
        {
            return placement.Write.SentAt < seen.ReturnedAt;
        }
        return seen.IsOnOldMaster(placement.Write) && placement.Write.EndedAt + ReplicationLag > seen.Failover!.ReplicaLeftAt;
    }

    /// <summary>The probes went to the first process, and the test may have emptied Redis since.</summary>
    private static IEnumerable<RequestSample> FindRequests(Observation seen)
    {
        var requests = seen.EarlierRequests.Concat(seen.Requests).ToList();
        var firstAt = requests.Min(request => (TimeSpan?)request.StartedAt);
        return requests.Concat(seen.Baseline.ProbeRequests.Where(probe => probe.StartedAt > firstAt));
    }

    private bool IsJudged(Placement placement) => urls.ContainsKey(placement.Token)
        && placement is { IsExcused: false, Write.IsWork: true } && !WasErasedBeforeFault(placement) && !IsLostToFault(placement);

    private bool WasErasedBeforeFault(Placement placement) =>
        placement.Removal is { Kind: RemovalKind.Erasure, Write.SentAt: var erasedAt } && erasedAt < seen.BeganAt;
}
