using DemoApp.Redis;

namespace DemoApp.Features.Reports.Model;

/// <summary>What the built-in visitor measured in one cluster during a run, in whole seconds.</summary>
/// <param name="Downtime">The total time in which it got 500 or 504.</param>
/// <param name="ToFailOver">From its first error to its first success while the local testdb was down; null without a failover.</param>
/// <param name="IsFailing">Whether its last visit failed.</param>
internal sealed record VisitorReport(long Downtime, long? ToFailOver, bool IsFailing)
{
    /// <summary>A result holds until the next one, so a restart of DemoApp does not shorten an outage.</summary>
    /// <param name="began">The downtime is limited to the run, which does not begin or end on a whole second.</param>
    /// <param name="ended">Null while the run goes on.</param>
    public static VisitorReport? From(IEnumerable<(long At, Visit Visit)> seconds, DateTimeOffset began, DateTimeOffset? ended)
    {
        var visits = seconds.Where(second => second.Visit.Status is not null)
            .Select(second => (second.At, Failed: second.Visit.Status >= 500, second.Visit.Database)).ToArray();
        if (visits.Length == 0)
        {
            return null;
        }
        var (from, until) = (UnixTime.Seconds(began), UnixTime.Seconds(ended ?? DateTimeOffset.MaxValue));
        var ends = visits.Skip(1).Select(visit => visit.At).Append(visits[^1].At + 1);
        var errors = visits.Zip(ends, (visit, end) => (visit.Failed, Seconds: Math.Min(end, until) - Math.Max(visit.At, from)))
            .Where(visit => visit.Failed).Select(visit => Math.Max(0, visit.Seconds)).ToArray();
        var downtime = errors.Length == 0 ? 0 : Math.Max(1, (long)Math.Round(errors.Sum()));
        var sinceError = visits.SkipWhile(visit => !visit.Failed).ToArray();
        var failover = sinceError.Where(visit => visit is { Failed: false, Database: TestdbStatus.Refused or TestdbStatus.Silent })
            .Select(visit => (long?)(visit.At - sinceError[0].At)).FirstOrDefault();
        return new(downtime, failover, visits[^1].Failed);
    }
}
