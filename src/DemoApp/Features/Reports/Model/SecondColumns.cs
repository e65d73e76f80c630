using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;
using DemoApp.Redis;

namespace DemoApp.Features.Reports.Model;

/// <summary>The recorded seconds, with one array for each figure. All arrays are aligned with <c>at</c>.</summary>
/// <param name="Step">
/// Every so many seconds one is given; more than 1 only where a record was cut. Requests of those left out are added up.
/// </param>
/// <param name="At">Begin of each second, seconds since 1970; a second that is left out was not observed.</param>
/// <param name="Sites">The columns of each cluster.</param>
internal sealed record SecondColumns(int Step, ImmutableArray<long> At, ImmutableArray<SiteColumns> Sites) : IJsonOnDeserialized
{
    public static SecondColumns Of(ImmutableArray<string> names, ImmutableArray<Second> seconds) => new(
        1, [.. seconds.Select(second => second.At)],
        [.. names.Select((name, n) => SiteColumns.Of(name, [.. seconds.Select(second => second.Sites[n])]))]);

    /// <summary>Half as many: requests are added up, of the rest the worse is kept.</summary>
    public SecondColumns Halved() => new(Step * 2, [.. At.Where((_, i) => i % 2 == 0)], [.. Sites.Select(site => site.Halved())]);

    void IJsonOnDeserialized.OnDeserialized()
    {
        if (Step < 1 || At.Any(at => at < 0 || at > DateTimeOffset.MaxValue.ToUnixTimeSeconds()))
        {
            throw new JsonException("The field seconds.step must be at least 1, and seconds.at must have seconds since 1970.");
        }
        if (Sites.FirstOrDefault(site => !site.HasRows(At.Length)) is { } uneven)
        {
            throw new JsonException($"Each column of {uneven.Site} in seconds.sites must be as long as seconds.at.");
        }
    }
}

/// <param name="Site">The cluster's name.</param>
/// <param name="Ok">The requests that succeeded in each second.</param>
/// <param name="Refused">The requests that got 500.</param>
/// <param name="Silent">The requests that got 504.</param>
/// <param name="Busy">The requests that got 429.</param>
/// <param name="Other">The requests that got another error.</param>
/// <param name="P50">The median response time in milliseconds.</param>
/// <param name="P99">The 99th percentile of the response times in milliseconds.</param>
/// <param name="LagMs">The replication lag in milliseconds. Only the lab reports it.</param>
/// <param name="Backlog">How many changes wait for replication. Only the lab reports it.</param>
internal sealed record SiteColumns(
    string Site, ImmutableArray<int> Ok, ImmutableArray<int> Refused, ImmutableArray<int> Silent, ImmutableArray<int> Busy,
    ImmutableArray<int> Other,
    ImmutableArray<float?> P50, ImmutableArray<float?> P99, ImmutableArray<int?> LagMs, ImmutableArray<long?> Backlog)
{
    /// <summary>The status code that the built-in visitor got. Reports of earlier releases lack this column and the next two.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<int?>? Visitor { get; init; }

    /// <summary>The built-in visitor's response time in milliseconds.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<float?>? VisitorMs { get; init; }

    /// <summary>The status of the cluster's own testdb.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<TestdbStatus>? Database { get; init; }

    public static SiteColumns Of(string site, ImmutableArray<SiteSecond> seconds) => new(
        site, [.. seconds.Select(s => s.Requests.Ok)], [.. seconds.Select(s => s.Requests.Refused)],
        [.. seconds.Select(s => s.Requests.Silent)],
        [.. seconds.Select(s => s.Requests.Busy)], [.. seconds.Select(s => s.Requests.Other)],
        [.. seconds.Select(s => s.P50)], [.. seconds.Select(s => s.P99)], [.. seconds.Select(s => s.LagMs)],
        [.. seconds.Select(s => s.Backlog)])
    {
        Visitor = [.. seconds.Select(s => s.Visit.Status)],
        VisitorMs = [.. seconds.Select(s => s.Visit.Ms)],
        Database = [.. seconds.Select(s => s.Visit.Database)],
    };

    public bool HasRows(int count)
    {
        int?[] lengths =
        [
            Ok.Length, Refused.Length, Silent.Length, Busy.Length, Other.Length, P50.Length, P99.Length, LagMs.Length, Backlog.Length,
            Visitor?.Length, VisitorMs?.Length, Database?.Length,
        ];
        return lengths.All(length => length is null || length == count);
    }

    public SiteSecond Row(int i) => new(
        new(Ok[i], Refused[i], Silent[i], Busy[i], Other[i]), P50[i], P99[i], LagMs[i], Backlog[i],
        new(Visitor?[i], VisitorMs?[i], Database?[i] ?? TestdbStatus.Unknown));

    public SiteColumns Halved() => new(
        Site, Pairs(Ok, Sum), Pairs(Refused, Sum), Pairs(Silent, Sum), Pairs(Busy, Sum), Pairs(Other, Sum),
        Pairs(P50, Worse), Pairs(P99, Worse), Pairs(LagMs, Worse), Pairs(Backlog, Worse))
    {
        Visitor = Visitor is { } visitor ? Pairs(visitor, Worse) : null,
        VisitorMs = VisitorMs is { } latency ? Pairs(latency, Worse) : null,
        Database = Database is { } database ? Pairs(database, Worse) : null,
    };

    private static ImmutableArray<T> Pairs<T>(ImmutableArray<T> column, Func<T[], T?> join) =>
        [.. column.Chunk(2).Select(pair => join(pair)!)];

    private static int Sum(int[] pair) => pair.Sum();

    private static T? Worse<T>(T[] pair) => pair.Max();
}
