using DemoApp.Platform.Draining;
using DemoApp.Redis;

namespace DemoApp.Features.Monitoring.Probes;

/// <summary>
/// Whether requests may be sent here: pages can be served, the fail pages among them. Asks neither testdb nor Kubernetes, for without them
/// the fail pages are the show. A new replica waits for <see cref="ShopWarmUp"/>, because its cold code would show a false outage.
/// </summary>
internal sealed class Readiness(IHostApplicationLifetime lifetime, Drain drain, TestdbSites sites, IWebHostEnvironment environment)
{
    /// <summary>Without these a page, or a fail page, is bare text.</summary>
    private static readonly string[] Needed = ["css/base.css", "css/shop.css", "css/failure.css", "js/shop/failure.js", "js/shop/shop.js"];

    /// <summary>Files do not come and go while the program runs.</summary>
    private readonly Lazy<string?> fault = new(() => Missing(environment));

    private volatile bool wasDown;

    /// <summary>Null until the warm-up has begun.</summary>
    public Task? WarmUp { get; set; }

    /// <returns>Why not; null: they may.</returns>
    public string? Fault()
    {
        if (drain.Begun || lifetime.ApplicationStopping.IsCancellationRequested)
        {
            return "stopping";
        }
        // In an outage visitors must get the fail page, and the replica stays ready when the database returns.
        wasDown = wasDown || sites.All.Any(site => site.IsDown);
        if (!lifetime.ApplicationStarted.IsCancellationRequested || !(wasDown || WarmUp is { IsCompleted: true }))
        {
            return "starting";
        }
        return fault.Value;
    }

    private static string? Missing(IWebHostEnvironment environment)
    {
        var missing = Needed.Where(file => !environment.WebRootFileProvider.GetFileInfo(file).Exists).ToArray();
        return missing.Length == 0 ? null : $"files of the pages are missing: {string.Join(", ", missing)}";
    }
}
