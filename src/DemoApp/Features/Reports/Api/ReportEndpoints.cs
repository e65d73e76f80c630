using DemoApp.Features.Operations.Api;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Reports.Documents;
using DemoApp.Features.Reports.Figures;
using DemoApp.Features.Reports.Model;
using DemoApp.Features.Reports.Pages;
using DemoApp.Features.Reports.Runs;
using DemoApp.Features.Reports.Storage;
using DemoApp.Platform.Files;
using DemoApp.Platform.Html;
using DemoApp.Platform.Waiting;
using Microsoft.AspNetCore.Mvc;

namespace DemoApp.Features.Reports.Api;

/// <summary>The report over HTTP, in five forms, and as a page. Reading is everyone's.</summary>
internal static class ReportEndpoints
{
    public static void MapReports(this IEndpointRouteBuilder app)
    {
        var api = app.MapGroup("/api/v1").WithTags("Report").AddEndpointFilter(OperationEndpoints.RefusedAsync).ProducesProblem(503);
        api.MapGet("/report",
            (HttpContext http, ReportShelf shelf, RunBook runs, string? format) => AnswerAsync(http, shelf, runs, null, format))
            .WithSummary("Returns the current or last run as JSON, Markdown, HTML, CSV or XLSX, chosen by Accept or ?format=.")
            .Produces<Report>().ProducesProblem(400).ProducesProblem(404).ProducesProblem(406).CanWaitFor("the run");
        api.MapGet("/reports/{id}",
            (HttpContext http, ReportShelf shelf, RunBook runs, string id, string? format) => AnswerAsync(http, shelf, runs, id, format))
            .WithSummary("Returns one run.")
            .Produces<Report>().ProducesProblem(400).ProducesProblem(403).ProducesProblem(404).ProducesProblem(406).CanWaitFor("the run");
        // A generated method has one return type, so the other formats also have a call of their own.
        api.MapGet("/reports/{id}/download",
            (HttpContext http, ReportShelf shelf, RunBook runs, string id, string format) =>
                AnswerAsync(http, shelf, runs, id, format, isDownload: true))
            .WithSummary($"Returns one run as a file. The format is one of {ReportFormat.Names}.")
            .Produces<Stream>(200, "application/octet-stream").ProducesProblem(400).ProducesProblem(403).ProducesProblem(404)
            .CanWaitFor("the run");
        api.MapGet("/reports", async (HttpContext http, ReportShelf shelf) =>
        {
            http.Response.Headers.CacheControl = "no-store";
            return TypedResults.Ok(await shelf.For(http.User).ListAsync(http.RequestAborted));
        }).WithSummary("Lists the saved runs, newest first.");

        app.MapGet("/report", (HttpContext http, ReportShelf shelf, RunBook runs, [FromServices] ReportOptions options) =>
            PageAsync(http, shelf, runs, options, null)).ExcludeFromDescription();
        app.MapGet("/report/{id}", (HttpContext http, ReportShelf shelf, RunBook runs, [FromServices] ReportOptions options, string id) =>
            PageAsync(http, shelf, runs, options, id)).ExcludeFromDescription();
        app.MapGet("/replay/{id?}", ReplayEndpoint.ShowAsync).ExcludeFromDescription();
    }

    private static async Task<IResult> AnswerAsync(
        HttpContext http, ReportShelf reports, RunBook runs, string? id, string? format, bool isDownload = false)
    {
        http.Response.Headers.CacheControl = "no-store";
        http.Response.Headers.Vary = "Accept";
        if ((format is null ? ReportFormat.Accepted(http.Request.GetTypedHeaders().Accept) : ReportFormat.Named(format)) is not { } form)
        {
            return format is null
                ? TypedResults.Problem(
                    $"Reports are available as {ReportFormat.MediaTypes}.", statusCode: 406, title: "Format not available")
                : TypedResults.Problem($"format is '{format}'. Use one of {ReportFormat.Names}.", statusCode: 400,
                    title: "Format not available");
        }
        var (report, none) = await WaitIfPreferredAsync(http, reports, runs, id);
        if (report is null)
        {
            return TypedResults.Problem(none, statusCode: 404, title: id is null ? "No run yet" : "No such report");
        }
        if (isDownload || form is ReportForm.Csv or ReportForm.Spreadsheet or ReportForm.Workbook)
        {
            http.Response.Headers.ContentDisposition = $"attachment; filename=\"report-{report.Id}.{ReportFormat.ExtensionOf(form)}\"";
        }
        var mediaType = ReportFormat.MediaTypeOf(form);
        return form switch
        {
            ReportForm.Markdown => ReportResponse.Text(MarkdownReport.Of(report), mediaType),
            ReportForm.Csv => ReportResponse.Text(CsvReport.Of(report), mediaType),
            ReportForm.Spreadsheet => ReportResponse.Text(
                CsvReport.Of(report, CsvStyle.ForSpreadsheet(http.Request.GetTypedHeaders().AcceptLanguage)), mediaType),
            ReportForm.Workbook => ReportResponse.Workbook(report, mediaType),
            ReportForm.Html => new StandaloneReport(report),
            _ => ReportResponse.Json(report, mediaType),
        };
    }

