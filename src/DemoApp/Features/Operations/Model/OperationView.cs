using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;
using DemoApp.Features.Diagnosis;

namespace DemoApp.Features.Operations.Model;

/// <summary>An operation as the feed and <c>/api/v1/operations/{id}</c> show it.</summary>
/// <param name="Id">Identifies it in paths.</param>
/// <param name="Clusters">The clusters that it acts on.</param>
/// <param name="StartedAt">When it was accepted.</param>
/// <param name="FinishedAt">When it ended. Null while it runs.</param>
/// <param name="By">Who requested it.</param>
/// <param name="Steps">Its steps. Those of one cluster run in order.</param>
/// <param name="Kubectl">The equivalent commands, one per line.</param>
internal sealed record OperationView(
    string Id,
    OperationKind Kind,
    OperationStatus Status,
    ImmutableArray<string> Clusters,
    DateTimeOffset StartedAt,
    DateTimeOffset? FinishedAt,
    string By,
    ImmutableArray<OperationStepView> Steps,
    string Kubectl)
{
    /// <summary>Whether its current state is stored in the home cluster, so that it survives a restart.</summary>
    public bool Kept { get; init; }

    /// <summary>What ends its failure without a person. Null without a limit.</summary>
    public TimeLimitView? TimeLimit { get; init; }

    /// <summary>The id of the operation that it undoes.</summary>
    public string? Undoes { get; init; }

    /// <summary>The id of the story or lesson that has started it. It is absent if a person or a time limit has.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Parent { get; init; }

    /// <summary>
    /// The id of the report of the run that it belongs to. It appears a moment after the start, and is null outside a run.
    /// </summary>
    public string? Report { get; init; }

    /// <summary>Who cancelled it; null if nobody did, and in the records of earlier releases.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Cancellation? Cancellation { get; init; }

    /// <summary>Whether it has ended early, and what it has changed is not taken back yet.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool RollingBack { get; init; }

    /// <summary>Why the last attempt to roll it back failed; null unless another attempt follows.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? RollbackError { get; init; }

    /// <summary>The trace of the request that started it.</summary>
    public string? TraceId { get; init; }

    /// <summary>The outcome in one sentence; null while it runs.</summary>
    public string? Result
    {
        get
        {
            if (IsRunning || Seconds is not { } seconds)
            {
                return null;
            }

            var result = Kind.Result(this, Wording.Elapsed(seconds));
            return RollbackError is null ? result : $"{result} The rollback is being retried: {RollbackError}.";
        }
    }

    /// <summary>Its duration; null while it runs. It is measured monotonically, unless a restart leaves only the dates.</summary>
    public double? Seconds
    {
        get
        {
            if (FinishedAt is not { } end)
            {
                return null;
            }

            var seconds = field ?? (end - StartedAt).TotalSeconds;
            return Math.Round(Math.Max(0, seconds), 1);
        }

        init;
    }

    /// <summary>Replaces startedAt in the order of operations, if the clock was set back.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTimeOffset? OrderedAt { get; init; }

    /// <summary>Is greater for the operation that started later.</summary>
    [JsonIgnore]
    public DateTimeOffset Order => OrderedAt ?? StartedAt;

    /// <summary>The kind that would take it back now; null while it runs, and if nothing is left to take back.</summary>
    public OperationKind? Undo { get; init; }

    /// <summary>Whether a later operation, or what is observed now, contradicts its result.</summary>
    public bool Outdated { get; init; }

    /// <summary>Whether it takes the database of its clusters down.</summary>
    public bool StopsTestdb { get; init; }

    /// <summary>Its name for people, before, while and after it runs.</summary>
    public OperationVerbs Verbs => Kind.Verbs(Clusters.IsEmpty ? "all clusters" : Wording.List(Clusters));

    /// <summary>The act of the story that it belongs to.</summary>
    public string Act => Kind.IsScenario ? Kind.Name : Projections.ActOf(Kind.Intent).Name();

    public OperationSubject Subject => Kind.Subject;

    /// <summary>The type of fault that it starts; null for other operations.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Fault { get; init; }

    /// <summary>Only for the fault dead-connections. It is false if TCP-level timeouts could not take effect.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? PacketsDropped => StepFacts.PacketsDropped.In(this).Select(dropped => (bool?)dropped).Min();

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public StoryView? Story { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public LessonView? Lesson { get => field?.Within(this); init; }

    /// <summary>The state that only its kind understands. The released JSON has a field for each type of it.</summary>
    internal object? OwnState => (object?)Story ?? Lesson;

    /// <summary>Whether the presenter has dismissed its result.</summary>
    internal bool IsClosed => Lesson is { IsClosed: true };

    /// <summary>The operation whose result the presenter has opened instead.</summary>
    internal string? Reopened => Lesson?.Reopened;

    [JsonIgnore]
    public bool IsRunning => Status is OperationStatus.Running or OperationStatus.Playing or OperationStatus.Paused;

    /// <summary>Whether it may still change a cluster.</summary>
    [JsonIgnore]
    public bool IsActive => IsRunning || RollingBack;

    /// <summary>Whether it was just accepted, and no step has begun.</summary>
    [JsonIgnore]
    public bool IsNew => IsRunning && Steps.All(step => step.Status == StepStatus.Pending);

    [JsonIgnore]
    public bool ChangedNothing => Steps.All(step => step.Role == StepRole.Wait || step.Status == StepStatus.Skipped);

    /// <summary>An operation that timed out between two steps has no failed step, so the reason comes from a skipped one.</summary>
    [JsonIgnore]
    public OperationStepView? FailedStep =>
        Steps.FirstOrDefault(step => step.Status == StepStatus.Failed) ?? Steps.LastOrDefault(step => step.Status == StepStatus.Skipped);

    [JsonIgnore]
    public string FailureReason => (FailedStep?.Detail ?? "no reason was given").TrimEnd('.', ' ');

    public OperationView Close(string? reopened) =>
        Lesson is null ? this : this with { Lesson = Lesson with { IsClosed = true, Reopened = reopened } };

    /// <summary>
    /// Copies the properties that each replica derives from its own observations. Null clears them, because they are not stored.
    /// </summary>
    public OperationView WithObservationsOf(OperationView? other)
    {
        var view = this with { Undo = other?.Undo, Outdated = other is { Outdated: true } };
        if (Story is null)
        {
            return view;
        }

        return view with { Story = Story with { Left = other?.Story?.Left ?? [] } };
    }
}

/// <param name="Name">Its name for people, whose wording may change.</param>
/// <param name="Status">How far it has got.</param>
/// <param name="Detail">What it waits for or has found, for people.</param>
/// <param name="Command">The equivalent kubectl line, if there is one.</param>
/// <param name="Access">Only in a plan: "allowed", "not allowed: …" or "unknown: …". It is null if the step needs no right.</param>
internal sealed record OperationStepView(
    string Name, StepStatus Status, string? Detail, string? Command,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Access = null)
{
    /// <summary>Its stable name, such as demo-clustera/patch-recovery. Old stored operations may lack it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Id { get; init; }

    /// <summary>Whether it writes or waits.</summary>
    /// <remarks>An old record lacks it only until it has been read.</remarks>
    public StepRole? Role { get; init; }

    /// <summary>What the step found out as data, such as a fault's effect.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableDictionary<string, JsonElement>? Facts { get; init; }

    [JsonIgnore]
    public bool IsOver => Status is StepStatus.Succeeded or StepStatus.Skipped;
}

/// <param name="At">When the time is up.</param>
/// <param name="Then">The kind of operation that starts then.</param>
/// <param name="Status">Whether the limit has acted.</param>
/// <param name="Operations">The ids of the operations that it has started, including failed attempts.</param>
internal sealed record TimeLimitView(DateTimeOffset At, OperationKind Then, TimeLimitStatus Status, ImmutableArray<string> Operations)
{
    /// <summary>Names for people what happens when the time is up.</summary>
    public string? Action => Then.Remedy;

    /// <summary>Whether it has started an operation that still runs, or the failure was not seen to end yet.</summary>
    public bool InProgress { get; init; }

    /// <summary>Why the last attempt failed or could not start; null unless another attempt follows.</summary>
    public string? Retrying { get; init; }

    /// <summary>Whether someone cancelled an attempt, which closes the limit although the failure may go on.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool Cancelled { get; init; }

    [JsonIgnore]
    public bool IsOpen => Status == TimeLimitStatus.Waiting || InProgress;

    /// <summary>Returns whichever of two replicas' states is further along.</summary>
    public TimeLimitView Merge(TimeLimitView? stored)
    {
        if (stored is null || !IsOpen)
        {
            return this;
        }

        var hasCaughtUp = !stored.IsOpen || stored.Operations.Length >= Operations.Length;
        return hasCaughtUp ? stored : this;
    }
}

/// <summary>The emergency stop. Until it is lifted, only operations that heal can start.</summary>
/// <param name="Since">When it was set.</param>
/// <param name="By">Who set it.</param>
/// <param name="Reason">What every page shows. Null if none was given.</param>
/// <param name="Kept">Whether it is stored, so that every replica and a restart know of it.</param>
internal sealed record OperationStop(DateTimeOffset Since, string By, string? Reason, bool Kept)
{
    public Cancellation ToCancellation() => new(By, EmergencyStop: true);
}

/// <param name="By">Who cancelled the operation.</param>
/// <param name="EmergencyStop">Whether the emergency stop cancelled the operation. It stays true after the stop is lifted.</param>
internal sealed record Cancellation(string By, bool EmergencyStop = false)
{
    /// <summary>What was taken back, because it was not in effect yet.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Rollback { get; init; }

    public override string ToString() => EmergencyStop ? $"emergency stop by {By}" : $"cancelled by {By}";
}
