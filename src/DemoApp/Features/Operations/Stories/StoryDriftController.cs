namespace DemoApp.Features.Operations.Stories;

/// <summary>Notes on a story that ended early what it has left behind, for as long as that lasts.</summary>
internal sealed class StoryDriftController(OperationLog log) : IOperationController
{
    public Task ReconcileAsync(OperationView view, ObservedState world, CancellationToken ct)
    {
        if (view is { IsRunning: false, Story: { } story })
        {
            var left = OperationOrder.IsLatest(view, log.Current) ? StateDrift.Of(world) : [];
            if (!story.Left.SequenceEqual(left))
            {
                log.Note(view.Id, known => known with { Story = known.Story! with { Left = left } });
            }
        }

        return Task.CompletedTask;
    }
}
