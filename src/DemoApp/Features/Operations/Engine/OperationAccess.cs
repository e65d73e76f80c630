using System.Collections.Immutable;
using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Operations.Engine;

/// <summary>
/// Whether this program may do what a draft would do, and whoever wants it, where that is somebody the clusters know. Of the program, what
/// nobody can say forbids nothing.
/// </summary>
internal sealed class OperationAccess(ClusterApis clusters)
{
    /// <param name="fresh">Ask, also what was asked a moment ago.</param>
    public async Task<AccessReview> ReviewAsync(OperationDraft draft, OperationCaller caller, bool fresh, CancellationToken ct)
    {
        var wanted = draft.Steps.Concat(draft.Starts).SelectMany(step => step.Needs.Select(need => (step.Lane, need))).Distinct();
        var answers = await Task.WhenAll(
            wanted.Select(async one => (one.Lane, Answer: await AskAsync(one.Lane, one.need, caller, fresh, ct))));
        var byNeed = answers.ToDictionary(one => (one.Lane, one.Answer.Need), one => one.Answer);
        var byHand =
            from step in draft.Steps
            where step.Needs.Any(need => need.Subresource == "exec" && byNeed[(step.Lane, need)].Allowed == false)
            select $"Someone with that right can run: {step.Command}";
        return new(Of(draft.Steps)) { Starts = Of(draft.Starts), ByHand = [.. byHand] };

        ImmutableArray<AccessAnswer?> Of(ImmutableArray<OperationStep> steps) =>
            [.. steps.Select(step => Worst(step.Needs.Select(need => byNeed[(step.Lane, need)])))];
    }

    private async Task<AccessAnswer> AskAsync(string cluster, AccessNeed need, OperationCaller caller, bool fresh, CancellationToken ct)
    {
        if (caller.Token is { } token && await clusters[cluster].Users.AskAsync(token, need, ct) is { Allowed: not true } refused)
        {
            return refused;
        }
        return await clusters[cluster].Access.AskAsync(need, fresh, ct);
    }

    private static AccessAnswer? Worst(IEnumerable<AccessAnswer> answers) =>
        answers.MinBy(answer => answer.Allowed switch { false => 0, null => 1, true => 2 });
}

/// <param name="Steps">For each step what stands in its way most; null where it takes no right.</param>
internal sealed record AccessReview(ImmutableArray<AccessAnswer?> Steps)
{
    /// <summary>The same of the steps that it will start.</summary>
    public ImmutableArray<AccessAnswer?> Starts { get; init; } = [];

    /// <summary>The commands for a person, where DemoApp was deliberately not given the right to exec.</summary>
    public ImmutableArray<string> ByHand { get; init; } = [];

    public IEnumerable<string> Reasons => Denied.Select(Sentence).Concat(ByHand);

    public ImmutableArray<AccessAnswer> Denied =>
        [.. Steps.Concat(Starts).OfType<AccessAnswer>().Where(answer => answer.Allowed == false).DistinctBy(answer => answer.Sentence)];

    /// <summary>Null: nothing is known to be forbidden.</summary>
    public OperationRefusal? Refusal => Denied is [var first, ..] ? OperationRefusal.Forbidden(string.Join(" ", Reasons), first) : null;

    private static string Sentence(AccessAnswer answer) => $"{char.ToUpperInvariant(answer.Sentence[0])}{answer.Sentence[1..]}.";
}
