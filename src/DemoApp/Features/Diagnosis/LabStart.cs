namespace DemoApp.Features.Diagnosis;

/// <summary>
/// Decides whether a cluster of the lab is only starting. The start is over once the lab is ready and DemoApp has seen the result, or as
/// soon as an outage turns out to go on. It never begins again.
/// </summary>
/// <param name="ReadyAt">When the lab became ready. Null before that.</param>
internal sealed record LabStart(bool IsUnderWay, DateTimeOffset? ReadyAt = null)
{
    /// <summary>The watches and the probes follow the lab with a delay, which is long on a busy machine.</summary>
    private static readonly TimeSpan CatchUpTimeout = TimeSpan.FromSeconds(30);

    public static LabStart Over { get; } = new(IsUnderWay: false);

    /// <param name="previous">Null for the first observation.</param>
    /// <param name="hasStoredIncident">Whether the cluster had an open incident when DemoApp stopped.</param>
    public static LabStart Next(LabStart? previous, ClusterFacts facts, bool isLabStarting, bool hasStoredIncident, DateTimeOffset now)
    {
        var wasUnderWay = previous?.IsUnderWay ?? isLabStarting;
        if (!wasUnderWay || IsOutageGoingOn(facts, hasStoredIncident))
        {
            return Over;
        }
        if (isLabStarting)
        {
            return new(IsUnderWay: true);
        }

        var readyAt = previous?.ReadyAt ?? now;
        var isCatchingUp = MayBeOutdated(facts) && now - readyAt < CatchUpTimeout;
        return isCatchingUp ? new(IsUnderWay: true, readyAt) : Over;
    }

    private static bool IsOutageGoingOn(ClusterFacts facts, bool hasStoredIncident)
    {
        if (ClusterPhases.IsUnrepaired(wasUnrepaired: false, facts) || !facts.Faults.IsEmpty)
        {
            return true;
        }

        var isFailing = ClusterPhases.Find(facts, isUnrepaired: false) is not (ClusterPhase.Healthy or ClusterPhase.Unknown);
        return hasStoredIncident && isFailing;
    }

    /// <summary>Returns whether the facts are incomplete, or show a database that is down for no reason that outlasts a start.</summary>
    private static bool MayBeOutdated(ClusterFacts facts)
    {
        if (!facts.IsCurrent || !facts.IsListed)
        {
            return true;
        }
        if (facts.IsDatabaseDown)
        {
            return facts.CanBeRepaired || facts.IsOperatorStartingPods;
        }
        return !facts.IsDatabaseServing;
    }
}
