namespace DemoApp.Composition.Board;

/// <summary>The response of <c>GET /api/v1/board</c>.</summary>
/// <param name="Teams">In the order of teams.json.</param>
internal sealed record BoardView(IReadOnlyList<BoardRow> Teams)
{
    private const int MinScaleSeconds = 60;

    public string Headline => $"{DescribeRepairs()} {DescribeHelp()}".TrimEnd();

    /// <summary>The length of the one scale on which all outages are drawn.</summary>
    public double ScaleSeconds => Teams.Where(team => team.Reachable).SelectMany(team => team.Progress?.Outage?.Bands ?? [])
        .Select(band => band.To).Append(MinScaleSeconds).Max();

    private string DescribeRepairs()
    {
        var repaired = Teams.Count(team => team.Progress?.Outage?.Status == "repaired");
        var teams = Teams.Count == 1 ? "team" : "teams";
        return repaired == 1
            ? $"1 of {Teams.Count} {teams} has repaired its cluster."
            : $"{repaired} of {Teams.Count} {teams} have repaired their cluster.";
    }

    private string DescribeHelp() => Teams.Where(team => team.MayNeedHelp).Select(team => team.Name).ToList() switch
    {
        [] => "",
        [var only] => $"{only} may need help.",
        [var first, var second] => $"{first} and {second} may need help.",
        var many => $"{many.Count} teams may need help.",
    };
}
