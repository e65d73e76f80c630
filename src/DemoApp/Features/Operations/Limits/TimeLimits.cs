using System.Collections.Immutable;
using DemoApp.Features.Operations.Storage;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace DemoApp.Features.Operations.Limits;

/// <summary>
/// Heals a break whose time limit has passed, as was chosen when it began, unless it is healed by then. Every replica looks; the keys
/// of the operations that heal are made of the break's id, so they are started once. An emergency stop holds it up.
/// </summary>
internal sealed partial class TimeLimits(
    OperationLog log, OperationEngine engine, OperationKeeper keeper, ObservedStates worlds, TimeProvider time,
        ILogger<TimeLimits> logger) : BackgroundService
{
    private static readonly TimeSpan LookEvery = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan TryEvery = TimeSpan.FromSeconds(2);
    private readonly Dictionary<string, DateTimeOffset> refused = new(StringComparer.Ordinal);

    private IEnumerable<OperationView> Waiting => log.Current.Where(view => view.TimeLimit is { Status: TimeLimitView.Waiting });

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        new Upkeep(log, time).RunAsync(() => Waiting.Any(), LookAsync, LookEvery, stoppingToken);

    private async Task LookAsync(CancellationToken ct)
    {
        foreach (var view in Waiting)
        {
            await LookAsync(view, view.TimeLimit!, ct);
        }
    }

    private async Task LookAsync(OperationView view, TimeLimitView limit, CancellationToken ct)
    {
        switch (LimitVerdict.Of(view, limit, worlds.Current, log.Current, time.GetUtcNow()))
        {
            case LimitVerdict.Word.NotNeeded:
                await keeper.NoteAsync(view.Id, limit with { Status = TimeLimitView.NotNeeded }, ct);
                break;
            case LimitVerdict.Word.Heal when log.Stop is null && refused.GetValueOrDefault(view.Id) <= time.GetUtcNow():
                await HealAsync(view, limit, ct);
                break;
        }
    }

    private async Task HealAsync(OperationView view, TimeLimitView limit, CancellationToken ct)
    {
        try
        {
            var begun = ImmutableArray<string>.Empty;
            foreach (var (request, key) in LimitVerdict.Healing(view, limit, worlds.Current))
            {
                begun = begun.Add((await engine.StartAsync(request, new($"time limit of operation {view.Id}"), key, ct)).Id);
            }
            refused.Remove(view.Id);
            await keeper.NoteAsync(view.Id, limit with { Status = TimeLimitView.Started, Operations = begun }, ct);
        }
        catch (OperationRefusedException e)
        {
            // Too early, or something else runs: it is tried again until it is healed.
            if (!refused.ContainsKey(view.Id))
            {
                Log.Waits(logger, view.Id, e.Message);
            }
            refused[view.Id] = time.GetUtcNow() + TryEvery;
        }
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning,
            Message = "The time limit of operation {Id} has passed, but healing cannot start yet; retrying: {Why}")]
        public static partial void Waits(ILogger logger, string id, string why);
    }
}
