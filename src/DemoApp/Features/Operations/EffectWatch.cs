using System.Collections.Immutable;
using System.Threading.Channels;
using DemoApp.Features.Operations.Storage;
using DemoApp.Features.Operations.Stories;
using Microsoft.Extensions.Hosting;

namespace DemoApp.Features.Operations;

/// <summary>
/// Notes on each finished operation whether its result is outdated, and which kind would undo it. It checks on each change, and every
/// second while a result still stands, because someone may change the clusters with kubectl.
/// </summary>
internal sealed class EffectWatch(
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
            Task next = log.Current.Any(view => !view.IsRunning) ? change.WaitAsync(PollInterval, time, stoppingToken) : change;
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
        var (all, world) = (log.Current, states.Current);
        foreach (var view in all.Where(view => !view.IsRunning))
        {
            // An old operation may name a cluster that is no longer configured.
            var origin = view.Clusters.All(cluster => world.Names.Contains(cluster) && world.IsSeen(cluster))
                ? registry.OriginOf(view.Id) : null;
            var isLatest = origin is not null && OperationOrder.IsLatest(view, all);
            var outdated = OperationOrder.IsOutdated(view, all, () => origin is null || view.Kind.IsInEffect(view, origin, world));
            var undo = isLatest && view.Kind.IsInEffect(view, origin!, world) ? FindUndo(view, origin!, world) : null;
            var left = view.Story is not null && OperationOrder.IsLatest(view, all) ? StateDrift.Of(world) : [];
            log.Note(view.Id, known => known with
            {
                Undo = undo,
                Outdated = outdated,
                Story = known.Story is { } story && !story.Left.SequenceEqual(left) ? story with { Left = left } : known.Story,
            });
        }
    }

    private OperationKind? FindUndo(OperationView view, OperationOrigin origin, ObservedState world)
    {
        try
        {
            if (!view.Kind.CanUndo || view is { Status: OperationStatus.Succeeded, ChangedNothing: true })
            {
                return null;
            }

            var request = view.Kind.Undo(view, origin, world);
            return guards.Draft(request, world).Refusal is null ? request.Kind : null;
        }
        catch (OperationRefusedException)
        {
            return null;
        }
    }
}
