namespace DemoApp.Features.Workshop;

/// <summary>Decides when a team is told the first of its step's <see cref="StepConditions"/> that does not hold. It is pure.</summary>
internal static class FeedbackRules
{
    /// <summary>The pods take the longest, which is about a minute at the default pace.</summary>
    private static readonly TimeSpan MaxWait = TimeSpan.FromMinutes(3);

    /// <returns>Null while DemoApp itself is at work in the lab. During a drill, its own page says which checks fail.</returns>
    public static TeamFeedback? Find(ProgressRecord record, TeamFacts facts)
    {
        var isAtWork = facts.IsDrilling || facts.Drill.Restoring || facts.Operations.Any(operation => operation.FinishedAt is null);
        if (isAtWork || !facts.AreClustersKnown)
        {
            return null;
        }
        if (facts is { Lost: { } lost, HasDrillIncident: false })
        {
            return new($"The lab has lost {lost}. Press Start over to get it back.", Command: null) { NeedsReset = true };
        }
        if (record.HasRepaired && facts is { Broken.Facts.Name: var broken, HasDrillIncident: false })
        {
            return new(
                $"The database in {broken} is down. Your first outage stays your result. Recover the database once its pods are back.",
                HandoutCommands.Recover(broken));
        }
        if (record.IsAtFollowUp || StepConditions.FindUnmet(record.Step, record, facts) is not { } unmet)
        {
            return null;
        }
        return facts.At >= FindDueTime(unmet, record, facts.Pace) ? new(unmet.Text, unmet.Command) : null;
    }

    private static DateTimeOffset FindDueTime(StepCondition unmet, ProgressRecord record, double pace)
    {
        if (unmet.NeedsTime)
        {
            return (record.Attempt?.At ?? record.Since) + (MaxWait * Math.Max(1, pace));
        }
        return record.Attempt is { } attempt ? attempt.At + Attempt.GracePeriod : record.Since + unmet.Delay;
    }
}
