using System.Collections.Immutable;
using DemoApp.Features.Operations.Model;

namespace DemoApp.Features.Operations.Engine;

/// <summary>What an operation would do, and whether it may start. Making a plan changes nothing.</summary>
/// <param name="Request">The planned request. For an undo, it is the one that would be sent.</param>
/// <param name="Allowed">Whether the operation may start now.</param>
/// <param name="Reasons">Why it may not start; empty if it may.</param>
/// <param name="WillHappen">What the room will see, in order.</param>
/// <param name="Kubectl">The commands that do the same.</param>
/// <param name="Steps">The steps that it would take.</param>
/// <param name="Confirm">The name to confirm with, if only that is missing.</param>
/// <param name="Risk">Why the confirmation is needed.</param>
/// <param name="Warnings">The lines of <c>willHappen</c> that are warnings.</param>
/// <param name="Writes">Everything that the operation may write to the API servers, besides its own records and Events.</param>
/// <param name="UnknownRights">Why rights could not be checked. The operation may start, and a cluster may then refuse it.</param>
internal sealed record OperationPlan(
    OperationKind Kind, OperationRequest Request, bool Allowed, ImmutableArray<string> Reasons, ImmutableArray<string> WillHappen,
    ImmutableArray<string> Kubectl, ImmutableArray<OperationStepView> Steps, string? Confirm, string? Risk,
    ImmutableArray<string> Warnings, ImmutableArray<PlannedWrite> Writes, ImmutableArray<string> UnknownRights)
{
    public static OperationPlan Create(OperationRequest request, OperationDraft draft, AccessReview access)
    {
        string[] reasons = draft.Refusal is { } refusal ? [refusal.Detail, .. access.Reasons] : [.. access.Reasons];
        var confirmable = access.Denied.IsEmpty ? draft.Refusal : null;
        var steps =
            from step in draft.Steps.Zip(access.Steps)
            where !step.First.IsIdle || step.First.Role == StepRole.Conditional || step.Second is { Allowed: not true }
            select step.First.Pending with { Access = step.Second?.Sentence };
        var writes =
            from step in draft.Steps.Where(step => step.Role != StepRole.Idle).Concat(draft.Starts)
            from write in step.Writes
            select new PlannedWrite(step.Lane, write.Verb, write.RuleResource, write.Name);
        return new(
            request.Kind, request, reasons.Length == 0, [.. reasons], draft.WillHappen, draft.Kubectl, [.. steps], confirmable?.Confirm,
            confirmable?.Risk, [.. draft.Plan.Where(line => line.IsWarning).Select(line => line.Text)], [.. writes.Distinct()],
            [.. access.Steps.Select(answer => answer?.Unknown).OfType<string>().Distinct()]);
    }
}

/// <summary>A write as RBAC names it. A <c>create</c> has no name.</summary>
/// <param name="Cluster">The cluster whose API server gets it.</param>
/// <param name="Verb">The verb, such as patch.</param>
/// <param name="Resource">The resource, such as configmaps.</param>
/// <param name="Name">The object's name.</param>
internal sealed record PlannedWrite(string Cluster, string Verb, string Resource, string? Name);