    /// <summary>Reads the report of this id, or else the latest one, and applies <c>Prefer: wait</c>.</summary>
    private static async Task<(Report? Report, string None)> WaitIfPreferredAsync(
        HttpContext http, ReportShelf reports, RunBook runs, string? id)
    {
        var found = await ReadAsync();
        var hasWaited = await http.RequestServices.GetRequiredService<WaitingCalls>().WaitAsync(http, HasEndedAsync);
        return hasWaited ? await ReadAsync() : found;

        async Task<bool> HasEndedAsync()
        {
            // A report is expensive to build, so it is not read again while its run is the current one.
            if (found.Report is { Status: "running" } running && running.Id != runs.Current?.Run.Id)
            {
                found = await ReadAsync();
            }
            return found.Report is not { Status: "running" };
        }

        async Task<(Report? Report, string None)> ReadAsync()
        {
            // A drill may begin during the wait, and hide the cause from this caller.
            var shelf = reports.For(http.User);
            var ct = http.RequestAborted;
            return id is null ? (await shelf.CurrentAsync(ct), NoRun(runs)) : await FindAsync(shelf, id, ct);
        }
    }

    private static async Task<IResult> PageAsync(HttpContext http, ReportShelf reports, RunBook runs, ReportOptions options, string? id)
    {
        var shelf = reports.For(http.User);
        http.Response.Headers.CacheControl = "no-store";
        var ct = http.RequestAborted;
        try
        {
            var (report, none) = id is null ? (await FindOutageAsync(shelf, ct), NoRun(runs)) : await FindAsync(shelf, id, ct);
            if (report is not null)
            {
                return await ShowAsync(report, shelf, ct);
            }
            var status = id is null ? StatusCodes.Status200OK : StatusCodes.Status404NotFound;
            return new HtmlResult(ReportPage.Create(new(none, options.Mode, await shelf.ListAsync(ct))), status);
        }
        catch (OperationRefusedException e)
        {
            return new HtmlResult(ReportPage.Create(new(e.Refusal.Detail, options.Mode, [])), e.Refusal.Status);
        }
    }

    private static async Task<HtmlResult> ShowAsync(Report report, ReportShelf shelf, CancellationToken ct)
    {
        var saved = await shelf.ListAvailableAsync(ct);
        return new(ReportPage.Create(new(report, saved.Reports) { LacksSavedRuns = !saved.IsComplete }));
    }

    /// <summary>Whoever opens the page after the lessons wants the outage. The page lists the lessons' reports too.</summary>
    private static async Task<Report?> FindOutageAsync(ReportShelf shelf, CancellationToken ct)
    {
        var latest = await shelf.CurrentAsync(ct);
        if (latest?.Lesson is null)
        {
            return latest;
        }

        try
        {
            return await shelf.ReadNewestFirstAsync(kind => kind != RunKind.Lesson, ct).FirstOrDefaultAsync(latest, ct);
        }
        catch (OperationRefusedException)
        {
            // The lesson's page says that the saved reports cannot be read.
            return latest;
        }
    }

    private static string NoRun(RunBook runs) => runs.IsVerified
        ? "All clusters are healthy. The report will start with the first break."
        : "Not every cluster is healthy yet. The report will start with the next break.";

    /// <returns>The report, or why there is none.</returns>
    private static async Task<(Report? Report, string None)> FindAsync(ReportShelf shelf, string id, CancellationToken cancellationToken)
    {
        try
        {
            return (await shelf.FindAsync(id, cancellationToken), $"There is no report {id}. /api/v1/reports lists those that are kept.");
        }
        catch (NewerFormatException e)
        {
            return (null, e.Message);
        }
    }
}
