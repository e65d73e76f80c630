using System.Net;
using DemoApp.Features.Operations.Model;

namespace DemoApp.Features.Reports.Findings;

/// <summary>
/// Limits the findings of one outage. A whole class may share an address, so each team name has its own quota. The quota per address stops
/// a script that changes its name.
/// </summary>
internal sealed class FindingQuota
{
    public const int MaxPerTeam = 10;
    public const int MaxPerAddress = 200;

    /// <summary>Findings share the event log with the outage's own events, and must not push those out.</summary>
    public const int MaxPerRun = 1000;

    private readonly Lock gate = new();
    private readonly List<(IPAddress? Address, string Team)> taken = [];
    private string? currentRun;

    /// <returns>Why the finding is refused, or null if it was counted.</returns>
    public OperationRefusal? TryTake(string run, IPAddress? address, string team)
    {
        lock (gate)
        {
            if (currentRun != run)
            {
                currentRun = run;
                taken.Clear();
            }
            if (FindExceededLimitLocked(address, team) is { } reason)
            {
                return OperationRefusal.Conflict("Too many findings", reason);
            }
            taken.Add((address, team));
            return null;
        }
    }

    private string? FindExceededLimitLocked(IPAddress? address, string team)
    {
        var fromAddress = taken.Where(finding => Equals(finding.Address, address)).ToArray();
        if (fromAddress.Count(finding => finding.Team.Equals(team, StringComparison.OrdinalIgnoreCase)) >= MaxPerTeam)
        {
            return $"'{team}' has already submitted {MaxPerTeam} findings for this outage. If that was another team, use a different name.";
        }
        if (fromAddress.Length >= MaxPerAddress)
        {
            return $"Your address has already submitted {MaxPerAddress} findings for this outage.";
        }
        return taken.Count >= MaxPerRun ? $"This outage already has {MaxPerRun} findings." : null;
    }
}
