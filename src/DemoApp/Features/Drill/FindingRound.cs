using System.Collections.Immutable;

namespace DemoApp.Features.Drill;

/// <summary>The findings for one incident, and the causes that they are judged by.</summary>
internal sealed record FindingRound(string Id, ImmutableArray<Cause> Causes)
{
    /// <summary>Only each team's last finding counts, so that submitting every cause wins nothing.</summary>
    public ImmutableArray<TeamFinding> Findings { get; init; } = [];

    /// <summary>Whether the presenter has shown the answer, which closes the round.</summary>
    public bool IsRevealed { get; init; }

    public FindingRound With(TeamFinding finding) => this with
    {
        Findings = Findings.RemoveAll(earlier => earlier.Team.Equals(finding.Team, StringComparison.OrdinalIgnoreCase)).Add(finding),
    };
}

/// <param name="Kind">One of <see cref="Causes"/>; null if the team named none.</param>
/// <param name="Verdict">right, wrong, incomplete or unverified.</param>
internal sealed record TeamFinding(string Team, DateTimeOffset At, string Cluster, string? Kind, string Text, string Verdict);
