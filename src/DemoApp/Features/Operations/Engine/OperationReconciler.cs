using System.Threading.Channels;
using DemoApp.Features.Operations.Model;
using DemoApp.Platform;

namespace DemoApp.Features.Operations.Engine;

/// <summary>
/// The one loop over the operations. It runs the controllers after each change, and periodically, because time passes and someone may
/// change the clusters with kubectl. An operation that is slow or throws holds up no other.
/// </summary>
internal sealed partial class OperationReconciler(
    OperationLog log, IEnumerable<IOperationController> controllers, Func<ObservedState> observe, TimeProvider time,
    ILogger<OperationReconciler> logger) : BackgroundService
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);

    private readonly Channel<bool> changes =
        Channel.CreateBounded<bool>(new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite });

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        log.Changed += _ => changes.Writer.TryWrite(true);
        log.StopChanged += () => changes.Writer.TryWrite(true);

        // Each operation's latest pass. Its result says whether it failed.
        var passes = new Dictionary<string, Task<bool>>(StringComparer.Ordinal);
        while (!stoppingToken.IsCancellationRequested)
        {
            // The operations are listed first, so that the state is at least as new as each of them.
            var (views, world) = (log.Current, new Lazy<ObservedState>(observe));
            passes = views.ToDictionary(view => view.Id, view => passes.GetValueOrDefault(view.Id) switch
            {
                { IsCompleted: false } running => running,
                var last => ReconcileAsync(view, world, hasFailed: last is { Result: true }, stoppingToken),
            });

            using var poll = new LinkedTimeout(passes.Count == 0 ? Timeout.InfiniteTimeSpan : PollInterval, time, stoppingToken);
            await ((Task)changes.Reader.ReadAsync(poll.Token).AsTask()).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        await Task.WhenAll(passes.Values);
    }

    /// <param name="hasFailed">Whether the previous pass failed, and so has logged the error.</param>
    private async Task<bool> ReconcileAsync(OperationView listed, Lazy<ObservedState> world, bool hasFailed, CancellationToken ct)
    {
        var fails = false;
        foreach (var controller in controllers)
        {
            try
            {
                if (log.Find(listed.Id) is { } view)
                {
                    await controller.ReconcileAsync(view, ReferenceEquals(view, listed) ? world.Value : observe(), ct);
                }
            }
            catch (Exception e)
            {
                fails = true;
                if (!hasFailed && !ct.IsCancellationRequested)
                {
                    Log.Failed(logger, listed.Id, e);
                }
            }
        }

        return fails;
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Error, Message = "Cannot reconcile operation {Id}; retrying")]
        public static partial void Failed(ILogger logger, string id, Exception error);
    }
}
