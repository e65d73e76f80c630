using DemoApp.Kubernetes;
using DemoApp.Platform.Background;
using DemoApp.Platform.Errors;
using DemoApp.Redis;

namespace DemoApp.Features.Sites;

/// <summary>
/// Passes each site the port and password from its REDB and Secret, so that the Kubernetes and Redis code stay independent.
/// </summary>
internal sealed partial class DatabaseFollower(
    ClusterApis clusters, TestdbSites sites, TimeProvider time, ILogger<DatabaseFollower> logger) : LoopService(time, logger)
{
    /// <summary>A changed password is noticed within this time.</summary>
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(1);

    protected override Task RunAsync(CancellationToken stoppingToken) =>
        Task.WhenAll(sites.All.Select(site => RunLoopAsync(site.Config.Name, ct => FollowAsync(site, ct), stoppingToken)));

    private async Task FollowAsync(TestdbSite site, CancellationToken cancellationToken)
    {
        string? lastObstacle = null;
        var isFirst = true;
        while (site.Config.Redb is { } redb && !cancellationToken.IsCancellationRequested)
        {
            string? obstacle = null;
            try
            {
                var needsPassword = !site.Config.Access.HasPassword;
                var account = await clusters[site.Config.Name].Credentials.ReadAsync(redb, needsPassword, cancellationToken);
                site.Config.SetRedbInfo(new(account.Port, account.Password, account.RequiresTls));
            }
            catch (Exception error)
            {
                // The site waits for a first result, so it also learns of an unexpected error.
                obstacle = ErrorText.From(error);
                site.Config.SetRedbError(obstacle);
                if (error is not ApiAnswerException)
                {
                    throw;
                }
            }
            if (obstacle is not null && obstacle != lastObstacle && !cancellationToken.IsCancellationRequested)
            {
                Log.NotKnown(Logger, redb, site.Config.Name, obstacle);
            }
            if (obstacle is null && (isFirst || lastObstacle is not null))
            {
                Log.Known(Logger, redb, site.Config.Name);
                site.ProbeNow();
            }
            (lastObstacle, isFirst) = (obstacle, false);
            await Task.Delay(obstacle is null ? PollInterval : RetryInterval, Time, cancellationToken)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Information, Message = "Read the port and password of database {Redb} in {Site}")]
        public static partial void Known(ILogger logger, string redb, string site);

        [LoggerMessage(Level = LogLevel.Warning, Message = "Cannot read the port and password of database {Redb} in {Site}: {Reason}")]
        public static partial void NotKnown(ILogger logger, string redb, string site, string reason);
    }
}
