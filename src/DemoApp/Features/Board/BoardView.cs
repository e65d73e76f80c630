using DemoApp.Platform;

namespace DemoApp.Features.Board;

/// <summary>The response of <c>GET /api/v1/board</c>.</summary>
internal sealed class BoardView
{
    private const int MinScaleSeconds = 60, UsualOutageSeconds = 300, MaxScaleInMedians = 3;

    public BoardView(IReadOnlyList<BoardRow> teams)
    {
        Teams = teams;

        // One early team, or the instructor's own try, does not begin the class.
        var underWay = teams.Count(team => team.IsUnderWay);
        var others = teams.Count(team => team.Reachable) - 1;
        foreach (var team in teams)
        {
            team.AreOthersAhead = underWay > 0 && 2 * underWay >= others;
        }
    }

    /// <summary>In the order of teams.json.</summary>
    public IReadOnlyList<BoardRow> Teams { get; }

    public string Headline => string.Join(' ', new[] { DescribeRepairs(), DescribeHelp(), DescribeGone() }.OfType<string>());

    public ClassDebrief Debrief => ClassDebrief.From([.. Teams.Where(team => team.Counted is not null)]);

    /// <summary>The length of the one scale of all outages. One that was left running overnight is cut off, and shrinks no other.</summary>
    public double ScaleSeconds
    {
        get
        {
            var lengths = Teams.Where(team => team.ShowsOutage)
                .Select(team => team.Counted!.Outage!.Bands.Select(band => band.To).Append(MinScaleSeconds).Max()).Order().ToList();
            if (lengths.Count == 0)
            {
                return MinScaleSeconds;
            }

            var median = Percentiles.Median(lengths);
            return Math.Min(lengths[^1], Math.Max(UsualOutageSeconds, MaxScaleInMedians * median));
        }
    }

    private string? DescribeRepairs()
    {
        if (Teams.All(team => team.Progress is null))
        {
            return Teams.Any(team => team.IsGone) ? null : "Connecting.";
        }
        if (Teams.Any(team => team.Reachable) && !Teams.Any(team => team is { HasStarted: true, Counted: not null }))
        {
            return "No team has started.";
        }

        var repaired = Teams.Count(team => team is { Counted.Outage.Status: "repaired" });
        var teams = Teams.Count == 1 ? "team" : "teams";
        return repaired == 1
            ? $"1 of {Teams.Count} {teams} has repaired its cluster."
            : $"{repaired} of {Teams.Count} {teams} have repaired their cluster.";
    }

    private string? DescribeHelp() => ListNames(team => team.MayNeedHelp) switch
    {
        [] => null,
        [var only] => $"{only} may need help.",
        [var first, var second] => $"{first} and {second} may need help.",
        var many => $"{many.Count} teams may need help.",
    };

    private string? DescribeGone() => ListNames(team => team.IsGone) switch
    {
        [] => null,
        [var only] => $"The lab of {only} is unreachable.",
        var many => $"{many.Count} labs are unreachable.",
    };

    private List<string> ListNames(Func<BoardRow, bool> isListed) => [.. Teams.Where(isListed).Select(team => team.Name)];
}
