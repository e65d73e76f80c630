using System.Collections.Immutable;
using System.Diagnostics;
using System.Threading.Channels;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Operations;

/// <summary>
/// Does the steps of one operation, lane beside lane, and tells each change of a step. Ends when all are over or one has failed. One that
/// goes on after a restart leaves out what was over, and does nothing before its cluster has been seen.
/// </summary>
/// <param name="before">Each step as it was told last.</param>
/// <param name="again">Whether it goes on after a restart.</param>
/// <param name="time">For steps that do not wait for ever.</param>
internal sealed class OperationRun(
    ImmutableArray<OperationStep> steps, ImmutableArray<OperationStepView> before, bool again, ObservedStates worlds,
    Func<string, ClusterCommands> commands, Action<int, string, string?> tell, TimeProvider time)
{
    /// <returns>Why it failed, a lane each; empty when every step is over.</returns>
    /// <exception cref="OperationCanceledException">It was stopped; the steps that were not over stay as they are.</exception>
    public async Task<ImmutableArray<string>> RunAsync(CancellationToken ct)
    {
        // Followed before anything is done: nothing that comes of it is missed.
        var lanes = steps.Select((step, index) => (step, index)).GroupBy(numbered => numbered.step.Lane, StringComparer.Ordinal).ToArray();
        var following = lanes.Select(_ => worlds.Follow()).ToArray();
        try
        {
            var ends = await Task.WhenAll(lanes.Select((lane, n) => LaneAsync(lane, following[n].Seen, ct)));
            return [.. ends.OfType<string>()];
        }
        finally
        {
            foreach (var subscription in following)
            {
                subscription.Dispose();
            }
        }
    }

    private async Task<string?> LaneAsync(
        IGrouping<string, (OperationStep Step, int Index)> lane, ChannelReader<ObservedState> seen, CancellationToken ct)
    {
        var world = await seen.ReadAsync(ct);
        while (again && !world.IsSeen(lane.First().Step.Lane))
        {
            world = await seen.ReadAsync(ct);
        }
        foreach (var (step, index) in lane.Where(numbered => !before[numbered.Index].IsOver))
        {
            using var span = OperationTrace.Step(step);
            var sight = StepProgress.Goes("");
            var begun = before[index].Status == "running";
            if (step.Act is { } act)
            {
                tell(index, "running", null);
                try
                {
                    sight = await act(new(world, commands(step.Lane), said => tell(index, "running", said), begun), ct);
                }
                catch (Exception e) when (e is not OperationCanceledException || !ct.IsCancellationRequested)
                {
                    span?.SetStatus(ActivityStatusCode.Error, e.Message);
                    tell(index, "failed", e.Message);
                    return e.Message;
                }
            }

            if (step.Look is { } look)
            {
                try
                {
                    world = await LookAsync(step, look, step.Act is not null && sight.UnderWay, index, world, seen, ct);
                }
                catch (TimeoutException e)
                {
                    span?.SetStatus(ActivityStatusCode.Error, e.Message);
                    tell(index, "failed", e.Message);
                    return e.Message;
                }
            }
            else
            {
                tell(index, sight.UnderWay ? "succeeded" : "skipped", sight.Detail);
            }
        }
        return null;
    }

    /// <exception cref="TimeoutException">Nothing came of it, and the step's patience has run out.</exception>
    private async Task<ObservedState> LookAsync(
        OperationStep step, Func<ObservedState, bool, StepProgress> look, bool underWay, int index, ObservedState world,
        ChannelReader<ObservedState> seen, CancellationToken ct)
    {
        var from = time.GetTimestamp();
        while (true)
        {
            var sight = look(world, underWay);
            underWay |= sight.UnderWay;
            if (sight.Over)
            {
                tell(index, underWay ? "succeeded" : "skipped", sight.Detail);
                return world;
            }

            tell(index, "running", sight.Detail);
            world = step.Patience is { } patience && !underWay
                ? await patience.NextAsync(seen, time.GetElapsedTime(from), time, ct) : await seen.ReadAsync(ct);
        }
    }
}
