using DemoApp.Features.Live;
using DemoApp.Features.Operations;
using DemoApp.Features.Operations.Diagnosis;

namespace DemoApp.Features.Lessons;

/// <summary>Offers the lessons, and plays one at a time. It stores nothing, so no restart continues a lesson.</summary>
internal sealed class LessonPlayer(
    ObservedStates states, OperationLog log, OperationGuards guards, OperationEngine engine, HiddenStory hidden, IServiceProvider services)
{
    private readonly Lock gate = new();
    private LessonRun? run;

    private ObservedState World => states.Current with { AllOperations = log.Current };

    public LessonsView Read()
    {
        var (world, current) = (World, run?.View);
        if (current?.FinishedAt is { } end && (world.AllOperations.Any(operation => operation.StartedAt > end)
            || world.Names.Any(name => world.Diagnose(name).OpenIncident?.BeganAt > end)))
        {
            current = null;
        }
        LessonOffer[] offers =
            [.. LessonScript.All.Select(script => new LessonOffer(script.Id, script.Title, FindObstacle(script, world)))];
        var later = offers.Skip(Array.FindIndex(offers, offer => offer.Id == current?.Id) + 1);
        return new([.. offers], later.FirstOrDefault(offer => offer.Unavailable is null)?.Id, current);
    }

    /// <exception cref="OperationRefusedException">There is no such lesson, or it cannot start.</exception>
    public async Task StartAsync(string id, OperationCaller caller, CancellationToken ct)
    {
        var ids = string.Join(", ", LessonScript.All.Select(lesson => lesson.Id));
        var script = Array.Find(LessonScript.All, lesson => lesson.Id == id) ?? throw new OperationRefusedException(
            new(404, "No such lesson", $"There is no lesson '{id}'. Use one of {ids}."));
        var cluster = OutageStatus.Find(World).Cluster!;
        // The plan also checks the caller's rights, before the lesson changes a route.
        var plan = await engine.PlanAsync(script.Failure(cluster), caller, ct);
        lock (gate)
        {
            if ((FindObstacle(script, World) ?? plan.Reasons.FirstOrDefault()) is { } obstacle)
            {
                throw new OperationRefusedException(OperationRefusal.Conflict("The lesson cannot start", obstacle));
            }
            run = ActivatorUtilities.CreateInstance<LessonRun>(services, script, cluster, caller);
            _ = Task.Run(run.PlayAsync, CancellationToken.None);
        }
    }

    private string? FindObstacle(LessonScript script, ObservedState world)
    {
        if (hidden.IsOn)
        {
            return "It would name a cause that the room is to find.";
        }
        return run is { View.FinishedAt: null }
            ? "A lesson is playing." : script.FindObstacle(OutageStatus.Find(world).Cluster!, world, guards);
    }
}
