using System.Collections.Concurrent;
using DemoApp.Redis;

namespace DemoApp.Features.Strategies;

internal enum TestOutcome
{
    Error,

    /// <summary>The database that seemed to be down has replied.</summary>
    OwnReply,

    /// <summary>Another cluster's database has replied.</summary>
    FailoverReply,

    /// <summary>The measurement ended first.</summary>
    Abandoned,
}

/// <summary>The test requests of one uninterrupted outage of a cluster's own database. It has no clock.</summary>
internal sealed class OutageRecord(string site, DateTimeOffset since, bool canFailOver)
{
    /// <summary>A waiting client can get its reply this long before the prober reports that the database is back.</summary>
    private static readonly TimeSpan ProbeDelay = TimeSpan.FromSeconds(3);

    /// <summary>A report can end this soon after the outage. Waits are cut off there, so that every screen has the same figures.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(2);

    private readonly ConcurrentDictionary<(string Client, DateTimeOffset SentAt), Result?> requests = new();

    public string Site => site;

    public DateTimeOffset Since { get; } = since;

    /// <summary>When the database was last known to be down.</summary>
    public DateTimeOffset Until { get; private set; } = since;

    public bool HasReturned { get; set; }

    public void AddRequest(string client, DateTimeOffset sentAt) => (requests[(client, sentAt)], Until) = (null, sentAt);

    public void EndRequest(string client, DateTimeOffset sentAt, TimeSpan wait, TestOutcome outcome) =>
        requests[(client, sentAt)] = new(wait, outcome);

    /// <returns>Null until both clients without a failover have a request that counts.</returns>
    public OutageWaits? Measure()
    {
        if (Measure(DefaultsStrategy.Id) is not { } defaults || Measure(TestdbRoute.Own) is not { } shop)
        {
            return null;
        }
        return new(site, Since, defaults, shop, canFailOver ? Measure(TestdbRoute.Group) : null);
    }

    private OutageWait? Measure(string client)
    {
        var counted = requests
            .Where(request => request.Key.Client == client)
            .Select(request => Judge(request.Key.SentAt, request.Value))
            .Where(request => request.Fate != Fate.Undecided)
            .ToList();
        if (StrategyRecord.At([.. counted.Select(request => request.Wait.TotalMilliseconds).Order()], 0.50) is not { } median)
        {
            return null;
        }

        return new(counted.Count, counted.Count(request => request.Fate == Fate.Served), median)
        {
            Late = counted.Count(request => request.Fate == Fate.Late),
        };
    }

    /// <param name="result">Null while the request waits.</param>
    private (Fate Fate, TimeSpan Wait) Judge(DateTimeOffset sentAt, Result? result)
    {
        var unanswered = HasReturned ? Fate.Late : Fate.Undecided;
        var maxWait = Until + Grace - sentAt;
        if (result is null || result.Wait > maxWait)
        {
            return (unanswered, maxWait);
        }

        var endedDuringOutage = sentAt + result.Wait + ProbeDelay <= Until;
        var fate = result.Outcome switch
        {
            TestOutcome.Error => Fate.Failed,
            TestOutcome.FailoverReply => Fate.Served,
            TestOutcome.OwnReply when endedDuringOutage => Fate.Served,
            _ => unanswered,
        };
        return (fate, result.Wait);
    }

    private sealed record Result(TimeSpan Wait, TestOutcome Outcome);

    /// <summary>How a request counts in the figures.</summary>
    private enum Fate
    {
        Failed,

        /// <summary>It got a reply while the outage went on.</summary>
        Served,

        /// <summary>It waited until the database had returned.</summary>
        Late,

        /// <summary>It does not count yet, because the outage goes on.</summary>
        Undecided,
    }
}
