using DemoApp.Features.Operations.Model;
using DemoApp.Features.Reports.Figures;
using DemoApp.Features.Reports.Pages;
using DemoApp.Features.Reports.Storage;
using DemoApp.Platform;
using DemoApp.Platform.Html;
using DemoApp.Platform.Targets;

namespace DemoApp.Features.Reports.Api;

/// <summary>Chooses what /replay plays: the run that was asked for, else the latest outage, else the sample.</summary>
internal static class ReplayEndpoint
{
    /// <summary>Saved runs may be in a cluster that does not answer, and a presenter in trouble cannot wait for it.</summary>
    private static readonly TimeSpan SearchTimeout = TimeSpan.FromSeconds(5);

    public static async Task<HtmlResult> ShowAsync(HttpContext http, ReportShelf reports, Target target, TimeProvider time, string? id)
    {
        var shelf = reports.For(http.User);
        http.Response.Headers.CacheControl = "no-store";
        using var timeout = new LinkedTimeout(SearchTimeout, time, http.RequestAborted);
        id ??= await ChooseAsync(shelf.ClassifyNewestFirstAsync(timeout.Token));
        if (id is not null)
        {
            return new(ReplayPage.Create($"/api/v1/reports/{Uri.EscapeDataString(id)}?format=json"));
        }
        if (target.HasKubernetes)
        {
            return new(ReplayPage.Create("/recordings/story.json"));
        }

        // Without a source, the page says that there has been no outage. With this one, it shows the API's error instead.
        var saved = await shelf.ListAvailableAsync(http.RequestAborted);
        return saved is { IsComplete: false, Reports.IsEmpty: true }
            ? new(ReplayPage.Create("/api/v1/report"), StatusCodes.Status503ServiceUnavailable)
            : new(ReplayPage.Create(""));
    }

    /// <summary>The replay is the fallback for a talk, so an outage that was cut short does not replace one that has every act.</summary>
    internal static async Task<string?> ChooseAsync(IAsyncEnumerable<ClassifiedRun> newestFirst)
    {
        string? partial = null;
        try
        {
            await foreach (var run in newestFirst)
            {
                if (run.Kind == RunKind.CompleteOutage)
                {
                    return run.Id;
                }

                if (run.Kind == RunKind.PartialOutage)
                {
                    partial ??= run.Id;
                }
            }
        }
        catch (Exception e) when (e is OperationCanceledException or OperationRefusedException)
        {
            // What was found until then has to do.
        }

        return partial;
    }
}
