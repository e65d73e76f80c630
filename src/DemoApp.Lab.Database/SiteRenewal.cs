using DemoApp.Lab.Database.Endpoint;
using DemoApp.Lab.Database.Files;
using Microsoft.Extensions.Logging;

namespace DemoApp.Lab.Database;

/// <summary>
/// Makes the primary of a site anew from its volumes, on the same node; clients are cut off, as at a failover. Whatever ended it, the
/// endpoint answers again where it is meant to.
/// </summary>
/// <param name="site">The site's name.</param>
/// <param name="primary">Of the site.</param>
/// <param name="volumes">Of the site.</param>
/// <param name="endpoint">Of the site.</param>
/// <param name="locked">Runs something under the site's lock.</param>
/// <param name="logger">For the reasons.</param>
internal sealed partial class SiteRenewal(
    string site,
    SitePrimary primary,
    VolumeSet volumes,
    DatabaseEndpoint endpoint,
    Func<Func<Task>, CancellationToken, Task> locked,
    ILogger logger)
{
    private string? told;

    /// <summary>The pod on which the endpoint is meant to answer; null: nowhere. Changed under the site's lock.</summary>
    public string? Serving { get; set; }

    /// <summary>Goes on as another replica of the site, because a peer knows more of the present one than it does itself.</summary>
    public Task RenewAsync(LiveSite of, CancellationToken ct) => AnewAsync(of, () =>
    {
        Log.Renewed(logger, site);
        volumes.Running[of.Pod].Disown();
    }, ct);

    /// <summary>The node is full of what is no more.</summary>
    public Task RebuildAsync(LiveSite of, CancellationToken ct) => AnewAsync(of, () => Log.Rebuilds(logger, site, of.Pod), ct);

    /// <summary>The writer ended by itself. What was answered is on the volumes.</summary>
    public async Task FailedAsync(string pod, Exception e)
    {
        Log.Failed(logger, site, pod, e.Message);
        if (primary.Live is { } failed && failed.Pod == pod)
        {
            await AnewAsync(failed, () => { }, CancellationToken.None).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    /// <summary>Called now and then: a primary that could not be made when it was needed is tried again.</summary>
    public Task ReviveAsync(CancellationToken ct) => Serving is null ? Task.CompletedTask : locked(async () =>
    {
        if (primary.Live is not null || Serving is not { } pod)
        {
            return;
        }

        try
        {
            await ServeAsync(pod);
            told = null;
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            if (told != e.Message)
            {
                told = e.Message;
                Log.NotRevived(logger, site, pod, e.Message);
            }
        }
    }, ct);

    /// <summary>Called under the site's lock.</summary>
    public async Task ServeAsync(string pod)
    {
        await PromoteAsync(pod, null);
        endpoint.SetMode(EndpointMode.Serving, primary.Live);
        Serving = pod;
    }

    /// <inheritdoc cref="SitePrimary.PromoteAsync"/>
    public Task<Restored> PromoteAsync(string pod, Action<double>? progress) =>
        primary.PromoteAsync(pod, (failed, e) => _ = FailedAsync(failed, e), progress);

    private Task AnewAsync(LiveSite of, Action between, CancellationToken ct) => locked(async () =>
    {
        if (primary.Live != of)
        {
            return;
        }

        var serves = endpoint.Mode is EndpointMode.Serving;
        await primary.EndAsync(of, snapshot: false);
        between();
        await (serves ? ServeAsync(of.Pod) : PromoteAsync(of.Pod, null));
    }, ct);

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Error, Message = "{Site}: the primary on {Pod} failed: {Error}")]
        public static partial void Failed(ILogger logger, string site, string pod, string error);

        [LoggerMessage(Level = LogLevel.Error, Message = "{Site}: testdb cannot start on {Pod}; retrying: {Error}")]
        public static partial void NotRevived(ILogger logger, string site, string pod, string error);

        [LoggerMessage(Level = LogLevel.Warning, Message = "{Site}: the node on {Pod} is full of deleted data; recreating it")]
        public static partial void Rebuilds(ILogger logger, string site, string pod);

        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "{Site}: a peer has writes of this site that this site has lost; continuing as a new replica")]
        public static partial void Renewed(ILogger logger, string site);
    }
}
