using DemoApp.Redis.Connections;
using Microsoft.Extensions.Logging;

namespace DemoApp.Redis.Probing;

/// <summary>
/// Looks at the site's own database while its requests go another way: a PING on a fresh socket each time, and no connection kept. What
/// is told of a cluster stays true, whichever route its page takes.
/// </summary>
internal sealed partial class LocalDatabaseProbe(
    TestdbRoute own, TestdbAccess access, TestdbMonitor monitor, TestdbOptions options, TimeProvider time, ILogger<LocalDatabaseProbe> logger)
{
    private readonly OutageBackoff outage = new(options.ProbeInterval, time);

    /// <summary>Something has changed around the database: a long outage may be over.</summary>
    public void Wake() => outage.Hurry();

    /// <summary>Runs until cancelled; never throws otherwise.</summary>
    public async Task RunAsync(CancellationToken cancellationToken)
    {
        while (!cancellationToken.IsCancellationRequested)
        {
            try
            {
                var seen = await RawPing.SendAsync(access, null, options.ProbeLimit, time, cancellationToken);
                monitor.Observe(own, seen);
                if (seen.IsServing)
                {
                    outage.Begin();
                }
                await outage.WaitAsync(cancellationToken);
            }
            catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
            {
                return;
            }
            catch (Exception error) when (error is not OutOfMemoryException)
            {
                Log.Failed(logger, own.Site, error);
                await Task.Delay(options.ProbeLimit, time, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Error, Message = "Probe for the own database of {Site} failed; retrying")]
        public static partial void Failed(ILogger logger, string site, Exception error);
    }
}
