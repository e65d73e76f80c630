using DemoApp.Features.Reports.Documents;
using DemoApp.Features.Reports.Model;
using DemoApp.Features.Reports.Pages;
using DemoApp.Features.Reports.Runs;
using DemoApp.Features.Reports.Storage;
using DemoApp.Platform.Files;
using DemoApp.Platform.Html;
using Microsoft.AspNetCore.Mvc;

namespace DemoApp.Features.Reports.Api;

/// <summary>The report over HTTP, in five forms, and as a page. Reading is everyone's.</summary>
internal static class ReportEndpoints
{
    public static void MapReports(this IEndpointRouteBuilder app)
    {
        var api = app.MapGroup("/api/v1").WithTags("Report");
        api.MapGet("/report",
            (HttpContext http, ReportShelf shelf, RunBook runs, string? format) => AnswerAsync(http, shelf, runs, null, format))
            .WithSummary("Returns the current or last run as JSON, Markdown, HTML, CSV or XLSX, chosen by Accept or ?format=.")
            .Produces<Report>().ProducesProblem(400).ProducesProblem(404).ProducesProblem(406);
        api.MapGet("/reports/{id}",
            (HttpContext http, ReportShelf shelf, RunBook runs, string id, string? format) => AnswerAsync(http, shelf, runs, id, format))
            .WithSummary("Returns one run.").Produces<Report>().ProducesProblem(400).ProducesProblem(404).ProducesProblem(406);
        // A generated method has one return type, so the other formats also have a call of their own.
        api.MapGet("/reports/{id}/download",
            (HttpContext http, ReportShelf shelf, RunBook runs, string id, string format) => AnswerAsync(http, shelf, runs, id, format))
            .WithSummary($"Returns one run as a file. The format is one of {ReportFormat.Names}.")
            .Produces<Stream>(200, "application/octet-stream").ProducesProblem(400).ProducesProblem(404);
        api.MapGet("/reports", async (HttpContext http, ReportShelf shelf) =>
        {
            http.Response.Headers.CacheControl = "no-store";
            return TypedResults.Ok(await shelf.ListAsync(http.RequestAborted));
        }).WithSummary("Lists the saved runs, newest first.");

        app.MapGet("/report", async (HttpContext http, ReportShelf shelf, RunBook runs, [FromServices] ReportOptions options) =>
            await PageAsync(http, shelf, await FindOutageAsync(shelf, http.RequestAborted), NoRun(runs), options)).ExcludeFromDescription();
        app.MapGet("/report/{id}", async (HttpContext http, ReportShelf shelf, [FromServices] ReportOptions options, string id) =>
        {
            var (report, none) = await FindAsync(shelf, id, http.RequestAborted);
            return await PageAsync(http, shelf, report, none, options);
        }).ExcludeFromDescription();
        app.MapGet("/replay/{id?}", ReplayEndpoint.ShowAsync).ExcludeFromDescription();
    }

    private static async Task<IResult> AnswerAsync(HttpContext http, ReportShelf shelf, RunBook runs, string? id, string? format)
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
        var (report, none) = id is null
            ? (await shelf.CurrentAsync(http.RequestAborted), NoRun(runs)) : await FindAsync(shelf, id, http.RequestAborted);
        if (report is null)
        {
            return TypedResults.Problem(none, statusCode: 404, title: id is null ? "No run yet" : "No such report");
        }
        if (form is ReportForm.Csv or ReportForm.Spreadsheet or ReportForm.Workbook)
        {
            var extension = form == ReportForm.Workbook ? "xlsx" : "csv";
            http.Response.Headers.ContentDisposition = $"attachment; filename=\"report-{report.Id}.{extension}\"";
        }
        var mediaType = ReportFormat.MediaTypeOf(form);
        return form switch
        {
            ReportForm.Markdown => ReportResponse.Text(MarkdownReport.Of(report), mediaType),
            ReportForm.Csv => ReportResponse.Text(CsvReport.Of(report), mediaType),
            ReportForm.Spreadsheet => ReportResponse.Text(
                CsvReport.Of(report, CsvStyle.ForSpreadsheet(http.Request.GetTypedHeaders().AcceptLanguage)), mediaType),
            ReportForm.Workbook => ReportResponse.Workbook(report, mediaType),
            ReportForm.Html => new HtmlResult(ReportPage.Create(new(report, await shelf.ListAsync(http.RequestAborted)))),
            _ => ReportResponse.Json(report, mediaType),
        };
    }

    private static async Task<IResult> PageAsync(HttpContext http, ReportShelf shelf, Report? report, string none, ReportOptions options)
    {
        http.Response.Headers.CacheControl = "no-store";
        var kept = await shelf.ListAsync(http.RequestAborted);
        return new HtmlResult(
            ReportPage.Create(report is null ? new ReportPageModel(none, options.Mode, kept) : new ReportPageModel(report, kept)),
            report is null && http.Request.RouteValues.ContainsKey("id") ? StatusCodes.Status404NotFound : StatusCodes.Status200OK);
    }

    /// <summary>Whoever opens the page after the lessons wants the outage. The page lists the lessons' reports too.</summary>
    private static async Task<Report?> FindOutageAsync(ReportShelf shelf, CancellationToken ct)
    {
        var latest = await shelf.CurrentAsync(ct);
        return latest?.Lesson is null
            ? latest
            : await shelf.ReadNewestFirstAsync(ct).FirstOrDefaultAsync(report => report.Lesson is null, latest, ct);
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
