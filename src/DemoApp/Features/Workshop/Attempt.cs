using DemoApp.Features.Drill;

namespace DemoApp.Features.Workshop;

/// <summary>A team has run a command that belongs to a step, rightly or not.</summary>
/// <param name="At">When its last such command was seen.</param>
internal sealed record Attempt(DateTimeOffset At)
{
    /// <summary>The time that a command gets to take effect, and a team to paste the next one.</summary>
    public static readonly TimeSpan GracePeriod = TimeSpan.FromSeconds(5);

    /// <param name="after">The record that the facts have led to.</param>
    /// <returns>Null once the team has left the step that it attempted.</returns>
    public static Attempt? Next(ProgressRecord before, ProgressRecord after, TeamFacts facts)
    {
        if (before.NextTask != after.NextTask || facts.HasDrillIncident)
        {
            return null;
        }
        return IsSeen(before, facts) ? new(facts.At) : before.Attempt;
    }

    /// <summary>Returns whether the facts show the team at work on its <see cref="ProgressRecord.NextTask"/>.</summary>
    public static bool IsSeen(ProgressRecord record, TeamFacts facts)
    {
        var hasFilledCart = record.Step == TeamStep.Stake && facts.HasCartChanged;
        // The recovery after a second break belongs to no step.
        var isRepairing = facts.IsDatabaseRecovering && !record.HasRepaired;
        return hasFilledCart || isRepairing
            || facts.Writes.Any(write => BelongsTo(record.NextTask, write, record.Outage?.Cluster));
    }

    /// <summary>A late line of the step before does not count, and neither does a command that only looks.</summary>
    private static bool BelongsTo(TeamStep task, ClusterWrite write, string? broken) => task switch
    {
        TeamStep.Stake => write.Command.Contains("redis-cli"),
        TeamStep.Break => write.Kind == "RedisEnterpriseCluster",
        TeamStep.FailOver => write.Kind is "Service" or "ConfigMap",
        // If the team has broken the other cluster, the step's first line asks the silent database, and hangs.
        TeamStep.Repair when write.Cluster == broken && write.Command.Contains("redis-cli") => true,
        TeamStep.Repair =>
            write is { Kind: "ConfigMap" } or { Kind: "Service", Verb: "delete" } or { Command: ["rladmin", not "status", ..] },
        TeamStep.Reset => write is { Kind: "Service" } or { Kind: "Job", Verb: "delete" },
        _ => false,
    };
}
