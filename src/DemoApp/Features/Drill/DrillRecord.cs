using System.Text.Json;
using System.Text.Json.Serialization;
using DemoApp.Features.Diagnosis;
using DemoApp.Kubernetes;
using DemoApp.Platform;

namespace DemoApp.Features.Drill;

[JsonConverter(typeof(EnumNameConverter<DrillStatus>))]
internal enum DrillStatus
{
    [JsonStringEnumMemberName("none")] None,
    [JsonStringEnumMemberName("preparing")] Preparing,
    [JsonStringEnumMemberName("running")] Running,
    [JsonStringEnumMemberName("solved")] Solved,
    [JsonStringEnumMemberName("givenUp")] GivenUp,

    /// <summary>The incident could not be caused, or DemoApp could not go on with it.</summary>
    [JsonStringEnumMemberName("failed")] Failed,
}

/// <summary>One run of an incident, as it is stored. It includes the solution.</summary>
/// <param name="Id">The id of its operation.</param>
internal sealed record DrillRecord(string Id, int Incident, Setup Setup, Script Script, FindingRound Round) : IJsonOnDeserialized
{
    private const int MaxEvents = 200;

    public DrillStatus Status { get; init; } = DrillStatus.Preparing;

    /// <summary>When the incident was in place, and the clock started.</summary>
    public DateTimeOffset? StartedAt { get; init; }

    public DateTimeOffset? EndedAt { get; init; }

    public int HintsUsed { get; init; }

    /// <summary>How often the shops have been checked.</summary>
    public int Checks { get; init; }

    /// <summary>What the last check saw.</summary>
    public ImmutableArray<Condition> Conditions { get; init; } = [];

    /// <summary>Null in a drill of an earlier release.</summary>
    public Baseline? Baseline { get; init; }

    /// <summary>The number of test writes that each cluster's shop has had acknowledged.</summary>
    public ImmutableDictionary<string, int> Writes { get; init; } = [];

    /// <summary>The acknowledged test writes that no responding database had at the end; null if they were not counted.</summary>
    public int? LostWrites { get; init; }

    /// <summary>The clusters whose database did not respond when it was solved.</summary>
    public ImmutableArray<string> StillDown { get; init; } = [];

    public ImmutableArray<DrillEvent> Events { get; init; } = [];

    /// <summary>Whether the API servers reported the learner's writes.</summary>
    public bool IsAudited { get; init; }

    /// <summary>The damage that nothing can take back, besides the outages.</summary>
    public ImmutableArray<string> Damage { get; init; } = [];

    public ImmutableArray<Outage> Outages { get; init; } = [];

    /// <summary>What each cluster lacked when it was last read. That is damage only if it lasts until the end.</summary>
    public ImmutableDictionary<string, ImmutableArray<string>> Missing { get; init; } = [];

    /// <summary>Whether the fix removed the cause; null if the drill was not solved, or was stored by an earlier release.</summary>
    public bool? IsRepaired { get; init; }

    /// <summary>What still differed from a healthy lab when it was solved.</summary>
    public ImmutableArray<string> Remaining { get; init; } = [];

    /// <summary>Whether the learner gave up, which asks for a restore. A plain cancel does not.</summary>
    public bool WantsRestore { get; init; }

    /// <summary>The time of the last request for a restore that has run, failed or been stopped.</summary>
    public DateTimeOffset? HandledRequest { get; init; }

    public string? RestoreError { get; init; }

    /// <summary>Whether the lab has been restored.</summary>
    public bool IsCleanedUp { get; init; }

    /// <summary>What the learner has to undo before the fix works. Each check finds it anew once the last hint is taken.</summary>
    [JsonIgnore]
    public ImmutableArray<Hint> Detours { get; init; } = [];

    /// <summary>The script's hints. While the drill runs, the last hint begins with the <see cref="Detours"/>.</summary>
    [JsonIgnore]
    public ImmutableArray<Hint> Hints
    {
        get
        {
            if (IsOver || Detours.IsEmpty)
            {
                return Script.Hints;
            }
            var text = $"{string.Join(' ', Detours.Select(step => step.Text))} Then fix the fault itself. {Script.Fix.Text}";
            var commands = Detours.Append(Script.Fix).SelectMany(step => step.Commands).Distinct();
            return [Script.Question, Script.Clue, new(text, [.. commands])];
        }
    }

