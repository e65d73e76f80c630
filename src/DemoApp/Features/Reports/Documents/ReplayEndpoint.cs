using DemoApp.Features.Reports.Pages;
using DemoApp.Features.Reports.Storage;
using DemoApp.Platform.Html;
using DemoApp.Platform.Targets;

namespace DemoApp.Features.Reports.Documents;

/// <summary>Chooses what /replay plays: the run that was asked for, else the latest outage, else the sample.</summary>
internal static class ReplayEndpoint
{
    /// <summary>Saved runs may be in a cluster that does not answer, and a presenter in trouble cannot wait for it.</summary>
    private static readonly TimeSpan SearchTimeout = TimeSpan.FromSeconds(5);

    public static async Task<HtmlResult> ShowAsync(HttpContext http, ReportShelf shelf, Target target, TimeProvider time, string? id)
    {
        http.Response.Headers.CacheControl = "no-store";
        try
        {
            id ??= await FindLatestOutageAsync(shelf, http.RequestAborted).WaitAsync(SearchTimeout, time);
        }
        catch (TimeoutException)
        {
            // The sample needs no cluster.
        }

        var sample = target.HasKubernetes ? "/recordings/story.json" : "";
        return new(ReplayPage.Create(id is null ? sample : $"/api/v1/reports/{Uri.EscapeDataString(id)}?format=json"));
    }

    private static async Task<string?> FindLatestOutageAsync(ReportShelf shelf, CancellationToken ct)
    {
        if (await shelf.CurrentAsync(ct) is { } current && IsOutage(current))
        {
            return current.Id;
        }

        foreach (var summary in await shelf.ListAsync(ct))
        {
            if (await shelf.FindAsync(summary.Id, ct) is { } report && IsOutage(report))
            {
                return report.Id;
            }
        }

        return null;
    }

    /// <summary>A run may also be a fault or a lost pod that stopped no database.</summary>
    private static bool IsOutage(Report report) => report.Sites.Any(site => site.Times.StoppedAt is not null);
}
