using DemoApp.Features.Operations.Stories;

namespace DemoApp.Features.Operations.Kinds;

/// <summary>Tells the whole story: each of its acts starts an operation of another kind, when the one before was seen to be over.</summary>
internal sealed class StoryKind : IOperationKind
{
    public const string Kind = "story";

    public string Name => Kind;

    public string[] Fields => ["cluster", "pause", "repeat", "rehearsal", "confirm", "timeLimit", "then"];

    public OperationSubject Subject => OperationSubject.Story;

    public OperationDraft Draft(OperationRequest request, ObservedState world)
    {
        var order = StoryRequest.Of(request, world);
        var cluster = world.Cluster(order.Cluster);
        var first = new BreakKind().Draft(order.Break, world);
        var refusal = StateDrift.Of(world) is [var left, ..]
            ? OperationRefusal.Conflict("Not at the start", $"The story begins when all is well. {left} Reset first.") : null;
        return new(
            [cluster.Name], [.. StoryActs.All.Select(act => new OperationStep(cluster.Name, StoryActs.Title(act)))],
            StoryPlan.Of(order, cluster, world), refusal ?? first.Refusal, refusal is null ? first.Confirm : null)
        {
            Starts = [.. first.Steps, .. Later(order, world).SelectMany(next => OperationKinds.Of(next).Draft(next, world).Steps)],
            Story = order,
        };
    }

    private static IEnumerable<OperationRequest> Later(StoryRequest order, ObservedState world) =>
        [.. order.Away(world) is { } away ? [away] : (OperationRequest[])[], new("repair", Cluster: order.Cluster), new("reset")];
}
