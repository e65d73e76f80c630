using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Verdicts;

/// <summary>
/// The rule for a connection that stays on a replica while the second address serves in its place. The client may refuse its writes
/// itself, so that no error shows, and the application has then lost one of its two databases for good.
/// </summary>
internal sealed class ReplicaRules(Observation seen)
{
    public bool HidesBehindSecondAddress => seen.ReachesOnlyReplica
        && Writes.Any(write => write.Cluster == 0 && write.SentAt < seen.BeganAt)
        && Writes.Where(write => write.SentAt >= seen.ReturnedAt).Select(write => write.Cluster).Distinct().ToList() is [1];

    private IEnumerable<Exchange> Writes => seen.Exchanges.Where(exchange => exchange is { IsWrite: true, IsWork: true, Succeeded: true });
}
