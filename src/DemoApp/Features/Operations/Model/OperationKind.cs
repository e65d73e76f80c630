using System.Collections.Immutable;
using System.Text.Json;
using System.Text.Json.Serialization;
using DemoApp.Features.Diagnosis;

namespace DemoApp.Features.Operations.Model;

/// <summary>
/// Everything that DemoApp knows about one kind of operation. A kind changes nothing itself: it turns a request and the observed state
/// into steps, which the engine runs. The steps name the rights that they need.
/// </summary>
/// <param name="Name">The kind's name in the API, which is also its JSON form.</param>
[JsonConverter(typeof(NameConverter))]
internal abstract record OperationKind(string Name)
{
    /// <summary>Describes the kind to assistants and in the OpenAPI document.</summary>
    public abstract string Description { get; }

    /// <summary>The fields that a request may have besides <c>kind</c>.</summary>
    public virtual ImmutableArray<OperationField> Fields => [];

    public abstract Type RequestType { get; }

    public abstract OperationSubject Subject { get; }

    /// <summary>What the kind means for the phase of an outage.</summary>
    public abstract Intent Intent { get; }

    /// <summary>Whether the kind only heals, and may therefore start during an emergency stop.</summary>
    public bool Heals => Intent is Intent.Repair or Intent.Heal or Intent.Reset;

    /// <summary>Whether the kind brings the clusters closer to their initial state.</summary>
    public virtual bool Reverts => Heals;

    /// <summary>
    /// Whether it plays a failure and its healing over some time. Only one scenario runs at once, and it has no deadline.
    /// </summary>
    public virtual bool IsScenario => false;

    /// <summary>
    /// Whether it only starts other operations, perhaps for hours. It supersedes none of them, and is listed before them.
    /// </summary>
    public virtual bool IsBackground => false;

    /// <summary>Whether only operations that heal may start beside it.</summary>
    public virtual bool IsExclusive => false;

    public bool CausesFailure => Intent == Intent.Fail || IsScenario;

    /// <summary>Marks its start on a timeline. It is null if the timeline marks its effect instead, which kubectl can have too.</summary>
    public virtual string? TimelineMark => null;

    /// <summary>Whether <see cref="Undo"/> can succeed.</summary>
    public virtual bool CanUndo => false;

    /// <summary>Replaces the engine's run of the steps, for a kind that sets their status and ends the operation itself.</summary>
    public virtual OperationDriver? Driver => null;

    /// <summary>Names the kind as the cause of an outage in a finding. It is null if the kind cannot cause one.</summary>
    public virtual string? Cause => null;

    /// <summary>Has one entry for each failure that the kind can cause.</summary>
    public virtual IEnumerable<Explanation> Explanations => [];

    /// <summary>Completes "The time limit will …".</summary>
    public virtual string Remedy => Name;

    /// <summary>The result of an operation that had nothing to do.</summary>
    protected virtual string NoChange => "Nothing had to change.";

    /// <summary>Tells the user what to do after a failure.</summary>
    protected virtual string Advice => "Try again, or use the kubectl line.";

    /// <param name="clusters">The operation's clusters, such as "a and b".</param>
    public abstract OperationVerbs Verbs(string clusters);

    /// <summary>Returns a request that shows how the kind is used. A lab in which nothing was done yet can plan it.</summary>
    /// <param name="clusters">The names of the configured clusters.</param>
    public abstract OperationRequest Example(IReadOnlyList<string> clusters);

    /// <summary>Names an operation of this kind as the beginning of a report.</summary>
    public virtual string DescribeCause(string clusters) => $"{Name} in {clusters}";

    /// <summary>Reads what the plan depends on and no watch provides.</summary>
    public virtual Task<Inventory> InspectAsync(ObservedStates states, CancellationToken ct) => Task.FromResult(Inventory.Empty);

    /// <exception cref="OperationRefusedException">The request cannot be planned: a name is wrong, or a value out of range.</exception>
    public abstract OperationDraft Draft(OperationRequest request, ObservedState world);

    /// <summary>Returns the request as it is stored in the cluster, where anyone with kubectl can read it.</summary>
    public virtual OperationRequest Redact(OperationRequest request) => request;

    /// <summary>Checks the kind's own part of a stored operation, which anyone with kubectl can edit.</summary>
    public virtual bool IsValid(OperationView view) => view.OwnState is null;

    /// <summary>Notes that DemoApp was stopped or cut off from real clusters while the operation ran.</summary>
    public virtual OperationView MarkInterrupted(OperationView view) => view;