    [JsonIgnore]
    public bool IsOver => Status is not (DrillStatus.Preparing or DrillStatus.Running);

    /// <summary>The damage, if the drill ends now.</summary>
    [JsonIgnore]
    public ImmutableArray<string> AllDamage =>
        [.. Missing.SelectMany(cluster => cluster.Value).Order(StringComparer.Ordinal), .. Damage, .. Outages.Select(DamageRules.Describe)];

    /// <summary>Returns what the drill's clock shows.</summary>
    public double SecondsAt(DateTimeOffset now)
    {
        if (StartedAt is not { } started)
        {
            return 0;
        }

        var elapsed = (EndedAt ?? now) - started;
        return Math.Round(Math.Max(0, elapsed.TotalSeconds), 1);
    }

    public DrillRecord End(DrillStatus status, DateTimeOffset at) => IsOver ? this : this with { Status = status, EndedAt = at };

    public DrillRecord WithEvents(IEnumerable<DrillEvent> events) => this with { Events = [.. Events.Concat(events).TakeLast(MaxEvents)] };

    /// <summary>Notes what is missing or forbidden in the clusters that were read.</summary>
    public DrillRecord WithObjects(ImmutableDictionary<string, DrillObjects> clusters)
    {
        var drill = this;
        foreach (var (name, objects) in clusters)
        {
            if (Baseline?.Objects.GetValueOrDefault(name) is { } before)
            {
                drill = drill with { Missing = drill.Missing.SetItem(name, [.. DamageRules.FindMissing(name, before, objects)]) };
            }
            if (name == Setup.Cluster && Incidents.Find(Incident).FindForbidden(objects) is { } forbidden)
            {
                drill = drill with { Damage = [.. Damage.Union([$"The task forbade this: in {name}, {forbidden}."])] };
            }
        }

        return drill;
    }

    /// <param name="loss">Null if the data could not be read.</param>
    public DrillRecord WithLoss(DataLoss? loss)
    {
        if (loss is null)
        {
            return this;
        }
        return this with { LostWrites = loss.MissingWrites, Damage = [.. Damage.Union(DamageRules.Describe(loss))] };
    }

    /// <summary>Rejects an unfinished drill of an unknown incident. One that is over needs only the texts that it has stored.</summary>
    void IJsonOnDeserialized.OnDeserialized()
    {
        if (!IsOver && Incidents.WhyUnknown(Incident) is { } why)
        {
            throw new JsonException(why);
        }
    }
}

/// <summary>What varies from run to run, and what has to be restored afterwards.</summary>
/// <param name="Cluster">The cluster that breaks.</param>
/// <param name="Other">Another cluster; the same one if the lab has no other.</param>
/// <param name="Name">The name of the object or key that the incident creates.</param>
/// <param name="IsSlow">Whether a network experiment delays the traffic instead of dropping it.</param>
/// <param name="Before">The state of each cluster before the drill.</param>
internal sealed record Setup(string Cluster, string Other, string Name, bool IsSlow, ImmutableDictionary<string, ClusterBefore> Before);

internal sealed record ClusterBefore(string? MemorySize, bool IsCordoned);

/// <summary>Everything that the learner is told about one drill.</summary>
/// <param name="Question">The first hint.</param>
/// <param name="Clue">The second hint. The third one is <paramref name="Fix"/>.</param>
internal sealed record Script(string Symptom, Hint Question, Hint Clue, Hint Fix, string Cause, string Lesson)
{
    [JsonIgnore]
    public ImmutableArray<Hint> Hints => [Question, Clue, Fix];
}

/// <param name="Text">The hint, for people.</param>
/// <param name="Commands">The shell commands that it suggests.</param>
internal sealed record Hint(string Text, params ImmutableArray<string> Commands);

/// <param name="Seconds">The time on the drill's clock.</param>
/// <param name="Kind">"change" in a cluster, "command" in a pod, "shop" or "database" for what the checks saw, or "hint".</param>
/// <param name="Cluster">Where it happened. Null if it concerns no cluster.</param>
/// <param name="Text">What happened, for people.</param>
internal sealed record DrillEvent(double Seconds, string Kind, string? Cluster, string Text);
