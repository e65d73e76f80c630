using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Stories;

namespace DemoApp.Features.Operations.Diagnosis;

/// <summary>An outage that is over, whose takeaways and figures the screens show. It outlasts the lessons that follow it.</summary>
/// <param name="Cluster">The cluster that it was in.</param>
/// <param name="BeganAt">When its first sign was seen.</param>
/// <param name="EndedAt">When everything served again.</param>
/// <param name="Downtime">Whether the database stopped serving.</param>
/// <param name="Recovery">Whether it was a cluster recovery, which is what the takeaways are about.</param>
internal sealed record Ending(string Cluster, DateTimeOffset BeganAt, DateTimeOffset EndedAt, bool Downtime, bool Recovery)
{
    /// <summary>An ending that comes from stored facts lasts for the audience's questions, but is gone at the next day's start.</summary>
    private static readonly TimeSpan Lifetime = TimeSpan.FromHours(1);

    /// <summary>A story that has played by itself has nobody to dismiss its closing screen.</summary>
    private static readonly TimeSpan TimedStoryLifetime = TimeSpan.FromSeconds(30);

    /// <summary>The id of the story that it closes. The stage then shows its closing screen. Null outside a story.</summary>
    public string? Story { get; init; }

    /// <summary>The id of its report. Null while that is the latest one.</summary>
    public string? Report { get; init; }

    /// <returns>Null while the incident goes on.</returns>
    public static Ending? From(string cluster, ClusterIncident? incident) =>
        incident is { EndedAt: { } end } ? new(cluster, incident.BeganAt, end, incident.Downtime, incident.Recovery) : null;

    /// <summary>Returns the ending of a story that has reached its last act, with nothing happening since; otherwise null.</summary>
    public static Ending? OfLatestStory(ObservedState world)
    {
        if (Requested(world).FirstOrDefault() is not { Story: { Act: StoryActs.Reset, Rehearsal: false } story } operation)
        {
            return null;
        }

        // A story on a loop pauses before its next round, and has no end.
        if (operation.FinishedAt is { } end)
        {
            var hasFailedSince = world.Names.Select(name => world.Diagnose(name).Incident)
                .Any(incident => incident is not null && !(incident.EndedAt < end) && incident.IsFailure(world.Now));
            var lifetime = story.Pause is null ? Lifetime : TimedStoryLifetime;
            if (operation.Status != OperationStatus.Succeeded || hasFailedSince || world.Now - end > lifetime)
            {
                return null;
            }
        }

        var beganAt = story.BrokenAt ?? operation.StartedAt;
        return new(story.Cluster ?? operation.Clusters[0], beganAt, operation.FinishedAt ?? beganAt, Downtime: true, Recovery: true)
        {
            Story = operation.Id,
        };
    }

    public static bool HasExpired(DateTimeOffset? endedAt, ObservedState world) => world.Now - endedAt > Lifetime;

    /// <summary>Lists the operations that move on from an ending, the newest first. A part of another one, or a remedy, does not.</summary>
    public static IEnumerable<OperationView> Requested(ObservedState world)
    {
        return world.AllOperations.Where(operation => !IsPart(operation) && (!operation.Kind.Heals || operation.Kind is ResetKind));

        bool IsPart(OperationView operation) => world.AllOperations.Any(parent => parent.Id == operation.Parent);
    }
}
