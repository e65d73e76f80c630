using System.Collections.Immutable;
using System.Globalization;
using DemoApp.Redis.Connections;

namespace DemoApp.Redis.Applications;

/// <summary>
/// The per-application outage statistics in the INFO section <c>applications</c>. Only the lab's testdb has this section. Redis counts
/// errors and refused connections for all clients together, and resets the counts on restart.
/// </summary>
/// <param name="Answering">How long the database has been responding.</param>
internal sealed record ApplicationsInfo(TimeSpan Answering, ImmutableArray<ApplicationInfo> Applications)
{
    /// <returns>Null if the section is missing.</returns>
    public static ApplicationsInfo? Parse(string info)
    {
        if (!long.TryParse(DatabaseFacts.Field(info, "answering_ms"), NumberStyles.None, CultureInfo.InvariantCulture, out var answering))
        {
            return null;
        }
        const string start = "application:";
        var lines = info.Split('\n', StringSplitOptions.TrimEntries).Where(line => line.StartsWith(start, StringComparison.Ordinal));
        return new(TimeSpan.FromMilliseconds(answering), [.. lines.Select(line => ApplicationInfo.Parse(line[start.Length..]))]);
    }
}

/// <param name="Name">The client name; empty if the connections set none.</param>
/// <param name="Address">The client's host.</param>
/// <param name="Unanswered">The number of connections with a request that got no response.</param>
/// <param name="LongestWait">The longest wait on one of those connections.</param>
/// <param name="Held">Whether that connection was still waiting when the database recovered.</param>
/// <param name="Errors">The number of error replies since the database started.</param>
/// <param name="Back">The time from the database's recovery to its first reply to this client; null if there was none.</param>
internal sealed record ApplicationInfo(string Name, string Address, int Unanswered, TimeSpan LongestWait, bool Held, int Errors, TimeSpan? Back)
{
    /// <summary>The name comes last, because it may contain commas.</summary>
    public static ApplicationInfo Parse(string line)
    {
        const string last = ",name=";
        var end = line.IndexOf(last, StringComparison.Ordinal) is var at and >= 0 ? at : line.Length;
        var fields = line[..end].Split(',').Select(field => field.Split('=', 2)).Where(field => field.Length == 2)
            .ToLookup(field => field[0], field => field[1]);
        return new(
            line[Math.Min(line.Length, end + last.Length)..], fields["address"].FirstOrDefault() ?? "", Number("unanswered"),
            TimeSpan.FromMilliseconds(Number("longest_wait_ms")), Number("held") == 1, Number("errors"),
            Number("back_ms") is var back and >= 0 ? TimeSpan.FromMilliseconds(back) : null);

        int Number(string name) =>
            int.TryParse(fields[name].FirstOrDefault(), NumberStyles.AllowLeadingSign, CultureInfo.InvariantCulture, out var value) ? value : -1;
    }

    /// <summary>Combines the statistics of one application's hosts.</summary>
    public static ApplicationInfo? Sum(IReadOnlyCollection<ApplicationInfo> all) => all.Count == 0 ? null : new(
        all.First().Name, all.First().Address, all.Sum(one => one.Unanswered), all.Max(one => one.LongestWait), all.MaxBy(one => one.LongestWait)!.Held,
        all.Sum(one => one.Errors), all.Min(one => one.Back));
}
