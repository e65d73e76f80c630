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
        var (waits, served, late) = (new List<double>(), 0, 0);
        foreach (var ((_, sentAt), result) in requests.Where(request => request.Key.Client == client))
        {
            var maxWait = Until + Grace - sentAt;
            var (wait, outcome) = result?.Wait <= maxWait ? result : new(maxWait, TestOutcome.Abandoned);
            switch (outcome)
            {
                case TestOutcome.Error:
                    break;
                case TestOutcome.FailoverReply:
                case TestOutcome.OwnReply when sentAt + wait + ProbeDelay <= Until:
                    served++;
                    break;
                default:
                    if (!HasReturned)
                    {
                        // It is not known yet how this one counts.
                        continue;
                    }
                    late++;
                    break;
            }
            waits.Add(wait.TotalMilliseconds);
        }
        return StrategyRecord.At([.. waits.Order()], 0.50) is { } median ? new(waits.Count, served, median) { Late = late } : null;
    }

    private sealed record Result(TimeSpan Wait, TestOutcome Outcome);
}
