using DemoApp.Features.Operations.Model;

namespace DemoApp.Features.Operations.Kinds.Labs;

/// <summary>What the lab's reset has done, and the sentences of its result.</summary>
internal static class LabResetFacts
{
    public static StepFact<bool> DrillRestored { get; } = new("drillRestored");

    public static StepFact<string[]> Restored { get; } = new("restored");

    public static StepFact<string[]> Deleted { get; } = new("deleted");

    /// <returns>Sentences that each begin with a space; empty for a reset that did none of this.</returns>
    public static string Describe(Operation operation) => string.Concat(
    [
        .. DrillRestored.In(operation).Select(_ => " Took back the drill's fault, and the changes during the drill."),
        .. Restored.In(operation).Select(objects => $" Restored {Wording.List(objects)}."),
        .. Deleted.In(operation).Select(objects => $" Deleted {Wording.List(objects)}."),
        DescribeUnplannedSteps(operation),
    ]);

    /// <summary>The plan leaves out idle steps, but a round may find work for one.</summary>
    private static string DescribeUnplannedSteps(Operation operation)
    {
        var names = operation.Steps.Where(step => step is { Role: StepRole.Idle, Status: StepStatus.Succeeded }).Select(step => step.Name);
        return LabReset.IsPartOf(operation) && names.Any() ? $" It also went beyond its plan: {string.Join("; ", names)}." : "";
    }
}
