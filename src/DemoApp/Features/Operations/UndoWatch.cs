using System.Collections.Immutable;
using System.Threading.Channels;
using DemoApp.Features.Operations.Storage;
using DemoApp.Features.Operations.Stories;
using Microsoft.Extensions.Hosting;

namespace DemoApp.Features.Operations;

/// <summary>
/// Says of each operation that has ended whether it can be undone now: while what it did is still so, and nothing has changed the same
/// since. Looks after each change of an operation, and every second while one could be undone: by kubectl others may have been quicker.
/// </summary>
internal sealed class UndoWatch(OperationLog log, OperationRegistry book, OperationGuards guards, ObservedStates worlds, TimeProvider time)
    : BackgroundService
{
    private static readonly TimeSpan Every = TimeSpan.FromSeconds(1);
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
            Task next = Last().Any() ? change.WaitAsync(Every, time, stoppingToken) : change;
            await next.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (change.IsCompletedSuccessfully)
            {
                change = changes.Reader.ReadAsync(stoppingToken).AsTask();
            }
            Look();
        }
    }

    private void OnChanged(OperationView view) => OnStop();

    private void OnStop() => changes.Writer.TryWrite(true);

    private void Look()
    {
        var last = Last().Select(view => view.Id).ToHashSet(StringComparer.Ordinal);
        foreach (var view in log.Current.Where(view => view.Undo is not null || last.Contains(view.Id)))
        {
            var undo = last.Contains(view.Id) ? KindOf(view) : null;
            log.Note(view.Id, known => known.Undo == undo ? known : known with { Undo = undo });
            NoteLeft(view.Id, last.Contains(view.Id) ? StateDrift.Of(worlds.Current) : []);
        }
    }

    private void NoteLeft(string id, ImmutableArray<string> left) => log.Note(id, known =>
        known.Story is not { } story || story.Left.SequenceEqual(left) ? known : known with { Story = story with { Left = left } });

    /// <summary>Those that have ended, and that no later one has overtaken in any of their clusters.</summary>
    private IEnumerable<OperationView> Last()
    {
        var all = log.Current;
        return all.Where(view => !view.IsRunning && OperationUndo.Kinds.Contains(view.Kind)
            && (view.Story is not null ? IsLast(view, all) : !all.Any(later => Overtakes(later, view))));
    }

    /// <summary>
    /// Of a story that has ended early: what it has left is its own until somebody begins something new. Repairing goes on with it.
    /// </summary>
    private static bool IsLast(OperationView story, ImmutableArray<OperationView> all) => story.Status != "succeeded" && !all.Any(later =>
        later.StartedAt > story.FinishedAt && later.Status is not ("failed" or "cancelled") && later.Kind is not ("repair" or "unfederate"));

    private static bool Overtakes(OperationView later, OperationView view) =>
        later.StartedAt > view.StartedAt && later.Status is OperationView.Running or "succeeded"
        && later.Clusters.Intersect(view.Clusters).Any() && IsOfTheSame(later, view);

    private static bool IsOfTheSame(OperationView one, OperationView other)
    {
        var (a, b) = (OperationKinds.SubjectOf(one.Kind), OperationKinds.SubjectOf(other.Kind));
        return a == b || a == OperationSubject.Everything || b == OperationSubject.Everything;
    }

    private string? KindOf(OperationView view)
    {
        var world = worlds.Current;
        // An old one may be of a cluster that is configured no longer.
        if (book.OriginOf(view.Id) is not { } origin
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
