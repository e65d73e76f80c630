using System.Collections.Immutable;
using System.Globalization;
using DemoApp.Redis.Connections;

namespace DemoApp.Redis.Applications;

/// <summary>
/// What a database saw of its applications while it did not answer them, in the section <c>applications</c> of INFO. The lab's testdb has one.
/// Redis has none: it counts errors and refused connections for all clients together, and forgets them with its restart.
/// </summary>
/// <param name="Answering">For how long it has answered.</param>
internal sealed record ApplicationsInfo(TimeSpan Answering, ImmutableArray<ApplicationInfo> Applications)
{
    /// <returns>Null: it has no such section.</returns>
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

/// <param name="Name">Empty: its connections gave none.</param>
/// <param name="Address">The host it came from.</param>
/// <param name="Unanswered">Connections on which it asked something and got no answer.</param>
/// <param name="LongestWait">The longest that one of them waited.</param>
/// <param name="Held">That one had not given up when the database returned.</param>
/// <param name="Errors">Since the database's start.</param>
/// <param name="Back">From the database's return to its first answer; null: it has had none.</param>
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

    /// <summary>What several hosts of one application met together.</summary>
    public static ApplicationInfo? Sum(IReadOnlyCollection<ApplicationInfo> all) => all.Count == 0 ? null : new(
        all.First().Name, all.First().Address, all.Sum(one => one.Unanswered), all.Max(one => one.LongestWait), all.MaxBy(one => one.LongestWait)!.Held,
        all.Sum(one => one.Errors), all.Min(one => one.Back));
}
