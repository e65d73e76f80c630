using System.Collections.Immutable;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Operations;

/// <summary>
/// One step of an operation: something that is done, or something that is waited for. Steps of one lane follow each other, lanes run side
/// by side.
/// </summary>
/// <param name="Lane">The cluster it is about.</param>
/// <param name="Command">The step by hand; null where there is none.</param>
internal sealed record OperationStep(string Lane, string Name, string? Command = null)
{
    /// <summary>What is done; skipped when it finds nothing to do.</summary>
    public Func<StepContext, CancellationToken, Task<StepProgress>>? Act { get; init; }

    /// <summary>
    /// What must be seen before the step is over, after its act; told whether it was under way before. Null: the act is all.
    /// </summary>
    public Func<ObservedState, bool, StepProgress>? Look { get; init; }

    /// <summary>How long it waits for the first sign that what it looks for is on its way. Null: as long as the operation may take.</summary>
    public Patience? Patience { get; init; }

    /// <summary>The rights its act takes in the cluster of its lane.</summary>
    public ImmutableArray<AccessNeed> Needs { get; init; } = [];

    public OperationStepView Pending => new(Name, "pending", null, Command);
}

/// <param name="World">The one seen last.</param>
/// <param name="Commands">Of the step's cluster.</param>
/// <param name="Progress">Tells a sentence while the act goes on.</param>
/// <param name="Again">Whether it may have been done before the restart that this run goes on after.</param>
internal sealed record StepContext(ObservedState World, ClusterCommands Commands, Action<string> Progress, bool Again);

/// <summary>How far a step is.</summary>
internal readonly record struct StepProgress(bool UnderWay, bool Over, string? Detail)
{
    public static StepProgress Waits(string? detail = null) => new(false, false, detail);

    public static StepProgress Goes(string detail) => new(true, false, detail);

    public static StepProgress Done(string? detail) => new(true, true, detail);

    /// <summary>It came and went between two looks, or there was nothing to do.</summary>
    public static StepProgress Skipped(string? detail = null) => new(false, true, detail);
}
