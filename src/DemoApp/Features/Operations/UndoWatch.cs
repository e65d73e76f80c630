using System.Collections.Immutable;
using System.Threading.Channels;
using DemoApp.Features.Operations.Storage;
using DemoApp.Features.Operations.Stories;
using Microsoft.Extensions.Hosting;

namespace DemoApp.Features.Operations;

/// <summary>
/// Marks the finished operations that can be undone: their effect still holds, and no later operation has changed the same subject. It
/// checks on each change, and every second while a candidate exists, because someone may undo it with kubectl.
/// </summary>
internal sealed class UndoWatch(
    OperationLog log, OperationRegistry registry, OperationGuards guards, ObservedStates states, TimeProvider time)
    : BackgroundService
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(1);
    private readonly Channel<bool> changes =
        Channel.CreateBounded<bool>(new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite });

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        log.Changed += OnChanged;
        log.StopChanged += OnStop;
        return base.StartAsync(cancellationToken);
    }

    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        log.Changed -= OnChanged;
        log.StopChanged -= OnStop;
        await base.StopAsync(cancellationToken);
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var change = changes.Reader.ReadAsync(stoppingToken).AsTask();
        while (!stoppingToken.IsCancellationRequested)
        {
            Task next = Last().Any() ? change.WaitAsync(PollInterval, time, stoppingToken) : change;
            await next.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (change.IsCompletedSuccessfully)
            {
                change = changes.Reader.ReadAsync(stoppingToken).AsTask();
            }
            Refresh();
        }
    }

    private void OnChanged(OperationView view) => OnStop();

    private void OnStop() => changes.Writer.TryWrite(true);

    private void Refresh()
    {
        var last = Last().Select(view => view.Id).ToHashSet(StringComparer.Ordinal);
        foreach (var view in log.Current.Where(view => view.Undo is not null || last.Contains(view.Id)))
        {
            var undo = last.Contains(view.Id) ? KindOf(view) : null;
            log.Note(view.Id, known => known.Undo == undo ? known : known with { Undo = undo });
            NoteLeft(view.Id, last.Contains(view.Id) ? StateDrift.Of(states.Current) : []);
        }
    }

    private void NoteLeft(string id, ImmutableArray<string> left) => log.Note(id, known =>
        known.Story is not { } story || story.Left.SequenceEqual(left) ? known : known with { Story = story with { Left = left } });

    /// <summary>Returns the finished operations that no later one has superseded in any of their clusters.</summary>
    private IEnumerable<OperationView> Last()
    {
        var all = log.Current;
        return all.Where(view => !view.IsRunning && OperationUndo.Kinds.Contains(view.Kind)
            && (view.Story is not null ? IsLast(view, all) : !all.Any(later => Overtakes(later, view))));
    }

    /// <summary>
    /// A story that ended early owns the remaining drift until a new operation starts. A repair or an unfederate does not count as new.
    /// </summary>
    private static bool IsLast(OperationView story, ImmutableArray<OperationView> all) => story.Status != "succeeded" && !all.Any(later =>
        later.StartedAt > story.FinishedAt && later.Status is not ("failed" or "cancelled") && later.Kind is not ("repair" or "unfederate"));

    private static bool Overtakes(OperationView later, OperationView view) =>
        later.StartedAt > view.StartedAt && later.Status is OperationView.Running or "succeeded"
        && later.Clusters.Intersect(view.Clusters).Any() && HaveSameSubject(later, view);

    private static bool HaveSameSubject(OperationView one, OperationView other)
    {
        var (a, b) = (OperationKinds.SubjectOf(one.Kind), OperationKinds.SubjectOf(other.Kind));
        return a == b || a == OperationSubject.Everything || b == OperationSubject.Everything;
    }

    private string? KindOf(OperationView view)
    {
        var world = states.Current;
        // An old operation may name a cluster that is no longer configured.
        if (registry.OriginOf(view.Id) is not { } origin
            || !view.Clusters.All(cluster => world.Names.Contains(cluster) && world.IsSeen(cluster))
            || !OperationUndo.IsInEffect(view, origin, world))
        {
            return null;
        }
        try
        {
            var request = OperationUndo.Of(view, origin, world);
            return guards.Draft(OperationKinds.Of(request), request, world).Refusal is null ? request.Kind : null;
        }
        catch (OperationRefusedException)
        {
            return null;
        }
    }
}
