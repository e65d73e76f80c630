using DemoApp.Auth;
using DemoApp.Features.Operations.Storage;
using Microsoft.Extensions.Logging;

namespace DemoApp.Features.Operations.Stories;

/// <summary>
/// The hands of a story: looks at what is observed, and starts the operations of its acts as a presenter would. They meet the same guards
/// and audit, and go on by themselves when the story is stopped.
/// </summary>
internal sealed partial class StoryRunner(
    OperationLog log, OperationRegistry book, OperationGuards guards, ObservedStates worlds, OperationEngine engine, OperationOptions options,
    PresenterOptions presenter, TimeProvider time, ILogger<StoryRunner> logger)
{
    private static readonly TimeSpan LookEvery = TimeSpan.FromMilliseconds(200);
    private static readonly TimeSpan TryEvery = TimeSpan.FromSeconds(2);

    /// <summary>Ends with the story.</summary>
    /// <exception cref="OperationCanceledException">It was stopped, or this program is.</exception>
    public async Task TellAsync(string id, CancellationToken ct)
    {
        while (log.Find(id) is { IsRunning: true })
        {
            var world = worlds.Current;
            // Nothing is decided by what nobody sees: after a restart, or while an API server is away.
            if (world.Names.FirstOrDefault(name => !world.IsSeen(name)) is { } unseen)
            {
                Wait(id, $"{unseen} cannot be observed now.");
            }
            else if (Step(id, world) is { } request && !await TryStartAsync(id, request, ct))
            {
                await Task.Delay(TryEvery, time, ct);
            }
            await Task.Delay(LookEvery, time, ct);
        }
    }

    /// <returns>What to start; null: nothing now.</returns>
    private OperationRequest? Step(string id, ObservedState world)
    {
        OperationRequest? start = null;
        log.Change(id, view =>
        {
            var (story, now) = (view.Story!, time.GetUtcNow());
            var started = story.Operation is { } operation ? log.Find(operation) : null;
            var look = StoryScript.Look(story.Next!, StoryRequest.Of(book.OriginOf(id)!.Request, world), world, started, now);
            (var next, start) = StoryMachine.Step(view, look, started, Refusal(look.Request, world), options.Deadline, now);
            return next is { IsRunning: false, Story.Rehearsal: true }
                ? next with { Story = next.Story with { Verdict = StoryVerdict.Of(next, presenter.IsOwn, now) } } : next;
        });
        return start;
    }

    /// <summary>What is seen of the cluster says more than that another operation still follows it.</summary>
    private string? Refusal(OperationRequest? request, ObservedState world)
    {
        if (request is null)
        {
            return null;
        }
        var kind = OperationKinds.Of(request);
        return (kind.Draft(request, world).Refusal ?? guards.Draft(kind, request, world).Refusal)?.Detail;
    }

    private async Task<bool> TryStartAsync(string id, OperationRequest request, CancellationToken ct)
    {
        var (view, story) = (log.Find(id)!, log.Find(id)!.Story!);
        // The same after a restart in between: what was started then is found again.
        var key = $"{id}: round {story.Round}, {story.Next}, attempt {story.Attempt}";
        try
        {
            var begun = await engine.StartAsync(request, new($"{view.By} (story)") { Story = id }, key, ct);
            if (log.Change(id, known => known with { Story = known.Story! with { Operation = begun.Id } }) is not { IsRunning: true })
            {
                // Stopped at the same moment: what has not begun yet does not.
                await engine.CancelAsync(begun.Id, view.By, CancellationToken.None);
            }
            return true;
        }
        catch (OperationRefusedException e)
        {
            Log.Waits(logger, id, story.Next!, e.Message);
            Wait(id, e.Message);
            return false;
        }
    }

    private void Wait(string id, string why) => log.Change(id, view => StoryMachine.Wait(view, why));

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Information, Message = "Story {Id} waits with act {Act}: {Why}")]
        public static partial void Waits(ILogger logger, string id, string act, string why);
    }
}