    /// <summary>Adds to a finished operation what the kind observes now.</summary>
    /// <param name="isLatest">Whether no later operation has superseded it.</param>
    public virtual OperationView Observe(OperationView view, bool isLatest, ObservedState world) => view;

    /// <summary>Returns whether the operation may take a database down, so that a report and a comparison of routes begin.</summary>
    public virtual bool Disrupts(OperationView view) => Cause is not null;

    /// <inheritdoc cref="Diagnosis.FindUnhealedBreak"/>
    public virtual DateTimeOffset? FindUnhealedBreak(ImmutableArray<OperationView> operations, string cluster) => null;

    /// <summary>Returns whether the clusters are still as the operation left them.</summary>
    public virtual bool IsInEffect(OperationView view, OperationOrigin origin, ObservedState world) => true;

    /// <summary>Returns whether a cancel would still leave out a write or roll one back. Otherwise it only ends the waiting.</summary>
    public virtual bool CancelHasEffect(OperationView view, ObservedState world) =>
        IsScenario || view.Steps.Any(step => step is { Status: StepStatus.Pending, Role: StepRole.Write or StepRole.Conditional });

    /// <summary>Returns the request that takes the operation back.</summary>
    /// <exception cref="OperationRefusedException">Nothing takes it back.</exception>
    public virtual OperationRequest Undo(OperationView view, OperationOrigin origin, ObservedState world) =>
        throw OperationRefusedException.NotPossible($"A {Name} cannot be undone.");

    /// <summary>Returns the requests that the operation's time limit still has to start; none once the failure is over.</summary>
    public virtual IEnumerable<OperationRequest> Remedies(OperationView view, ObservedState world) => [];

    /// <summary>Summarizes a finished operation in one sentence.</summary>
    /// <param name="time">Its duration, such as "3 s".</param>
    public virtual string Result(OperationView view, string time) => view.Status switch
    {
        OperationStatus.Succeeded => DescribeSuccess(view, time),
        OperationStatus.Cancelled => DescribeCancellation(view, time),
        _ => DescribeFailure(view),
    };

    public sealed override string ToString() => Name;

    protected virtual string Success(OperationView view, string time) => $"Done in {time}.";

    /// <summary>Begins the result of an operation that has left something unchanged.</summary>
    protected virtual string PartialSuccess(string time) => $"Done in {time}.";

    private string DescribeSuccess(OperationView view, string time)
    {
        var leftUnchanged = StepFacts.LeftUnchanged.In(view).Distinct().ToArray();
        if (leftUnchanged.Length > 0)
        {
            return $"{PartialSuccess(time)} Left unchanged: {string.Join("; ", leftUnchanged)}.";
        }

        return view.ChangedNothing ? NoChange : Success(view, time);
    }

    private static string DescribeCancellation(OperationView view, string time)
    {
        var consequence = view.Cancellation?.Rollback ?? "The cluster finishes what it has started";
        return $"Cancelled after {time}. {consequence}.";
    }

    private string DescribeFailure(OperationView view)
    {
        var failure = $"Failed: {view.FailureReason}.";

        // The reason of a blocked step already has the remedy, and trying again would not help.
        return StepFacts.Blocked.In(view).Any() ? failure : $"{failure} {Advice}";
    }

    private sealed class NameConverter : JsonConverter<OperationKind>
    {
        public override OperationKind Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options) =>
            OperationKinds.Named(reader.GetString()!);

        public override void Write(Utf8JsonWriter writer, OperationKind value, JsonSerializerOptions options) =>
            writer.WriteStringValue(value.Name);
    }
}

/// <inheritdoc cref="OperationKind"/>
internal abstract record OperationKind<TRequest>(string Name) : OperationKind(Name) where TRequest : OperationRequest
{
    private static readonly ImmutableArray<OperationField> RequestFields = OperationField.From(typeof(TRequest));

    public sealed override ImmutableArray<OperationField> Fields => RequestFields;

    public sealed override Type RequestType => typeof(TRequest);

    public sealed override OperationDraft Draft(OperationRequest request, ObservedState world) => Draft((TRequest)request, world);

    /// <inheritdoc cref="OperationKind.Draft"/>
    public abstract OperationDraft Draft(TRequest request, ObservedState world);
}

/// <summary>Runs the operation with this id until it has ended or the token is cancelled.</summary>
internal delegate Task OperationDriver(string id, IServiceProvider services, CancellationToken ct);

/// <param name="Title">Such as "Repair a".</param>
/// <param name="Doing">Such as "Repairing a".</param>
/// <param name="Done">Such as "Repaired a".</param>
internal sealed record OperationVerbs(string Title, string Doing, string Done);
