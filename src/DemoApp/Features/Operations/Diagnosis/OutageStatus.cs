using System.Collections.Immutable;
using System.Text.Json.Serialization;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Lessons;
using DemoApp.Features.Operations.Stories;

namespace DemoApp.Features.Operations.Diagnosis;

/// <summary>Where the whole outage stands, whoever has caused it.</summary>
/// <param name="Act">healthy, break, watch, federate, repair or reset. During a story it is the story's position.</param>
/// <param name="Cluster">The cluster that the outage is or was in. Without an outage, it is the first cluster.</param>
/// <param name="Ended">Whether everything serves again after an outage. It holds until the next reset, story or failure.</param>
internal sealed record OutageStatus(string Act, string? Cluster, bool Ended = false)
{
    /// <summary>A database that is down for no visible reason counts only after this time, so one slow reply is not an outage.</summary>
    public static readonly TimeSpan MinOutage = TimeSpan.FromSeconds(2);

    /// <summary>The outage whose ending the screens show, or return to after a lesson. Reports leave it out.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Ending? Ending { get; init; }

    /// <summary>The id of the operation of the lesson that is playing, or whose result the screens show.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Lesson { get; init; }

    /// <summary>The lessons that can follow. It is present at an ending and at a lesson's result, while no operation runs.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public LessonMenu? Lessons { get; init; }

    public static OutageStatus Find(ObservedState world)
    {
        var stored = Ending.HasExpired(world.StoredEnding?.EndedAt, world) ? null : world.StoredEnding;
        var observed = Find([.. world.Names.Select(world.Diagnose)], [.. world.AllOperations.Select(OperationFacts.From)], stored);
        if (world.Running.Select(operation => operation.Story).OfType<StoryView>().FirstOrDefault() is { } story)
        {
            var hasIncident = observed.Cluster is { } name && world.Diagnose(name).OpenIncident is not null;
            return new(story.Position ?? story.Act, hasIncident ? observed.Cluster : story.Cluster ?? observed.Cluster)
            {
                Ending = Ending.OfLatestStory(world),
            };
        }

        var status = observed with { Lesson = LessonHistory.FindLatest(world) is { Lesson.IsClosed: false } shown ? shown.Id : null };
        if (LessonHistory.FindCurrent(world) is not { Lesson: { } lesson } operation)
        {
            return status with { Ending = Ending.OfLatestStory(world) ?? observed.Ending };
        }

        if (operation.IsRunning)
        {
            return status with { Cluster = lesson.Cluster, Ending = lesson.Ending };
        }

        // The failure of a lesson that has stopped early may not be healed yet.
        var isFailing = world.Names.Any(name => world.Diagnose(name).OpenIncident?.IsFailure(world.Now) == true);
        return isFailing ? status : status with { Ending = lesson.Ending ?? observed.Ending };
    }

    /// <param name="stored">The ending from before a restart. It holds while no later one replaces it.</param>
    public static OutageStatus Find(
        IReadOnlyList<ClusterDiagnosis> clusters, IReadOnlyList<OperationFacts> operations, Ending? stored = null)
    {
        var running = operations.Where(operation => operation.IsRunning).ToArray();
        var first = clusters.Select(cluster => cluster.Facts.Name).FirstOrDefault();
        var worst = clusters.Where(cluster => cluster.OpenIncident is not null || cluster.Facts.IsShopDown)
            .OrderByDescending(cluster => cluster.Facts.IsShopDown).ThenByDescending(cluster => cluster.Facts.IsDatabaseDown)
            .ThenBy(cluster => cluster.Incident?.BeganAt).FirstOrDefault();
        if (running.Any(operation => operation.Kind is ResetKind))
        {
            return new(StoryActs.Reset, worst?.Facts.Name ?? first);
        }

        if (worst is not null)
        {
            return new(running.Any(operation => operation.Repairs(worst)) ? StoryActs.Repair : FindAct(worst), worst.Facts.Name);
        }

        // A failure that was just accepted has no incident yet.
        var lastEnd = clusters.Max(cluster => cluster.Incident?.EndedAt) ?? DateTimeOffset.MinValue;
        if (running.FirstOrDefault(operation => operation.Kind.Cause is not null && operation.StartedAt > lastEnd)
            is { Clusters: [var target, ..] })
        {
            return new(StoryActs.Break, target);
        }

        var hasFailover = clusters.Any(cluster => cluster.Facts.IsRerouted || cluster.Facts.IsFederated);
        var calmAct = hasFailover ? StoryActs.Federate : StoryActs.Healthy;
        if (clusters.Where(cluster => HasEnding(cluster, operations)).MaxBy(cluster => cluster.Incident!.EndedAt) is not { } last)
        {
            return stored is null || HasMovedOn(stored.EndedAt, operations)
                ? new(calmAct, first) : new(calmAct, stored.Cluster, true) { Ending = stored };
        }

        var incident = last.Incident!;
        var isBackAtStart = (incident.FailedOver && !hasFailover)
            || operations.Any(operation => operation.Kind is ResetKind && operation.StartedAt >= incident.BeganAt);
        return new(incident is { Recovery: true, Downtime: true } && !isBackAtStart ? StoryActs.Repair : calmAct, last.Facts.Name, true)
        {
            Ending = Ending.From(last.Facts.Name, incident),
        };
    }

    private static string FindAct(ClusterDiagnosis cluster) => cluster switch
    {
        // Only the route is at fault.
        { OpenIncident: null } => StoryActs.Federate,
        { Facts.IsDatabaseDown: false, InRecovery: false, Incident: { Recovery: true, Downtime: true } } => StoryActs.Repair,
        { Facts.IsDatabaseDown: false } => StoryActs.Break,
        { Facts.IsRerouted: true, Incident.FailedOver: true } => StoryActs.Federate,
        { Facts.IsFederated: true, Incident: { WasFederated: false, FailedOver: false, ReadyBefore: not null } } => StoryActs.Federate,
        { TimesOut: true } or { Repair: RepairNeed.Needed } => StoryActs.Watch,
        _ => StoryActs.Break,
    };

    private static bool HasEnding(ClusterDiagnosis cluster, IReadOnlyList<OperationFacts> operations)
    {
        if (cluster.Incident is not { EndedAt: { } end } incident || HasMovedOn(end, operations))
        {
            return false;
        }

        var wasHealed = operations.Any(operation => operation.Kind.Heals && operation.Clusters.Contains(cluster.Facts.Name)
            && operation.StartedAt >= incident.BeganAt && operation.StartedAt <= end);
        return incident.IsFailure(end) || wasHealed;
    }

    private static bool HasMovedOn(DateTimeOffset end, IReadOnlyList<OperationFacts> operations) =>
        operations.Any(operation => operation.Kind is ResetKind or StoryKind && operation.StartedAt >= end);
}

/// <summary>What the operation log and a stored report both know of an operation.</summary>
internal sealed record OperationFacts(OperationKind Kind, ImmutableArray<string> Clusters, DateTimeOffset StartedAt, bool IsRunning)
{
    public static OperationFacts From(OperationView view) => new(view.Kind, view.Clusters, view.StartedAt, view.IsRunning);

    public bool Repairs(ClusterDiagnosis cluster) => Kind is RepairKind && Clusters.Contains(cluster.Facts.Name);
}
